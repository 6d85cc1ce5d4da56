//go:build linux

package environment

import (
	"context"
	_ "embed"
	"fmt"
)

const (
	// VirtualIPImage has the kube-vip in KUBE_VIP_DIR, or else a stand-in.
	VirtualIPImage = "test/virtual-ip"

	// BastionAddress is the address of a site's bastion, in the network of the management clusters.
	BastionAddress = "10.213.129.2"

	sshImage       = "ssh-host"
	siteNetwork    = "site"
	siteBridge     = "site0"
	siteSubnet     = "192.0.2.0/24"
	gatewayInside  = "192.0.2.2"
	gatewayOutside = "10.213.129.1"
)

//go:embed docker/virtual-ip.sh
var virtualIPScript string

// Site is a network of hosts behind a NAT gateway. They can connect to the environment, which has no route to them. The containers
// are named "gateway", "bastion", and "host-N" for the address 192.0.2.1N. Only one Site can exist at a time.
type Site struct {
	engine     *Engine
	containers []string
}

// StartSite starts up to nine hosts that accept an SSH key for root, and for admin, who may use sudo.
// It needs a real K3s. Call Stop even after an error.
func (e *Engine) StartSite(ctx context.Context, hosts int, authorizedKey string) (*Site, error) {
	s := &Site{engine: e}
	if err := e.build(ctx, image{tag: sshImage, dockerfile: "ssh"}); err != nil {
		return s, err
	}
	commands := [][]string{
		{
			"network", "create", "--opt=com.docker.network.bridge.name=" + siteBridge, "--opt=com.docker.network.bridge.inhibit_ipv4=true",
			"--subnet=" + siteSubnet, siteNetwork,
		},
		s.add("bastion", DockerNetwork, BastionAddress),
		s.add("gateway", DockerNetwork, gatewayOutside),
		{"network", "connect", "--ip=" + gatewayInside, siteNetwork, "gateway"},
		{"exec", "gateway", "sh", "-ec", "sysctl net.ipv4.ip_forward=1; iptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE"},
	}
	for n := 1; n <= hosts; n++ {
		name := fmt.Sprint("host-", n)
		commands = append(commands, s.add(name, siteNetwork, fmt.Sprint("192.0.2.1", n)), []string{
			"exec", name, "sh", "-ec", `ip route replace default via $0
for home in /root /home/admin; do mkdir -p $home/.ssh; echo "$1" >$home/.ssh/authorized_keys; done`, gatewayInside, authorizedKey,
		})
	}
	for _, name := range s.containers {
		commands = append(commands, []string{"exec", name, "timeout", "120", "sh", "-c", "until systemctl is-active ssh; do sleep 0.2; done"})
	}
	for _, command := range commands {
		if _, err := e.Docker(ctx, command...); err != nil {
			return s, err
		}
	}
	return s, nil
}

// add returns the arguments that start a container.
func (s *Site) add(name, network, address string) []string {
	s.containers = append(s.containers, name)
	return hostArguments(name, network, address, sshImage)
}

// hostArguments returns the arguments that start a container with systemd. Its label makes the engine keep its journal.
func hostArguments(name, network, address string, optionsAndImage ...string) []string {
	return append([]string{
		"run", "--detach", "--tty", "--privileged", "--cgroupns=private", "--tmpfs=/run", "--tmpfs=/tmp:exec", "--volume=/var",
		"--label=io.x-k8s.kind.role=host", "--name=" + name, "--hostname=" + name, "--network=" + network, "--ip=" + address,
	}, optionsAndImage...)
}

// AddRoute lets the environment reach the hosts directly.
func (s *Site) AddRoute(ctx context.Context) error {
	return ip(ctx, "route add "+siteSubnet+" via "+gatewayOutside)
}

// Stop removes the containers, the network and the route.
func (s *Site) Stop() error {
	ctx := context.Background()
	for _, command := range [][]string{append([]string{"rm", "--force", "--volumes"}, s.containers...), {"network", "rm", siteNetwork}} {
		if _, err := s.engine.Docker(ctx, command...); err != nil {
			return err
		}
	}
	return ip(ctx, "route flush "+siteSubnet)
}
