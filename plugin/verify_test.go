package plugin_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// verification is the JSON output of "token verify".
type verification struct {
	Namespace, Cluster, Secret, CASecret, Endpoint, Reason, Message string
	Valid                                                           bool
}

func TestVerify_ChecksTheTokenAgainstTheServers(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		change func(t *testing.T, f *fixture, s *servers)
		down   bool

		code   int
		reason string
		says   string
		sent   bool
	}{
		"accepted": {
			change: func(*testing.T, *fixture, *servers) {},
			code:   0, reason: "Accepted", says: "accept the token in Secret c-token", sent: true,
		},
		"accepted, and not verified by the control plane yet": {
			change: func(t *testing.T, f *fixture, _ *servers) {
				f.change(t, "c-token", func(s *corev1.Secret) { s.Annotations = nil })
			},
			code: 0, reason: "Accepted", says: "accept the token", sent: true,
		},
		"refused": {
			change: func(_ *testing.T, _ *fixture, s *servers) { s.token = "another-one" },
			code:   1, reason: "TokenDrifted", says: "/var/lib/rancher/k3s/server/token", sent: true,
		},
		"refused without anonymous authentication": {
			change: func(_ *testing.T, _ *fixture, s *servers) { s.token, s.anonymousAuth = "another-one", false },
			code:   1, reason: "TokenDrifted", says: "/var/lib/rancher/k3s/server/token", sent: true,
		},
		"rotated, but the servers run on": {
			change: func(_ *testing.T, _ *fixture, s *servers) { s.token = "the-old-one" },
			code:   1, reason: "TokenDrifted", says: "update token in /etc/rancher/k3s/config.yaml", sent: true,
		},
		"the workers' is mistyped": {
			change: func(t *testing.T, f *fixture, _ *servers) {
				f.change(t, "c-token", func(s *corev1.Secret) { s.Data["agent-token"] = []byte("mistyped") })
			},
			code: 1, reason: "TokenDrifted", says: "reject the agent token in Secret c-token", sent: true,
		},
		"the workers' is missing": {
			change: func(t *testing.T, f *fixture, _ *servers) {
				f.change(t, "c-token", func(s *corev1.Secret) { delete(s.Data, "agent-token") })
			},
			code: 1, reason: "TokenDrifted", says: "key agent-token to the content of /var/lib/rancher/k3s/server/agent-token", sent: true,
		},
		"one token for all": {
			change: func(t *testing.T, f *fixture, servers *servers) {
				f.change(t, "c-token", func(s *corev1.Secret) { delete(s.Data, "agent-token") })
				servers.agentToken = servers.token
			},
			code: 0, reason: "Accepted", says: "accept the token", sent: true,
		},
		"lost": {
			change: func(t *testing.T, f *fixture, _ *servers) { f.remove(t, "c-token") },
			code:   1, reason: "TokenLost", says: "Secret c-token does not exist",
		},
		"empty": {
			change: func(t *testing.T, f *fixture, _ *servers) {
				f.change(t, "c-token", func(s *corev1.Secret) { s.Data["value"] = nil })
			},
			code: 1, reason: "TokenInvalid", says: "Secret c-token, key value is invalid: token is empty",
		},
		"the CA is lost": {
			change: func(t *testing.T, f *fixture, _ *servers) { f.remove(t, "c-ca") },
			code:   1, reason: "CertificatesLost", says: "Secret c-ca does not exist",
		},
		"the CA is broken": {
			change: func(t *testing.T, f *fixture, _ *servers) {
				f.change(t, "c-ca", func(s *corev1.Secret) { s.Data["tls.crt"] = []byte("x") })
			},
			code: 1, reason: "CertificatesInvalid", says: "Secret c-ca is invalid",
		},
		"another CA": {
			change: func(_ *testing.T, _ *fixture, s *servers) { s.files = nil },
			code:   1, reason: "OtherCA", says: "does not match Secret c-ca",
		},
		"a server that shows our CA and has another": {
			change: func(_ *testing.T, _ *fixture, s *servers) { s.impostor = true },
			code:   2, says: "certificate signed by unknown authority",
		},
		"no server": {
			change: func(t *testing.T, _ *fixture, s *servers) { require.NoError(t, s.listener.Close()) },
			down:   true,
			code:   2, says: "the control plane endpoint is reachable from this computer",
		},
		"the certificates lack the endpoint": {
			change: func(t *testing.T, f *fixture, _ *servers) {
				// This is a different address of the test's own listener.
				f.cluster.Spec.ControlPlaneEndpoint.Host = "0.0.0.0"
				require.NoError(t, env.Client.Update(context.Background(), f.cluster))
			},
			code: 1, reason: "EndpointNotInCertificates", says: "add 0.0.0.0 to spec.kthreesConfigSpec.serverConfig.tlsSan", sent: true,
		},
		"no endpoint yet": {
			change: func(t *testing.T, f *fixture, _ *servers) {
				f.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{}
				require.NoError(t, env.Client.Update(context.Background(), f.cluster))
			},
			code: 2, says: "no control plane endpoint yet",
		},
		"an unknown response": {
			change: func(_ *testing.T, _ *fixture, s *servers) { s.token, s.wrongTokenStatus = "another-one", 404 },
			code:   2, says: "sent an unexpected response", sent: true,
		},
		"a server that starts": {
			change: func(_ *testing.T, _ *fixture, s *servers) { s.starting = true },
			code:   2, says: "returned 503", sent: true,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			f, s := newServersFixture(t)
			tc.change(t, f, s)
			if !tc.down {
				s.start(t)
			}
			text := f.run(t, "token", "verify", "c")
			assert.Equal(t, tc.code, text.code, text)
			assert.Contains(t, text.out+text.err, tc.says)
			assert.NotContains(t, text.out+text.err, s.token)
			s.requireSent(t, tc.sent)
			if tc.code == 2 {
				assert.Empty(t, f.run(t, "token", "verify", "c", "-o", "json").out)
				return
			}
			assert.Empty(t, text.err)
			result, r := runJSON[verification](t, f, "token", "verify", "c")
			assert.Equal(t, tc.code, r.code)
			assert.NotContains(t, r.out, s.token)
			assert.Equal(t, tc.reason, result.Reason)
			assert.Contains(t, result.Message, tc.says)
			result.Reason, result.Message = "", ""
			assert.Equal(t, verification{
				Namespace: f.cluster.Namespace, Cluster: "c", Secret: "c-token", CASecret: "c-ca",
				Endpoint: f.cluster.Spec.ControlPlaneEndpoint.String(), Valid: tc.code == 0,
			}, result)
		})
	}
}

func TestVerify_ReportsADatastoreWithADifferentToken(t *testing.T) {
	t.Parallel()
	f, s := newServersFixture(t)
	f.server(t, "s1", nil)
	s.start(t)
	require.Zero(t, f.run(t, "token", "verify", "c").code)

	s.k3s.RotateToken("rotated-by-hand")
	result, r := runJSON[verification](t, f, "token", "verify", "c")
	assert.Equal(t, 1, r.code)
	assert.Equal(t, "TokenDrifted", result.Reason)
	assert.Contains(t, result.Message, "#undo-a-manual-rotation")
}
