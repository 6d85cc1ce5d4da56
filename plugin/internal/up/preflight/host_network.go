package preflight

import (
	"cmp"
	"net/netip"
	"slices"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
)

// hostNetwork adds the look-ups with which the checks choose addresses.
type hostNetwork hostops.Network

func (n hostNetwork) isKnown() bool { return len(n.Addresses) > 0 }

// interfaceOf returns "" unless the host has the address.
func (n hostNetwork) interfaceOf(address netip.Addr) string {
	if i := slices.IndexFunc(n.Addresses, func(own hostops.InterfaceAddress) bool { return own.Address == address }); i >= 0 {
		return n.Addresses[i].Name
	}
	return ""
}

// firstOn returns the address that K3s takes from an interface. It is invalid if the interface has none of that family.
func (n hostNetwork) firstOn(name string, f podnet.Family) netip.Addr {
	for _, own := range n.Addresses {
		if own.Name == name && podnet.FamilyOf(own.Address) == f {
			return own.Address
		}
	}
	return netip.Addr{}
}

func (n hostNetwork) defaultInterface(f podnet.Family) string {
	if f == podnet.IPv6 {
		return n.Default6
	}
	return n.Default4
}

// endpointRoute returns the route to the endpoint's address of a family, or else to its first address, or else the zero value.
func (n hostNetwork) endpointRoute(f podnet.Family) (found hostops.Route) {
	for _, r := range n.ToEndpoint {
		if podnet.FamilyOf(r.Destination) == f {
			return r
		}
		found = cmp.Or(found, r)
	}
	return found
}
