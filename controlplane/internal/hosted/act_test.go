package hosted

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/records"
)

// A server that started before its record was saved would be unknown to the next reconcile.
func TestAct_WritesNothingElseIfTheRecordIsNotSaved(t *testing.T) {
	errRefused := errors.New("refused")
	var writes []string
	refuse := func(write string) error {
		writes = append(writes, write)
		return errRefused
	}
	c := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(_ context.Context, _ client.WithWatch, o client.Object, _ client.Patch, _ ...client.PatchOption) error {
			return refuse(fmt.Sprintf("patch %T", o))
		},
		Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			return refuse(fmt.Sprintf("create %T", o))
		},
		Apply: func(_ context.Context, _ client.WithWatch, o runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
			return refuse(fmt.Sprintf("apply %T", o))
		},
	}).Build()
	r, s := &Reconciler{Client: c, APIReader: c}, running(t, 1)
	s.memory = &lifecycle.Memory{}
	s.records = &records.Store{Keeper: r.keeper(s), Written: &s.memory.RecordsRevision}
	p := decide(s)
	require.NotNil(t, p.servers)

	require.ErrorIs(t, r.act(t.Context(), s, &p), errRefused)
	assert.Equal(t, []string{"patch *v1beta4.KThreesHostedControlPlane"}, writes)
}

func TestApplyStatefulSet_DoesNotUndoAScaleUpFromAStaleCache(t *testing.T) {
	s := running(t, 2)
	r, current := &Reconciler{Client: fake.NewClientBuilder().Build()}, s.statefulSet
	current.Spec.Replicas = new(int32(1))
	require.NoError(t, r.Client.Create(t.Context(), current))
	s.statefulSet = current.DeepCopy()
	current.Spec.Replicas = new(int32(2))
	require.NoError(t, r.Client.Update(t.Context(), current))

	s.spec().Version, s.pods = "v1.36.4+k3s1", s.pods[:1]
	p := decide(s)
	require.EqualValues(t, 1, p.servers.replicas, "new servers wait for the rollout")
	err := r.applyStatefulSet(t.Context(), s.statefulSet, s.desiredStatefulSet(p.servers, &PodOptions{}))
	assert.True(t, apierrors.IsConflict(err), "%v", err)
	require.NoError(t, r.Client.Get(t.Context(), client.ObjectKeyFromObject(current), current))
	assert.EqualValues(t, 2, *current.Spec.Replicas)
}
