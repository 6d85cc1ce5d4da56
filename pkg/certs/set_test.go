package certs

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// The token is sent to any server whose certificate verifies against the trusted CAs.
func TestSet_TrustsARootOnlyIfItIsTheClustersOwn(t *testing.T) {
	root, err := newCA("company", time.Now(), KeyPair{})
	require.NoError(t, err)
	serverCA, err := newCA("server", time.Now(), root)
	require.NoError(t, err)
	alone := CertificateOf(serverCA.Cert, sumOf(t, serverCA))
	serverCA.Cert = slices.Concat(alone, root.Cert)

	set, err := newSet(map[Purpose]KeyPair{ServerCA: serverCA})
	require.NoError(t, err)
	require.Equal(t, string(alone), string(set.TrustedServerCAs()))
	set, err = newSet(map[Purpose]KeyPair{ServerCA: serverCA, Root: root})
	require.NoError(t, err)
	require.Equal(t, string(serverCA.Cert), string(set.TrustedServerCAs()))
}

func sumOf(t *testing.T, pair KeyPair) string {
	t.Helper()
	fingerprint, err := Fingerprint(pair.Cert)
	require.NoError(t, err)
	return fingerprint
}

func TestFromServerBootstrap_ReadsTheK3sEntryNames(t *testing.T) {
	bootstrap := k3s.Bootstrap{}
	for _, name := range []string{
		"ServerCA", "ServerCAKey", "ClientCA", "ClientCAKey", "ETCDServerCA", "ETCDServerCAKey", "ETCDPeerCA", "ETCDPeerCAKey",
		"RequestHeaderCA", "RequestHeaderCAKey", "ServiceKey", "IPSECKey", "PasswdFile",
	} {
		bootstrap[name] = k3s.BootstrapFile{Content: []byte(name)}
	}
	pair := func(name string) KeyPair { return KeyPair{Cert: []byte(name), Key: []byte(name + "Key")} }
	require.Equal(t, map[Purpose]KeyPair{
		ServerCA: pair("ServerCA"), ClientCA: pair("ClientCA"), EtcdCA: pair("ETCDServerCA"), EtcdPeerCA: pair("ETCDPeerCA"),
		RequestHeaderCA: pair("RequestHeaderCA"), ServiceAccount: {Key: []byte("ServiceKey")},
	}, FromServerBootstrap(bootstrap))

	require.Empty(t, FromServerBootstrap(k3s.Bootstrap{}))
}
