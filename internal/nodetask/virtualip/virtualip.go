// Package virtualip has the shell code for a server with kube-vip. It moves kube-vip's address away from a server that is about to stop,
// because the endpoint would be unreachable until kube-vip's Lease has expired. It also keeps K3s from taking that address as its own.
package virtualip

import (
	_ "embed" // For the scripts.
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask/k3sunit"
)

//go:embed hand_over.sh
var handOver string

// Function defines the shell function "hand_over_virtual_ip DATA-DIR".
var Function = k3sunit.Functions + handOver

// NodeIP defines the shell function "node_ip_settings DATA-DIR", which prints the content for the drop-in file $node_ip_file.
//
//go:embed node_ip.sh
var NodeIP string

//go:embed pin.sh
var pin string

// PinNodeIP defines the shell function "pin_node_ip DATA-DIR", with which a node task writes that file.
var PinNodeIP = NodeIP + pin

// Configured reports whether the files and the preK3sCommands of a spec run kube-vip. A flavor with VIRTUAL_IP=false has its file, but
// also a command that removes it.
func Configured(files []bootstrapv1.File, commands []string) bool {
	hasManifest := slices.ContainsFunc(files, func(file bootstrapv1.File) bool { return strings.Contains(file.Path, "kube-vip") })
	removesManifest := slices.ContainsFunc(commands, func(command string) bool { return strings.Contains(command, `"false" = false`) })
	return hasManifest && !removesManifest
}
