package hosted

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
)

func TestDecide_CreatesNoServerWithAnAddressOfTheWrongFamily(t *testing.T) {
	s := running(t, 1)
	balancer := &s.services["a"].Status.LoadBalancer
	s.pods, balancer.Ingress = nil, []corev1.LoadBalancerIngress{{IP: "2001:db8::10"}}

	assert.Nil(t, s.replan(t).servers)
	require.ErrorContains(t, s.config.verdict(), speccheck.HostedAddress+" makes the server advertise an IPv6 address, "+
		"but the first range of serverConfig.serviceCidr is IPv4")
	assert.Equal(t, controlplanev1.SpecInvalidReason, s.config.verdict().Reason)
	assert.True(t, s.config.allowsServices(), "an annotation may request a different address")
	assert.False(t, s.config.isInSpec(s.config.problems[0]), "the load balancer may add an address")

	balancer.Ingress = append(balancer.Ingress, corev1.LoadBalancerIngress{IP: "192.0.2.10"})
	p := s.replan(t)
	require.Nil(t, p.blocked)
	assert.Equal(t, []string{"192.0.2.10"}, p.servers.addresses)
}

func TestReadConfig_RefusesOnlyProblemsThatTheReadyServerDoesNotHave(t *testing.T) {
	for name, tc := range map[string]struct {
		flag   string
		change func(*scope)
		reason string
	}{
		"a path that works": {"audit-log-path=/injected/a", func(s *scope) { s.spec().Version = "v1.36.4+k3s1" }, controlplanev1.SettingsIgnoredReason},
		"no ready server":   {"audit-log-path=/injected/a", func(s *scope) { s.stop(0, "") }, controlplanev1.SpecInvalidReason},
		"a new path":        {"v=1", func(s *scope) { s.spec().ServerConfig.KubeAPIServerArg[0] = "audit-log-path=/a" }, controlplanev1.SpecInvalidReason},
		"a removed file":    {"audit-policy-file=/config/files/f", func(s *scope) { s.spec().Files = nil }, controlplanev1.SpecInvalidReason},
		"an upgrade": {"feature-gates=InPlacePodVerticalScaling=false", func(s *scope) {
			s.spec().Version, s.pods[0].Spec.Containers[0].Env = "v1.35.3+k3s1", []corev1.EnvVar{{Name: versionVariable, Value: "v1.34.5+k3s1"}}
		}, controlplanev1.SpecInvalidReason},
	} {
		t.Run(name, func(t *testing.T) {
			s := running(t, 1)
			s.spec().ServerConfig.KubeAPIServerArg, s.spec().Files = []string{tc.flag}, []controlplanev1.HostedFile{{Name: "f", Content: "x"}}
			s.replan(t)
			stored, err := s.config.secretData(serverPort)
			require.NoError(t, err)
			tc.change(s)

			require.NoError(t, (&Reconciler{}).readConfig(t.Context(), s, stored))

			require.NotNil(t, s.config.verdict())
			assert.Equal(t, tc.reason, s.config.verdict().Reason)
		})
	}
}
