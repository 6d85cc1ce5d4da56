package up

import (
	"cmp"
	"context"
	"net/netip"
	"slices"
	"strconv"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

const publicAddressesPage = "https://github.com/capk3s/capk3s/blob/main/docs/up-networks.md#public-addresses"

var wireGuardPorts = map[family]uint16{ipv4: 51820, ipv6: 51821}

// setTunnelAddresses predicts where Flannel receives the traffic of Pods. Flannel ignores node-ip, so that can be a public address
// although the node's is private.
func (n *node) setTunnelAddresses(families []family, usesExternal bool) {
	standard := n.network.defaultInterface(families[0])
	if slices.Contains(families, ipv4) {
		standard = n.network.Default4
	}
	name := cmp.Or(n.spec.FlannelIface, n.config.Effective("flannel-iface"))
	if !n.isNew {
		name = cmp.Or(n.network.FlannelInterface, name)
	} else if len(n.spec.NodeIPs) == 0 && n.config.Effective("node-ip") == "" {
		// The bootstrap then sets flannel-iface if it chooses an address.
		name = cmp.Or(name, n.network.interfaceOf(n.address))
	}
	n.tunnelAddresses = nil
	for _, f := range families {
		address := n.network.firstOn(cmp.Or(name, standard), f)
		if i := slices.IndexFunc(n.external, func(a netip.Addr) bool { return familyOf(a) == f }); usesExternal && i >= 0 {
			address = n.external[i]
		}
		if address.IsValid() {
			n.tunnelAddresses = append(n.tunnelAddresses, address)
		}
	}
}

// chooseBackend returns the backend that the cluster has or gets. Call it after the addresses were chosen.
func (nc networkChecks) chooseBackend(nodes []*node) string {
	backend, isDecided := backendOf(nc.blueprint)
	families := familiesOn(nc.blueprint, nodes[0])
	usesExternal := nc.blueprint.serverConfig().Effective("flannel-external-ip") == "true"
	var exposed string
	for _, n := range nodes {
		n.setTunnelAddresses(families, usesExternal)
		if i := slices.IndexFunc(n.tunnelAddresses, isPublic); i >= 0 {
			exposed = cmp.Or(exposed, "host "+n.name+" has the public address "+n.tunnelAddresses[i].String())
		}
	}
	switch {
	case exposed == "" || backend != vxlanBackend:
	case nc.purpose == forCreation && !isDecided:
		nc.progress.say(nc.name, "WireGuard will encrypt the traffic of Pods, because %s", exposed)
		return wireGuardBackend
	default:
		nc.progress.warn("%s, and the cluster's backend VXLAN does not encrypt the traffic of Pods. See %s", exposed, publicAddressesPage)
	}
	return backend
}

// examineWireGuard returns a verdict for each new host that lacks the kernel module or the ports.
func (nc networkChecks) examineWireGuard(ctx context.Context, nodes []*node) ([]verdict, error) {
	check := []string{"require_wireguard"}
	for _, f := range familiesOn(nc.blueprint, nodes[0]) {
		check = append(check, strconv.Itoa(int(wireGuardPorts[f])))
	}
	err := onEachNode(nodes, func(n *node) error {
		if !n.isNew {
			return nil
		}
		return n.operate(ctx, hostops.Check(hostscript.Words(check...)))
	})
	var verdicts []verdict
	for _, n := range nodes {
		if failure := n.report.Failure; n.isNew && failure != "" {
			if nc.purpose == forCreation {
				failure += ". For other backends, see " + publicAddressesPage
			}
			verdicts = append(verdicts, refuse(n.name, "%s", failure).unlessPrepared(n.mayBePrepared))
		}
	}
	return verdicts, err
}
