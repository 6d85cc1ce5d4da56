package up

import (
	"bytes"
	"maps"
	"net/netip"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/config"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/tier"
)

// flavorBlueprint returns the flavor with the endpoint 192.0.2.10, after replacements in its template.
func flavorBlueprint(t *testing.T, variables map[string]string, oldAndNew ...string) *blueprint {
	t.Helper()
	given := map[string]string{"CLUSTER_NAME": "lab", endpointVariable: "192.0.2.10", versionVariable: defaultVersion}
	maps.Copy(given, variables)
	template := []byte(strings.NewReplacer(oldAndNew...).Replace(string(config.ExistingHosts)))
	require.Equal(t, len(oldAndNew) == 0, bytes.Equal(template, config.ExistingHosts), "the replacements must apply")
	set, err := render(template, given)
	require.NoError(t, err)
	o, err := decodeSet(set)
	require.NoError(t, err)
	b, err := newBlueprint(o, "lab")
	require.NoError(t, err)
	return b
}

// summarize joins verdicts, each with the prefix "refusal" or "warning".
func summarize(verdicts []verdict) (summary string) {
	for _, v := range verdicts {
		summary += map[bool]string{true: "refusal: ", false: "warning: "}[v.isCertain] + v.text + "\n"
	}
	return summary
}

// assertVerdict expects exactly one verdict that begins with want, or none if that is empty.
func assertVerdict(t *testing.T, want string, verdicts []verdict) {
	t.Helper()
	if want == "" {
		assert.Empty(t, summarize(verdicts))
		return
	}
	assert.Len(t, verdicts, 1, summarize(verdicts))
	assert.True(t, strings.HasPrefix(summarize(verdicts), want), summarize(verdicts))
}

func TestEndpointFacts_JudgeTheSpecAndTheNetworkTogether(t *testing.T) {
	t.Parallel()
	const configSpec, serverConfig = "  kthreesConfigSpec:\n", "    serverConfig:\n"
	dataDir := []string{configSpec, configSpec + "    agentConfig: {dataDir: /mnt/k3s}\n"}
	balanced := func(endpoint string) map[string]string {
		return map[string]string{virtualIPVariable: "false", endpointVariable: endpoint}
	}
	for name, tc := range map[string]struct {
		variables  map[string]string
		edits      []string
		resolved   string
		isAnswered bool
		network    hostNetwork
		want       string
	}{
		"an unused address":    {},
		"an address in use":    {isAnswered: true, want: "refusal: the endpoint 192.0.2.10 is in use"},
		"a different subnet":   {variables: map[string]string{endpointVariable: "198.51.100.10"}, want: "refusal: the endpoint 198.51.100.10 is outside its subnets"},
		"BGP":                  {variables: map[string]string{endpointVariable: "198.51.100.10"}, edits: []string{"name: vip_arp", "name: bgp_enable"}},
		"the only server":      {variables: map[string]string{endpointVariable: "192.0.2.11"}, edits: dataDir},
		"a new data directory": {edits: dataDir, want: "refusal: kube-vip would not start, because it uses /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml"},
		"only its file moved": {
			edits: append([]string{"- path: /var/lib/rancher/k3s/", "- path: /mnt/k3s/"}, dataDir...), want: "refusal: kube-vip would not start",
		},
		"everything moved":    {edits: append([]string{"/var/lib/rancher/k3s/", "/mnt/k3s/"}, dataDir...)},
		"an edited Cluster":   {edits: []string{`host: "${CONTROL_PLANE_ENDPOINT_IP}"`, "host: 192.0.2.20"}, want: "refusal: the Cluster's endpoint is 192.0.2.20, but"},
		"a forwarded address": {edits: []string{`host: "${CONTROL_PLANE_ENDPOINT_IP}"`, "host: 203.0.113.1"}, want: "warning: the Cluster's endpoint is 203.0.113.1, but"},
		"a name of kube-vip":  {edits: []string{`host: "${CONTROL_PLANE_ENDPOINT_IP}"`, "host: api.example"}, resolved: "192.0.2.10"},
		"a new endpoint port": {edits: []string{"    port: 6443", "    port: 8443"}, want: "refusal: the endpoint has the port 8443, but K3s listens on 6443"},
		"the port of Traefik": {edits: []string{"    port: 6443", "    port: 443"}, want: "refusal: the endpoint has the port 443, which ServiceLB forwards"},
		"a load balancer on a host, at the port of Traefik": {
			variables: balanced("192.0.2.11"), edits: []string{"    port: 6443", "    port: 443"}, want: "refusal: the endpoint 192.0.2.11:443 is on host pi1",
		},
		"that port without Traefik": {
			variables: balanced("192.0.2.11"),
			edits:     []string{"    port: 6443", "    port: 443", serverConfig, serverConfig + "      httpsListenPort: 443\n      disableComponents: [traefik]\n"},
		},
		"a new port of K3s": {
			edits: []string{"    port: 6443", "    port: 443", serverConfig, serverConfig + "      httpsListenPort: 443\n"},
			want:  "refusal: kube-vip expects the API on port 6443",
		},
		"a load balancer":             {variables: balanced("192.0.2.50"), edits: []string{"    port: 6443", "    port: 443"}, isAnswered: true},
		"a routed load balancer":      {variables: balanced("api.example"), resolved: "203.0.113.1"},
		"an absent load balancer":     {variables: balanced("api.example"), resolved: "192.0.2.50", want: "refusal: nothing serves the endpoint api.example:6443"},
		"an unknown name":             {variables: balanced("api.example"), network: hostNetwork{IsUnresolved: true}, want: "refusal: it cannot resolve"},
		"a name in /etc/hosts":        {variables: balanced("api.example"), resolved: "203.0.113.1", network: hostNetwork{IsNotInDNS: true}, want: "refusal: only /etc/hosts"},
		"a command that removes it":   {edits: []string{"    preK3sCommands:\n", "    preK3sCommands:\n    - rm /var/lib/rancher/k3s/agent/*/kube-vip.yaml\n"}, isAnswered: true},
		"a command that may serve it": {variables: balanced("192.0.2.50"), edits: []string{"    preK3sCommands:\n", "    preK3sCommands:\n    - keepalived\n"}, want: "warning: unless"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, own := flavorBlueprint(t, tc.variables, tc.edits...), netip.MustParseAddr("192.0.2.11")
			f := endpointFacts{endpoint: k3s.EndpointOf(b.cluster), spec: b.serverSpec(), config: b.serverConfig(), isAnswered: tc.isAnswered}
			n := &node{host: &host{name: "pi1", server: true, spec: infrav1.KThreesSSHHostSpec{Address: "192.0.2.11:22"}}, network: tc.network, address: own}
			n.network.Addresses = []hostops.InterfaceAddress{{Name: "eth0", Address: own}}
			for _, text := range []string{f.endpoint.Host, tc.resolved} {
				if address, err := netip.ParseAddr(text); err == nil {
					f.route = hostops.Route{Destination: address, Source: own, ViaRouter: !netip.MustParsePrefix("192.0.2.0/24").Contains(address)}
					n.network.ToEndpoint = []hostops.Route{f.route}
				}
			}
			f.nodes = []*node{n}
			assertVerdict(t, tc.want, f.judge())
		})
	}
}

func TestUp_GivesOneVerdictOnTheEndpointWithFlagsAManifestAndADryRun(t *testing.T) {
	t.Parallel()
	for endpoint, want := range map[string]string{
		"192.0.2.50":      "the endpoint 192.0.2.50 is in use",
		"198.51.100.10":   "host pi2: the endpoint 198.51.100.10 is outside its subnets",
		"192.0.2.11":      "the endpoint 192.0.2.11 is the address of host pi1, which would not be the only server",
		"api.lab.invalid": "host pi1: it cannot resolve the endpoint api.lab.invalid",
	} {
		t.Run(endpoint, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, 2)
			s.useLAN("")
			const servers = " --servers pi1,pi2"
			assert.Contains(t, s.refuse("--endpoint "+endpoint+servers), want)
			output, err := s.upUntil("--dry-run --endpoint "+endpoint+servers, "")
			require.ErrorContains(t, err, want)
			s.write("printed.yaml", output[strings.Index(output, "---"):])
			assert.Contains(t, s.refuse("-f ./printed.yaml"+servers), strings.TrimPrefix(want, "host pi1: "))
		})
	}
}

func TestUp_AcceptsALoadBalancerByName(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.useLAN("")
	for _, h := range s.hosts {
		// This stands in for DNS.
		h.Tool("getent", "echo '192.0.2.50      STREAM api.lab.example'")
	}
	output := s.up("--dry-run --endpoint API.lab.example:443 --servers pi1,pi2")
	assert.Contains(t, output, "    host: api.lab.example\n    port: 443\n")
	assert.Contains(t, output, `[ "false" = false ]`)
	assert.NotContains(t, output, "Warning: host pi1: the endpoint")
}

func TestUp_StartsOverWithADifferentEndpointAfterDown(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Installing cert-manager")
	first := s.backups()[0]
	assert.Contains(t, s.refuse("--endpoint 192.0.2.20 --servers pi1"), "To erase it and start over, run clusterctl k3s down lab, and then this command")
	for range 2 {
		output, err := s.down("y\n")
		require.NoError(t, err, output)
	}
	assert.Contains(t, s.refuse("--servers pi1 --backup "+first), "was removed, and cannot be resumed")

	assert.Contains(t, s.up(s.editManifest("192.0.2.10", "192.0.2.20")+"--servers pi1"), "Starting over")
	assert.Equal(t, "192.0.2.20", s.newestBackup().cluster.Spec.ControlPlaneEndpoint.Host)
	assert.False(t, s.newestBackup().isSameCluster(s.readBackup(first+canceledSuffix)))
	kubeconfig, err := os.ReadFile(s.path("lab.kubeconfig"))
	require.NoError(t, err)
	assert.Contains(t, string(kubeconfig), "192.0.2.20")

	// A finished cluster may be recovered, so its files stay in use.
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.Contains(t, s.refuse("--endpoint 192.0.2.30 --servers pi1"), "which cannot change")
}

func TestParseEndpoint_AcceptsAddressesAndNamesWithAnOptionalPort(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]k3s.Endpoint{
		"192.0.2.10": {Host: "192.0.2.10"}, "192.0.2.10:443": {Host: "192.0.2.10", Port: 443}, "2001:DB8::10": {Host: "2001:db8::10"},
		"[2001:db8::10]:443": {Host: "2001:db8::10", Port: 443}, "[2001:db8::10]": {Host: "2001:db8::10"}, "API.example.": {Host: "api.example"},
	} {
		endpoint, err := parseEndpoint(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, endpoint)
	}
	for _, text := range []string{"", "192.0.2.300", "192.0.2", "127.0.0.1", "localhost", "fe80::1%eth0", "192.0.2.0/24", "https://api.example", "a:0", "a:65536", "$(a)"} {
		_, err := parseEndpoint(text)
		assert.Error(t, err, text)
	}
}

// Debian and Ubuntu list a host's own name in /etc/hosts with 127.0.1.1. DNS has the real address.
func TestUp_AcceptsTheNameOfTheOnlyServerAsTheEndpoint(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.useLAN("")
	s.hosts[0].Tool("getent", `if [ "$1" = -s ]; then echo '192.0.2.11 STREAM pi1.lab.example'; else echo '127.0.1.1 STREAM pi1.lab.example'; fi`)
	_, err := s.upUntil("--dry-run --endpoint pi1.lab.example --servers pi1", "")
	assert.NoError(t, err)
}

// keepalived holds the address on pi1, and HAProxy listens on 8443 of each server.
func TestUp_AcceptsALoadBalancerOnTheServers(t *testing.T) {
	t.Setenv(virtualIPVariable, "false")
	s := newSite(t, 3)
	s.useLAN("outside ip address add 192.0.2.10/24 dev eth0; outside busybox httpd -p 8443")
	s.useNetwork(1, "link eth0 "+s.prefixes("192.0.2.1%d/24", 1)+" 192.0.2.1/24; ip route add default via 192.0.2.1\n"+
		"ip address add 192.0.2.10/32 dev eth0; busybox httpd -p 8443")
	_, err := s.upUntil("--dry-run --endpoint 192.0.2.10:8443 --servers pi1,pi2,pi3", "")
	assert.NoError(t, err)
}
