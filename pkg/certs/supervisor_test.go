package certs

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

func TestSupervisor_PresentsTheCallersIdentity(t *testing.T) {
	f, set := initializedFixture(t)
	presented := make(chan []*x509.Certificate, 1)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		presented <- r.TLS.PeerCertificates
		_, _ = w.Write([]byte("{}"))
	}))
	serverCA, clientCA := set.pairs[ServerCA], set.ClientCA()
	server.TLS = &tls.Config{
		Certificates: []tls.Certificate{authority.Serving(t, serverCA.Cert, serverCA.Key)},
		ClientAuth:   tls.RequestClientCert, MinVersion: tls.VersionTLS12,
	}
	server.StartTLS()
	t.Cleanup(server.Close)
	f.Cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: int32(server.Listener.Addr().(*net.TCPAddr).Port)}
	chainOf := func(supervisor *k3s.Supervisor, err error) []*x509.Certificate {
		require.NoError(t, err)
		defer supervisor.Close()
		_, err = supervisor.ServerBootstrap(t.Context())
		require.NoError(t, err)
		return <-presented
	}

	operator := chainOf(NewSupervisor(f.Cluster, serverCA.Cert, &clientCA, f.Now))[0]
	require.Equal(t, "capk3s-controlplane", operator.Subject.CommonName)
	require.ElementsMatch(t, []string{"k3s:server", "system:masters"}, operator.Subject.Organization)
	require.WithinDuration(t, f.Now.Add(24*time.Hour), operator.NotAfter, time.Second)

	plugin := chainOf(SupervisorOf(t.Context(), env.Client, f.Cluster, "plugin", f.Now))[0]
	require.Equal(t, "CN=plugin,O=k3s:server", plugin.Subject.String())

	require.Empty(t, chainOf(NewSupervisor(f.Cluster, serverCA.Cert, nil, f.Now)))
}

func TestNewSupervisor_FailsWithoutAnEndpoint(t *testing.T) {
	_, err := NewSupervisor(&clusterv1.Cluster{}, nil, nil, time.Now())
	require.ErrorContains(t, err, "spec.controlPlaneEndpoint")
}
