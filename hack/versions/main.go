// Command versions writes the supported versions and the version of the next release into the docs and workflows. Run it from the repository root.
package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

const source = "hack/versions/versions.yaml"

type versions struct {
	K3s        []string `json:"k3s"`
	Expected   string   `json:"expected"`
	ClusterAPI []string `json:"clusterAPI"`
	Kubernetes []string `json:"kubernetes"`
}

// place is a location in a file that lists versions. The first group of pattern matches the text to replace.
type place struct {
	file    string
	pattern string
	text    func(versions) string
}

var places = []place{
	{"docs/support.md", `\| K3s \| (.+?) \|`, func(v versions) string { return strings.Join(minors(v.K3s), ", ") }},
	{"docs/support.md", `\| Cluster API \| (.+?) \|`, func(v versions) string { return strings.Join(v.ClusterAPI, ", ") }},
	{"docs/support.md", `\| Kubernetes in the management cluster \| (.+?) \|`, func(v versions) string { return strings.Join(v.Kubernetes, ", ") }},
	{"README.md", `works with Cluster API (.+?) and K3s `, func(v versions) string { return strings.Join(v.ClusterAPI, " or ") }},
	{"README.md", `works with Cluster API .+? and K3s (.+?):`, func(v versions) string {
		all := minors(v.K3s)
		return all[0] + " to " + all[len(all)-1]
	}},
	{".github/workflows/test.yml", `k3s: \[(.+?)\]`, func(v versions) string { return strings.Join(v.K3s, ", ") }},
	{".github/workflows/nightly.yml", `K3S_VERSION=(\S+)`, func(v versions) string { return v.Expected }},
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "versions:", err)
		os.Exit(1)
	}
}

func run() error {
	content, err := os.ReadFile(source)
	if err != nil {
		return fmt.Errorf("reading the supported versions: %w", err)
	}
	var v versions
	if err := yaml.UnmarshalStrict(content, &v); err != nil {
		return fmt.Errorf("decoding %s: %w", source, err)
	}
	for _, p := range places {
		if err := p.write(v); err != nil {
			return err
		}
	}
	return writeCommandVersions()
}

func (p place) write(v versions) error {
	content, err := os.ReadFile(p.file)
	if err != nil {
		return fmt.Errorf("reading a file that lists versions: %w", err)
	}
	at := regexp.MustCompile(p.pattern).FindSubmatchIndex(content)
	if at == nil {
		return fmt.Errorf("%s does not match the pattern %q: restore the text or update hack/versions", p.file, p.pattern)
	}
	changed := string(content[:at[2]]) + p.text(v) + string(content[at[3]:])
	if err := os.WriteFile(p.file, []byte(changed), 0o644); err != nil { //nolint:gosec // The file is public source.
		return fmt.Errorf("writing the versions: %w", err)
	}
	return nil
}

// minors returns the minor version of each release, for example 1.36 for v1.36.3+k3s1.
func minors(releases []string) []string {
	var all []string
	for _, release := range releases {
		parts := strings.SplitN(strings.TrimPrefix(release, "v"), ".", 3)
		all = append(all, strings.Join(parts[:2], "."))
	}
	return all
}
