package legacy

import (
	"bytes"
	"slices"
)

// The operator writes these files regardless of the user's settings, and they differ between releases.
const (
	scriptPath = "/etc/cluster-api/k3s/bootstrap.sh"

	// mountsPath is absent from the bootstrap data of v0.1.0.
	mountsPath = "/etc/systemd/system/k3s-agent.service.d/10-mounts.conf"

	// sharedShellPath is present if the user's commands run in one shell. They always did in v0.1.0, and never did in v0.6.0.
	sharedShellPath = "/etc/cluster-api/k3s/shared.sh"
)

// SameWorker reports whether a worker's bootstrap data from v0.1.0 or v0.6.0 equals newly rendered data, apart from the operator's own
// scripts. The data is compared because those releases did not record its inputs. It returns false if either cannot be parsed.
//
// If the operator starts to add a new file to every worker's data, exclude that file from this comparison.
func SameWorker(stored, rendered []byte) bool {
	a, err := parseDocument(stored)
	if err != nil {
		return false
	}
	b, err := parseDocument(rendered)
	return err == nil && a.gzipped == b.gzipped && a.templated == b.templated && a.sharesShell() == b.sharesShell() &&
		bytes.Equal(a.rest, b.rest) && slices.EqualFunc(a.withoutScripts(), b.withoutScripts(), func(first, second file) bool {
		return sameFile(a.unescaped(first), b.unescaped(second))
	})
}

func (d *document) has(path string) bool {
	return slices.ContainsFunc(d.files, func(f file) bool { return f.Path == path })
}

// sharesShell reports whether a worker has commands that share a shell.
func (d *document) sharesShell() bool {
	hasCommands := d.has("/etc/cluster-api/k3s/preK3sCommands/000") || d.has("/etc/cluster-api/k3s/postK3sCommands/000")
	return hasCommands && (d.has(sharedShellPath) || !d.has(mountsPath))
}

func (d *document) withoutScripts() []file {
	return slices.DeleteFunc(slices.Clone(d.files), func(f file) bool {
		return f.Path == scriptPath || f.Path == mountsPath || f.Path == sharedShellPath
	})
}

// sameFile compares decoded contents, because releases differ in which files they compress, and how.
func sameFile(a, b file) bool {
	if bytes.Equal(a.entry, b.entry) {
		return true
	}
	first, err := a.decode()
	if err != nil {
		return false
	}
	second, err := b.decode()
	return err == nil && bytes.Equal(first, second) && bytes.Equal(a.attributes, b.attributes)
}
