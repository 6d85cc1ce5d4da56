package reconfigure

import (
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/spec/addons"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// These are directories below the data directory from which K3s reads files when it starts. agent/etc has the configuration of
// the kubelet and of containerd.
const (
	staticPodDir   = "agent/pod-manifests"
	agentConfigDir = "agent/etc"
)

// IsStaticPod reports whether the kubelet of a server with these settings runs the file as a Pod.
func IsStaticPod(file string, settings k3s.Config) bool {
	return path.Dir(file) == path.Join(settings.DataDir(), staticPodDir) && !strings.HasPrefix(path.Base(file), ".")
}

// IsReadByK3s reports whether a server with these effective settings reads a file when it starts. It does not consider the files
// that the registries file names.
func IsReadByK3s(file string, settings k3s.Config) bool {
	isBelow := func(dir string) bool { return strings.HasPrefix(file, path.Join(settings.DataDir(), dir)+"/") }
	if k3s.IsDropIn(file) || IsStaticPod(file, settings) || isBelow(addons.ManifestDir) || isBelow(agentConfigDir) {
		return true
	}
	namesFile := func(flag string) bool { return strings.HasSuffix(flag, "="+file) }
	return file == settings.Effective("private-registry") || slices.ContainsFunc(settings.Keys(), func(name string) bool {
		return strings.HasSuffix(name, "-arg") && slices.ContainsFunc(settings.Strings(name), namesFile)
	})
}

var errConflict = errors.New("was changed by a command or a user in a way that conflicts with the new content")

// Merge returns the next content of a file, with the lines that were edited on the host since it had the content base. Each edited
// line must occur once in base and once in next. Merge is idempotent, and its error never quotes the content.
func Merge(base, host, next string) (string, error) {
	baseLines, hostLines, merged := strings.Split(base, "\n"), strings.Split(host, "\n"), strings.Split(next, "\n")
	if host == next {
		return next, nil
	}
	if len(hostLines) != len(baseLines) {
		if isMerged(baseLines, hostLines, merged) {
			return host, nil
		}
		return "", errConflict
	}
	for i, line := range baseLines {
		switch edited := hostLines[i]; {
		case edited == line:
		case count(merged, line) == 1 && count(baseLines, line) == 1:
			merged[slices.Index(merged, line)] = edited
		case !slices.Contains(merged, edited):
			return "", errConflict
		}
	}
	return strings.Join(merged, "\n"), nil
}

// isMerged reports whether host is next with edits of lines that base has too, as after an update that added or removed lines.
func isMerged(base, host, next []string) bool {
	return slices.EqualFunc(host, next, func(edited, line string) bool {
		return edited == line || count(base, line) == 1 && !slices.Contains(base, edited)
	})
}

func count(lines []string, line string) (n int) {
	for _, other := range lines {
		if other == line {
			n++
		}
	}
	return n
}
