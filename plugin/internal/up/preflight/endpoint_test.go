package preflight

import (
	"net/netip"
	"testing"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

func TestEndpointFacts_JudgeTheSpecAndTheNetworkTogether(t *testing.T) {
	t.Parallel()
	const configSpec, serverConfig = "  kthreesConfigSpec:\n", "    serverConfig:\n"
	dataDir := []string{configSpec, configSpec + "    agentConfig: {dataDir: /mnt/k3s}\n"}
	balanced := func(endpoint string) map[string]string {
		return map[string]string{"VIRTUAL_IP": "false", "CONTROL_PLANE_ENDPOINT_IP": endpoint}
	}
	for name, tc := range map[string]struct {
		variables  map[string]string
		edits      []string
		resolved   string
		isAnswered bool
		network    hostNetwork
		want       string
	}{
		"an unused address": {},
		"an address in use": {isAnswered: true, want: "refusal: the endpoint 192.0.2.10 is in use"},
		"a different subnet": {
			variables: map[string]string{"CONTROL_PLANE_ENDPOINT_IP": "198.51.100.10"},
			want:      "refusal: the endpoint 198.51.100.10 is outside its subnets",
		},
		"BGP":                  {variables: map[string]string{"CONTROL_PLANE_ENDPOINT_IP": "198.51.100.10"}, edits: []string{"name: vip_arp", "name: bgp_enable"}},
		"the only server":      {variables: map[string]string{"CONTROL_PLANE_ENDPOINT_IP": "192.0.2.11"}, edits: dataDir},
		"a new data directory": {edits: dataDir, want: "refusal: kube-vip would not start, because it uses /var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml"},
		"only its file moved": {
			edits: append([]string{"- path: /var/lib/rancher/k3s/", "- path: /mnt/k3s/"}, dataDir...), want: "refusal: kube-vip would not start",
		},
		"everything moved": {edits: append([]string{"/var/lib/rancher/k3s/", "/mnt/k3s/"}, dataDir...)},
		"an edited Cluster": {
			edits: []string{`host: "${CONTROL_PLANE_ENDPOINT_IP}"`, "host: 192.0.2.20"},
			want:  "refusal: the Cluster's endpoint is 192.0.2.20, but",
		},
		"a forwarded address": {
			edits: []string{`host: "${CONTROL_PLANE_ENDPOINT_IP}"`, "host: 203.0.113.1"},
			want:  "warning: the Cluster's endpoint is 203.0.113.1, but",
		},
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
		"a load balancer":         {variables: balanced("192.0.2.50"), edits: []string{"    port: 6443", "    port: 443"}, isAnswered: true},
		"a routed load balancer":  {variables: balanced("api.example"), resolved: "203.0.113.1"},
		"an absent load balancer": {variables: balanced("api.example"), resolved: "192.0.2.50", want: "refusal: nothing serves the endpoint api.example:6443"},
		"an unknown name":         {variables: balanced("api.example"), network: hostNetwork{IsUnresolved: true}, want: "refusal: it cannot resolve"},
		"a name in /etc/hosts": {
			variables: balanced("api.example"), resolved: "203.0.113.1", network: hostNetwork{IsNotInDNS: true},
			want: "refusal: only /etc/hosts",
		},
		"a command that removes it": {
			edits:      []string{"    preK3sCommands:\n", "    preK3sCommands:\n    - rm /var/lib/rancher/k3s/agent/*/kube-vip.yaml\n"},
			isAnswered: true,
		},
		"a command that may serve it": {
			variables: balanced("192.0.2.50"), edits: []string{"    preK3sCommands:\n", "    preK3sCommands:\n    - keepalived\n"},
			want: "warning: unless",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, own := uptest.FlavorBlueprint(t, tc.variables, tc.edits...), netip.MustParseAddr("192.0.2.11")
			f := endpointFacts{endpoint: k3s.EndpointOf(b.Cluster), spec: b.ServerSpec(), config: b.ServerConfig(), isAnswered: tc.isAnswered}
			n := &node{Host: &access.Host{Name: "pi1", Server: true, Spec: infrav1.KThreesSSHHostSpec{Address: "192.0.2.11:22"}}, network: tc.network, address: own}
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
