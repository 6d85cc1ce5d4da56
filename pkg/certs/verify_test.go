package certs

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// After a manual rotation or the restore of an old backup, the keys in the Secrets differ from the recorded fingerprints.
func TestReconcile_WithholdsChangedKeysUntilVerified(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		changed Purpose
		answer  error
		reason  string
	}{
		"no server answers":              {changed: ServerCA, answer: errors.New("port 54321 is closed"), reason: controlplanev1.CertificatesUnverifiedReason},
		"the servers use others":         {changed: ServerCA, answer: &mismatchError{[]Purpose{ServerCA}}, reason: controlplanev1.CertificatesMismatchReason},
		"the servers use another for it": {changed: ClientCA, answer: &mismatchError{[]Purpose{ClientCA}}, reason: controlplanev1.CertificatesMismatchReason},
		"the servers use them":           {changed: ServerCA},
	} {
		t.Run(name, func(t *testing.T) {
			f, before := initializedFixture(t)
			f.replace(t, tc.changed)
			f.answer = tc.answer
			set, err := f.reconcile()
			require.Equal(t, 1, f.verified)
			if tc.reason == "" {
				require.NoError(t, err)
				require.NotEqual(t, before.Fingerprints(), set.Fingerprints())
				return
			}
			require.Nil(t, set)
			requireReason(t, err, tc.reason, tc.changed.SecretName("c"))
			require.NotContains(t, err.Error(), "54321", "what differs each time would make the condition change each time")

			f.cached.Reset()
			_, err = f.reconcile()
			require.Error(t, err)
			require.Empty(t, f.cached.Writes())

			// A deleted Secret is restored from a server.
			f.drop(t, tc.changed)
			pair, _ := before.Pair(tc.changed)
			f.onServer = map[Purpose]KeyPair{tc.changed: pair}
			set, err = f.reconcile()
			require.NoError(t, err)
			require.Equal(t, before.Fingerprints(), set.Fingerprints())
		})
	}
}

// After a total loss, a snapshot restore has only backups of the Secrets and no server to verify them.
func TestReconcile_UsesUnverifiedKeysForASnapshotRestore(t *testing.T) {
	t.Parallel()
	f, _ := initializedFixture(t)
	f.Fingerprints, f.answer, f.Unverifiable = nil, errors.New("no server"), true
	_, err := f.reconcile()
	require.NoError(t, err)
	f.answer = &mismatchError{[]Purpose{ServerCA}}
	_, err = f.reconcile()
	requireReason(t, err, controlplanev1.CertificatesMismatchReason, "c-ca")
}

func TestReconcile_WithholdsTheServerCAOfAnOldBackup(t *testing.T) {
	t.Parallel()
	f, _ := initializedFixture(t)
	backup := f.read(t, "c-ca")
	f.replace(t, ServerCA)
	rotated, err := f.reconcile()
	require.NoError(t, err)
	f.Fingerprints = rotated.Fingerprints()

	restored := f.read(t, "c-ca")
	restored.Data, restored.Annotations = backup.Data, backup.Annotations
	require.NoError(t, env.Client.Update(context.Background(), restored))
	f.answer = errors.New("no server")
	_, err = f.reconcile()
	requireReason(t, err, controlplanev1.CertificatesUnverifiedReason, "c-ca")
}

func TestReconcile_SkipsVerificationOfRecordedOrUnusedKeys(t *testing.T) {
	t.Parallel()
	for name, arrange := range map[string]func(f *fixture){
		"on record":           func(*fixture) {},
		"a new root":          func(f *fixture) { f.replace(t, Root) },
		"not yet initialized": func(f *fixture) { f.Initialized = false; f.replace(t, ServerCA) },
	} {
		t.Run(name, func(t *testing.T) {
			f, _ := initializedFixture(t)
			arrange(f)
			_, err := f.reconcile()
			require.NoError(t, err)
			require.Zero(t, f.verified)
		})
	}
}

// replace writes a new self-signed CA, or a new service account key, to a Secret.
func (f *fixture) replace(t *testing.T, purpose Purpose) {
	pair, err := newCA("other", now, KeyPair{})
	require.NoError(t, err)
	secret := f.read(t, purpose.SecretName("c"))
	secret.Data = map[string][]byte{certKey: pair.Cert, keyKey: pair.Key}
	require.NoError(t, env.Client.Update(context.Background(), secret))
}

func TestVerifyWith_DistinguishesKeyMismatchFromUnreachable(t *testing.T) {
	set := setWithout(t, nil)
	with := func(purposes ...Purpose) *Set { return setWithout(t, set, purposes...) }
	reencoded := with()
	reencoded.pairs[ServerCA] = KeyPair{Cert: bytes.ReplaceAll(set.ServerCABundle(), []byte("\n"), []byte("\r\n")), Key: set.pairs[ServerCA].Key}
	for name, tc := range map[string]struct {
		uses   *Set
		status int
		others []Purpose
		fails  bool
	}{
		"the same":                         {uses: set},
		"another root":                     {uses: with(Root)},
		"another server CA":                {uses: with(ServerCA), others: []Purpose{ServerCA}},
		"another client CA":                {uses: with(ClientCA), others: []Purpose{ClientCA}},
		"others that nobody can see":       {uses: with(EtcdCA, ServiceAccount), others: []Purpose{EtcdCA, ServiceAccount}},
		"with an external datastore":       {uses: set, status: http.StatusBadRequest},
		"the server CA in different bytes": {uses: reencoded, others: []Purpose{ServerCA}},
		"the server CA in different bytes, with an external datastore": {uses: reencoded, status: http.StatusBadRequest, others: []Purpose{ServerCA}},
		"none, since it just started":                                  {uses: set, status: http.StatusServiceUnavailable, fails: true},
	} {
		t.Run(name, func(t *testing.T) {
			serverCA, _ := set.Pair(ServerCA)
			certificate, err := NewClientCertificate(set.ClientCA(), "x", []string{"k3s:server"}, time.Hour, now)
			require.NoError(t, err)
			servers, err := k3s.NewSupervisor(serveWith(t, tc.uses, tc.status), serverCA.Cert, certificate)
			require.NoError(t, err)
			defer servers.Close()

			err = set.VerifyWith(context.Background(), servers)
			var mismatch *mismatchError
			switch {
			case tc.fails:
				require.Error(t, err)
				require.NotErrorAs(t, err, &mismatch)
			case tc.others == nil:
				require.NoError(t, err)
			default:
				require.ErrorAs(t, err, &mismatch)
				require.Equal(t, tc.others, mismatch.Purposes)
			}
		})
	}
}

// setWithout returns a copy of a set with different keys for the given purposes.
func setWithout(t *testing.T, other *Set, purposes ...Purpose) *Set {
	t.Helper()
	pairs := map[Purpose]KeyPair{}
	for _, purpose := range allPurposes {
		pair, err := newCA(string(purpose), now, KeyPair{})
		require.NoError(t, err)
		if other != nil && !slices.Contains(purposes, purpose) {
			pair = other.pairs[purpose]
		}
		pairs[purpose] = pair
	}
	set, err := newSet(pairs)
	require.NoError(t, err)
	return set
}

// serveWith starts a server that uses a set as K3s does, and returns its address.
func serveWith(t *testing.T, set *Set, status int) k3s.Endpoint {
	t.Helper()
	bootstrap := k3s.Bootstrap{}
	for _, profile := range profiles {
		pair, _ := set.Pair(profile.purpose)
		bootstrap[profile.bootstrap], bootstrap[profile.bootstrap+"Key"] = k3s.BootstrapFile{Content: pair.Cert}, k3s.BootstrapFile{Content: pair.Key}
	}
	clients := x509.NewCertPool()
	clients.AppendCertsFromPEM(set.ClientCA().Cert)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, err := r.TLS.PeerCertificates[0].Verify(x509.VerifyOptions{Roots: clients, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}})
		switch {
		case r.URL.Path == "/cacerts":
			_, _ = w.Write(set.ServerCABundle())
		case err != nil:
			w.WriteHeader(http.StatusUnauthorized)
		case status != 0:
			w.WriteHeader(status)
		default:
			_ = json.NewEncoder(w).Encode(bootstrap)
		}
	}))
	serverCA, _ := set.Pair(ServerCA)
	server.TLS = &tls.Config{
		Certificates: []tls.Certificate{authority.Serving(t, serverCA.Cert, serverCA.Key)},
		ClientAuth:   tls.RequestClientCert, MinVersion: tls.VersionTLS12,
	}
	server.StartTLS()
	t.Cleanup(server.Close)
	return k3s.Endpoint{Host: "127.0.0.1", Port: int32(server.Listener.Addr().(*net.TCPAddr).Port)}
}

func TestVerifications_CachedResultsExpire(t *testing.T) {
	set := &Set{fingerprints: map[string]string{"ca": "one"}}
	other := &Set{fingerprints: map[string]string{"ca": "other"}}
	clock, asked, answer := now, 0, error(nil)
	v := &Verifications{}
	ask := func(cluster string, about *Set) error {
		return v.Verify(types.UID(cluster), clock, func(context.Context, *Set) error {
			asked++
			return answer
		})(context.Background(), about)
	}

	refusal := &mismatchError{[]Purpose{ServerCA}}
	answer = refusal
	require.ErrorIs(t, ask("a", set), refusal)
	answer = nil
	clock = clock.Add(29 * time.Second)
	require.ErrorIs(t, ask("a", set), refusal)
	require.ErrorIs(t, ask("a", other), refusal, "whatever the Secrets hold meanwhile")
	require.Equal(t, 1, asked)
	require.NoError(t, ask("b", set))
	require.Equal(t, 2, asked, "each cluster is asked")

	clock = clock.Add(time.Second)
	require.NoError(t, ask("a", set))
	require.NoError(t, ask("a", set))
	require.Equal(t, 3, asked)
	require.NoError(t, ask("a", other))
	require.Equal(t, 4, asked, "these are other keys")
	clock = clock.Add(verifiedLifetime)
	require.NoError(t, ask("a", other))
	require.Equal(t, 5, asked)
}
