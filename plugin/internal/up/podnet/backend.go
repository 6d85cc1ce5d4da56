package podnet

import (
	"slices"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// These are backends of Flannel.
const (
	VXLANBackend     = "vxlan"
	WireGuardBackend = "wireguard-native"
)

// BackendOf returns that of Flannel, and whether the spec decides it. It is empty if the spec does so in a way that this command cannot read.
// A drop-in file from a Secret does not count, because its settings override those of the spec anyway.
func BackendOf(b *files.Blueprint) (name string, isDecided bool) {
	config, readable := b.ServerConfig(), b.ServerSpec().DeepCopy()
	readable.Files = slices.DeleteFunc(readable.Files, func(file bootstrapv1.File) bool { return file.ContentFrom.Secret.Name != "" })
	for _, setting := range []string{"flannel-conf", "vpn-auth", "vpn-auth-file"} {
		if config.Effective(setting) != "" || k3s.MaySetElsewhere(readable, setting) {
			return "", true
		}
	}
	if k3s.MaySetElsewhere(readable, "flannel-backend") {
		return "", true
	}
	return config.Effective("flannel-backend"), config["flannel-backend"] != nil
}
