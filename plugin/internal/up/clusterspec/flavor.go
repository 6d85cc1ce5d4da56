package clusterspec

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"regexp"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// DefaultVersion is the version of the manual's examples.
const DefaultVersion = "v1.36.5+k3s1"

// These variables of the flavor apply unless a flag overrides them.
const (
	endpointVariable  = "CONTROL_PLANE_ENDPOINT_IP"
	versionVariable   = "KUBERNETES_VERSION"
	virtualIPVariable = "VIRTUAL_IP"
)

const defaultPort = 6443

// VirtualIPSwitch matches the flavor's test of the variable VIRTUAL_IP.
var VirtualIPSwitch = regexp.MustCompile(`\[ "([^"]*)" = false \]`)

func (r Request) renderFlavor() (*manifest.Set, error) {
	endpoint, err := r.flavorEndpoint()
	if err != nil {
		return nil, err
	}
	version, source := r.Version, "--version"
	if version == "" {
		version, source = cmp.Or(variable(versionVariable), DefaultVersion), "the variable "+versionVariable
	}
	if _, err := k3s.ParseVersion(version); err != nil {
		return nil, fmt.Errorf("%s is invalid: %w", source, err)
	}
	_, err = netip.ParseAddr(endpoint.Host)
	virtualIP, err := usesVirtualIP(variable(virtualIPVariable), err != nil)
	if err != nil {
		return nil, err
	}
	template := bytes.Replace(config.ExistingHosts, []byte("\n    port: 6443\n"), fmt.Appendf(nil, "\n    port: %d\n", endpoint.Port), 1)
	return Render(template, map[string]string{
		"CLUSTER_NAME": r.Name, endpointVariable: endpoint.Host, versionVariable: version, virtualIPVariable: strconv.FormatBool(virtualIP),
		"CONTROL_PLANE_MACHINE_COUNT": "1", "WORKER_MACHINE_COUNT": "0",
	})
}

// variable returns a value from the environment. A file that was saved on Windows leaves a carriage return in it.
func variable(name string) string { return strings.TrimSpace(os.Getenv(name)) }

func (r Request) flavorEndpoint() (k3s.Endpoint, error) {
	text, source := r.Endpoint, "--endpoint"
	if text == "" && variable(endpointVariable) != "" {
		text, source = variable(endpointVariable), "the variable "+endpointVariable
	}
	if text == "" && len(r.Hosts.Servers()) == 1 {
		text, _, _ = net.SplitHostPort(r.Hosts[0].Spec.Address)
	}
	endpoint, err := parseEndpoint(text)
	if err != nil {
		const invalid = "%s must be an unused IP address in the servers' subnet, or the name or the address of a load balancer, with an optional port"
		return endpoint, fmt.Errorf(invalid, source)
	}
	endpoint.Port = cmp.Or(endpoint.Port, defaultPort)
	return endpoint, nil
}

// parseEndpoint reads HOST or HOST:PORT. The port is zero if the text has none.
func parseEndpoint(text string) (endpoint k3s.Endpoint, _ error) {
	invalid := errors.New("the endpoint is invalid")
	host := strings.TrimSuffix(strings.TrimPrefix(text, "["), "]")
	if name, port, err := net.SplitHostPort(text); err == nil {
		number, err := strconv.ParseUint(port, 10, 16)
		if err != nil || number == 0 {
			return endpoint, invalid
		}
		host, endpoint.Port = name, int32(number)
	}
	if address, err := netip.ParseAddr(host); err == nil {
		if !address.IsGlobalUnicast() || address.Zone() != "" {
			return endpoint, invalid
		}
		endpoint.Host = address.Unmap().String()
		return endpoint, nil
	}
	endpoint.Host = strings.ToLower(strings.TrimSuffix(host, "."))
	_, lastLabel, hasDot := strings.CutLast(endpoint.Host, ".")
	if !hasDot {
		lastLabel = endpoint.Host
	}
	isMistypedAddress := strings.Trim(lastLabel, "0123456789") == ""
	if isMistypedAddress || endpoint.Host == "localhost" || len(validation.IsDNS1123Subdomain(endpoint.Host)) > 0 {
		return endpoint, invalid
	}
	return endpoint, nil
}

// NamesEndpoint reports whether the value of --endpoint stands for a cluster's endpoint.
func NamesEndpoint(text string, endpoint k3s.Endpoint) bool {
	given, err := parseEndpoint(text)
	own, _ := parseEndpoint(endpoint.Host) // An invalid one matches nothing.
	return err == nil && given.Host == own.Host && cmp.Or(given.Port, endpoint.Port) == endpoint.Port
}

// usesVirtualIP reads the variable VIRTUAL_IP. A name always belongs to a load balancer or a single server.
func usesVirtualIP(value string, endpointIsName bool) (bool, error) {
	isOn, isKnown := parseSwitch(cmp.Or(value, strconv.FormatBool(!endpointIsName)))
	switch {
	case !isKnown:
		return false, fmt.Errorf("the variable %s must be true or false", virtualIPVariable)
	case isOn && endpointIsName:
		const needsAddress = "the variable %s is true, but kube-vip needs an IP address as the endpoint. To use the name too, add it to serverConfig.tlsSan"
		return false, fmt.Errorf(needsAddress, virtualIPVariable)
	}
	return isOn, nil
}

func parseSwitch(value string) (isOn, isKnown bool) {
	switch strings.ToLower(strings.Trim(value, `"'`)) {
	case "true", "yes", "on", "1":
		return true, true
	case "false", "no", "off", "0":
		return false, true
	}
	return false, false
}

// checkVariables warns of each variable of the flavor that differs from a new cluster. It refuses a manifest that was generated with a
// value of VIRTUAL_IP that its command misreads.
func (r Request) checkVariables(b *files.Blueprint) error {
	for _, command := range b.ServerSpec().PreK3sCommands {
		if match := VirtualIPSwitch.FindStringSubmatch(command); match != nil {
			if isOn, _ := parseSwitch(match[1]); !isOn && match[1] != "false" {
				return fmt.Errorf("the manifest was generated with %s=%s, which counts as true. Generate it again with true or false", virtualIPVariable, match[1])
			}
		}
	}
	workers := 0
	if b.Workers != nil && b.Workers.Spec.Replicas != nil {
		workers = int(*b.Workers.Spec.Replicas)
	}
	const byHosts = "the hosts on the command line determine it"
	for _, used := range []struct{ name, value, reason string }{
		{"CLUSTER_NAME", r.Name, "the argument overrides it"},
		{endpointVariable, k3s.EndpointOf(b.Cluster).Host, "--endpoint or --filename overrides it"},
		{versionVariable, b.ControlPlane.Spec.Version, "--version or --filename overrides it"},
		{"CONTROL_PLANE_MACHINE_COUNT", strconv.Itoa(files.ServersFor(len(r.Hosts.Servers()))), byHosts},
		{"WORKER_MACHINE_COUNT", strconv.Itoa(workers), byHosts},
	} {
		value := variable(used.name)
		isEndpoint := used.name == endpointVariable && NamesEndpoint(value, k3s.EndpointOf(b.Cluster))
		if value != "" && value != used.value && !isEndpoint {
			r.Progress.Warn("the variable %s is ignored, because %s. The cluster gets %s", used.name, used.reason, used.value)
		}
	}
	return nil
}
