package podnet

import (
	"net/netip"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// Family is an IP address family, as messages name it.
type Family string

// These are the families.
const (
	IPv4 Family = "IPv4"
	IPv6 Family = "IPv6"
)

// FamilyOf treats an IPv4-mapped address as IPv4.
func FamilyOf(address netip.Addr) Family {
	if address.Unmap().Is4() {
		return IPv4
	}
	return IPv6
}

// FamiliesOf returns those of the Pods' ranges, the primary one first. It returns nil if the spec sets no range.
func FamiliesOf(b *files.Blueprint) (families []Family) {
	for _, entry := range b.ServerConfig().Strings("cluster-cidr") {
		for text := range strings.SplitSeq(entry, ",") {
			if prefix, err := netip.ParsePrefix(strings.TrimSpace(text)); err == nil {
				families = append(families, FamilyOf(prefix.Addr()))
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

// IsPublic reports whether the internet routes an address.
func IsPublic(address netip.Addr) bool {
	isUnrouted := slices.ContainsFunc(unroutedRanges, func(p netip.Prefix) bool { return p.Contains(address.Unmap()) })
	return address.IsGlobalUnicast() && !address.IsPrivate() && !isUnrouted
}

// ParseAddresses omits names and expressions. Each text can be a list with commas.
func ParseAddresses(texts ...string) (addresses []netip.Addr) {
	for text := range strings.SplitSeq(strings.Join(texts, ","), ",") {
		if address, err := netip.ParseAddr(strings.TrimSpace(text)); err == nil {
			addresses = append(addresses, address.Unmap().WithZone(""))
		}
	}
	return addresses
}
