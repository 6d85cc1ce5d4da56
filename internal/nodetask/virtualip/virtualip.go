// Package virtualip moves kube-vip's address away from a server that is about to stop. Otherwise the endpoint would be unreachable until
// kube-vip's Lease has expired.
package virtualip

import (
	_ "embed" // For the script.
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// Function defines the shell function "hand_over_virtual_ip DATA-DIR".
//
//go:embed hand_over.sh
var Function string

// Configured reports whether the files and the preK3sCommands of a spec run kube-vip. A flavor with VIRTUAL_IP=false has its file, but
// also a command that removes it.
func Configured(files []bootstrapv1.File, commands []string) bool {
	hasManifest := slices.ContainsFunc(files, func(file bootstrapv1.File) bool { return strings.Contains(file.Path, "kube-vip") })
	removesManifest := slices.ContainsFunc(commands, func(command string) bool { return strings.Contains(command, `"false" = false`) })
	return hasManifest && !removesManifest
}
