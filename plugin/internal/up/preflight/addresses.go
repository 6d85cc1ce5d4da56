package preflight

import (
	"cmp"
	"context"
	"net/netip"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
)

// All nodes of a cluster use one network. Its anchor is the address of one node, and each new host uses the source address of its
// route to that anchor. A host gets settings only if its bootstrap would choose a different address.

// chooseAddresses sets each node's address, and the settings of the new hosts.
func (nc NetworkChecks) chooseAddresses(ctx context.Context, nodes []*node) (verdicts []verdict, _ error) {
	families := familiesOn(nc.Blueprint, nodes[0])
	owner, anchor, reason := findAnchor(nodes, families[0])
	choices := make([]choice, len(nodes))
	err := onEachNode(nodes, func(n *node) error {
		c := &choices[slices.Index(nodes, n)]
		switch {
		case n.keepsSettings:
			*c = choice{n.currentAddress(families[0]), "as already configured"}
		case n == owner:
			*c = choice{anchor, reason}
		case anchor.IsValid():
			route, err := n.Shell().RouteTo(ctx, anchor)
			*c = choice{route.Source, "to reach " + owner.Name + " at " + anchor.String()}
			return err
		default:
			*c = choice{n.automaticAddress(families[0]), "which K3s takes by default"}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	for i, n := range nodes {
		n.address = choices[i].address
		if !n.isNew || !n.network.isKnown() {
			continue
		}
		if problems := n.adopt(families, anchor); problems != nil {
			verdicts = append(verdicts, problems...)
		} else if n.address.IsValid() {
			nc.Progress.Say(n.Name, "K3s will use %s on %s, %s", cmp.Or(strings.Join(n.Spec.NodeIPs, " and "), n.address.String()),
				cmp.Or(n.network.interfaceOf(n.address), "a new interface"), choices[i].reason)
		}
	}
	return verdicts, nil
}

// choice is a node's address, with the end of a sentence that explains it.
type choice struct {
	address netip.Addr
	reason  string
}

// familiesOn is like [podnet.FamiliesOf], and never empty. Without a range in the spec, K3s derives one from the address of its first server.
func familiesOn(b *files.Blueprint, first *node) []podnet.Family {
	if families := podnet.FamiliesOf(b); families != nil {
		return families
	}
	if first.network.Default4 == "" && first.network.Default6 != "" {
		return []podnet.Family{podnet.IPv6}
	}
	return []podnet.Family{podnet.IPv4}
}

// findAnchor prefers a node that runs K3s, and then a server with settings. Otherwise the first server of a new cluster decides. The
// servers come first in nodes. The address is invalid if it is unknown.
func findAnchor(nodes []*node, f podnet.Family) (_ *node, _ netip.Addr, reason string) {
	for _, isFixed := range []func(*node) bool{
		func(n *node) bool { return n.Report.Claim != "" },
		func(n *node) bool { return n.Server && n.keepsSettings },
	} {
		for _, n := range nodes {
			if address := n.currentAddress(f); isFixed(n) && address.IsValid() && n.mayAnchor(address) {
				return n, address, "as before"
			}
		}
	}
	if slices.ContainsFunc(nodes, func(n *node) bool { return !n.isNew }) {
		return nil, netip.Addr{}, ""
	}
	first := nodes[0]
	named, automatic := first.sshAddress().Addr(), first.automaticAddress(f)
	isPrivate := named.IsPrivate() && podnet.FamilyOf(named) == f && first.network.interfaceOf(named) != ""
	switch {
	case first.network.interfaceOf(automatic) != first.network.defaultInterface(f) && automatic.IsValid():
		return first, automatic, "which is in the endpoint's subnet"
	case isPrivate && named != automatic:
		return first, named, "because you have named the host by this private address"
	}
	return first, automatic, "which has the default route"
}

// mayAnchor accepts a worker's address only if the user or the backup has named it. Root on a worker could otherwise move the servers of a
// recovery to a different network.
func (n *node) mayAnchor(address netip.Addr) bool {
	return n.Server || address == n.sshAddress().Addr() || slices.Contains(n.Spec.NodeIPs, address.String())
}

// automaticAddress returns the address that the bootstrap and K3s choose without settings. It is invalid if there is none.
// It predicts the result of write_host_settings in sshmachine.sh, and must change with that function.
func (n *node) automaticAddress(f podnet.Family) netip.Addr {
	toEndpoint, standard := n.network.endpointRoute(f), n.network.defaultInterface(f)
	attached := n.network.interfaceOf(toEndpoint.Source)
	sharesSubnet := toEndpoint.IsOnLink() && podnet.FamilyOf(toEndpoint.Source) == f
	isOnOtherInterface := attached != "" && attached != standard
	// The bootstrap does not resolve a name.
	if sharesSubnet && isOnOtherInterface && !n.network.EndpointIsName {
		return toEndpoint.Source
	}
	return n.network.firstOn(standard, f)
}

// currentAddress returns the address that K3s has, or gets from the existing settings. It is invalid if that is unknown.
func (n *node) currentAddress(f podnet.Family) netip.Addr {
	configured, _, _ := strings.Cut(cmp.Or(strings.Join(n.Spec.NodeIPs, ","), n.config.Effective("node-ip")), ",")
	address, _ := netip.ParseAddr(configured) // An expression stays unknown.
	flannelInterface := cmp.Or(n.Spec.FlannelIface, n.config.Effective("flannel-iface"), n.network.FlannelInterface)
	switch {
	case n.usesVPN:
		return netip.Addr{}
	case configured != "":
		return address
	case n.network.interfaceOf(n.network.NodeIP) != "":
		// The host of a recovery may still have the setting of a previous address.
		return n.network.NodeIP
	case flannelInterface != "":
		return n.network.firstOn(flannelInterface, f)
	case n.maySetAddress:
		return netip.Addr{}
	}
	return n.automaticAddress(f)
}

// adopt gives a new host the settings for its address, or returns why it cannot have one.
func (n *node) adopt(families []podnet.Family, anchor netip.Addr) []verdict {
	if v, found := n.addressProblem(families); found {
		return []verdict{v.unlessPrepared(n.mayBePrepared || n.usesVPN)}
	}
	if n.keepsSettings {
		return nil
	}
	if !n.address.IsValid() {
		if !anchor.IsValid() {
			return nil
		}
		return []verdict{refuse(n.Name, "it has no route to the cluster's address %s. Connect it to that network", anchor).unlessPrepared(n.mayBePrepared)}
	}
	if n.address == n.automaticAddress(families[0]) {
		return nil
	}
	name := n.network.interfaceOf(n.address)
	n.Spec.NodeIPs = []string{n.address.String()}
	for _, f := range families[1:] {
		if other := cmp.Or(n.network.firstOn(name, f), n.network.firstOn(n.network.defaultInterface(f), f)); other.IsValid() {
			n.Spec.NodeIPs = append(n.Spec.NodeIPs, other.String())
		}
	}
	if name != n.network.defaultInterface(families[0]) {
		n.Spec.FlannelIface = name
	}
	return nil
}

func (n *node) addressProblem(families []podnet.Family) (_ verdict, found bool) {
	for _, f := range families {
		if !slices.ContainsFunc(n.network.Addresses, func(own hostops.InterfaceAddress) bool { return podnet.FamilyOf(own.Address) == f }) {
			example := "POD_CIDR=10.42.0.0/16 SERVICE_CIDR=10.43.0.0/16"
			if f == podnet.IPv4 {
				example = "POD_CIDR=fd00:42::/56 SERVICE_CIDR=fd00:43::/112"
			}
			return refuse(n.Name, "it has no %s address, but the cluster has an %[1]s range for Pods. Give the host such an address, or create the cluster "+
				"with ranges of the other family, such as %s", f, example), true
		}
	}
	if n.network.defaultInterface(families[0]) != "" {
		return verdict{}, false
	}
	v := refuse(n.Name, "it has no %s default route, which K3s needs even without internet access. Add one, if necessary through an unused address of its subnet",
		families[0])
	// With settings, K3s starts, but the host itself cannot reach Services.
	v.isCertain = !n.keepsSettings
	return v, true
}
