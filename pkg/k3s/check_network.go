package k3s

import (
	"net/netip"
	"slices"
	"strings"

	utilnet "k8s.io/apimachinery/pkg/util/net"
)

func (c *checker) checkNetwork() {
	if ports := c.effective.Effective("service-node-port-range"); !isComputed(ports) {
		if _, err := utilnet.ParsePortRange(ports); err != nil {
			c.fail("%s is not a valid port range, so K3s will not start. Use a range such as 30000-32767", c.source("service-node-port-range"))
		}
	}
	pods, podsKnown := c.ranges("cluster-cidr")
	services, servicesKnown := c.ranges("service-cidr")
	if !podsKnown || !servicesKnown {
		return
	}
	both := c.source("cluster-cidr") + " and " + c.source("service-cidr")
	// If only one of the two CIDRs is set, do not compare their IP families. K3s chooses the family of the other from the node's
	// address, which is unknown here.
	bothSet := c.effective["cluster-cidr"] != nil && c.effective["service-cidr"] != nil
	sameFamilies := slices.EqualFunc(pods, services, func(a, b netip.Prefix) bool { return a.Addr().Is4() == b.Addr().Is4() })
	if !sameFamilies && (bothSet || len(pods) != len(services)) {
		c.fail("%s must have the same IP families in the same order. Set both for dual-stack", both)
	}
	if slices.ContainsFunc(pods, func(p netip.Prefix) bool { return slices.ContainsFunc(services, p.Overlaps) }) {
		c.fail("%s must not overlap. Their defaults are 10.42.0.0/16 and 10.43.0.0/16", both)
	}
	c.checkClusterDNS(services)
	if len(pods) == 2 && c.effective.needsKubeletNodeIP(true) && !c.incomplete &&
		!strings.Contains(strings.Join(c.effective.argValues("kubelet-arg", "node-ip"), ""), ",") {
		c.warn("agentConfig.nodeIPs needs an IPv4 and an IPv6 address in a dual-stack cluster without a cloud controller. Otherwise the " +
			"Node will have only one address, and K3s will exit when its network policy controller fails. Set nodeIPs for servers and workers")
	}
}

// ranges returns the CIDRs in a setting. It returns false if an entry is invalid, or is a template that is rendered on the
// machine.
func (c *checker) ranges(setting string) ([]netip.Prefix, bool) {
	var prefixes []netip.Prefix
	for _, entry := range splitEntries([]string{c.effective.Effective(setting)}) {
		prefix, err := netip.ParsePrefix(entry)
		if err != nil {
			if !isComputed(entry) {
				c.fail("%s has an entry that is not a CIDR. Use a value such as 10.42.0.0/16", c.source(setting))
			}
			return nil, false
		}
		prefixes = append(prefixes, prefix)
	}
	if len(prefixes) > 2 || len(prefixes) == 2 && prefixes[0].Addr().Is4() == prefixes[1].Addr().Is4() {
		c.fail("%s can have only one range per IP family. Remove the others", c.source(setting))
		return nil, false
	}
	return prefixes, true
}

func (c *checker) checkClusterDNS(services []netip.Prefix) {
	if c.effective["service-cidr"] == nil {
		// Also accept K3s' default service CIDR for IPv6-only nodes.
		services = append(services, netip.MustParsePrefix("fd00:43::/112"))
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
