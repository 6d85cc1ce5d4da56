package bootdata

import _ "embed"

const (
	unlockScriptPath = Dir + "/unlock.sh"
	// K3s' uninstall script keeps K3s while any unit's name begins with k3s.
	unlockUnit       = "capk3s-unlock.service"
	unlockUnitPath   = "/etc/systemd/system/" + unlockUnit
	unlockDropInPath = "/etc/systemd/system/k3s-agent.service.d/20-unlock.conf"
)

//go:embed unlock.sh
var unlockSource []byte

var unlockScript = compact(unlockSource)

// unlockFiles returns the script that lets a worker with a per-machine token join after K3s was interrupted between receiving its
// certificate and registering its Node. A shared token needs no script, because the servers check it before the certificate.
//
// systemd starts the script together with K3s. The bootstrap script cannot do that after a reboot: cloud-init resumes it only after
// multi-user.target, which waits for K3s.
func (m Machine) unlockFiles() []File {
	if m.Role != Worker || !m.PerMachineToken {
		return nil
	}
	unit := "[Unit]\nConditionPathExists=" + unlockScriptPath + "\n[Service]\nExecStart=/bin/sh " + unlockScriptPath + " " + m.Config.DataDir() + "\n"
	return []File{
		SecretFile(unlockScriptPath, unlockScript),
		{Path: unlockUnitPath, Content: []byte(unit)},
		{Path: unlockDropInPath, Content: []byte("[Unit]\nWants=" + unlockUnit + "\n")},
	}
}
