package up

import (
	"net/netip"
	"slices"
	"strings"
)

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

// familiesOf returns those of the Pods' ranges, the primary one first. It returns nil if the spec sets no range.
func familiesOf(b *blueprint) (families []family) {
	for _, entry := range b.serverConfig().Strings("cluster-cidr") {
		for text := range strings.SplitSeq(entry, ",") {
			if prefix, err := netip.ParsePrefix(strings.TrimSpace(text)); err == nil {
				families = append(families, familyOf(prefix.Addr()))
			}
		}
	}
	return slices.Compact(families)
}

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

// parseAddresses omits names and expressions. Each text can be a list with commas.
func parseAddresses(texts ...string) (addresses []netip.Addr) {
	for text := range strings.SplitSeq(strings.Join(texts, ","), ",") {
		if address, err := netip.ParseAddr(strings.TrimSpace(text)); err == nil {
			addresses = append(addresses, address.Unmap().WithZone(""))
		}
	}
	return addresses
}
