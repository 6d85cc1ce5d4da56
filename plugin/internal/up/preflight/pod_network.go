package preflight

import (
	"cmp"
	"context"
	"net/netip"
	"slices"
	"strconv"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
)

const publicAddressesPage = "https://github.com/capk3s/capk3s/blob/main/docs/up-networks.md#public-addresses"

var wireGuardPorts = map[podnet.Family]uint16{podnet.IPv4: 51820, podnet.IPv6: 51821}

// setTunnelAddresses predicts where Flannel receives the traffic of Pods. Flannel ignores node-ip, so that can be a public address
// although the node's is private.
func (n *node) setTunnelAddresses(families []podnet.Family, usesExternal bool) {
	standard := n.network.defaultInterface(families[0])
	if slices.Contains(families, podnet.IPv4) {
		standard = n.network.Default4
	}
	name := cmp.Or(n.Spec.FlannelIface, n.config.Effective("flannel-iface"))
	if !n.isNew {
		name = cmp.Or(n.network.FlannelInterface, name)
	} else if len(n.Spec.NodeIPs) == 0 && n.config.Effective("node-ip") == "" {
		// The bootstrap then sets flannel-iface if it chooses an address.
		name = cmp.Or(name, n.network.interfaceOf(n.address))
	}
	n.tunnelAddresses = nil
	for _, f := range families {
		address := n.network.firstOn(cmp.Or(name, standard), f)
		if i := slices.IndexFunc(n.external, func(a netip.Addr) bool { return podnet.FamilyOf(a) == f }); usesExternal && i >= 0 {
			address = n.external[i]
		}
		if address.IsValid() {
			n.tunnelAddresses = append(n.tunnelAddresses, address)
		}
	}
}

// chooseBackend returns the backend that the cluster has or gets. Call it after the addresses were chosen.
func (nc NetworkChecks) chooseBackend(nodes []*node) string {
	backend, isDecided := podnet.BackendOf(nc.Blueprint)
	families := familiesOn(nc.Blueprint, nodes[0])
	usesExternal := nc.Blueprint.ServerConfig().Effective("flannel-external-ip") == "true"
	var exposed string
	for _, n := range nodes {
		n.setTunnelAddresses(families, usesExternal)
		if i := slices.IndexFunc(n.tunnelAddresses, podnet.IsPublic); i >= 0 {
			exposed = cmp.Or(exposed, "host "+n.Name+" has the public address "+n.tunnelAddresses[i].String())
		}
	}
	switch {
	case exposed == "" || backend != podnet.VXLANBackend:
	case nc.Purpose == ForCreation && !isDecided:
		nc.Progress.Say(nc.Name, "WireGuard will encrypt the traffic of Pods, because %s", exposed)
		return podnet.WireGuardBackend
	default:
		nc.Progress.Warn("%s, and the cluster's backend VXLAN does not encrypt the traffic of Pods. See %s", exposed, publicAddressesPage)
	}
	return backend
}

// examineWireGuard returns a verdict for each new host that lacks the kernel module or the ports.
func (nc NetworkChecks) examineWireGuard(ctx context.Context, nodes []*node) ([]verdict, error) {
	check := []string{"require_wireguard"}
	for _, f := range familiesOn(nc.Blueprint, nodes[0]) {
		check = append(check, strconv.Itoa(int(wireGuardPorts[f])))
	}
	err := onEachNode(nodes, func(n *node) error {
		if !n.isNew {
			return nil
		}
		return n.Operate(ctx, hostops.Check(hostscript.Words(check...)))
	})
	var verdicts []verdict
	for _, n := range nodes {
		if failure := n.Report.Failure; n.isNew && failure != "" {
			if nc.Purpose == ForCreation {
				failure += ". For other backends, see " + publicAddressesPage
			}
			verdicts = append(verdicts, refuse(n.Name, "%s", failure).unlessPrepared(n.mayBePrepared))
		}
	}
	return verdicts, err
}
