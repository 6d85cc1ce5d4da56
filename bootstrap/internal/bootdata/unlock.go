package bootdata

import (
	_ "embed"
	"slices"
)

const (
	unlockScriptPath = "/etc/rancher/k3s/unlock-capk3s.sh"

	// K3s' uninstall script keeps K3s while any service's name begins with k3s.
	unlockService    = "capk3s-unlock"
	unlockUnitPath   = "/etc/systemd/system/" + unlockService + ".service"
	unlockDropInPath = "/etc/systemd/system/k3s-agent.service.d/20-unlock.conf"
	unlockInitPath   = "/etc/init.d/" + unlockService

	// unlockUnit starts and stops with K3s. The bootstrap script cannot start it after a reboot: cloud-init resumes that script only
	// after multi-user.target, which waits for K3s.
	unlockUnit = "[Unit]\nPartOf=k3s-agent.service\nConditionPathExists=" + unlockScriptPath + "\n[Service]\nExecStart=/bin/sh " + unlockScriptPath + "\n"

	// unlockWithOpenRC installs the service. The bootstrap script runs it only with OpenRC, because creating /etc/init.d breaks packages
	// on some systems with systemd.
	unlockWithOpenRC = `printf '%s\n' '#!/sbin/openrc-run' command=/bin/sh command_args=` + unlockScriptPath +
		" command_background=true pidfile=/run/" + unlockService + ".pid output_log=/var/log/k3s-agent.log >" + unlockInitPath + " &&\n" +
		"chmod 755 " + unlockInitPath + " && rc-update add " + unlockService + " default && rc-service " + unlockService + " start\n"
)

//go:embed unlock.sh
var unlockSource []byte

var unlockScript = compact(unlockSource)

// unlockFiles returns the service that lets a worker with its own token join although it has a certificate but no Node. That happens
// if K3s is interrupted before it has registered, and after the restore of an older snapshot. A shared token needs no service, because
// the servers check it before the certificate.
func (m Machine) unlockFiles() []File {
	if m.Role != Worker || !m.PerMachineToken {
		return nil
	}
	variables := "agent=" + m.Config.DataDir() + "/agent\nserver=" + quoted(m.Endpoint.URL()) +
		"\nbin_dir=" + quoted(string(m.Install.Environment["INSTALL_K3S_BIN_DIR"])) + "\n"
	return []File{
		{Path: unlockScriptPath, Content: slices.Concat([]byte(variables), unlockScript)},
		{Path: unlockUnitPath, Content: []byte(unlockUnit)},
		{Path: unlockDropInPath, Content: []byte("[Unit]\nWants=" + unlockService + ".service\n")},
		SecretFile(Dir+"/unlock.sh", []byte(unlockWithOpenRC)),
	}
}
