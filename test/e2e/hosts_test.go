//go:build e2e

package e2e

import (
	"context"
	"net/netip"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/spec/renewal"
)

// host is the sandbox or the container that a Machine runs in.
type host interface {
	Name() string
	Address() netip.Addr
	// Path returns where the test sees a path of the host.
	Path(inside string) string
	Exec(ctx context.Context, name string, args ...string) (string, error)
	// Kill cuts the power, and Start boots the host again.
	Kill(ctx context.Context) error
	Start(ctx context.Context) error
}

// hostOf returns the host of a Machine. A container must be running.
func (c *cluster) hostOf(m *clusterv1.Machine) host {
	c.t.Helper()
	engine := c.at.Engine()
	if engine == nil {
		return c.sandboxOf(m)
	}
	container, err := engine.Container(context.Background(), c.containerOf(m))
	require.NoError(c.t, err)
	return container
}

// containerOf returns the name of a Machine's container, or "" if it has no existing host.
func (c *cluster) containerOf(m *clusterv1.Machine) string {
	if !c.existingHosts {
		return m.Name
	}
	if n, found := strings.CutPrefix(m.Spec.ProviderID, "remote-machine://192.0.2.1"); found {
		return "host-" + n[:1]
	}
	machine := &infrav1.KThreesSSHMachine{}
	key := client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.InfrastructureRef.Name}
	require.NoError(c.t, client.IgnoreNotFound(c.at.Client.Get(context.Background(), key, machine)))
	return strings.Replace(machine.Spec.Host, "pi", "host-", 1)
}

// containerOfNode is like [cluster.containerOf], for the name of a Node such as pi1-3fa2c9.
func (c *cluster) containerOfNode(node string) string {
	if c.existingHosts {
		return "host-" + node[len("pi"):][:1]
	}
	return node
}

// serverHosts returns the hosts of the servers that are not being deleted.
func (c *cluster) serverHosts() (hosts []host) {
	c.t.Helper()
	for _, server := range c.servers() {
		hosts = append(hosts, c.hostOf(&server))
	}
	return hosts
}

// onHost runs a command on a Machine and returns its output. The command must succeed.
func (c *cluster) onHost(m *clusterv1.Machine, name string, args ...string) string {
	c.t.Helper()
	out, err := c.hostOf(m).Exec(context.Background(), name, args...)
	require.NoError(c.t, err)
	return out
}

// binaryVersion returns the version of the k3s binary that is installed on a Machine.
func (c *cluster) binaryVersion(m *clusterv1.Machine) string {
	c.t.Helper()
	words := strings.Fields(c.onHost(m, k3sBinary, "--version"))
	require.Greater(c.t, len(words), 2)
	return words[2]
}

// cutPower kills all servers at once, and starts them again.
func (c *cluster) cutPower() {
	c.t.Helper()
	hosts := c.serverHosts()
	for _, host := range hosts {
		require.NoError(c.t, host.Kill(c.t.Context()))
	}
	for _, host := range hosts {
		require.NoError(c.t, host.Start(c.t.Context()))
	}
}

// isBootstrapFile reports whether a result of [host.Path] is one of the files that the bootstrap installs permanently.
func isBootstrapFile(h host, path string) bool {
	return slices.ContainsFunc([]string{
		renewal.ScriptPath, renewal.ServicePath, renewal.TimerPath, "/etc/systemd/system/capk3s-removed.path", "/etc/systemd/system/capk3s-removed.service",
	}, func(file string) bool { return path == h.Path(file) })
}
