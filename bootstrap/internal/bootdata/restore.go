package bootdata

import (
	_ "embed"
	"strings"
)

// restorePath is the path of a systemd drop-in that restores the etcd snapshot before K3s starts.
const restorePath = "/etc/systemd/system/k3s.service.d/20-restore.conf"

//go:embed restore.sh
var restoreSource []byte

var restoreScript = compact(restoreSource)

// restoreFiles returns the script and the systemd drop-in that restore the etcd snapshot before K3s first starts.
func (m Machine) restoreFiles() []File {
	const at = Dir + "/restore.sh"
	arguments := []string{at, m.Config.DataDir(), quoted(m.Snapshot), m.Endpoint.URL()}
	for _, peer := range m.Peers {
		arguments = append(arguments, quoted(m.peerURL(peer)))
	}
	// systemd runs this command before every start of K3s, but the snapshot must be restored only once. The command therefore
	// does nothing if restore.sh is missing. That script is deleted with the other files in [Dir] as soon as K3s is running.
	shell := "sh "
	if m.OwnSnapshotFolder {
		shell = "env OWN_FOLDER=true sh "
	}
	run := "test ! -e " + at + " || exec " + shell + strings.Join(arguments, " ")
	// The passwd file is backdated, because K3s rewrites it on every start if the agent token differs from the token in the snapshot.
	return []File{
		{Path: restorePath, Content: []byte("[Service]\nExecStartPre=/bin/sh -c " + systemdQuoted(run) + "\n" + backdate(m.Config.DataDir()))},
		SecretFile(at, restoreScript),
	}
}

// systemdQuoted escapes text as one literal argument of a systemd Exec line.
func systemdQuoted(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "%", "%%", "$", "$$").Replace(text) + `"`
}
