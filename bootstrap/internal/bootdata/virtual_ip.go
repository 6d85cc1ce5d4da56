package bootdata

import "github.com/capk3s/capk3s/internal/nodetask/virtualip"

const (
	handOverPath       = "/etc/systemd/system/k3s.service.d/hand-over.sh"
	handOverDropInPath = "/etc/systemd/system/k3s.service.d/20-hand-over.conf"
	nodeIPPath         = Dir + "/node-ip.sh"
)

// systemd also runs the script after K3s has exited, and then sets no MAINPID.
var handOverScript = compact([]byte(virtualip.Function + `[ -z "$MAINPID" ] || hand_over_virtual_ip "$1"` + "\n"))

var nodeIPScript = compact([]byte(virtualip.NodeIP + `settings=$(node_ip_settings "$1")
[ -z "$settings" ] || { mkdir -p "${node_ip_file%/*}" && echo "$settings" >"$node_ip_file"; }
`))

// virtualIPFiles returns the files of a server with kube-vip: the script and the systemd drop-in that move kube-vip's address to a
// different server before K3s stops, and the script that sets node-ip before K3s first starts.
func (m Machine) virtualIPFiles() []File {
	if m.Role == Worker || !virtualip.Configured(m.specFiles, m.PreCommands) {
		return nil
	}
	return []File{
		{Path: handOverDropInPath, Content: []byte("[Service]\nExecStop=-/bin/sh " + handOverPath + " " + m.Config.DataDir() + "\n")},
		{Path: handOverPath, Content: handOverScript},
		SecretFile(nodeIPPath, nodeIPScript),
	}
}
