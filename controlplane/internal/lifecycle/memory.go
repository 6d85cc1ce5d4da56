package lifecycle

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Memory is the state of one cluster that outlasts a reconcile. It serves only to avoid repeated requests and to delay retries, so
// it is safe to lose in a restart. A controller embeds it in a struct with its own state.
type Memory struct {
	cluster, controlPlane types.UID

	Credentials credentials.Memory
	Takeovers   clustersecret.Takeovers
	Retries     backoff.Retries

	// RecordsRevision is the revision number of this process's latest backup of the control plane's annotations to a Secret.
	RecordsRevision int64

	// nextErrorReport is when [Memory.ReportError] next updates the condition, or zero if the last reconcile succeeded.
	nextErrorReport time.Time
}

func (m *Memory) shared() *Memory { return m }

// Memories maps the namespaced name of each control plane to its state T, which embeds [Memory]. The zero value is ready to use.
type Memories[T any, P interface {
	*T
	shared() *Memory
}] struct{ all sync.Map }

// Of returns the state of a cluster. It resets the state if the Cluster or the control plane was recreated.
func (m *Memories[T, P]) Of(cluster, controlPlane client.Object) P {
	key := client.ObjectKeyFromObject(controlPlane)
	if value, found := m.all.Load(key); found {
		if state := value.(P); state.shared().cluster == cluster.GetUID() && state.shared().controlPlane == controlPlane.GetUID() {
			return state
		}
		m.Drop(key)
	}
	state := P(new(T))
	state.shared().cluster = cluster.GetUID()
	state.shared().controlPlane = controlPlane.GetUID()
	m.all.Store(key, state)
	return state
}

// Lookup returns the state of a cluster, or nil if it has none.
func (m *Memories[T, P]) Lookup(controlPlane client.ObjectKey) P {
	value, _ := m.all.Load(controlPlane)
	state, _ := value.(P)
	return state
}

// Drop discards the state of a cluster and closes its connections. It reports whether there was any state.
func (m *Memories[T, P]) Drop(controlPlane client.ObjectKey) bool {
	value, found := m.all.LoadAndDelete(controlPlane)
	if found {
		value.(P).shared().Credentials.Close()
	}
	return found
}

// UploadOperation identifies the upload of new CAs in [Memory.Retries].
const UploadOperation = "CertificateAuthorities/"

// CAReplacer is the part of [k3s.Supervisor] that stores new CAs.
type CAReplacer interface {
	ReplaceCAs(ctx context.Context, authorities k3s.Bootstrap) error
}

// UploadCAs stores the CAs of the Secrets in K3s' datastore, and records a failure in m.Retries. Repeating an upload is safe.
func (m *Memory) UploadCAs(ctx context.Context, connect func() (CAReplacer, error), set *certs.Set, now time.Time) error {
	supervisor, err := connect()
	if err == nil {
		err = supervisor.ReplaceCAs(ctx, set.Bootstrap(now))
	}
	if err == nil {
		m.Retries.Forget(UploadOperation)
		return nil
	}
	ctrl.LoggerFrom(ctx).Info("Failed to upload the new CAs to K3s", "cause", err.Error())
	m.Retries.Add(UploadOperation, err.Error(), now)
	return err
}
