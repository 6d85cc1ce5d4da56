// Command templates generates config/templates. For each infrastructure provider it writes a plain cluster template, a ClusterClass, and a
// cluster template that uses the class, and the same three for a hosted flavor. The provider-specific parts are in the providers directory.
package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"

	"github.com/capk3s/capk3s/hack/checkout"
)

func main() {
	root := checkout.Root()
	if err := generate(filepath.Join(root, "hack", "templates", "providers"), filepath.Join(root, "config", "templates")); err != nil {
		log.Fatal(err)
	}
}

// generate reads the provider files in the directory from, and writes their templates to the directory to.
func generate(from, to string) error {
	paths, err := filepath.Glob(filepath.Join(from, "*.yaml"))
	if err != nil || len(paths) == 0 {
		return fmt.Errorf("no providers in %s: %w", from, err)
	}
	for _, path := range paths {
		p, err := readProvider(path)
		if err != nil {
			return err
		}
		for _, flavor := range p.flavors() {
			if err := flavor.writeTo(to); err != nil {
				return fmt.Errorf("generating the templates for %s: %w", flavor.Name, err)
			}
		}
	}
	return nil
}

func (p *provider) writeTo(directory string) error {
	files, err := p.files()
	if err != nil {
		return err
	}
	for name, content := range files {
		if content, err = p.keepText(content); err != nil {
			return fmt.Errorf("reading %s: %w", name, err)
		}
		if err := os.WriteFile(filepath.Join(directory, name), content, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// files returns the templates of a flavor, keyed by file name.
func (p *provider) files() (map[string][]byte, error) {
	plain := "cluster"
	if p.IsHosted {
		plain = "hosted"
	}
	cluster, err := render(plain, p)
	if err != nil {
		return nil, err
	}
	class, err := newClass(p, cluster)
	if err != nil {
		return nil, err
	}
	clusterClass, err := render("clusterclass", class)
	if err != nil {
		return nil, err
	}
	topology, err := render("topology", class)
	if err != nil {
		return nil, err
	}
	return map[string][]byte{
		"cluster-template-" + p.Name + ".yaml":          cluster,
		"cluster-template-" + p.Name + "-topology.yaml": topology,
		"clusterclass-k3s-" + p.Name + ".yaml":          clusterClass,
	}, nil
}
