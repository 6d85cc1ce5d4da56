package up

import (
	"cmp"
	"context"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// These are backends of Flannel.
const (
	vxlanBackend     = "vxlan"
	wireGuardBackend = "wireguard-native"
)

const publicAddressesPage = "https://github.com/capk3s/capk3s/blob/main/docs/up-networks.md#public-addresses"

var wireGuardPorts = map[family]uint16{ipv4: 51820, ipv6: 51821}

// unroutedRanges are not routed on the internet, although [netip.Addr.IsPrivate] is false for them: those of carrier-grade NAT and
// Tailscale, of benchmarks, of the documentation, and for future use.
var unroutedRanges = []netip.Prefix{
	netip.MustParsePrefix("100.64.0.0/10"), netip.MustParsePrefix("198.18.0.0/15"), netip.MustParsePrefix("192.0.2.0/24"),
	netip.MustParsePrefix("198.51.100.0/24"), netip.MustParsePrefix("203.0.113.0/24"), netip.MustParsePrefix("2001:db8::/32"),
	netip.MustParsePrefix("240.0.0.0/4"),
}

func isPublic(address netip.Addr) bool {
	isUnrouted := slices.ContainsFunc(unroutedRanges, func(p netip.Prefix) bool { return p.Contains(address.Unmap()) })
	return address.IsGlobalUnicast() && !address.IsPrivate() && !isUnrouted
}

// backend returns that of Flannel, and whether the spec decides it. It is empty if the spec does so in a way that this command cannot read.
// A drop-in file from a Secret does not count, because its settings override those of the spec anyway.
func (b *blueprint) backend() (name string, isDecided bool) {
	config, readable := b.serverConfig(), b.serverSpec().DeepCopy()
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
func (r *run) chooseBackend(nodes []*node) string {
	backend, isDecided := r.blueprint.backend()
	families := r.blueprint.familiesOn(nodes[0])
	usesExternal := r.blueprint.serverConfig().Effective("flannel-external-ip") == "true"
	var exposed string
	for _, n := range nodes {
		n.setTunnelAddresses(families, usesExternal)
		if i := slices.IndexFunc(n.tunnelAddresses, isPublic); i >= 0 {
			exposed = cmp.Or(exposed, "host "+n.name+" has the public address "+n.tunnelAddresses[i].String())
		}
	}
	switch {
	case exposed == "" || backend != vxlanBackend:
	case r.mode == creation && !isDecided:
		r.progress.say(r.name, "WireGuard will encrypt the traffic of Pods, because %s", exposed)
		return wireGuardBackend
	default:
		r.progress.warn("%s, and the cluster's backend VXLAN does not encrypt the traffic of Pods. See %s", exposed, publicAddressesPage)
	}
	return backend
}

// examineWireGuard returns a verdict for each new host that lacks the kernel module or the ports.
func (r *run) examineWireGuard(ctx context.Context, nodes []*node) ([]verdict, error) {
	check := []string{"require_wireguard"}
	for _, f := range r.blueprint.familiesOn(nodes[0]) {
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
			if r.mode == creation {
				failure += ". For other backends, see " + publicAddressesPage
			}
			verdicts = append(verdicts, refuse(n.name, "%s", failure).unlessPrepared(n.mayBePrepared))
		}
	}
	return verdicts, err
}

// parseAddresses omits names and expressions. Each text can be a list with commas.
func parseAddresses(texts ...string) (addresses []netip.Addr) {
	for text := range strings.SplitSeq(strings.Join(texts, ","), ",") {
		if address, err := netip.ParseAddr(strings.TrimSpace(text)); err == nil {
			addresses = append(addresses, address.Unmap().WithZone(""))
		}
	}
	return addresses
}
