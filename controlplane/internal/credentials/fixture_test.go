package credentials

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

var ownerKind = schema.GroupVersionKind{Group: "controlplane.example.org", Version: "v1", Kind: "HostedControlPlane"}

// fixture is a new cluster whose control plane is not a KThreesControlPlane. Its client supports only the core API group.
type fixture struct {
	Input

	// server is at the control plane endpoint. It responds only after [fixture.serve].
	server *httptest.Server

	// writes has the name of the object of each write request.
	writes []string
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{server: httptest.NewUnstartedServer(nil)}
	t.Cleanup(f.server.Close)
	owner := &metav1.PartialObjectMetadata{Namespace: "ns", Name: "hosted", UID: "owner-uid"}
	cluster := &clusterv1.Cluster{
		Namespace: "ns", Name: "c1", UID: "cluster-uid",
		Spec: clusterv1.ClusterSpec{
			ControlPlaneEndpoint: clusterv1.APIEndpoint{Host: "127.0.0.1", Port: int32(f.server.Listener.Addr().(*net.TCPAddr).Port)},
			ControlPlaneRef:      clusterv1.ContractVersionedObjectReference{APIGroup: ownerKind.Group, Kind: ownerKind.Kind, Name: owner.Name},
		},
	}
	readState := func(context.Context, client.Reader, client.ObjectKey) (clustersecret.OwnerState, error) {
		return clustersecret.OwnerState{Cluster: cluster, Object: owner, Initialization: initialization.State{Phase: f.Phase}}, nil
	}
	c := f.newClient(t)
	f.Input = Input{
		Client: c, APIReader: c, Recorder: &events.FakeRecorder{}, Cluster: cluster, Now: time.Now(),
		Owner:       clustersecret.Owner{Object: owner, Kind: ownerKind, ReadState: readState},
		Memory:      &Memory{},
		Phase:       initialization.NotStarted,
		Record:      &initialization.Record{},
		Reachable:   func(context.Context) error { return nil },
		TokenCopies: func(context.Context) ([]token.Token, error) { return nil, nil },
	}
	t.Cleanup(f.Memory.Close)
	return f
}

func (f *fixture) newClient(t *testing.T) client.Client {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	return fake.NewClientBuilder().WithScheme(scheme).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, object client.Object, opts ...client.CreateOption) error {
			f.writes = append(f.writes, object.GetName())
			return c.Create(ctx, object, opts...)
		},
		Update: func(ctx context.Context, c client.WithWatch, object client.Object, opts ...client.UpdateOption) error {
			f.writes = append(f.writes, object.GetName())
			return c.Update(ctx, object, opts...)
		},
		Patch: func(ctx context.Context, c client.WithWatch, object client.Object, patch client.Patch, opts ...client.PatchOption) error {
			f.writes = append(f.writes, object.GetName())
			return c.Patch(ctx, object, patch, opts...)
		},
		Delete: func(ctx context.Context, c client.WithWatch, object client.Object, opts ...client.DeleteOption) error {
			f.writes = append(f.writes, object.GetName())
			return c.Delete(ctx, object, opts...)
		},
	}).Build()
}

// serve starts the server with a certificate that the given CA signed.
func (f *fixture) serve(t *testing.T, caCert, caKey []byte, handler http.HandlerFunc) {
	t.Helper()
	f.server.Config.Handler = handler
	f.server.TLS = &tls.Config{Certificates: []tls.Certificate{authority.Serving(t, caCert, caKey)}, MinVersion: tls.VersionTLS12}
	f.server.StartTLS()
}

func (f *fixture) reconcile(t *testing.T) Result {
	t.Helper()
	result, err := Reconcile(t.Context(), f.Input)
	require.NoError(t, err)
	return result
}

// initialize creates the credentials, records the CAs and sets the given phase.
func (f *fixture) initialize(t *testing.T, phase initialization.Phase) Result {
	t.Helper()
	result := f.reconcile(t)
	require.Empty(t, result.Refusals())
	f.Phase, f.Initialized = phase, true
	f.Record = &initialization.Record{Served: true, Certificates: InitialFingerprints(result.Certificates)}
	return result
}

func (f *fixture) createSecret(t *testing.T, name, key, value string) {
	t.Helper()
	require.NoError(t, f.Client.Create(t.Context(), &corev1.Secret{
		Namespace: f.Cluster.Namespace, Name: name,
		Data: map[string][]byte{key: []byte(value)},
	}))
}

func (f *fixture) deleteSecret(t *testing.T, name string) {
	t.Helper()
	require.NoError(t, f.Client.Delete(t.Context(), &corev1.Secret{
		Namespace: f.Cluster.Namespace, Name: name,
	}))
}
