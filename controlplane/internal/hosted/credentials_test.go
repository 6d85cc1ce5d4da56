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
	s.supply(t, authority.New(t, nil, authority.RSA(t), time.Now().AddDate(1, 0, 0)))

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

// supply makes a user's CA the cluster's CA for every purpose.
func (s *scope) supply(t *testing.T, ca *authority.CA) {
	t.Helper()
	secrets := fake.NewClientBuilder().WithObjects(ca.Secrets(s.cluster.Namespace, s.cluster.Name)...).Build()
	var err error
	s.credentials.Certificates, err = certs.Lookup(t.Context(), secrets, client.ObjectKeyFromObject(s.cluster))
	require.NoError(t, err)
}

func TestReleaseWarnings_NameADefectiveCAOnlyBeforeTheUpgrade(t *testing.T) {
	s := running(t, 1)
	s.supply(t, authority.WithoutRoot(t))
	require.Empty(t, s.releaseWarnings())

	s.spec().Version = "v1.36.5+k3s1"
	warnings := s.releaseWarnings()
	require.Len(t, warnings, 1)
	require.Contains(t, warnings[0], "does not chain to a root")

	s.controlPlane.Status.Version = "v1.36.5+k3s1"
	s.spec().Version = "v1.36.6+k3s1"
	require.Empty(t, s.releaseWarnings())
}
