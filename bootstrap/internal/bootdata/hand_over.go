package bootdata

import "github.com/capk3s/capk3s/internal/nodetask/virtualip"

const (
	handOverPath       = "/etc/systemd/system/k3s.service.d/hand-over.sh"
	handOverDropInPath = "/etc/systemd/system/k3s.service.d/20-hand-over.conf"
)

// systemd also runs the script after K3s has exited, and then sets no MAINPID.
var handOverScript = compact([]byte(virtualip.Function + `[ -z "$MAINPID" ] || hand_over_virtual_ip "$1"` + "\n"))

// handOverFiles returns the script and the systemd drop-in that move kube-vip's address to a different server before K3s stops.
func (m Machine) handOverFiles() []File {
	if m.Role == Worker || !virtualip.Configured(m.specFiles, m.PreCommands) {
		return nil
	}
	return []File{
		{Path: handOverDropInPath, Content: []byte("[Service]\nExecStop=-/bin/sh " + handOverPath + " " + m.Config.DataDir() + "\n")},
		{Path: handOverPath, Content: handOverScript},
	}
}
