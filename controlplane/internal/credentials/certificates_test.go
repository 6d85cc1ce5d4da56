package credentials

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// K3s serves its CA bundle without authentication, so an impostor can present it too. The token must go only to a server whose
// certificate the cluster's CA signed.
func TestRecoverCertificates_SendsTheTokenToTheClustersServersOnly(t *testing.T) {
	t.Parallel()
	expiry := time.Now().Add(time.Hour)
	newCA := func(issuer *authority.CA) *authority.CA { return authority.New(t, issuer, authority.RSA(t), expiry) }
	company := newCA(nil)
	alone, chained := newCA(nil), newCA(newCA(company))
	for name, tc := range map[string]struct {
		recorded, serving *authority.CA
		bundle            []byte
		sent              bool
	}{
		"a CA without an issuer":                   {recorded: alone, serving: alone, bundle: alone.Cert, sent: true},
		"a CA with a chain":                        {recorded: chained, serving: chained, bundle: chained.Cert, sent: true},
		"a different CA":                           {recorded: alone, serving: company, bundle: company.Cert},
		"a different CA after the cluster's":       {recorded: alone, serving: company, bundle: slices.Concat(alone.Cert, company.Cert)},
		"a different CA before the cluster's":      {recorded: alone, serving: company, bundle: slices.Concat(company.Cert, alone.Cert)},
		"a different CA with the cluster's bundle": {recorded: alone, serving: company, bundle: alone.Cert},
		"a different CA with the same root":        {recorded: chained, serving: newCA(company), bundle: chained.Cert},
		"no recorded CA":                           {recorded: nil, serving: alone, bundle: alone.Cert},
	} {
		t.Run(name, func(t *testing.T) {
			f, received := newFixture(t), make(chan string, 1)
			f.serve(t, tc.serving.Cert, tc.serving.Key, func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path == "/cacerts" {
					_, _ = w.Write(tc.bundle)
					return
				}
				_, password, _ := r.BasicAuth()
				received <- password
				_, _ = w.Write([]byte(`{"ServerCAKey":{"Content":"a2V5"}}`))
			})
			if tc.recorded != nil {
				fingerprint, err := certs.Fingerprint(tc.recorded.Cert)
				require.NoError(t, err)
				f.Record.Certificates = map[string]string{string(certs.ServerCA): fingerprint}
			}
			f.createSecret(t, token.SecretName(f.Cluster.Name), "value", "the-servers-token")

			pairs, err := f.recoverCertificates(t.Context())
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

func TestCertificatesInput_RequestsARotationOnlyWhenDueAndTheClusterRuns(t *testing.T) {
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	past := now.Add(-time.Minute)
	for name, tc := range map[string]struct {
		phase       initialization.Phase
		after, want time.Time
	}{
		"due":                          {phase: initialization.Served, after: past, want: past},
		"not requested":                {phase: initialization.Served},
		"not due yet":                  {phase: initialization.Served, after: now.Add(time.Minute)},
		"no server has started":        {phase: initialization.NotStarted, after: past},
		"the first server is starting": {phase: initialization.Starting, after: past},
		"a snapshot is being restored": {phase: initialization.Restoring, after: past},
		"the servers are lost":         {phase: initialization.Lost, after: past},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.Now, f.Phase, f.RotateCAsAfter = now, tc.phase, tc.after
			assert.Equal(t, tc.want, f.CertificatesInput().RotateBefore)
		})
	}
}
