package hosted

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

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
	s.memory = &memory{}
	s.records = &records.Store{Keeper: r.keeper(s), Written: &s.memory.recordsRevision}
	p := decide(s)
	require.NotNil(t, p.servers)

	require.ErrorIs(t, r.act(t.Context(), s, &p), errRefused)
	assert.Equal(t, []string{"patch *v1beta4.KThreesHostedControlPlane"}, writes)
}
