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
	return e.startInstance(ctx, n, name, map[string][]byte{
		"/var/lib/cloud/seed/nocloud/meta-data": fmt.Appendf(nil, "instance-id: %s\nlocal-hostname: %[1]s\n", name),
		"/var/lib/cloud/seed/nocloud/user-data": userData,
	})
}

// startInstance boots a container with cloud-init. files are mounted at their paths.
func (e *Engine) startInstance(ctx context.Context, n int, name string, files map[string][]byte) (*Container, error) {
	if err := e.build(ctx, image{tag: cloudImage, dockerfile: "cloud"}); err != nil {
		return nil, err
	}
	seed := filepath.Join(e.data, "seeds", name)
	if err := writeFiles(seed, files); err != nil {
		return nil, err
	}
	var volumes []string
	for path := range files {
		volumes = append(volumes, "--volume="+seed+path+":"+path+":ro")
	}
	if _, err := e.Docker(ctx, hostArguments(name, DockerNetwork, InstanceAddress(n), append(volumes, cloudImage)...)...); err != nil {
		return nil, err
	}
	return e.Container(ctx, name)
}
