package controllers

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// Whoever answers at the endpoint knows the cluster's CA, since K3s shows it to everybody. Only who has its key gets the
// token.
func TestRecoverCertificates_SendsTheTokenToTheClustersServersOnly(t *testing.T) {
	t.Parallel()
	expiry := time.Now().Add(time.Hour)
	newCA := func(issuer *authority.CA) *authority.CA { return authority.New(t, issuer, authority.RSA(t), expiry) }
	company := newCA(nil)
	alone, chained := newCA(nil), newCA(newCA(company))
	for name, tc := range map[string]struct {
		recorded, serving *authority.CA
		shown             []byte
		sent              bool
	}{
		"a CA without issuer":                 {recorded: alone, serving: alone, shown: alone.Cert, sent: true},
		"a CA with a chain":                   {recorded: chained, serving: chained, shown: chained.Cert, sent: true},
		"another CA":                          {recorded: alone, serving: company, shown: company.Cert},
		"another CA beside the cluster's":     {recorded: alone, serving: company, shown: slices.Concat(alone.Cert, company.Cert)},
		"another CA before the cluster's":     {recorded: alone, serving: company, shown: slices.Concat(company.Cert, alone.Cert)},
		"another CA that shows the cluster's": {recorded: alone, serving: company, shown: alone.Cert},
		"another CA of the same root":         {recorded: chained, serving: newCA(company), shown: chained.Cert},
		"no CA on record":                     {recorded: nil, serving: alone, shown: alone.Cert},
	} {
		t.Run(name, func(t *testing.T) {
			received := make(chan string, 1)
			server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path == "/cacerts" {
					_, _ = w.Write(tc.shown)
					return
				}
				_, password, _ := r.BasicAuth()
				received <- password
				_, _ = w.Write([]byte(`{"ServerCAKey":{"Content":"a2V5"}}`))
			}))
			server.TLS = &tls.Config{Certificates: []tls.Certificate{authority.Serving(t, tc.serving.Cert, tc.serving.Key)}, MinVersion: tls.VersionTLS12}
			server.StartTLS()
			defer server.Close()

			s := recoveryScope(t, server.Listener.Addr().(*net.TCPAddr).Port, tc.recorded)
			env.Create(t, envtest.Secret(s.cluster, "c-token", map[string]string{"value": "the-servers-token"}))
			pairs, err := (&Reconciler{Client: env.Client, APIReader: env.Client}).recoverCertificates(context.Background(), s)
			if !tc.sent {
				require.Error(t, err)
				require.Empty(t, received)
				return
			}
			require.NoError(t, err)
			require.Equal(t, "the-servers-token", <-received)
			require.Contains(t, pairs, certs.ServerCA)
		})
	}
}

// recoveryScope is that of a cluster with an endpoint at a local port, which was initialized with this server CA.
func recoveryScope(t *testing.T, port int, serverCA *authority.CA) *scope {
	t.Helper()
	cluster := envtest.Cluster(env.Namespace(t), "c", func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: int32(port)} //nolint:gosec // a port
	})
	recorded := initialization.Record{Certificates: map[string]string{}}
	if serverCA != nil {
		fingerprint, err := certs.Fingerprint(serverCA.Cert)
		require.NoError(t, err)
		recorded.Certificates[string(certs.ServerCA)] = fingerprint
	}
	value, err := recorded.Annotation()
	require.NoError(t, err)
	return &scope{now: time.Now(), cluster: cluster, controlPlane: envtest.ControlPlane(cluster, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Annotations = map[string]string{controlplanev1.InitializedAnnotation: value}
	})}
}
