package bootdata

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestPlan_RejectsPathsOfGeneratedFiles(t *testing.T) {
	for _, path := range []string{k3s.ConfigPath, dropInPath, joinedPath, "/etc/rancher/k3s/../k3s/config.yaml"} {
		require.ErrorContains(t, planError(path), "files[0].path: "+path+" is written by the operator", path)
	}
}

// A file in the commands directory would run as a command, and a sentinel file would signal success too early.
func TestPlan_RejectsFilesInReservedDirectories(t *testing.T) {
	for _, path := range []string{"/etc/cluster-api/k3s/preK3sCommands/999", "/etc/cluster-api/k3s/environment", "/run/cluster-api/bootstrap-success.complete"} {
		require.ErrorContains(t, planError("/a", path), "files[1].path: "+path+" is in a directory that is reserved for the operator", path)
	}
	require.NoError(t, planError("/etc/cluster-api/k3s-x", "/run/cluster-api.txt", "/etc/rancher/k3s/config.yaml.d/mine.yaml"))
}

// A file in the place of a directory keeps cloud-init from writing all later ones.
func TestPlan_RejectsFileAtPathOfDirectory(t *testing.T) {
	for name, tt := range map[string]struct {
		paths []string
		want  string
	}{
		"of the user":     {[]string{"/opt/a/b/c", "/opt/a"}, "files[1].path: /opt/a is a parent directory of /opt/a/b/c, so it cannot also be a file"},
		"of the operator": {[]string{"/etc/rancher"}, "files[0].path: /etc/rancher is a parent directory of /etc/rancher/k3s/renew-capk3s.sh"},
	} {
		t.Run(name, func(t *testing.T) { require.ErrorContains(t, planError(tt.paths...), tt.want) })
	}
	require.NoError(t, planError("/opt/a", "/opt/ab", "/opt/a.b/c"))
}

func TestPlan_RejectsInvalidFileNames(t *testing.T) {
	for _, path := range []string{"/a/" + strings.Repeat("é", 128) + "/b", "/a\x00b"} {
		require.ErrorContains(t, planError(path), "files[0].path: a path element is longer than 255 bytes or contains a NUL byte")
	}
	require.NoError(t, planError("/a/"+strings.Repeat("n", 255)))
}

// planError returns the error of a plan with files at these paths.
func planError(paths ...string) error {
	m := testMachine(FirstServer)
	for _, path := range paths {
		m.Files = append(m.Files, File{Path: path})
	}
	_, err := m.Plan()
	return err
}
