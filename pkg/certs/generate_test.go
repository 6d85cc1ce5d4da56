package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var now = time.Now().Truncate(time.Second)

func TestNewCA_GeneratesACAAndRootLikeK3s(t *testing.T) {
	root, err := newCA(rootProfile.commonName, now, KeyPair{})
	require.NoError(t, err)
	leaf, err := newCA("k3s-server-ca", now, root)
	require.NoError(t, err)

	chain := certificates(t, leaf.Cert)
	require.Len(t, chain, 2)
	require.Equal(t, certificates(t, root.Cert)[0].Raw, chain[1].Raw)
	require.NoError(t, chain[0].CheckSignatureFrom(chain[1]))
	require.NoError(t, chain[1].CheckSignatureFrom(chain[1]))
	require.Equal(t, fmt.Sprintf("k3s-server-ca@%d", now.Unix()), chain[0].Subject.CommonName)
	require.Equal(t, fmt.Sprintf("k3s-root-ca@%d", now.Unix()), chain[1].Subject.CommonName)
	for _, certificate := range chain {
		require.True(t, certificate.IsCA)
		require.Equal(t, -1, certificate.MaxPathLen, "no limit, so that a CA can be rotated")
		require.Equal(t, elliptic.P256(), certificate.PublicKey.(*ecdsa.PublicKey).Curve)
		require.Equal(t, now.Add(-5*time.Minute).UTC(), certificate.NotBefore)
		require.Equal(t, 1, certificate.SerialNumber.Sign())
	}
	require.Equal(t, now.Add(3650*24*time.Hour).UTC(), chain[0].NotAfter)
	require.Equal(t, now.Add(3*3650*24*time.Hour).UTC(), chain[1].NotAfter, "it signs new ones when the first ones get old")
	require.NotEqual(t, chain[0].SerialNumber, chain[1].SerialNumber)
	_, err = leaf.validated(ServerCA, now)
	require.NoError(t, err)
}

func TestNewClientCertificate_VerifiesAgainstTheClientCA(t *testing.T) {
	root, err := newCA(rootProfile.commonName, now, KeyPair{})
	require.NoError(t, err)
	clientCA, err := newCA("k3s-client-ca", now, root)
	require.NoError(t, err)

	got, err := NewClientCertificate(clientCA, "someone", []string{"k3s:server"}, time.Hour, now)
	require.NoError(t, err)
	require.Len(t, got.Certificate, 2, "the CA comes along for servers that trust only its root")
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(clientCA.Cert)
	_, err = got.Leaf.Verify(x509.VerifyOptions{Roots: pool, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}, CurrentTime: now})
	require.NoError(t, err)
	require.Equal(t, "someone", got.Leaf.Subject.CommonName)
	require.Equal(t, []string{"k3s:server"}, got.Leaf.Subject.Organization)
	require.False(t, got.Leaf.IsCA)
	require.Equal(t, now.Add(time.Hour).UTC(), got.Leaf.NotAfter)

	long, err := NewClientCertificate(clientCA, "someone", nil, 100*365*24*time.Hour, now)
	require.NoError(t, err)
	require.Equal(t, certificates(t, clientCA.Cert)[0].NotAfter, long.Leaf.NotAfter, "not longer than the CA")

	_, err = NewClientCertificate(KeyPair{}, "someone", nil, time.Hour, now)
	require.Error(t, err, "never self-signed")
}

func TestValidated_RejectsUnusableKeyPairs(t *testing.T) {
	root, err := newCA(rootProfile.commonName, now, KeyPair{})
	require.NoError(t, err)
	other, err := newCA(rootProfile.commonName, now, KeyPair{})
	require.NoError(t, err)
	client, err := newClientPair(root, "x", nil, time.Hour, now)
	require.NoError(t, err)
	account, err := newServiceAccount()
	require.NoError(t, err)
	request := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE REQUEST", Bytes: []byte("x")})

	for name, tc := range map[string]struct {
		purpose Purpose
		pair    KeyPair
		at      time.Time
		want    string
	}{
		"good":           {ServerCA, root, now, ""},
		"no certificate": {ServerCA, KeyPair{Key: root.Key}, now, "tls.crt contains no valid PEM certificate"},
		"no key":         {ServerCA, KeyPair{Cert: root.Cert}, now, "tls.key contains no PEM private key"},
		"certificate is garbage": {
			ServerCA,
			KeyPair{Cert: []byte("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"), Key: root.Key},
			now,
			"malformed certificate",
		},
		"another key":              {ServerCA, KeyPair{Cert: root.Cert, Key: other.Key}, now, "tls.key does not match"},
		"no CA":                    {ServerCA, client, now, "not a CA certificate"},
		"expired":                  {ServerCA, root, now.Add(31 * 365 * 24 * time.Hour), "expired"},
		"certificate with its key": {ServerCA, KeyPair{Cert: slices.Concat(root.Cert, root.Key), Key: root.Key}, now, "tls.crt must not contain a private key"},
		"key that is cut off": {
			ServerCA,
			KeyPair{Cert: slices.Concat(root.Cert, root.Key[:60]), Key: root.Key},
			now,
			"tls.crt must not contain a private key",
		},
		"certificate and a request":  {ServerCA, KeyPair{Cert: slices.Concat(root.Cert, request), Key: root.Key}, now, "only certificates and public keys"},
		"certificate with a comment": {ServerCA, KeyPair{Cert: slices.Concat([]byte("# ours\n"), root.Cert), Key: root.Key}, now, ""},
		"service account":            {ServiceAccount, account, now, ""},
		"service account, key alone": {ServiceAccount, KeyPair{Key: account.Key}, now, ""},
		"service account, other key": {ServiceAccount, KeyPair{Cert: account.Cert, Key: root.Key}, now, "is not the public key"},
		"service account, both keys": {
			ServiceAccount,
			KeyPair{Cert: slices.Concat(account.Cert, account.Key), Key: account.Key},
			now,
			"tls.crt must not contain a private key",
		},
		"service account, garbage": {ServiceAccount, KeyPair{Cert: []byte("x"), Key: account.Key}, now, "no PEM public key"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := tc.pair.validated(tc.purpose, tc.at)
			if tc.want != "" {
				require.ErrorContains(t, err, tc.want)
				return
			}
			require.NoError(t, err)
			require.NotEmpty(t, got.Cert)
		})
	}
}

func TestFingerprint_StaysWhenTheCertificateIsRenewedWithItsKey(t *testing.T) {
	account, err := newServiceAccount()
	require.NoError(t, err)
	one, err := Fingerprint(account.Cert)
	require.NoError(t, err)
	require.Regexp(t, "^[0-9a-f]{64}$", one)
	other, err := newServiceAccount()
	require.NoError(t, err)
	two, err := Fingerprint(other.Cert)
	require.NoError(t, err)
	require.NotEqual(t, one, two)
	_, err = Fingerprint([]byte("nothing"))
	require.Error(t, err)
}

func TestKeyPair_IsRedacted(t *testing.T) {
	pair := KeyPair{Cert: []byte("certificate"), Key: []byte("5ec2e7")}
	numbers := fmt.Sprintf("%d", []byte("5ec2e7"))
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%q", "%d", "%x"} {
		require.NotContains(t, fmt.Sprintf(verb, pair), "5ec2e7", verb)
		require.NotContains(t, fmt.Sprintf(verb, map[string]any{"a": &pair}), numbers, verb)
	}
	encoded, err := json.Marshal(pair)
	require.NoError(t, err)
	require.Equal(t, `"[redacted key pair]"`, string(encoded))
}

func certificates(t *testing.T, bundle []byte) []*x509.Certificate {
	t.Helper()
	var all []*x509.Certificate
	for rest := bundle; ; {
		var block *pem.Block
		if block, rest = pem.Decode(rest); block == nil {
			return all
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		require.NoError(t, err)
		all = append(all, certificate)
	}
}
