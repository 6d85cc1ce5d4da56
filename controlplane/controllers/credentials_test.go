package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	testingclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// loseServersAndToken records the cluster as initialized, then deletes its Machine and its token Secret. It returns the token.
func (f *fixture) loseServersAndToken(t *testing.T) *token.Token {
	t.Helper()
	f.run(t, 2)
	lost, err := token.Stored(t.Context(), env.Client, client.ObjectKeyFromObject(f.cluster))
	require.NoError(t, err)
	require.NotEmpty(t, lost.Agent)
	recorded, err := initialization.RecordOf(f.controlPlane)
	require.NoError(t, err)
	recorded.Served = true
	value, err := recorded.Annotation()
	require.NoError(t, err)
	f.annotate(t, controlplanev1.InitializedAnnotation, value)
	require.NoError(t, env.Client.Delete(t.Context(), &f.listMachines(t)[0]))
	f.run(t, 1)
	require.NoError(t, env.Client.Delete(t.Context(), &corev1.Secret{
		Namespace: f.cluster.Namespace, Name: token.SecretName(f.cluster.Name),
	}))
	return lost
}

func TestReconcile_RestoresLostTokenFromSnapshotTokensForARestore(t *testing.T) {
	t.Parallel()
	for name, labelled := range map[string]bool{"the snapshot names its token": true, "the snapshot is not recorded": false} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			clock := testingclock.NewFakePassiveClock(time.Now())
			f.Clock = clock
			lost := f.loseServersAndToken(t)
			f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "/snapshot", RequestedAt: metav1.NewTime(clock.Now())}
			snapshots := ""
			if labelled {
				snapshots = `[{"name":"snapshot","created":"2026-01-01T00:00:00Z","location":"file:///snapshot","tokenHash":"` + k3s.TokenHash(lost.Server) + `"}]`
			}
			f.annotate(t, controlplanev1.SnapshotsAnnotation, snapshots)
			f.run(t, 1)
			clock.SetTime(clock.Now().Add(DefaultRestoreGracePeriod + time.Second))
			f.run(t, 3)

			restored, err := token.Stored(t.Context(), env.Client, client.ObjectKeyFromObject(f.cluster))
			require.NoError(t, err)
			assert.True(t, *restored == *lost, "both tokens are restored")
			assert.Len(t, f.listMachines(t), 1)
		})
	}
}

func TestCredentialsInput_HasTheTokenHashOfTheSnapshotBeingRestored(t *testing.T) {
	s := newRestoringCluster(t)
	s.snapshots = []snapshot.Snapshot{{Name: "snapshot-1", TokenHash: "hash"}}
	assert.Equal(t, "hash", (&Reconciler{}).credentialsInput(s).SnapshotTokenHash)
}

// A backup with an unfinished restore can be applied between the cached and the uncached read.
func TestCredentialsInput_ToleratesRestoreMissingFromTheCache(t *testing.T) {
	s, live := testScope(0), newRestoringCluster(t)
	s.liveFacts = &initialization.Facts{Cluster: live.Cluster, ControlPlane: live.ControlPlane}
	assert.Equal(t, initialization.Restoring, (&Reconciler{}).credentialsInput(s).Phase)
}
