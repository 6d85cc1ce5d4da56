package k3s

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCheckServer_RefusesAnAPIOnThePortsOfTraefik(t *testing.T) {
	const balancer = `files: [{path: /etc/kube-vip.yaml, content: "- name: lb_enable\n  value: 'true'"}]`
	for name, tc := range map[string]struct {
		spec    string
		dropIns []string
		port    int32
		source  string
	}{
		"port 443":                  {spec: "serverConfig: {httpsListenPort: 443}", port: 443, source: "serverConfig.httpsListenPort"},
		"port 80 behind a balancer": {spec: "serverConfig: {httpsListenPort: 80}", port: 6443, source: "serverConfig.httpsListenPort"},
		"in a drop-in file":         {dropIns: []string{"https-listen-port: 443"}, source: "files[0]"},
		"the internal port":         {dropIns: []string{"apiserver-port: 443"}, source: "files[0]"},
		"a list that enables again": {
			spec:    "serverConfig: {httpsListenPort: 443, disableComponents: [traefik]}",
			dropIns: []string{"disable: coredns"},
			source:  "serverConfig.httpsListenPort",
		},
		"kube-vip balances":            {spec: balancer, port: 443, source: "serverConfig.disableComponents"},
		"a balancer on the server":     {spec: "agentConfig: {nodeIPs: [192.0.2.10]}", port: 443, source: "serverConfig.disableComponents"},
		"without Traefik":              {spec: "serverConfig: {httpsListenPort: 443, disableComponents: [traefik]}", port: 443},
		"without ServiceLB":            {spec: "serverConfig: {httpsListenPort: 443}", dropIns: []string{"disable: coredns,servicelb"}, port: 443},
		"without the Helm controller":  {spec: "serverConfig: {httpsListenPort: 443, disableHelmController: true}", port: 443},
		"a load balancer elsewhere":    {port: 443},
		"kube-vip on a different port": {spec: balancer, port: 8443},
	} {
		t.Run(name, func(t *testing.T) {
			problems := slices.DeleteFunc(CheckServer(specWith(t, tc.spec, tc.dropIns...), Endpoint{Host: "192.0.2.10", Port: tc.port}, checkedVersion),
				func(p Problem) bool { return !strings.Contains(p.Message, "ServiceLB forwards") })
			if tc.source == "" {
				assert.Empty(t, problems)
				return
			}
			require.Len(t, problems, 1)
			assert.True(t, problems[0].Fatal)
			assert.True(t, strings.HasPrefix(problems[0].Message, tc.source), problems[0].Message)
		})
	}
}
