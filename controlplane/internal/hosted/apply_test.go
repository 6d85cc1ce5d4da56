package hosted

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// mutatingClient returns a client whose server responds with the request's object, changed as by an admission webhook.
func mutatingClient(t *testing.T, from, to string) client.Client {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		assert.NoError(t, err)
		assert.Contains(t, string(body), from)
		w.Header().Set("Content-Type", "application/json")
		_, err = w.Write(bytes.ReplaceAll(body, []byte(from), []byte(to)))
		assert.NoError(t, err)
	}))
	t.Cleanup(server.Close)
	c, err := client.New(&rest.Config{Host: server.URL}, client.Options{Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme.Scheme)})
	require.NoError(t, err)
	return c
}

func TestApply_KeepsTheResponseOutOfSharedSettings(t *testing.T) {
	s := running(t, 1)
	t.Run("default requests", func(t *testing.T) {
		r := &Reconciler{Client: mutatingClient(t, "512Mi", "64Gi")}
		require.NoError(t, r.applyStatefulSet(t.Context(), nil, s.desiredStatefulSet(decide(s).servers, &PodOptions{})))
		assert.Equal(t, "512Mi", defaultRequests.Memory().String())
	})
	t.Run("DNS peers", func(t *testing.T) {
		const cidr = "192.0.2.53/32"
		peer := networkingv1ac.NetworkPolicyPeer().WithIPBlock(networkingv1ac.IPBlock().WithCIDR(cidr))
		policy := s.desiredPolicy(&PodOptions{DNSPeers: []*networkingv1ac.NetworkPolicyPeerApplyConfiguration{peer}})
		require.NoError(t, apply(t.Context(), mutatingClient(t, cidr, "0.0.0.0/0"), nil, policy, networkingv1ac.ExtractNetworkPolicy))
		assert.Equal(t, cidr, *peer.IPBlock.CIDR)
	})
}
