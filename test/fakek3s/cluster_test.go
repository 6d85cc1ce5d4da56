package fakek3s_test

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/test/fakek3s"
	"github.com/capk3s/capk3s/test/k3scases"
)

// These tests cover changes to a cluster, which the shared cases do not make.

var asServer = k3scases.Caller{User: "server", Password: "abc"}

// fixture is a cluster with the server s1, whose server CA is signed by root.
type fixture struct {
	*fakek3s.Cluster
	url     string
	root    k3scases.KeyPair
	objects objects
}

type objects map[string]fakek3s.SnapshotObject

func (o objects) Create(_ context.Context, object fakek3s.SnapshotObject) error {
	o[object.Name] = object
	return nil
}

func (o objects) Delete(_ context.Context, object fakek3s.SnapshotObject) error {
	delete(o, object.Name)
	return nil
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	listener := listen(t)
	f := &fixture{url: "https://" + listener.Addr().String(), root: k3scases.NewCA(t, "root", nil), objects: objects{}}
	f.Cluster = fakek3s.New(fakek3s.Options{Snapshots: f.objects})
	t.Cleanup(f.Serve(listener))
	ca := k3scases.NewCA(t, "server", &f.root)
	require.NoError(t, f.Init(fakek3s.Config{
		Name: "s1", Token: "abc", AgentToken: "workers", Files: fakek3s.Files{"server-ca.crt": ca.Cert, "server-ca.key": ca.Key},
	}))
	return f
}

func TestJoin_ChecksHashPasswordAndName(t *testing.T) {
	f := newFixture(t)
	root, _ := pem.Decode(f.root.Cert)
	full := fmt.Sprintf("K10%x::server:", sha256.Sum256(root.Bytes))
	for token, want := range map[string]string{
		"wrong": "not authorized", full + "workers": "not authorized", "K10short::server:abc": "invalid token CA hash length",
		fmt.Sprintf("K10%x::server:abc", sha256.Sum256(f.Files()["server-ca.crt"])): "CA hash does not match",
	} {
		assert.ErrorContains(t, f.Join(fakek3s.Config{Name: "s2", Token: token}), want)
	}
	assert.ErrorContains(t, f.Join(fakek3s.Config{Name: "s1", Token: "abc"}), "duplicate node name")
	assert.NoError(t, f.Join(fakek3s.Config{Name: "s2", Token: full + "abc"}))
	assert.ErrorContains(t, f.JoinAgent(full+"abc"), "not authorized")
	assert.NoError(t, f.JoinAgent(full+"workers"))
	f.Stop()
	assert.ErrorIs(t, f.JoinAgent("workers"), fakek3s.ErrNoServer)
}

func TestToken_ChangesOnlyWithARestart(t *testing.T) {
	f := newFixture(t)
	before, rotated := f.Backup(), k3scases.Caller{User: "server", Password: "def"}
	require.Equal(t, 200, asServer.Do(t, "PUT", f.url+"/v1-k3s/token", `{"newToken":"def"}`).Code)
	assert.Equal(t, 200, asServer.Get(t, f.url+"/db/info").Code)
	assert.Equal(t, 401, rotated.Get(t, f.url+"/db/info").Code)
	assert.ErrorContains(t, f.Join(fakek3s.Config{Name: "s2", Token: "abc"}), "encrypted with different token")

	require.NoError(t, f.Restart())
	assert.Equal(t, 401, asServer.Get(t, f.url+"/db/info").Code)
	assert.Equal(t, 200, rotated.Get(t, f.url+"/db/info").Code)

	assert.ErrorContains(t, f.Restore(fakek3s.Config{Name: "s3", Token: "def"}, before), "encrypted with different token")
	require.NoError(t, f.Restore(fakek3s.Config{Name: "s3", Token: "abc"}, before))
	assert.Equal(t, []string{fakek3s.MemberName("s3")}, f.Members())
}

func TestCAs_ReachOnlyServersThatStartLater(t *testing.T) {
	f := newFixture(t)
	previous, ca := string(f.Files()["server-ca.crt"]), k3scases.NewCA(t, "new", &f.root)
	body, err := json.Marshal(map[string]struct{ Content []byte }{"ServerCA": {ca.Cert}, "ServerCAKey": {ca.Key}})
	require.NoError(t, err)
	form := asServer
	form.Header = http.Header{"Content-Type": {"application/x-www-form-urlencoded"}}
	assert.Equal(t, 500, form.Do(t, "PUT", f.url+"/v1-k3s/cert/cacerts", string(body)).Code)
	require.Equal(t, 204, asServer.Do(t, "PUT", f.url+"/v1-k3s/cert/cacerts", string(body)).Code)

	require.NoError(t, f.Join(fakek3s.Config{Name: "s2", Token: "abc"}))
	assert.Equal(t, []string{"s1"}, f.WithPreviousCAs())
	assert.Equal(t, previous, asServer.Get(t, f.url+"/cacerts").Body)
	f.Kill("s1")
	assert.Equal(t, string(ca.Cert), asServer.Get(t, f.url+"/cacerts").Body)
}

func TestAPI_RequiresAnAdministrator(t *testing.T) {
	f := newFixture(t)
	ca := k3scases.KeyPair{Cert: f.Files()["client-ca.crt"], Key: f.Files()["client-ca.key"]}
	// Without Options.API, an authorized request gets 404.
	for organization, want := range map[string]int{"k3s:server": 403, "system:masters": 404} {
		who := k3scases.Caller{Cert: ca.ClientCertificate(t, "someone", organization)}
		assert.Equal(t, want, who.Get(t, f.url+"/api/v1/nodes").Code, organization)
	}
}

func TestMembers_NeedAQuorum(t *testing.T) {
	f := newFixture(t)
	require.NoError(t, f.Join(fakek3s.Config{Name: "s2", Token: "abc"}))
	f.Kill("s2")
	assert.Equal(t, 500, asServer.Get(t, f.url+"/db/info").Code)
}

func TestReconcileNode_RemovesOnlyAMatchingMemberAndNeverTheLast(t *testing.T) {
	const prefix = "etcd.k3s.cattle.io/"
	f := newFixture(t)
	require.NoError(t, f.Join(fakek3s.Config{Name: "s2", Token: "abc"}))
	remove := func(name, address string) map[string]string {
		node := &corev1.Node{Name: name}
		fakek3s.MarkServerNode(node)
		require.False(t, f.ReconcileNode(node))
		node.Annotations[prefix+"remove"], node.Annotations[prefix+"node-address"] = "true", address
		require.True(t, f.ReconcileNode(node))
		return node.Annotations
	}
	remove("s2", "192.0.2.1")
	assert.Len(t, f.Members(), 2, "the address must match")
	assert.Equal(t, map[string]string{prefix + "removed-node-name": fakek3s.MemberName("s2")}, remove("s2", fakek3s.Address("s2")))
	assert.Equal(t, map[string]string{prefix + "node-name": fakek3s.MemberName("s1"), prefix + "node-address": fakek3s.Address("s1")},
		remove("s1", fakek3s.Address("s1")))
	assert.Equal(t, []string{fakek3s.MemberName("s1")}, f.Members())
}

func TestSnapshots_AreSavedPrunedAndDeleted(t *testing.T) {
	f := newFixture(t)
	post := func(body string) k3scases.Answer { return asServer.Do(t, "POST", f.url+"/db/snapshot", body) }
	assert.Regexp(t, `^\{"created":\["ab-s1-\d{10}"\]\}`, post(`{"operation":"save","name":["ab"]}`).Body)
	assert.Regexp(t, `"deleted":\["ab-s1-\d{10}"\]`, post(`{"operation":"save","name":["a"],"retention":1}`).Body)
	require.Len(t, f.Snapshots(), 1)
	name := f.Snapshots()[0]
	require.Len(t, f.objects, 1)
	for _, object := range f.objects {
		assert.Equal(t, name, object.Spec.SnapshotName)
		assert.Equal(t, "ba7816bf8f01", object.Annotations["etcd.k3s.cattle.io/snapshot-token-hash"])
	}
	assert.Contains(t, post(`{"operation":"list"}`).Body, name)
	assert.JSONEq(t, `{"deleted":["`+name+`"]}`, post(`{"operation":"delete","name":["`+name+`"]}`).Body)
	assert.Empty(t, f.objects)

	assert.Equal(t, 400, post(`{"operation":"save","s3":{"endpoint":"s3.test","bucket":"b"}}`).Code, "without a timeout")
	assert.Equal(t, 400, post(`{"operation":"save","s3":{"bucket":"b","timeout":"1m"}}`).Code, "without an endpoint")
	assert.Equal(t, 2, strings.Count(post(`{"operation":"save","s3":{"endpoint":"s3.test","bucket":"b","timeout":"1m"}}`).Body, "etcd-snapshot-s1-"))
	f.SetDiskFull(true)
	assert.JSONEq(t, `{}`, post(`{"operation":"save"}`).Body)
}
