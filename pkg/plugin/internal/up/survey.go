package up

import (
	"cmp"
	"context"
	_ "embed" // For the script.
	"net/netip"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

//go:embed survey.sh
var surveyFunctions string

// survey runs a function of survey.sh.
func (h *host) survey(ctx context.Context, words ...string) (reports, error) {
	return h.callWith(ctx, hostscript.Preflight+surveyFunctions, words...)
}

// hostNetwork is a host's own view of its network. Without addresses, that view is unknown.
type hostNetwork struct {
	// addresses is in the kernel's order.
	addresses []interfaceAddress

	// default4 and default6 are the interfaces of the default routes, or empty.
	default4, default6 string

	// nodeIP and flannelInterface are the settings of an installed K3s, or zero.
	nodeIP           netip.Addr
	flannelInterface string

	// toEndpoint has a route for each address of the endpoint. It is empty if the host cannot resolve its name.
	toEndpoint []route

	endpointIsName bool

	// isUnresolved is true if the endpoint's name is certain not to resolve, and isNotInDNS if only /etc/hosts or mDNS has it.
	isUnresolved, isNotInDNS bool

	// firewall is "firewalld", "ufw" or empty. admitsPods is true if it has a rule for the Pods' range.
	firewall   string
	admitsPods bool
}

type interfaceAddress struct {
	name    string
	address netip.Addr
}

// route is the way from a host to an address. Its source is invalid if there is no way.
type route struct {
	destination, source netip.Addr
	viaRouter           bool
}

// isOnLink reports whether the destination is reachable without a router.
func (r route) isOnLink() bool { return r.source.IsValid() && !r.viaRouter }

func parseNetwork(reported reports) hostNetwork {
	last := func(key string) string {
		values := append([]string{""}, reported[key]...)
		return values[len(values)-1]
	}
	n := hostNetwork{
		default4: reported.value("default4"), default6: reported.value("default6"), flannelInterface: last("flannel-iface"),
		endpointIsName: reported.has("name"), isUnresolved: reported.has("unresolved"), isNotInDNS: reported.has("not-in-dns"),
		firewall: reported.value("firewall"), admitsPods: reported.has("admits-pods"),
	}
	n.nodeIP, _ = netip.ParseAddr(last("node-ip")) // The setting is optional.
	for _, entry := range reported["address"] {
		name, prefix, _ := strings.Cut(entry, " ")
		text, _, _ := strings.Cut(prefix, "/")
		if address, err := netip.ParseAddr(text); err == nil {
			n.addresses = append(n.addresses, interfaceAddress{name, address})
		}
	}
	for _, entry := range reported["route"] {
		if r := parseRoute(entry); r.destination.IsValid() {
			n.toEndpoint = append(n.toEndpoint, r)
		}
	}
	return n
}

// parseRoute reads an address, followed by the output of "ip route get".
func parseRoute(entry string) (r route) {
	destination, rest, _ := strings.Cut(entry, " ")
	fields := strings.Fields(rest)
	// An address that cannot be parsed stays invalid.
	r.destination, _ = netip.ParseAddr(destination)
	if i := slices.Index(fields, "src"); i >= 0 && i+1 < len(fields) {
		r.source, _ = netip.ParseAddr(fields[i+1])
	}
	r.viaRouter = slices.Contains(fields, "via")
	return r
}

func (n hostNetwork) isKnown() bool { return len(n.addresses) > 0 }

// interfaceOf returns "" unless the host has the address.
func (n hostNetwork) interfaceOf(address netip.Addr) string {
	if i := slices.IndexFunc(n.addresses, func(own interfaceAddress) bool { return own.address == address }); i >= 0 {
		return n.addresses[i].name
	}
	return ""
}

// firstOn returns the address that K3s takes from an interface. It is invalid if the interface has none of that family.
func (n hostNetwork) firstOn(name string, f family) netip.Addr {
	for _, own := range n.addresses {
		if own.name == name && familyOf(own.address) == f {
			return own.address
		}
	}
	return netip.Addr{}
}

func (n hostNetwork) defaultInterface(f family) string {
	if f == ipv6 {
		return n.default6
	}
	return n.default4
}

// endpointRoute returns the route to the endpoint's address of a family, or else to its first address, or else the zero value.
func (n hostNetwork) endpointRoute(f family) (found route) {
	for _, r := range n.toEndpoint {
		if familyOf(r.destination) == f {
			return r
		}
		found = cmp.Or(found, r)
	}
	return found
}

type family string

const (
	ipv4 family = "IPv4"
	ipv6 family = "IPv6"
)

func familyOf(address netip.Addr) family {
	if address.Unmap().Is4() {
		return ipv4
	}
	return ipv6
}
