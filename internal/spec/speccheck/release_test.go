package speccheck

import (
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/envtest/authority"
)

func TestServerCA_NamesTheDefectOfABundle(t *testing.T) {
	newCA := func(issuer *authority.CA) *authority.CA {
		return authority.New(t, issuer, authority.ECDSA(t), time.Now().Add(time.Hour))
	}
	key := authority.ECDSA(t)
	root := authority.New(t, nil, key, time.Now().Add(time.Hour))
	template := *root.Root
	template.KeyUsage = 0
	der, err := x509.CreateCertificate(rand.Reader, &template, &template, key.Public(), key)
	require.NoError(t, err)
	withoutUsages := authority.Parse(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), root.Key)

	const noRoot = "The first certificate in Secret c-ca does not chain to a root in that Secret"
	for name, tc := range map[string]struct {
		bundle []byte
		defect string
		single bool
	}{
		"an unknown CA":             {},
		"one self-signed CA":        {bundle: withoutUsages.Cert, single: true},
		"a complete chain":          {bundle: newCA(newCA(root)).Cert},
		"a chain without its root":  {bundle: authority.WithoutRoot(t).Cert, defect: noRoot},
		"two self-signed CAs":       {bundle: slices.Concat(root.Cert, newCA(nil).Cert), defect: noRoot},
		"a root without key usages": {bundle: newCA(withoutUsages).Cert, defect: "Certificate 2 in Secret c-ca lacks keyCertSign"},
	} {
		ca := ServerCA{Cluster: "c", Bundle: tc.bundle}
		assert.Equal(t, tc.defect, ca.Servers(nil, false).CADefect, name)
		assert.Equal(t, tc.single, ca.Workers().SingleCA, name)
	}
}
