package legacy

import (
	"bytes"
	"slices"
)

// These are the paths of the operator's own files in the bootstrap data. The files differ between releases even if the user's
// spec is the same, so [SameWorker] ignores them.
const (
	scriptPath = "/etc/cluster-api/k3s/bootstrap.sh"

	// mountsPath is a systemd drop-in file that v0.1.0 did not write. Its absence identifies bootstrap data from that release.
	mountsPath = "/etc/systemd/system/k3s-agent.service.d/10-mounts.conf"

	// sharedShellPath is the script that runs all of the user's commands in one shell. Neither v0.1.0 nor v0.6.0 wrote it: v0.1.0
	// always used one shell, and v0.6.0 never did.
	sharedShellPath = "/etc/cluster-api/k3s/shared.sh"
)

// SameWorker reports whether a worker's bootstrap data stored by v0.1.0 or v0.6.0 is equivalent to newly rendered data, ignoring
// the operator's own scripts. Those releases did not record which spec they rendered, so comparing the data is the only way to
// detect a change. It returns false if either argument cannot be parsed.
//
// If a future release adds a file to the bootstrap data of every worker, exclude that file from this comparison.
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

// sharesShell reports whether the bootstrap data runs the user's preK3sCommands and postK3sCommands in a single shell. It returns
// false if there are no such commands.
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
