package certs

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	capikubeconfig "sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// A tenant who can write Secrets must not be able to read the operator's files through a kubeconfig.
func TestKubeconfig_RejectsLocalFilesAndCredentialPlugins(t *testing.T) {
	t.Parallel()
	for field, tc := range map[string]struct{ cluster, user string }{
		"":                      {cluster: "certificate-authority-data: eA==", user: "token: mine"},
		"certificate-authority": {cluster: "certificate-authority: /ca.crt", user: "token: mine"},
		"tokenFile":             {user: "tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token"},
		"client-certificate":    {user: "client-certificate: /tls.crt"},
		"client-key":            {user: "client-key: /tls.key"},
		"exec":                  {user: "exec: {command: env, apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never}"},
		"auth-provider":         {user: "auth-provider: {name: oidc}"},
	} {
		for kind, secretType := range map[string]corev1.SecretType{"Opaque": corev1.SecretTypeOpaque, "Cluster API's": clusterv1.ClusterSecretType} {
			t.Run(field+", type "+kind, func(t *testing.T) {
				f := newKubeconfigFixture(t)
				content := `{kind: Config, clusters: [{name: c, cluster: {server: "https://example.org", ` + tc.cluster + `}}], users: [{name: u, user: {` + tc.user + `}}],
contexts: [{name: x, context: {cluster: c, user: u}}], current-context: x}`
				env.Create(t, envtest.Secret(f.KubeconfigInput.Cluster, "c-kubeconfig", map[string]string{"value": content}, func(s *corev1.Secret) {
					s.Type = secretType
				}))
				reconcileErr := f.reconcile()
				// Read the Secret as a ClusterCache does.
				read, readErr := capikubeconfig.FromSecret(context.Background(), NewKubeconfigReader(env.Client), client.ObjectKeyFromObject(f.KubeconfigInput.Cluster))
				if field == "" {
					require.NoError(t, reconcileErr)
					require.NoError(t, readErr)
					require.Equal(t, content, string(read))
					return
				}
				requireReason(t, reconcileErr, controlplanev1.KubeconfigInvalidReason, "c-kubeconfig", "field "+field, "client-certificate-data")
				requireReason(t, readErr, controlplanev1.KubeconfigInvalidReason)
				require.Empty(t, read)
			})
		}
	}
}
