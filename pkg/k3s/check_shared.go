package k3s

import (
	"net/netip"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/documents"
)

// CheckShared returns the problems of a spec that several machines use: the literal values that belong to one machine. endpoint may
// be the zero value.
func CheckShared(spec *bootstrapv1.KThreesConfigSpec, endpoint Endpoint, server bool) []Problem {
	config, err := AgentConfig(Agent{}, spec)
	if server {
		config, err = ServerConfig(Server{}, spec)
	}
	if err != nil {
		return nil
	}
	c := newChecker(spec, config, "", server)
	c.kubelet, _ = documents.CheckKubelet(c.kubeletFiles(), nil)

	var problems []Problem
	for _, name := range []string{"node-name", "provider-id", "node-ip", "node-external-ip", "advertise-address", "bind-address"} {
		if c.incomplete || MaySetElsewhere(spec, name) {
			continue
		}
		for _, value := range c.literalValues(name) {
			if advice, fatal := c.whyNotShared(name, value, endpoint); advice != "" {
				problems = append(problems, Problem{Message: value.source + " belongs to one machine, but several machines use this spec. " + advice, Fatal: fatal})
			}
		}
	}
	return slices.Compact(problems)
}

// whyNotShared returns "" if machines can share the value.
func (c *checker) whyNotShared(name string, value settingValue, endpoint Endpoint) (advice string, fatal bool) {
	// An infrastructure provider may replace a word in upper case.
	final := value.text == strings.ToLower(value.text)
	first, _, _ := strings.Cut(value.text, ",")
	address, _ := netip.ParseAddr(first)
	switch {
	case name == "node-name" && !value.fromFlag && c.effective["with-node-id"] == true:
	case name == "node-name", name == "provider-id":
		return "Remove it, or use an expression", final
	case !address.IsGlobalUnicast():
	case name == "node-ip":
		// etcd listens on this address.
		listens := c.server && !value.fromFlag && !UsesDatastore(c.spec) && c.addressesAreFinal()
		return "Select the address with agentConfig.flannelIface, or use an expression", listens
	case name == "bind-address", first != endpoint.Host:
		return "Unless they share that address, remove it, or use an expression", false
	}
	return "", false
}
