package k3s

import (
	"net/netip"
	"path"
	"regexp"
	"slices"
	"strconv"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// IngressAdvice ends a message about a port in [Config.IngressPorts].
const IngressAdvice = "Use a different port, or add traefik or servicelb to serverConfig.disableComponents"

// IngressPorts returns the TCP ports that ServiceLB forwards to Traefik under the servers' settings. Its rules apply to all
// addresses of every Node, even if a program listens on the port, and take effect only when Traefik's chart is installed.
func (c Config) IngressPorts() []string {
	disabled := splitEntries(c.Strings("disable"))
	if slices.Contains(disabled, "traefik") || slices.Contains(disabled, "servicelb") || c.Effective("disable-helm-controller") == "true" {
		return nil
	}
	return []string{"80", "443"}
}

// kubeVIPBalances matches the setting with which kube-vip serves the endpoint on a port of its own.
var kubeVIPBalances = regexp.MustCompile(`lb_enable"?[,\s]+"?value"?:\s*["']?true`)

// checkIngressPorts reports the settings with which the cluster would start, and then lose its API to Traefik.
func (c *checker) checkIngressPorts() {
	settings := c.effective.Canonical()
	taken := settings.IngressPorts()
	skipsTraefik := slices.ContainsFunc(c.spec.Files, func(file bootstrapv1.File) bool { return path.Base(file.Path) == "traefik.yaml.skip" })
	if len(taken) == 0 || skipsTraefik {
		return
	}
	const cause = "ServiceLB forwards the ports 80 and 443 of every Node to Traefik, so the API would become unreachable"
	found := false
	for _, setting := range []string{"https-listen-port", "apiserver-port", "lb-server-port"} {
		if slices.Contains(taken, settings.Effective(setting)) {
			c.fail("%s is a port of the ingress: %s. %s", c.source(setting), cause, IngressAdvice)
			found = true
		}
	}
	if !found && slices.Contains(taken, strconv.Itoa(int(c.endpoint.Port))) && c.servesEndpointItself() {
		c.fail("serverConfig.disableComponents has neither traefik nor servicelb, but a server has the address of the control plane endpoint: %s. %s",
			cause, IngressAdvice)
	}
}

// servesEndpointItself reports whether the spec shows that the endpoint's address is on a server.
func (c *checker) servesEndpointItself() bool {
	if address, err := netip.ParseAddr(c.endpoint.Host); err == nil && slices.Contains(c.addresses("node-ip"), address.Unmap()) {
		return true
	}
	return slices.ContainsFunc(c.spec.Files, func(file bootstrapv1.File) bool { return kubeVIPBalances.MatchString(file.Content) })
}
