package k3scases

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func endpointBodies(t *testing.T, s *Server) {
	ping := s.anonymous().Get(t, s.url("/ping"))
	assert.Equal(t, "pong", ping.Body)
	assert.Equal(t, "text/plain; charset=utf-8", ping.Header.Get("Content-Type"))

	cacerts := s.anonymous().Get(t, s.url("/cacerts"))
	assert.Equal(t, s.read(t, "tls/server-ca.crt"), cacerts.Body)
	assert.True(t, strings.HasPrefix(cacerts.Header.Get("Content-Type"), "text/plain"))

	for _, row := range []struct {
		got             Answer
		code            int
		message, reason string
	}{
		{s.anonymous().Get(t, s.url("/db/info")), 403, "forbidden", "Forbidden"},
		{s.asWrong().Get(t, s.url("/db/info")), 401, "not authorized", "Unauthorized"},
		{s.asServer().Do(t, "POST", s.url("/db/info"), ""), 405, "the server does not allow this method on the requested resource", "MethodNotAllowed"},
	} {
		status := row.got.Status(t)
		assert.Equal(t, "Status", status.Kind)
		assert.Equal(t, "Failure", status.Status)
		assert.Equal(t, row.code, status.Code)
		assert.Equal(t, row.message, status.Message)
		assert.Equal(t, row.reason, status.Reason)
		assert.Nil(t, status.APIVersion)
		assert.JSONEq(t, `{}`, string(status.Metadata))
	}
	method := s.asServer().Do(t, "POST", s.url("/db/info"), "").Status(t)
	require.NotEmpty(t, method.Details.Causes)
	assert.Equal(t, "method not allowed", method.Details.Causes[0].Message)

	kube := s.anonymous().Get(t, s.url("/healthz")).Status(t)
	assert.Equal(t, new("v1"), kube.APIVersion)
	assert.Equal(t, "Unauthorized", kube.Message)

	assert.JSONEq(t, `{"stage":"","activekey":""}`, s.asServer().Get(t, s.url("/v1-k3s/encrypt/status")).Body)
	assert.JSONEq(t, `["`+s.IP+`:6443"]`, s.asNode().Get(t, s.url("/v1-k3s/apiservers")).Body)

	info := s.asServer().Get(t, s.url("/db/info"))
	assert.True(t, strings.HasSuffix(info.Body, "]}\n"), info.Body)
	require.Equal(t, 200, info.Code, info.Body)
	var members struct{ Members []struct{ ID uint64 } }
	require.NoError(t, json.Unmarshal([]byte(info.Body), &members))
	require.Len(t, members.Members, 1)
	name := s.read(t, "db/etcd/name")
	assert.Regexp(t, `^`+s.Name+`-[0-9a-f]{8}$`, name)
	want := fmt.Sprintf(`{"members":[{"ID":%d,"name":%q,"peerURLs":["https://%s:2380"],"clientURLs":["https://%s:2379"]}]}`,
		members.Members[0].ID, name, s.IP, s.IP)
	assert.Equal(t, want, strings.TrimSpace(info.Body))
}

// bootstrapData checks the files that a joining server downloads.
func bootstrapData(t *testing.T, s *Server) {
	got := s.asServer().Get(t, s.url("/v1-k3s/server-bootstrap"))
	assert.Equal(t, "application/json", got.Header.Get("Content-Type"))
	var files map[string]struct{ Timestamp, Content string }
	require.NoError(t, json.Unmarshal([]byte(got.Body), &files))
	assert.Equal(t, []string{
		"ClientCA", "ClientCAKey", "ETCDPeerCA", "ETCDPeerCAKey", "ETCDServerCA", "ETCDServerCAKey", "IPSECKey",
		"PasswdFile", "RequestHeaderCA", "RequestHeaderCAKey", "ServerCA", "ServerCAKey", "ServiceKey",
	}, slices.Sorted(maps.Keys(files)))
	content, err := base64.StdEncoding.DecodeString(files["ServerCA"].Content)
	require.NoError(t, err)
	assert.Equal(t, s.read(t, "tls/server-ca.crt"), string(content))
	_, err = time.Parse(time.RFC3339, files["ServerCA"].Timestamp)
	assert.NoError(t, err)
}

func servedConfig(t *testing.T, s *Server) {
	var config map[string]json.RawMessage
	require.NoError(t, json.Unmarshal([]byte(s.asNode().Get(t, s.url("/v1-k3s/config")).Body), &config))
	for key, want := range map[string]string{
		"ClusterDomain": `"cluster.local"`, "ClusterDNS": `"10.43.0.10"`, "DisableCCM": `true`, "DisableHelmController": `true`,
		"DisableNPC": `true`, "EncryptSecrets": `false`, "EncryptProvider": `"aescbc"`, "FlannelBackend": `"none"`,
		"EgressSelectorMode": `"agent"`, "SupervisorMetrics": `false`, "EmbeddedRegistry": `false`,
		"HTTPSPort": `6443`, "SupervisorPort": `6443`, "APIServerPort": `6444`, "AdvertisePort": `6443`,
		"AdvertiseIP": strconv.Quote(s.IP), "PrivateIP": strconv.Quote(s.IP), "ServerNodeName": strconv.Quote(s.Name),
		"ClusterInit": `true`, "JoinURL": `""`, "DisableAgent": `true`, "DataDir": `"/var/lib/rancher/k3s/server"`, "SANSecurity": `true`,
		"ClusterIPRange": `{"IP":"10.42.0.0","Mask":"//8AAA=="}`, "ServiceNodePortRange": `{"Base":30000,"Size":2768}`,
	} {
		assert.JSONEq(t, want, string(config[key]), key)
	}
	var names []string
	require.NoError(t, json.Unmarshal(config["SANs"], &names))
	assert.Contains(t, names, ExtraName)
	var key string
	require.NoError(t, json.Unmarshal(config["IPSECPSK"], &key))
	assert.NotEmpty(t, key)
}
