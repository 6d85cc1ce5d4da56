package credentials

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/clusterproxy"
)

// A move or a restore can bring either Secret without the other.
func TestProxy_UsesEitherSecretAndNeverADirectConnection(t *testing.T) {
	t.Parallel()
	secret := func(name, value string) client.Object {
		return &corev1.Secret{Namespace: "n", Name: name, Data: map[string][]byte{"value": []byte(value)}}
	}
	site := secret("site", "socks5://referenced")
	kubeconfig := secret("c-kubeconfig", "current-context: c\ncontexts: [{name: c, context: {cluster: c}}]\n"+
		"clusters: [{name: c, cluster: {proxy-url: 'socks5://stored'}}]")
	for _, tc := range []struct {
		secrets []client.Object
		want    string
	}{{[]client.Object{site}, "referenced"}, {[]client.Object{site, kubeconfig}, "referenced"}, {[]client.Object{kubeconfig}, "stored"}, {}} {
		reader := fake.NewClientBuilder().WithObjects(tc.secrets...).Build()
		proxy := ReadProxy(t.Context(), "n", bootstrapv1.FileSource{Secret: bootstrapv1.SecretFileSource{Name: "site", Key: "value"}}, reader)
		got, err := clusterproxy.From(proxy.Into(t.Context(), reader, client.ObjectKey{Namespace: "n", Name: "c"}))
		if tc.want == "" {
			require.ErrorContains(t, err, "Waiting for key value of Secret site")
			continue
		}
		require.NoError(t, err)
		require.Equal(t, tc.want, got.Host)
	}
}
