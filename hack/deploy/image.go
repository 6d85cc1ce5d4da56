package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
)

// provideImage builds the image, and makes it available to the cluster. It returns the digest of a pushed image, such as
// "@sha256:...", because a kubelet does not pull a tag that it already has.
func provideImage(cluster *target, o options) (digest string, err error) {
	if o.push {
		push := command("make", "image-push", "TAG="+version, "PLATFORMS="+cluster.platforms())
		push.Stdout = nil
		pushed, err := push.Output()
		if err != nil {
			return "", fmt.Errorf("pushing %s: %w", o.image, err)
		}
		return strings.TrimPrefix(strings.TrimSpace(string(pushed)), o.image), nil
	}
	load, err := cluster.loadCommand(thisHost())
	if err != nil {
		return "", err
	}
	if load[0], err = exec.LookPath(load[0]); err != nil {
		return "", fmt.Errorf("%w: install it, or set IMAGE to push the image to a registry", err)
	}
	if filepath.Base(load[0]) == "k3s" && os.Geteuid() != 0 {
		load = slices.Insert(load, 0, "sudo")
	}
	if err := os.MkdirAll(o.directory, 0o755); err != nil {
		return "", err
	}
	archive := filepath.Join(o.directory, "image.tar")
	if err := command("make", "image-archive", "TAG="+version, "ARCHIVE="+archive).Run(); err != nil {
		return "", fmt.Errorf("building the image: %w", err)
	}
	if err := command(load[0], append(load[1:], archive)...).Run(); err != nil {
		return "", fmt.Errorf("loading the image: %w", err)
	}
	return "", nil
}

// platforms returns the comma-separated platforms of the Nodes, or the host's if there are no Nodes.
func (t *target) platforms() string {
	platforms := sets.New[string]()
	for _, node := range t.nodes {
		platforms.Insert("linux/" + node.Status.NodeInfo.Architecture)
	}
	return cmp.Or(strings.Join(sets.List(platforms), ","), "linux/"+runtime.GOARCH)
}

// host identifies a machine. Containers share their host's boot ID, and cloned machines share a machine ID.
type host struct{ bootID, machineID string }

func thisHost() host {
	read := func(path string) string {
		content, _ := os.ReadFile(path) // The files exist only on Linux.
		return strings.TrimSpace(string(content))
	}
	return host{bootID: read("/proc/sys/kernel/random/boot_id"), machineID: read("/etc/machine-id")}
}

var kindProviderID = regexp.MustCompile(`^kind://[^/]+/([^/]+)/`)

// loadCommand returns the command that loads an archive into all Nodes, without the archive's path.
func (t *target) loadCommand(local host) ([]string, error) {
	for _, node := range t.nodes {
		if match := kindProviderID.FindStringSubmatch(node.Spec.ProviderID); match != nil {
			return []string{"kind", "load", "image-archive", "--name=" + match[1]}, nil
		}
		info := node.Status.NodeInfo
		isLocal := local == host{bootID: info.BootID, machineID: info.MachineID}
		if len(t.nodes) == 1 && isLocal && strings.Contains(info.KubeletVersion, "+k3s") {
			return []string{"k3s", "ctr", "--namespace=k8s.io", "images", "import"}, nil
		}
	}
	return nil, fmt.Errorf("context %s is neither kind nor a single K3s node on this host, so it needs a registry: "+
		"run make deploy IMAGE=registry.example.com/capk3s", t.context)
}
