//go:build linux

package environment

import (
	"context"
	"fmt"
	"path/filepath"
)

const cloudImage = "cloud-host"

// InstanceAddress returns the address of the nth instance.
func InstanceAddress(n int) string { return fmt.Sprint("10.213.129.", 10+n) }

// StartInstance boots a container in which cloud-init runs user data, as on a cloud. The instance ID is the name. It needs a real K3s.
func (e *Engine) StartInstance(ctx context.Context, n int, name string, userData []byte) (*Container, error) {
	if err := e.build(ctx, image{tag: cloudImage, dockerfile: "cloud"}); err != nil {
		return nil, err
	}
	seed := filepath.Join(e.data, "seeds", name)
	metaData := fmt.Appendf(nil, "instance-id: %s\nlocal-hostname: %[1]s\n", name)
	if err := writeFiles(seed, map[string][]byte{"meta-data": metaData, "user-data": userData}); err != nil {
		return nil, err
	}
	arguments := hostArguments(name, DockerNetwork, InstanceAddress(n), "--volume="+seed+":/var/lib/cloud/seed/nocloud:ro", cloudImage)
	if _, err := e.Docker(ctx, arguments...); err != nil {
		return nil, err
	}
	return e.Container(ctx, name)
}
