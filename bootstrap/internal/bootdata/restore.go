package bootdata

import (
	_ "embed"
	"strings"
)

// restorePath is a systemd drop-in that restores the snapshot before K3s starts.
const restorePath = "/etc/systemd/system/k3s.service.d/20-restore.conf"

//go:embed restore.sh
var restoreSource []byte

var restoreScript = compact(restoreSource)

// restoreFiles returns the files that restore a server from its snapshot. The script is in [Dir], which is emptied once K3s runs,
// so later starts skip the restore.
func (m Machine) restoreFiles() []File {
	const at = Dir + "/restore.sh"
	arguments := []string{at, m.Config.DataDir(), quoted(m.Snapshot), m.Endpoint.URL()}
	run := "test ! -e " + at + " || exec sh " + strings.Join(arguments, " ")
	// If the agent token differs from the snapshot's, K3s rewrites its password file at every start, and refuses the next start
	// because the file is newer than the datastore. It accepts an older file.
	backdate := "touch -ct 200001010000 " + m.Config.DataDir() + "/server/cred/passwd"
	return []File{
		{Path: restorePath, Content: []byte("[Service]\nExecStartPre=/bin/sh -c " + systemdQuoted(run) + "\nExecStartPre=/bin/sh -c '" + backdate + "'\n")},
		SecretFile(at, restoreScript),
	}
}

// systemdQuoted escapes text as one literal argument of a systemd Exec line.
func systemdQuoted(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "%", "%%", "$", "$$").Replace(text) + `"`
}
