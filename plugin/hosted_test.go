package plugin_test

import (
	"bytes"
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin"
)

// A new command fails this test until it has a row, which shows that the command works or says that it does not apply.
func TestHosted_EveryCommandWorksOrSaysThatItDoesNotApply(t *testing.T) {
	t.Parallel()
	f, servers := newServersFixture(t)
	servers.start(t)
	h := f.makeHosted(t)
	key, manifest := h.withBackupKey(t), filepath.Join(t.TempDir(), "manifest.yaml")
	require.NoError(t, os.WriteFile(manifest, []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"), 0o600))

	// The rows run in order. Each sets either works, a part of the output, or instead, a part of the error.
	rows := []struct{ command, args, works, instead string }{
		{command: "status", args: "c", works: "SQLite in PersistentVolumeClaim c-control-plane-data"},
		{command: "token verify", args: "c", works: "Accepted"},
		{command: "backup", args: "c --file " + key.file + " --recipient " + key.recipient, works: "Backed up"},
		{command: "upgrade", args: "c --version " + h.hosted.Spec.Version, works: "UpToDate"},
		{command: "rollout status", args: "c", works: `kthreeshostedcontrolplane "c-control-plane" successfully rolled out`},
		{command: "rollout pause", args: "k3hcp/c-control-plane", works: "cluster.x-k8s.io/paused set to true"},
		{command: "rollout resume", args: "kthreeshostedcontrolplane c-control-plane", works: "cluster.x-k8s.io/paused removed"},
		{command: "rollout restart", args: "k3hcp -l " + clusterv1.ClusterNameLabel + "=c", works: "spec.rollout.after set to"},
		{command: "certificates rotate", args: "c", works: "spec.rollout.rotateCAsAfter set to"},
		{command: "validate", args: "-f " + manifest, works: "errors: 0"},
		{command: "version", works: "Plugin:"},
		{command: "completion", args: "bash", works: "clusterctl"},
		{command: "diff", args: "c -f " + manifest, instead: "kubectl diff"},
		{command: "snapshots", args: "c", instead: "hosted.md#back-up-and-restore"},
		{command: "snapshots", args: "c --save", instead: "hosted.md#back-up-and-restore"},
		{command: "restore", args: "c --from latest --yes", instead: "hosted.md#back-up-and-restore"},
		{command: "restore", args: "--all --from latest --yes", instead: "hosted.md#back-up-and-restore"},
		{command: "token rotate", args: "c --yes", instead: "hosted.md#limits"},
		{command: "token rotate", args: "c --dry-run", instead: "hosted.md#limits"},
		{command: "hosts generate", args: "--pool c-workers --secret s pi1", works: "KThreesSSHHost"},
		{command: "takeover plan", args: "k3hcp/c-control-plane", instead: "nothing to take over"},
		{command: "takeover plan", instead: "nothing to take over"},
	}
	covered := map[string]bool{}
	for _, row := range rows {
		covered[row.command] = true
		line := row.command + " " + row.args
		r := h.run(t, strings.Fields(line)...)
		if row.works != "" {
			assert.Zero(t, r.code, "%s: %s", line, r.err)
			assert.Contains(t, r.out, row.works, line)
			continue
		}
		assert.Equal(t, 2, r.code, line)
		assert.Contains(t, r.err, "does not apply to Cluster "+h.cluster.Namespace+"/c, which has a KThreesHostedControlPlane", line)
		assert.Contains(t, r.err, row.instead, line)
		assert.Empty(t, r.out, line)
	}
	for _, command := range []string{"up", "down"} {
		covered[command] = true
		assert.Contains(t, h.run(t, command, "c").err, "uses no management cluster")
	}
	assert.ElementsMatch(t, plugin.LeafCommands(), slices.Collect(maps.Keys(covered)))

	env.Refresh(t, h.hosted)
	assert.WithinDuration(t, time.Now(), h.hosted.Spec.Rollout.After.Time, time.Minute)
	assert.WithinDuration(t, time.Now(), h.hosted.Spec.Rollout.RotateCAsAfter.Time, time.Minute)
	assert.NotContains(t, h.hosted.Annotations, clusterv1.PausedAnnotation)
}

func TestHosted_RestartsAreRefusedIfUselessOrDestructive(t *testing.T) {
	t.Parallel()
	h := newHostedFixture(t)
	refused := func(why string) {
		t.Helper()
		for command, code := range map[string]int{"rollout restart c": 2, "certificates rotate c": 2, "upgrade c --version v1.36.4+k3s1 --timeout 10s": 1} {
			r := h.run(t, strings.Fields(command)...)
			assert.Equal(t, code, r.code, command)
			assert.Contains(t, r.out+r.err, why, command)
		}
	}
	h.changeHosted(t, func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Spec.Replicas = new(int32(0)) })
	refused("spec.replicas is 0")

	h.changeHosted(t, func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Spec.Replicas = new(int32(1)) })
	h.reportFalse(t, controlplanev1.ResourcesReadyCondition, controlplanev1.ClaimDeletingReason, "")
	before := h.hosted.Spec.DeepCopy()
	refused("the claim with the cluster's data is being deleted")
	env.Refresh(t, h.hosted)
	assert.Equal(t, *before, h.hosted.Spec)

	h.reportFalse(t, controlplanev1.ResourcesReadyCondition, controlplanev1.ForeignObjectReason, "")
	assert.Regexp(t, "Refused +the operator cannot apply", h.run(t, "upgrade", "c", "--version", "v1.36.4+k3s1", "--dry-run").out)
}

func TestHosted_RolloutStatusWaitsForOldPodsThatTheStatusDoesNotReport(t *testing.T) {
	t.Parallel()
	h := newHostedFixture(t)
	pod := h.pod(t, "c-control-plane-0", h.hosted.Name)
	h.pod(t, "other-0", "other")
	// The operator's clock is behind, so it reports the Pod as up to date.
	h.changeHosted(t, func(cp *controlplanev1.KThreesHostedControlPlane) {
		cp.Spec.Rollout.After = metav1.NewTime(pod.CreationTimestamp.Add(time.Hour))
	})
	h.reportRolledOut(t)
	type counts struct {
		Machines struct{ Updated, Available, Old int }
	}
	result, _ := runJSON[counts](t, h.fixture, "rollout", "status", "c", "--watch=false")
	assert.Equal(t, struct{ Updated, Available, Old int }{Old: 1}, result.Machines)

	// Without permission to list Pods, the command relies on the status.
	h.changeHosted(t, func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Spec.Rollout.After = pod.CreationTimestamp })
	groups := []string{clusterv1.GroupVersion.Group, controlplanev1.GroupVersion.Group}
	readOnly := rbacv1.PolicyRule{APIGroups: groups, Resources: []string{"*"}, Verbs: []string{"get"}}
	limited := h.limited(t, readOnly)
	waits := func(want string) {
		t.Helper()
		r := limited.run(t, "rollout", "status", "c", "--watch=false")
		assert.Zero(t, r.code, r.err)
		assert.Contains(t, r.out, want)
	}
	waits("has not processed the latest spec")
	h.reportRolledOut(t)
	waits("successfully rolled out")
	h.reportFalse(t, controlplanev1.AvailableCondition, controlplanev1.DataLostReason, "The endpoint serves a different cluster")
	waits("the control plane is not available\n  The endpoint serves a different cluster\n")
	h.reportFalse(t, controlplanev1.ResourcesReadyCondition, controlplanev1.SpecInvalidReason, "The spec is invalid")
	waits("cannot apply the spec yet\n  The spec is invalid\n")
	h.changeStatus(t, func(s *controlplanev1.KThreesHostedControlPlaneStatus) { s.AvailableReplicas = new(int32(0)) })
	waits("0 of 1 updated Pods are available")
	h.changeStatus(t, func(s *controlplanev1.KThreesHostedControlPlaneStatus) { s.UpToDateReplicas = new(int32(0)) })
	waits("0 of 1 Pods have been updated")
}

func TestHosted_StatusShowsThePodsAndLostData(t *testing.T) {
	t.Parallel()
	h := newHostedFixture(t)
	h.pod(t, "c-control-plane-0", h.hosted.Name)
	assert.NotContains(t, h.run(t, "status", "c").out, "Data lost")
	h.reportFalse(t, controlplanev1.AvailableCondition, controlplanev1.DataLostReason, "The claim is missing")

	r := h.run(t, "status", "c")
	require.Zero(t, r.code, r.err)
	assert.Regexp(t, `Data lost: +The claim is missing\n`, r.out)
	assert.Regexp(t, `POD +NODE +READY +RESTARTS +AGE\nc-control-plane-0 +- +Unknown +0 `, r.out)
	assert.Regexp(t, `c-hosted-seed +yes`, r.out)
	assert.NotContains(t, r.out, "ETCD")

	result, _ := runJSON[map[string]any](t, h.fixture, "status", "c")
	assert.Equal(t, "KThreesHostedControlPlane", result["kind"])
	assert.Equal(t, []any{}, result["servers"], "scripts iterate over this list")
	assert.Subset(t, result["hosted"], map[string]any{"claim": "c-control-plane-data", "dataLost": "The claim is missing"})
}

func TestHosted_WithoutAStatusPointsToTheFeatureGateAndTheRole(t *testing.T) {
	t.Parallel()
	h := newHostedFixture(t)
	assert.NotContains(t, h.run(t, "status", "c").out, "feature gate")
	h.recreate(t)
	for _, command := range []string{"status c", "rollout status c --watch=false", "upgrade c --timeout 5s --version " + h.hosted.Spec.Version} {
		assert.Regexp(t, `feature gate HostedControlPlane .* hosted-control-plane-rbac.yaml`, h.run(t, strings.Fields(command)...).out, command)
	}
}

func TestHosted_UpgradeWaitsForTheServers(t *testing.T) {
	t.Parallel()
	h := newFleet(t).addHosted(t, "h")
	r := h.run(t, "upgrade", "-l", "fleet=a", "--version", newer, "--dry-run")
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, "The Kubernetes API is unavailable while the only server restarts")

	done := make(chan ran, 1)
	go func() { done <- h.run(t, "upgrade", "k3hcp/h-control-plane", "--version", newer, "--timeout", "1m") }()
	require.Eventually(t, func() bool {
		env.Refresh(t, h.hosted)
		return h.hosted.Spec.Version == newer
	}, time.Minute, 10*time.Millisecond)
	h.changeStatus(t, func(s *controlplanev1.KThreesHostedControlPlaneStatus) { s.ObservedGeneration = h.hosted.Generation })
	assert.Contains(t, h.run(t, "upgrade", "h", "--version", newer, "--dry-run").out, "1 Pods still run "+older)
	h.reportRolledOut(t)
	r = <-done
	assert.Zero(t, r.code, r.err)
}

func TestHosted_RefusedClustersDoNotStopTheUpgradeOfAFleet(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "z")
	h := f.addHosted(t, "h")
	f.startControllers(t)
	result, r := runJSON[upgrade](t, f.withoutHostedKinds(t), "upgrade", "-l", "fleet=a", "--version", newer)
	assert.Equal(t, 1, r.code, r.err)
	assert.Equal(t, map[string]string{"h": "Refused", "z": "UpToDate"}, result.states())
	assert.Contains(t, result.message("h"), "forbidden")

	// A cluster that was stopped with the new version in its spec has not failed.
	h.changeHosted(t, func(cp *controlplanev1.KThreesHostedControlPlane) {
		cp.Spec.Version, cp.Spec.Replicas = newer, new(int32(0))
	})
	result, _ = runJSON[upgrade](t, f.fixture, "upgrade", "h", "--version", newer, "--timeout", "10s")
	assert.Equal(t, map[string]string{"h": "Refused"}, result.states())
}

func TestHosted_RestoreAllFailsOnlyForAnUnavailableCluster(t *testing.T) {
	t.Parallel()
	h := newHostedFixture(t)
	limited := h.withoutHostedKinds(t)
	for reason, want := range map[string]string{controlplanev1.DataLostReason: "Error", controlplanev1.ScaledToZeroReason: "Skipped"} {
		h.cluster.Status.Initialization.ControlPlaneInitialized = new(true)
		conditions.Set(h.cluster, metav1.Condition{Type: clusterv1.ClusterControlPlaneAvailableCondition, Status: metav1.ConditionFalse, Reason: reason})
		require.NoError(t, env.Client.Status().Update(t.Context(), h.cluster))
		assert.Contains(t, limited.run(t, "restore", "--all", "--from", "latest", "--yes").err, want+": this command does not apply", reason)
	}
}

func TestHosted_CompletionOffersTheKindAndItsNames(t *testing.T) {
	t.Parallel()
	h := newHostedFixture(t)
	for line, want := range map[string]string{
		"status ":                "kthreescontrolplane/ kthreeshostedcontrolplane/ c :4",
		"rollout restart k3hcp/": "k3hcp/c-control-plane :4",
		"upgrade k3hcp ":         "c-control-plane :4",
		"restore c --from ":      ":4",
	} {
		var out, errOut bytes.Buffer
		args := slices.Concat([]string{"__complete", "--kubeconfig", h.kubeconfig, "-n", h.cluster.Namespace}, strings.Split(line, " "))
		require.Zero(t, plugin.Run(t.Context(), args, &out, &errOut), errOut.String())
		assert.Equal(t, want, strings.Join(strings.Fields(out.String()), " "), line)
	}
}

func TestHosted_ErrorsNameTheRightKindOrTheMissingCRD(t *testing.T) {
	t.Parallel()
	h := newHostedFixture(t)
	assert.Contains(t, h.run(t, "status", "k3cp/c").err, "use kthreeshostedcontrolplane/c-control-plane")

	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, bareKubeconfig(t), 0o600))
	for _, line := range []string{"status k3hcp/a", "rollout pause k3hcp -l a=b"} {
		var out, errOut bytes.Buffer
		assert.Equal(t, 2, plugin.Run(context.Background(), append(strings.Fields(line), "--kubeconfig", kubeconfig), &out, &errOut))
		assert.Contains(t, errOut.String(), "does not serve the kind KThreesHostedControlPlane: upgrade the K3s providers", line)
	}
}
