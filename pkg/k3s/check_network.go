package k3s

import (
	"net/netip"
	"slices"
	"strings"
)

func (c *checker) checkNetwork() {
	pods, podsKnown := c.ranges("cluster-cidr")
	services, servicesKnown := c.ranges("service-cidr")
	if !podsKnown || !servicesKnown {
		return
	}
	both := pods.source + " and " + services.source
	sameFamilies := slices.EqualFunc(pods.prefixes, services.prefixes, func(a, b netip.Prefix) bool { return a.Addr().Is4() == b.Addr().Is4() })
	if !sameFamilies && (!pods.assumed && !services.assumed || len(pods.prefixes) != len(services.prefixes)) {
		c.fail("%s must have the same IP families in the same order. Set both for dual-stack", both)
	}
	if slices.ContainsFunc(pods.prefixes, func(p netip.Prefix) bool { return slices.ContainsFunc(services.prefixes, p.Overlaps) }) {
		c.fail("%s must not overlap. Their defaults are 10.42.0.0/16 and 10.43.0.0/16", both)
	}
	c.checkClusterDNS(services.prefixes)
	c.checkServiceSize(services)
	c.checkNodeMask(pods)
	c.checkOutside(pods)
	c.checkOutside(services)
	if !c.checkNodeFamilies(pods) {
		return
	}
	if sameFamilies {
		c.checkAdvertisedAddress(services)
	}
	if len(pods.prefixes) == 2 && c.effective.needsKubeletNodeIP(true) && !c.incomplete &&
		!strings.Contains(strings.Join(c.effective.argValues("kubelet-arg", "node-ip"), ""), ",") {
		c.warn("agentConfig.nodeIPs needs an IPv4 and an IPv6 address in a dual-stack cluster without a cloud controller. Otherwise the " +
			"Node will have only one address, and K3s will exit when its network policy controller fails. Set nodeIPs for servers and workers")
	}
}

func (c *checker) checkWorkerNetwork() {
	if len(c.cluster) == 0 {
		return
	}
	for _, setting := range []string{"cluster-cidr", "service-cidr"} {
		r := ranges{setting: setting, source: "the servers' " + setting, assumed: c.cluster[setting] == nil}
		for _, entry := range splitEntries([]string{c.cluster.Effective(setting)}) {
			if prefix, err := netip.ParsePrefix(entry); err == nil {
				r.prefixes = append(r.prefixes, prefix)
			}
		}
		if c.checkOutside(r); setting == "cluster-cidr" {
			c.checkNodeFamilies(r)
		}
	}
}

// ranges holds the pod ranges or the Service ranges.
type ranges struct {
	setting, source string
	prefixes        []netip.Prefix

	// assumed is true if prefixes is the IPv4 default, but the server's first address is unknown and may be IPv6.
	assumed bool
}

// ipv6Defaults holds the default ranges of a server whose first address is IPv6.
var ipv6Defaults = map[string]string{"cluster-cidr": "fd00:42::/56", "service-cidr": "fd00:43::/112"}

// ranges returns the CIDRs in a setting, or K3s' default. It returns false if an entry is invalid, or is a template that is
// rendered on the machine.
func (c *checker) ranges(setting string) (ranges, bool) {
	r, value := ranges{setting: setting, source: c.source(setting)}, c.effective.Effective(setting)
	if c.effective[setting] == nil {
		addresses := c.addresses("node-ip")
		if r.assumed = len(addresses) == 0 || !addresses[0].IsValid() || !c.addressesAreFinal(); !r.assumed && addresses[0].Is6() {
			value = ipv6Defaults[setting]
		}
	}
	for _, entry := range splitEntries([]string{value}) {
		prefix, err := netip.ParsePrefix(entry)
		if err != nil {
			if !isComputed(entry) {
				c.fail("%s has an entry that is not a CIDR. Use a value such as 10.42.0.0/16", r.source)
			}
			return r, false
		}
		r.prefixes = append(r.prefixes, prefix)
	}
	if len(r.prefixes) > 2 || len(r.prefixes) == 2 && r.prefixes[0].Addr().Is4() == r.prefixes[1].Addr().Is4() {
		c.fail("%s can have only one range per IP family. Remove the others", r.source)
		return r, false
	}
	return r, len(r.prefixes) > 0
}

// checkServiceSize applies the limit of kube-apiserver's bitmap allocator, which is no longer used since 1.34.
func (c *checker) checkServiceSize(services ranges) {
	const maxBits = 20
	if c.minor() != 33 || strings.Contains(c.effective.text("kube-apiserver-arg"), "feature-gates") {
		return
	}
	for _, prefix := range services.prefixes {
		if shortest := prefix.Addr().BitLen() - maxBits; prefix.Bits() < shortest {
			c.fail("%s has the range %s, which is too large for kube-apiserver 1.33, so K3s will not start. Use a /%d or a smaller range",
				services.source, c.quote(services.setting, prefix), shortest)
		}
	}
}

func (c *checker) checkClusterDNS(services []netip.Prefix) {
	if c.effective["service-cidr"] == nil {
		// Also accept K3s' default service CIDR for IPv6-only nodes.
		services = append(services, netip.MustParsePrefix(ipv6Defaults["service-cidr"]))
	}
	ownDNS := slices.Contains(splitEntries(c.effective.Strings("disable")), "coredns")
	for _, entry := range literals(splitEntries(c.effective.Strings("cluster-dns"))) {
		address, err := netip.ParseAddr(entry)
		switch {
		case err != nil:
			c.fail("%s has an entry that is not an IP address. Use a value such as 10.43.0.10", c.source("cluster-dns"))
		case !ownDNS && !slices.ContainsFunc(services, func(p netip.Prefix) bool { return p.Contains(address) }):
			c.fail("%s must be within %s, whose default is 10.43.0.0/16, unless coredns is disabled",
				c.source("cluster-dns"), c.source("service-cidr"))
		}
	}
}
