package plugin_test

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestRestore_PromptsForConfirmation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	assert.Contains(t, f.run(t, "restore", "c", "--from", "latest").err, "no S3 snapshot is recorded")
	f.recordSnapshot(t)
	r := f.run(t, "restore", "c", "--from", "latest")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, strings.TrimSuffix(env.Config.Host, "/"))
	assert.Regexp(t, `/c: snapshot snapshot of 2026-01-02T03:04:05Z \(\S+ ago\)`, r.err)
	assert.Regexp(t, "/c: snapshot other of unknown age", f.run(t, "restore", "c", "--from", "other").err)
	assert.Contains(t, r.err, "nothing was changed")
	assert.Contains(t, f.run(t, "restore", "c", "--yes").err, "--from is missing")
	env.Refresh(t, f.controlPlane)
	assert.Empty(t, f.controlPlane.Spec.Restore)
}

func TestRestore_SaysWhatHeldServersWouldLose(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	held := f.server(t, "held", nil)
	held.Finalizers, held.Annotations[controlplanev1.PreTerminateHookAnnotation] = []string{"example.com/hold"}, ""
	require.NoError(t, env.Client.Update(t.Context(), held))
	assert.NotContains(t, f.run(t, "restore", "c", "--from", "s").err, "Warning")

	require.NoError(t, env.Client.Delete(t.Context(), held))
	assert.Contains(t, f.run(t, "restore", "c", "--from", "s").err, "all data written since the snapshot: held. The operator first tries to recover")
	assert.Contains(t, f.run(t, "restore", "c", "--from", "s", "--discard-current-data").err, "they are deleted and that data is lost")
}

func TestRestore_FollowsTheRestoreToItsEnd(t *testing.T) {
	t.Parallel()
	for reason, code := range map[string]int{controlplanev1.RestoredReason: 0, controlplanev1.RestoreRefusedReason: 1} {
		t.Run(reason, func(t *testing.T) {
			f := newFixture(t)
			f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "old", RequestedAt: metav1.NewTime(time.Now().Add(time.Minute).Truncate(time.Second))}
			require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
			before := f.controlPlane.DeepCopy()
			f.report(t, controlplanev1.RestoredReason, "of the last restore")

			done := make(chan ran)
			go func() { done <- f.run(t, "restore", "c", "--from", "snapshot-1", "--yes", "--discard-current-data") }()
			require.Eventually(t, func() bool {
				env.Refresh(t, f.controlPlane)
				return f.controlPlane.Spec.Restore.Snapshot == "snapshot-1"
			}, time.Minute, 10*time.Millisecond)
			assert.True(t, f.controlPlane.Spec.Restore.RequestedAt.After(before.Spec.Restore.RequestedAt.Time), "an earlier request would be ignored")
			assert.True(t, *f.controlPlane.Spec.Restore.DiscardCurrentData)
			f.report(t, reason, "how it ended")
			r := <-done
			assert.Equal(t, code, r.code, r.err)
			assert.Contains(t, r.err, "how it ended")
			assert.NotContains(t, r.err, "of the last restore")
		})
	}
}

func TestRestore_WithSelectorRestoresOnlyUnavailableClusters(t *testing.T) {
	t.Parallel()
	living := newFixture(t)
	living.setCondition(t, metav1.Condition{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionTrue, Reason: "Available"})
	living.recordSnapshot(t)
	lost := map[string]*fixture{}
	for _, name := range []string{"lost", "under-way", "without-snapshot"} {
		lost[name] = living.another(t, name)
	}
	lost["lost"].recordSnapshot(t)
	booting := living.another(t, "booting")
	booting.controlPlane.Annotations = nil
	require.NoError(t, env.Client.Update(context.Background(), booting.controlPlane))
	underWay := lost["under-way"]
	underWay.recordSnapshot(t)
	anHourAgo := metav1.NewTime(time.Now().Add(-time.Hour).Truncate(time.Second))
	underWay.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "chosen", RequestedAt: anHourAgo}
	require.NoError(t, env.Client.Update(context.Background(), underWay.controlPlane))
	underWay.report(t, controlplanev1.RestoringReason, "waits")
	requestedAt := underWay.controlPlane.Spec.Restore.RequestedAt

	assert.Contains(t, living.run(t, "restore", "--all", "--from", "snapshot-1", "--yes").err, "--from latest")
	assert.Contains(t, living.run(t, "restore", "--selector", "site=berlin", "--from", "latest", "--yes").err, "nothing was restored")
	question := living.run(t, "restore", "--all", "--from", "latest").err
	assert.Contains(t, question, "/lost: snapshot")
	assert.NotContains(t, question, "/under-way: snapshot", "it goes on")

	done := make(chan ran)
	go func() { done <- living.run(t, "restore", "--all", "--from", "latest", "--yes") }()
	require.Eventually(t, func() bool {
		env.Refresh(t, lost["lost"].controlPlane)
		return lost["lost"].controlPlane.Spec.Restore.Snapshot == "latest"
	}, time.Minute, 10*time.Millisecond)
	lost["lost"].report(t, controlplanev1.RestoredReason, "is back")
	underWay.report(t, controlplanev1.RestoredReason, "is back")
	r := <-done
	assert.Equal(t, 2, r.code)
	assert.NotContains(t, r.err, "/booting")
	assert.Contains(t, r.err, "/lost: is back")
	assert.Contains(t, r.err, "/under-way: is back")
	assert.Contains(t, r.err, "2 of 2 restores have ended")
	assert.Contains(t, r.err, "Error: no S3 snapshot is recorded for Cluster "+living.cluster.Namespace+"/without-snapshot:")
	env.Refresh(t, underWay.controlPlane)
	assert.Equal(t, requestedAt.UTC(), underWay.controlPlane.Spec.Restore.RequestedAt.UTC(), "it goes on")
	for _, untouched := range []*fixture{living, lost["without-snapshot"]} {
		env.Refresh(t, untouched.controlPlane)
		assert.Empty(t, untouched.controlPlane.Spec.Restore)
	}
}

// another creates an additional initialized Cluster in the namespace.
func (f *fixture) another(t *testing.T, name string) *fixture {
	t.Helper()
	other := &fixture{kubeconfig: f.kubeconfig, cluster: envtest.Cluster(f.cluster.Namespace, name)}
	env.Create(t, other.cluster)
	other.controlPlane = envtest.ControlPlane(other.cluster, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Annotations = map[string]string{controlplanev1.InitializedAnnotation: `{"served":true}`}
	})
	env.Create(t, other.controlPlane)
	return other
}

// recordSnapshot records an S3 snapshot on the control plane.
func (f *fixture) recordSnapshot(t *testing.T) {
	t.Helper()
	const listed = `[{"name":"snapshot","created":"2026-01-02T03:04:05Z","location":"s3://bucket/snapshot"}]`
	metav1.SetMetaDataAnnotation(&f.controlPlane.ObjectMeta, controlplanev1.SnapshotsAnnotation, listed)
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
}

// report sets the condition Restored as the operator does.
func (f *fixture) report(t *testing.T, reason, message string) {
	t.Helper()
	status := metav1.ConditionFalse
	if reason == controlplanev1.RestoredReason {
		status = metav1.ConditionTrue
	}
	f.setCondition(t, metav1.Condition{Type: controlplanev1.RestoredCondition, Status: status, Reason: reason, Message: message})
}

func (f *fixture) setCondition(t *testing.T, condition metav1.Condition) {
	t.Helper()
	before := f.controlPlane.DeepCopy()
	conditions.Set(f.controlPlane, condition)
	require.NoError(t, env.Client.Status().Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
}

func TestRestore_RereadsTheControlPlaneAfterThePrompt(t *testing.T) {
	for name, tt := range map[string]struct {
		meanwhile func(*testing.T, *fixture)
		code      int
		says      string
		snapshot  string
	}{
		"the operator reports something": {func(t *testing.T, f *fixture) {
			f.controlPlane.Generation++ // The condition must match the generation of the upcoming restore request.
			f.report(t, controlplanev1.RestoredReason, "is back")
		}, 0, "is back", "latest"},
		"a different user restores the cluster": {func(t *testing.T, f *fixture) {
			f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "other", RequestedAt: metav1.Now(), DiscardCurrentData: new(true)}
			assert.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
		}, 2, "a different restore of Cluster", "other"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.recordSnapshot(t)
			answer(t, "y\n")
			r := f.runWatched(t, "[y/N]", func(context.CancelFunc) { tt.meanwhile(t, f) }, "restore", "c", "--from", "latest")
			assert.Equal(t, tt.code, r.code, r.err)
			assert.Contains(t, r.err, tt.says)
			env.Refresh(t, f.controlPlane)
			assert.Equal(t, tt.snapshot, f.controlPlane.Spec.Restore.Snapshot)
		})
	}
}

// answer sets the standard input for this test.
func answer(t *testing.T, typed string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "stdin")
	require.NoError(t, os.WriteFile(file, []byte(typed), 0o600))
	stdin, err := os.Open(file)
	require.NoError(t, err)
	before := os.Stdin
	os.Stdin = stdin
	t.Cleanup(func() { os.Stdin = before; _ = stdin.Close() })
}

func TestRestore_ReportsWaitingForTheOperator(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.recordSnapshot(t)
	r := f.runWatched(t, "Waiting for the operator", func(interrupt context.CancelFunc) { interrupt() }, "restore", "c", "--from", "latest", "--yes")
	assert.Contains(t, r.err, "Waiting for the operator")
}

func TestRestore_RerunFollowsTheRestoreWithoutRepeatingIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	last := controlplanev1.RestoreSpec{
		Snapshot: "snapshot", RequestedAt: metav1.NewTime(time.Now().Add(-time.Minute).Truncate(time.Second)), DiscardCurrentData: new(true),
	}
	f.controlPlane.Spec.Restore = last
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
	f.report(t, controlplanev1.RestoringReason, "it waits")
	command := []string{"restore", "c", "--from", "snapshot", "--discard-current-data"}

	r := f.runWatched(t, "it waits", func(context.CancelFunc) { f.report(t, controlplanev1.RestoredReason, "is back") }, command...)
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "is back")
	assert.NotContains(t, r.err, "[y/N]", "nothing more is lost")

	r = f.runWatched(t, "no such text", nil, append(command, "--yes")...)
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "an identical restore already finished")
	assert.Contains(t, r.err, "--yes does not repeat")
	assert.Contains(t, r.err, "[y/N]")
	env.Refresh(t, f.controlPlane)
	assert.Equal(t, last.RequestedAt.UTC(), f.controlPlane.Spec.Restore.RequestedAt.UTC())
}

func TestRestore_ContinuesAfterAnInterruption(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.recordSnapshot(t)
	f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "latest", RequestedAt: metav1.Now()}
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
	f.report(t, controlplanev1.RestoringReason, "it waits")
	r := f.runWatched(t, "it waits", func(interrupt context.CancelFunc) { interrupt() }, "restore", "c", "--from", "latest")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "Error: interrupted, but the restore continues")
}

// A local time with the suffix Z can be in the future. The operator then waits for that time, or has refused the request.
func TestRestore_ReplacesARequestDatedInTheFuture(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{"c", "--from", "latest"}, {"--all", "--from", "latest"}} {
		t.Run(args[0], func(t *testing.T) {
			f := newFixture(t)
			f.controlPlane.Annotations = map[string]string{controlplanev1.InitializedAnnotation: `{"served":true}`}
			f.recordSnapshot(t)
			f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "latest", RequestedAt: metav1.NewTime(time.Now().Add(time.Hour))}
			require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
			f.report(t, controlplanev1.RestoringReason, "spec.restore.requestedAt is in the future")
			r := f.runWatched(t, "/c: ", func(interrupt context.CancelFunc) { interrupt() }, append([]string{"restore", "--yes"}, args...)...)
			env.Refresh(t, f.controlPlane)
			assert.WithinDuration(t, time.Now(), f.controlPlane.Spec.Restore.RequestedAt.Time, time.Minute, r.err)
		})
	}
}

func TestRestore_ReportsADifferentRestoreInProgress(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "other", RequestedAt: metav1.Now()}
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
	f.report(t, controlplanev1.RestoringReason, "Restoring snapshot other: it waits")
	const says = "a different restore is in progress: Restoring snapshot other: it waits\n"
	assert.Regexp(t, says+"(.*\n)*.*y/N", f.run(t, "restore", "c", "--from", "snapshot").err)
	r := f.runWatched(t, "Waiting for the operator", func(interrupt context.CancelFunc) { interrupt() }, "restore", "c", "--from", "snapshot", "--yes")
	assert.Contains(t, r.err, says)
	assert.NotContains(t, r.err, "[y/N]", "a script would wait for ever")
}

func TestRestore_ReportsARefusalWithTheFlagAndInJSON(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	const refusal = "The control plane is still reachable. Set spec.restore.discardCurrentData to true"
	r := f.runWatched(t, "Waiting for the operator", func(context.CancelFunc) {
		env.Refresh(t, f.controlPlane)
		f.report(t, controlplanev1.RestoreRefusedReason, refusal)
	}, "restore", "c", "--from", "/my $file", "--yes", "-o", "json")
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.err, "clusterctl k3s restore c -n "+f.cluster.Namespace+" --from '/my $file' --discard-current-data --kubeconfig ")
	type outcome struct{ Action, Value, Result, Message string }
	var result outcome
	require.NoError(t, json.Unmarshal([]byte(r.out), &result))
	assert.Equal(t, outcome{"restore", "/my $file", controlplanev1.RestoreRefusedReason, refusal}, result)
}
