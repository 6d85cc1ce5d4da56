package bootdata

import _ "embed"

// guestInfoScriptPath is outside of [Dir], because the script also runs after the bootstrap.
const guestInfoScriptPath = "/etc/rancher/k3s/guestinfo-capk3s.sh"

//go:embed guestinfo.sh
var guestInfoSource []byte

var guestInfoScript = compact(guestInfoSource)

// guestInfoFiles returns the files that clear the bootstrap data from vSphere's guestinfo, which unprivileged containers can read.
//
// The bootstrap runs the script before it installs K3s, and fails if the data stays readable. By then it can resume from the disk.
// systemd repeats the script before each start of K3s, because a value that the guest has set may not survive a power-off. A failure
// is then only logged, so that it cannot stop a running cluster.
func (m Machine) guestInfoFiles() []File {
	unit := "k3s.service"
	if m.Role == Worker {
		unit = "k3s-agent.service"
	}
	return []File{
		{Path: guestInfoScriptPath, Content: guestInfoScript},
		SecretFile(Dir+"/preK3sCommands/guestinfo", []byte("sh "+guestInfoScriptPath+" || exit 1\n")),
		{Path: "/etc/systemd/system/" + unit + ".d/10-guestinfo.conf", Content: []byte("[Service]\nExecStartPre=-/bin/sh " + guestInfoScriptPath + "\n")},
	}
}
