package k3s

import (
	"net/netip"
	"slices"
)

func family(address netip.Addr) string {
	if address.Is4() {
		return "IPv4"
	}
	return "IPv6"
}

// addresses returns the IP addresses in a setting. An entry that is computed on the machine, or is invalid, yields the zero value.
func (c *checker) addresses(setting string) (addresses []netip.Addr) {
	for _, entry := range splitEntries(c.effective.Strings(setting)) {
		address, _ := netip.ParseAddr(entry)
		addresses = append(addresses, address.Unmap())
	}
	return addresses
}

// addressesAreFinal reports whether K3s uses the node's addresses as they are written. A VPN replaces them.
func (c *checker) addressesAreFinal() bool {
	return c.effective["vpn-auth"] == nil && c.effective["vpn-auth-file"] == nil &&
		!slices.ContainsFunc([]string{"vpn-auth", "node-ip", "node-external-ip", "advertise-address", "cluster-cidr", "service-cidr"},
			func(name string) bool { return MaySetElsewhere(c.spec, name) })
}

// checkNodeFamilies checks that the node has an address in the family of each pod range, and returns false if it does not.
func (c *checker) checkNodeFamilies(pods ranges) bool {
	addresses := c.addresses("node-ip")
	if len(addresses) == 0 || slices.Contains(addresses, netip.Addr{}) || pods.assumed {
		return true
	}
	for _, prefix := range pods.prefixes {
		if !slices.ContainsFunc(addresses, func(address netip.Addr) bool { return address.Is4() == prefix.Addr().Is4() }) {
			c.failIf(c.addressesAreFinal(), "%s has no %s address, but %s has an %[2]s range, so K3s will not start. Give the node an address "+
				"in each family of the pod ranges", c.source("node-ip"), family(prefix.Addr()), pods.source)
			return false
		}
	}
	return true
}

// advertisedAddress returns the address that kube-apiserver advertises, and its setting. The address is invalid if it is unknown.
func (c *checker) advertisedAddress() (netip.Addr, string) {
	if value := c.effective.lastArg("kube-apiserver-arg", "advertise-address"); value != "" {
		address, _ := netip.ParseAddr(value)
		return address.Unmap(), "kube-apiserver-arg"
	}
	for _, setting := range []string{"advertise-address", "node-external-ip", "node-ip"} {
		if addresses := c.addresses(setting); len(addresses) > 0 {
			return addresses[0], setting
		}
	}
	return netip.Addr{}, ""
}

func (c *checker) checkAdvertisedAddress(services ranges) {
	address, setting := c.advertisedAddress()
	if !address.IsValid() || address.IsUnspecified() || c.effective.lastArg("kube-apiserver-arg", "endpoint-reconciler-type") == "none" ||
		c.effective.lastArg("kube-apiserver-arg", "service-cluster-ip-range") != "" {
		return
	}
	switch first := services.prefixes[0].Addr(); {
	case address.Is4() != first.Is4():
		c.failIf(!services.assumed && c.addressesAreFinal(), "%s makes the server advertise an %s address, but the first range of %s is %s, so "+
			"kube-apiserver will not start. Put the same IP family first in both", c.source(setting), family(address), services.source, family(first))
	case !address.IsGlobalUnicast():
		c.warn("%s makes the server advertise a loopback or link-local address, which Nodes and Pods cannot reach. Use a routable address", c.source(setting))
	}
}

// checkOutside warns about addresses within a range. They are not errors, because some CNIs take the Pods' addresses from the
// Nodes' network.
func (c *checker) checkOutside(r ranges) {
	const effect = "Nodes may route that address into the cluster and lose their connection. Keep the range apart from the machines' network"
	endpoint, _ := netip.ParseAddr(c.endpoint.Host) // No range contains the zero value.
	for _, prefix := range r.prefixes {
		if prefix.Contains(endpoint) {
			c.warn("%s has the range %s, which contains the control plane endpoint %s. "+effect, r.source, c.quote(r.setting, prefix), endpoint)
		}
		for _, setting := range []string{"advertise-address", "bind-address", "node-ip", "node-external-ip"} {
			for _, address := range c.addresses(setting) {
				if address != endpoint && prefix.Contains(address) {
					c.warn("%s has the address %s, which is in the range %s of %s. "+effect,
						c.source(setting), c.quote(setting, address), c.quote(r.setting, prefix), r.source)
				}
			}
		}
	}
}

func (c *checker) checkBindAddress() {
	if slices.ContainsFunc(c.addresses("bind-address"), netip.Addr.IsLoopback) {
		c.warn("%s is a loopback address, so other machines cannot reach K3s unless a proxy on the host forwards to it. Remove the setting",
			c.source("bind-address"))
	}
}
