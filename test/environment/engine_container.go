//go:build linux

package environment

import (
	"context"
	"fmt"
	"io"
	"net/netip"
	"path/filepath"
	"strings"
)

// Exec runs a command in a container, with the given streams.
func (e *Engine) Exec(ctx context.Context, container string, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
	cmd := e.command(ctx, append([]string{"exec", "--interactive", container}, command...)...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, stdout, stderr
	return cmd.Run()
}

// Container is a machine of the docker provider.
type Container struct {
	engine    *Engine
	name, pid string
	address   netip.Addr
}

// Container returns a running container.
func (e *Engine) Container(ctx context.Context, name string) (*Container, error) {
	c := &Container{engine: e, name: name}
	return c, c.inspect(ctx)
}

func (c *Container) inspect(ctx context.Context) error {
	out, err := c.engine.Docker(ctx, "inspect", "--format={{.State.Pid}} {{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", c.name)
	if err != nil {
		return err
	}
	pid, address, _ := strings.Cut(out, " ")
	if c.address, err = netip.ParseAddr(address); err != nil {
		return fmt.Errorf("container %s is not running: %w", c.name, err)
	}
	c.pid = pid
	return nil
}

// Name returns the container's name, which is also its host name.
func (c *Container) Name() string { return c.name }

// Address returns the container's address on the bridge.
func (c *Container) Address() netip.Addr { return c.address }

// Path returns where the calling process sees a path of the container while the container runs.
func (c *Container) Path(inside string) string { return filepath.Join("/proc", c.pid, "root", inside) }

// Exec runs a command and returns its standard output, without surrounding white space.
func (c *Container) Exec(ctx context.Context, name string, args ...string) (string, error) {
	return c.engine.Docker(ctx, append([]string{"exec", c.name, name}, args...)...)
}

// Kill ends all processes at once, like a power cut. Unlike a power cut, it loses no unsynced write.
func (c *Container) Kill(ctx context.Context) error {
	_, err := c.engine.Docker(ctx, "kill", c.name)
	return err
}

// Start boots a killed container with its previous address, as a machine keeps its own.
func (c *Container) Start(ctx context.Context) error {
	for _, args := range [][]string{
		{"network", "disconnect", DockerNetwork}, {"network", "connect", "--ip=" + c.address.String(), DockerNetwork}, {"start"},
	} {
		if _, err := c.engine.Docker(ctx, append(args, c.name)...); err != nil {
			return err
		}
	}
	return c.inspect(ctx)
}
