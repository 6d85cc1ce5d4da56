//go:build e2e && docker

package e2e

import (
	"encoding/json"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
)

// testAirGap follows docs/air-gap.md on an existing host that can connect only to a registry mirror.
func (s *dockerSuite) testAirGap(t *testing.T) {
	if _, err := exec.LookPath(environment.MirrorBinary); err != nil {
		lacksInput(t, environment.MirrorBinary+" is not installed")
	}
	mirror, err := s.engine.StartMirror(t.Context())
	require.NoError(t, err)
	t.Cleanup(mirror.Stop)
	c, want := s.prepareSite(t, "air-gap", 1), clusterSpec{Servers: 1, Version: s.current}
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.runOn("host-1", "curl -fsLo /opt/install.sh https://get.k3s.io; curl -fsLo /opt/k3s https://github.com/k3s-io/k3s/releases/download/"+s.current+"/k3s")
	c.runOn("gateway", "iptables -A FORWARD -s 192.0.2.11 -p tcp --syn ! --dport "+environment.MirrorPort+" -j REJECT")
	c.runOn("host-1", "! curl -fs https://get.k3s.io")

	secretYAML, templateYAML, _ := strings.Cut(readSection(t, "air-gap.md", "Build a machine image").yaml[0], "\n---\n")
	secret, template := &corev1.Secret{}, &bootstrapv1.KThreesConfigTemplate{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(strings.ReplaceAll(secretYAML, "registry.example.com", mirror.Address)), secret))
	require.NoError(t, yaml.UnmarshalStrict([]byte(templateYAML), template))
	secret.Namespace = c.namespace
	secret.StringData["ca.crt"] = string(mirror.CA)
	c.create(t.Context(), secret)
	template.Spec.Template.Spec.PreK3sCommands = []string{"install /opt/k3s /usr/local/bin/"}
	settings, err := json.Marshal(template.Spec.Template.Spec)
	require.NoError(t, err)

	c.addHosts("servers", 1)
	c.createFrom("ssh.md", "spec: {kthreesConfigSpec: "+string(settings)+"}", "192.0.2.10", "192.0.2.11 CONTROL_PLANE_MAX_SURGE=1", "count 3", "count 1")
	c.awaitSpec(want)
	c.scenario(t, "a Pod from the mirror", func() {
		pod := c.greetingPod("greeting", "")
		c.runPod(pod)
		c.requireLogsAndExec(pod)
	})
	c.scenario(t, "token rotation, with the task image from the mirror", c.requireTokenRotation)
}
