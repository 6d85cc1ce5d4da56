package token_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

// olderData is abridged bootstrap data that cluster-api-k3s generated for a server.
const olderData = `## template: jinja
#cloud-config

write_files:
-   path: /var/lib/rancher/k3s/server/manifests/etcd-proxy.yaml
    owner: root:root
    permissions: '0640'
    content: |
      token: of something else

-   path: /etc/rancher/k3s/config.yaml
    owner: root:root
    permissions: '0640'
    content: |
      kubelet-arg:
      - provider-id={{ ds.meta_data.provider_id }}
      server: https://10.0.0.1:6443
      token: 5ec2e7-old

runcmd:
  -  curl -sfL https://get.k3s.io |  INSTALL_K3S_VERSION=v1.33.5+k3s1 sh -s - server  && echo success > /run/cluster-api/bootstrap-success.complete
`

func TestFromCopy_ReadsTheBootstrapDataOfClusterAPIK3s(t *testing.T) {
	for name, tc := range map[string]struct{ value, want string }{
		"a server":       {olderData, oldToken},
		"no K3s":         {"#cloud-config\nwrite_files: []\n", ""},
		"no YAML at all": {"{% if x %}", ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := token.FromCopy(map[string][]byte{"value": []byte(tc.value)})
			require.True(t, token.Token{Server: tc.want} == got)
		})
	}
}

// cluster-api-k3s generates a new token when the Secret is lost.
func TestReconcile_ReplacesOnlyATokenThatClusterAPIK3sRegenerated(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		arrange func(*fixture)
		change  func(*testing.T, *corev1.Secret)
		manager string
		reason  string
	}{
		"bootstrap data have the right one": {manager: "manager", arrange: func(f *fixture) {
			f.copies = []token.Token{token.FromCopy(map[string][]byte{"value": []byte(olderData)})}
		}},
		"a server has it": {manager: "manager", arrange: func(f *fixture) { f.onServer = &token.Token{Server: oldToken} }},
		"nobody has it":   {manager: "manager", reason: controlplanev1.TokenDriftedReason, arrange: func(*fixture) {}},
		"no server answers": {manager: "manager", reason: controlplanev1.TokenUnverifiedReason, arrange: func(f *fixture) {
			f.copies, f.accepted = []token.Token{{Server: oldToken}}, nil
		}},
		"the user made the Secret": {manager: "kubectl-create", reason: controlplanev1.TokenDriftedReason, arrange: func(f *fixture) {
			f.copies = []token.Token{{Server: oldToken}}
		}},
		"the user is rotating the token": {manager: "manager", reason: controlplanev1.TokenDriftedReason, arrange: func(f *fixture) {
			f.copies = []token.Token{{Server: oldToken}}
		}, change: func(t *testing.T, secret *corev1.Secret) {
			secret.Data["value"] = []byte(newToken + "er")
			require.NoError(t, env.Client.Update(context.Background(), secret, client.FieldOwner("kubectl-edit")))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Initialized, f.accepted = true, &token.Token{Server: oldToken}
			tc.arrange(f)
			secret := envtest.Secret(f.Cluster, "c-token", map[string]string{"value": newToken},
				ownedBy(controllerRef("controlplane.cluster.x-k8s.io/v1beta2", "KThreesControlPlane", f.ControlPlane.Name)))
			require.NoError(t, env.Client.Create(context.Background(), secret, client.FieldOwner(tc.manager)))
			if tc.change != nil {
				tc.change(t, secret)
			}
			before := string(f.read(t).Data["value"])

			// The second pass sees the metadata that the first one wrote.
			_, _ = f.reconcile()
			got, err := f.reconcile()
			after := f.read(t)
			if tc.reason != "" {
				f.requireReason(t, err, tc.reason)
				require.True(t, before == string(after.Data["value"]))
				require.NotContains(t, after.Labels, controlplanev1.ManagedLabel)
				return
			}
			require.NoError(t, err)
			require.True(t, oldToken == got.Server && oldToken == string(after.Data["value"]))
			require.Contains(t, after.Labels, controlplanev1.ManagedLabel)
			require.Len(t, after.OwnerReferences, 2, "the control plane and the Cluster")
			events := strings.Join(f.events(), "\n")
			require.Equal(t, 1, strings.Count(events, token.RestoredEvent))
			require.NotContains(t, events, secretPart)
			given, err := f.lookup()
			require.NoError(t, err)
			require.True(t, *got == *given)
		})
	}
}
