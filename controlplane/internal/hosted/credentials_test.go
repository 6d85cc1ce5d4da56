package hosted

import (
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

func TestObserve_ProbesAFailingEndpointLessAndLessOften(t *testing.T) {
	var connections atomic.Int32
	endpoint := httptest.NewUnstartedServer(http.NotFoundHandler())
	endpoint.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			connections.Add(1)
		}
	}
	endpoint.Start()
	defer endpoint.Close()
	address := netip.MustParseAddrPort(endpoint.Listener.Addr().String())

	s := running(t, 1)
	s.memory, s.spec().ControlPlaneEndpoint = &lifecycle.Memory{}, clusterv1.APIEndpoint{Host: address.Addr().String(), Port: int32(address.Port())}
	ca, secrets := authority.New(t, nil, authority.RSA(t), time.Now().AddDate(1, 0, 0)), fake.NewClientBuilder()
	for _, name := range certs.SecretNames(s.cluster.Name) {
		data := map[string][]byte{"tls.crt": ca.Cert, "tls.key": ca.Key}
		if name == certs.ServiceAccount.SecretName(s.cluster.Name) {
			delete(data, "tls.crt")
		}
		secrets.WithObjects(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}, Data: data})
	}
	var err error
	s.credentials.Certificates, err = certs.Lookup(t.Context(), secrets.Build(), client.ObjectKeyFromObject(s.cluster))
	require.NoError(t, err)

	var delays []time.Duration
	for range 15 {
		before := connections.Load()
		s.observe(t.Context())
		probed := connections.Load()
		require.Greater(t, probed, before)
		s.observe(t.Context())
		require.Equal(t, probed, connections.Load(), "an early reconcile sends no request")
		delays = append(delays, s.requeueAfter())
		s.now = s.now.Add(s.requeueAfter())
	}
	assert.Equal(t, time.Second, delays[0])
	assert.IsNonDecreasing(t, delays)
	assert.Equal(t, time.Minute, delays[len(delays)-1])
}
