package controllers

import (
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/test/fakek3s"
)

func TestDecide_IdentifiesTheClusterByUID(t *testing.T) {
	s := testScope(1)
	s.workload.ClusterUID = "a"
	p := decide(s)
	require.NotNil(t, p.record)
	assert.Equal(t, types.UID("a"), p.record.ClusterUID)
	setRecord(t, s, p.record)
	assert.Nil(t, decide(s).record)

	s.workload.ClusterUID = "b"
	assert.Nil(t, decide(s).record, "the recorded UID is kept after a server loses its disk")
	assert.NotEmpty(t, dataKept(s))

	restoring := &plan{}
	restoring.record = s.restoreInput().NewRecord(initialization.Restore{Snapshot: "latest"})
	assert.Equal(t, types.UID("a"), restoring.record.ClusterUID, "the UID is kept because the snapshot may be from a different cluster")

	setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
	s.workload.ClusterUID = ""
	p = decide(s)
	require.NotNil(t, p.record, "the allow-init annotation is consumed even if the UID is unknown")
	assert.Empty(t, p.record.ClusterUID)

	s.workload.ClusterUID = "b"
	p = decide(s)
	require.NotNil(t, p.record)
	assert.True(t, p.endReinit)
	setRecord(t, s, p.record)
	assert.Empty(t, dataKept(s), "the user accepted the data loss")
}

// After a power failure, the first server may start alone with an empty disk. The other servers still have the data, but have no
// Node in the empty cluster.
func TestDecide_DeletesNoServerUnlessTheClusterUIDMatches(t *testing.T) {
	for cause, change := range map[string]func(*scope){
		"remediation": func(s *scope) { markUnhealthy(s, "m1"); markUnhealthy(s, "m2") },
		"scale down":  func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(1)) },
	} {
		for name, tt := range map[string]struct {
			uid     types.UID
			waits   string
			requeue time.Duration
		}{
			"the same cluster":    {uid: "a"},
			"a different cluster": {uid: "b", waits: "serves a different cluster"},
			"an unknown cluster":  {waits: "read Namespace kube-system", requeue: slowPoll},
		} {
			t.Run(cause+" in "+name, func(t *testing.T) {
				s := testScope(3)
				setAnnotation(s, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"a"}`)
				s.workload.ClusterUID = tt.uid
				for _, machine := range []string{"m1", "m2"} {
					delete(s.workload.Nodes, machine)
					removeMemberOf(s, machine)
				}
				change(s)
				p := decide(s)
				assert.Equal(t, tt.waits == "", p.delete != nil, "whether a server is deleted")
				assert.Contains(t, waitMessages(p)+remediatingCondition(s, &p).Message, tt.waits)
				assert.Equal(t, tt.requeue, p.requeueAfter)
			})
		}
	}
}

// The Machine has no member in an empty cluster, so it looks as if it had left etcd.
func TestDecide_HoldsDeletingMachineUnlessTheClusterUIDMatches(t *testing.T) {
	for name, tc := range map[string]struct {
		uid   types.UID
		waits string
	}{
		"the same cluster":    {uid: "a"},
		"a different cluster": {uid: "b", waits: controlplanev1.AllowInitAnnotation},
		"an unknown cluster":  {waits: "kube-system"},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(3)
			setAnnotation(s, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"a"}`)
			s.workload.ClusterUID = tc.uid
			delete(s.workload.Nodes, "m1")
			removeMemberOf(s, "m1")
			markDeleting(s, "m1")
			p := decide(s)
			assert.Equal(t, tc.waits == "", len(p.release) == 1, "whether the Machine is released")
			assert.Contains(t, waitMessages(p), tc.waits)
		})
	}
}

// A server keeps running after its etcd member is removed, with an API server that passes health probes but cannot read. The
// cluster cache stays connected to it until its Machine is released, and that needs the UID.
func TestReadWorkload_ReadsTheUIDWhileTheClusterCacheUsesARemovedServer(t *testing.T) {
	t.Parallel()
	s := testScope(1)
	readClusterWithUIDA(t, s)
	require.NoError(t, s.workload.MembersErr)
	assert.EqualValues(t, "a", s.workload.ClusterUID)
}

func TestReadWorkload_ReadsTheUIDWithExternalDatastore(t *testing.T) {
	t.Parallel()
	s := testScope(1)
	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "postgres://db/k3s"
	readClusterWithUIDA(t, s)
	assert.EqualValues(t, "a", s.workload.ClusterUID)
}

func TestDecide_ChangesNoServerOfAnEmptiedExternalDatastore(t *testing.T) {
	for change, replicas := range map[string]int32{"scale up": 3, "scale down": 1} {
		for name, tc := range map[string]struct {
			uid   types.UID
			waits string
		}{
			"the same cluster":   {uid: "a"},
			"an empty cluster":   {uid: "b", waits: "restore the database"},
			"an unknown cluster": {waits: "kube-system"},
		} {
			t.Run(change+" in "+name, func(t *testing.T) {
				s := testScope(2)
				s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "postgres://db/k3s"
				for _, config := range s.Configs {
					config.Spec.ServerConfig.Datastore.Endpoint = "postgres://db/k3s"
				}
				s.ControlPlane.Spec.Replicas = new(replicas)
				setAnnotation(s, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"a"}`)
				s.workload.Members, s.workload.ClusterUID = nil, tc.uid
				p := decide(s)
				assert.Equal(t, tc.waits == "", p.create != nil || p.delete != nil, "whether a server is added or deleted")
				assert.Contains(t, waitMessages(p), tc.waits)
				assert.NotContains(t, waitMessages(p), "snapshot")
			})
		}
	}
}

// readClusterWithUIDA reads a workload cluster whose supervisor returns the UID "a", while the cluster cache cannot read objects.
func readClusterWithUIDA(t *testing.T, s *scope) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	input := newCertificatesInput(t)
	s.now, input.Now = time.Now(), time.Now()
	s.credentials.Certificates, err = certs.Reconcile(t.Context(), input)
	require.NoError(t, err)
	s.Cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: int32(listener.Addr().(*net.TCPAddr).Port)} //nolint:gosec // a port

	api := http.NewServeMux()
	api.HandleFunc("GET /api/v1/namespaces/kube-system", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"metadata":{"uid":"a"}}`)
	})
	servers, files := fakek3s.New(fakek3s.Options{API: api}), fakek3s.Files{}
	for _, file := range s.credentials.Certificates.SeedFiles() {
		files[strings.TrimPrefix(file.Path, "server/tls/")] = file.Content
	}
	require.NoError(t, servers.Init(fakek3s.Config{Name: "m0", Token: "token", Files: files}))
	t.Cleanup(servers.Serve(listener))

	removed := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return context.DeadlineExceeded
		},
	}).Build()
	clusterCache := clustercache.NewFakeClusterCache(removed, client.ObjectKeyFromObject(s.Cluster), controllerName+"-nodes", snapshotControllerName+"-nodes")
	r := &Reconciler{ClusterCache: clusterCache}
	s.workload = workload.Observation{}
	connect(r, s).readWorkload(t.Context(), s)
}
