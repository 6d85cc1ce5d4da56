package plugin_test

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/envtest"
)

const older, newer = "v1.35.9+k3s1", "v1.36.5+k3s1"

// upgrade is the JSON output of "upgrade".
type upgrade struct {
	Clusters []struct{ Cluster, From, State, Message string }
}

func (u *upgrade) states() map[string]string {
	states := map[string]string{}
	for _, c := range u.Clusters {
		states[c.Cluster] = c.State
	}
	return states
}

func (u *upgrade) message(cluster string) string {
	for _, c := range u.Clusters {
		if c.Cluster == cluster {
			return c.Message
		}
	}
	return ""
}

// fleet is a set of clusters in one namespace with the label fleet=a.
type fleet struct {
	*fixture
	members map[string]*member

	// broken names the cluster whose servers fail to start with a new version.
	broken string
}

type member struct {
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
	workers      *clusterv1.MachineDeployment
}

func newFleet(t *testing.T, names ...string) *fleet {
	t.Helper()
	f := &fleet{fixture: newFixture(t), members: map[string]*member{}}
	for _, name := range names {
		f.add(t, name, older)
	}
	return f
}

// add creates a healthy cluster.
func (f *fleet) add(t *testing.T, name, version string, change ...func(*clusterv1.Cluster)) *member {
	t.Helper()
	m := &member{cluster: envtest.Cluster(f.cluster.Namespace, name, change...)}
	m.cluster.Labels = map[string]string{"fleet": "a"}
	env.Create(t, m.cluster)
	m.controlPlane = envtest.ControlPlane(m.cluster, func(c *controlplanev1.KThreesControlPlane) { c.Spec.Version = version })
	m.workers = &clusterv1.MachineDeployment{
		Namespace: m.cluster.Namespace, Name: name, Labels: map[string]string{clusterv1.ClusterNameLabel: name, clusterv1.ClusterTopologyOwnedLabel: ""},
	}
	m.workers.Spec.ClusterName, m.workers.Spec.Template.Spec = name, envtest.Machine(m.cluster, name).Spec
	m.workers.Spec.Template.Spec.Version = version
	m.workers.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: name}
	env.Create(t, m.controlPlane, m.workers)
	require.NoError(t, f.reconcile(context.Background(), m))
	f.members[name] = m
	return m
}

// startControllers simulates Cluster API and the operator until the test ends.
func (f *fleet) startControllers(t *testing.T) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	t.Cleanup(func() { cancel(); <-done })
	go func() {
		defer close(done)
		_ = wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, func(ctx context.Context) (bool, error) {
			for _, m := range f.members {
				if err := f.reconcile(ctx, m); err != nil && !apierrors.IsConflict(err) && ctx.Err() == nil {
					assert.NoError(t, err)
				}
			}
			return false, nil
		})
	}()
}

// reconcile gives all machines the version of the spec at once.
func (f *fleet) reconcile(ctx context.Context, m *member) error {
	for _, obj := range []client.Object{m.cluster, m.controlPlane, m.workers} {
		if err := env.Client.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
	}
	stored := []client.Object{m.cluster.DeepCopy(), m.controlPlane.DeepCopy(), m.workers.DeepCopy()}
	// The API server validates even an update that changes nothing, which is expensive in a loop.
	changed := func(objects ...client.Object) []client.Object {
		return slices.DeleteFunc(objects, func(obj client.Object) bool {
			return slices.ContainsFunc(stored, func(other client.Object) bool { return equality.Semantic.DeepEqual(obj, other) })
		})
	}
	if version := m.cluster.Spec.Topology.Version; version != "" {
		m.controlPlane.Spec.Version, m.workers.Spec.Template.Spec.Version = version, version
		for _, obj := range changed(m.controlPlane, m.workers) {
			if err := env.Client.Update(ctx, obj); err != nil {
				return err
			}
		}
		conditions.Set(m.cluster, metav1.Condition{Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionTrue, Reason: "Test"})
	}
	server, worker := &m.controlPlane.Status, &m.workers.Status
	server.ObservedGeneration, worker.ObservedGeneration = m.controlPlane.Generation, m.workers.Generation
	server.Initialization.ControlPlaneInitialized, server.ReadyReplicas = new(true), new(int32(1))
	worker.Versions = []clusterv1.StatusVersion{{Version: m.workers.Spec.Template.Spec.Version, Replicas: 1}}
	rollingOut := metav1.Condition{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionFalse, Reason: "Test"}
	if m.cluster.Name == f.broken && server.Version != m.controlPlane.Spec.Version {
		rollingOut.Status, rollingOut.Message = metav1.ConditionTrue, "Machine m1 has no Node yet"
	} else {
		server.Version = m.controlPlane.Spec.Version
		server.Versions = []clusterv1.StatusVersion{{Version: server.Version, Replicas: 1}}
	}
	conditions.Set(m.controlPlane, rollingOut)
	conditions.Set(m.controlPlane, metav1.Condition{Type: clusterv1.AvailableCondition, Status: metav1.ConditionTrue, Reason: "Test"})
	for _, obj := range changed(m.cluster, m.controlPlane, m.workers) {
		if err := env.Client.Status().Update(ctx, obj); err != nil {
			return err
		}
	}
	return nil
}

// versions returns the versions in the specs of a cluster's servers and workers.
func (f *fleet) versions(t *testing.T, name string) []string {
	t.Helper()
	controlPlane := &controlplanev1.KThreesControlPlane{Namespace: f.cluster.Namespace, Name: name + "-control-plane"}
	workers := &clusterv1.MachineDeployment{Namespace: f.cluster.Namespace, Name: name}
	env.Refresh(t, controlPlane)
	env.Refresh(t, workers)
	return []string{controlPlane.Spec.Version, workers.Spec.Template.Spec.Version}
}

func TestUpgrade_StopsWhenTooManyClustersFail(t *testing.T) {
	// Not parallel: the command must finish its requests within its short --timeout.
	f := newFleet(t, "c1", "c2", "c3", "c4", "c5")
	f.broken = "c3"
	f.startControllers(t)
	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "--selector", "fleet=a", "--version", newer, "--stop-after", "1", "--timeout", "10s")
	assert.Equal(t, 1, r.code, r.err)
	assert.Equal(t, map[string]string{"c1": "UpToDate", "c2": "UpToDate", "c3": "Failed", "c4": "Pending", "c5": "Pending"}, result.states())
	assert.Contains(t, result.message("c3"), "not healthy after 10s: KThreesControlPlane c3-control-plane: RollingOut is True: Machine m1 has no Node yet")
	assert.Contains(t, r.err, "c3: Failed not healthy after 10s")
	assert.Equal(t, []string{newer, newer}, f.versions(t, "c2"))
	assert.Equal(t, []string{newer, older}, f.versions(t, "c3"), "workers come after the servers")
	assert.Equal(t, []string{older, older}, f.versions(t, "c4"))
}

// Argo CD reverts the version, and so does a user who sees that servers fail to start with it.
func TestUpgrade_DoesNotOverwriteARevertedVersion(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "c1")
	done := make(chan struct{})
	go func() {
		defer close(done)
		assert.Eventually(t, func() bool { return f.versions(t, "c1")[0] == newer }, 20*time.Second, 50*time.Millisecond)
		controlPlane := f.members["c1"].controlPlane.DeepCopy()
		env.Refresh(t, controlPlane)
		before := controlPlane.DeepCopy()
		controlPlane.Spec.Version = older
		assert.NoError(t, env.Client.Patch(context.Background(), controlPlane, client.MergeFrom(before)))
	}()
	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "--selector", "fleet=a", "--version", newer, "--timeout", "30s")
	<-done
	assert.Equal(t, 1, r.code, r.err)
	assert.Equal(t, "KThreesControlPlane c1-control-plane: a different user or tool changed the version during the upgrade", result.message("c1"))
	assert.Equal(t, []string{older, older}, f.versions(t, "c1"))
}

// Otherwise each rerun of the command would spread a broken version to more clusters.
func TestUpgrade_FinishesStartedUpgradesFirst(t *testing.T) {
	// Not parallel: the command must finish its requests within its short --timeout.
	f := newFleet(t, "c1", "c2", "c3")
	f.broken = "c3"
	f.startControllers(t)
	upgrade3 := []string{"upgrade", "--selector", "fleet=a", "--version", newer, "--max-parallel", "3", "--timeout", "3s"}
	controlPlane := f.members["c3"].controlPlane.DeepCopy()
	env.Refresh(t, controlPlane)
	before := controlPlane.DeepCopy()
	controlPlane.Spec.Version = newer
	require.NoError(t, env.Client.Patch(context.Background(), controlPlane, client.MergeFrom(before)))
	result, r := runJSON[upgrade](t, f.fixture, upgrade3...)
	assert.Equal(t, 1, r.code, r.err)
	assert.Equal(t, map[string]string{"c1": "Pending", "c2": "Pending", "c3": "Failed"}, result.states())
}

func TestUpgrade_ContinuesAfterAnInterruption(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "c1", "c2", "c3")
	ctx, interrupt := context.WithCancel(context.Background())
	args := []string{"upgrade", "-l", "fleet=a", "--version", newer, "-o", "json", "--kubeconfig", f.kubeconfig, "-n", f.cluster.Namespace}
	var out, errOut bytes.Buffer
	code := make(chan int)
	go func() { code <- plugin.Run(ctx, args, &out, &errOut) }()
	require.Eventually(t, func() bool { return f.versions(t, "c1")[0] == newer }, 20*time.Second, 50*time.Millisecond)
	interrupt()
	assert.Equal(t, 2, <-code)
	assert.Contains(t, errOut.String(), "Run the same command again")
	result := upgrade{}
	require.NoError(t, json.Unmarshal(out.Bytes(), &result))
	assert.Equal(t, map[string]string{"c1": "Upgrading", "c2": "Pending", "c3": "Pending"}, result.states())

	f.startControllers(t)
	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--max-parallel", "2")
	assert.Zero(t, r.code, r.err)
	assert.Equal(t, map[string]string{"c1": "UpToDate", "c2": "UpToDate", "c3": "UpToDate"}, result.states())
	for name := range f.members {
		assert.Equal(t, []string{newer, newer}, f.versions(t, name))
	}
}

func TestUpgrade_ChangesOnlyTheClusterOfATopology(t *testing.T) {
	// Not parallel: the command must finish its requests within its short --timeout.
	f := newFleet(t)
	m := f.add(t, "c1", older, topologyOf(older))
	_, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--timeout", "2s")
	assert.Equal(t, 1, r.code, "nobody reconciles the topology")
	assert.Contains(t, r.err, "Cluster c1: the change is not reconciled yet")
	env.Refresh(t, m.cluster)
	assert.Equal(t, newer, m.cluster.Spec.Topology.Version)
	assert.Equal(t, []string{older, older}, f.versions(t, "c1"), "the topology controller writes these")

	f.startControllers(t)
	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer)
	assert.Zero(t, r.code, r.err)
	assert.Equal(t, map[string]string{"c1": "UpToDate"}, result.states())
}

func topologyOf(version string) func(*clusterv1.Cluster) {
	return func(c *clusterv1.Cluster) {
		c.Spec.Topology = clusterv1.Topology{ClassRef: clusterv1.ClusterClassRef{Name: "class"}, Version: version}
	}
}

func TestUpgrade_DryRunListsWhatWouldHappen(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "next")
	f.add(t, "done", newer)
	f.add(t, "two-steps", "v1.34.5+k3s1")
	f.add(t, "newer", "v1.36.6+k3s1")
	f.add(t, "etcd", "v1.33.6+k3s1")
	f.add(t, "paused", older, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
	down := f.add(t, "down", older)
	conditions.Set(down.controlPlane, metav1.Condition{Type: clusterv1.AvailableCondition, Status: metav1.ConditionFalse, Reason: "Test"})
	require.NoError(t, env.Client.Status().Update(context.Background(), down.controlPlane))

	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--dry-run")
	assert.Equal(t, 1, r.code, r.err)
	assert.Equal(t, map[string]string{
		"next": "Pending", "done": "UpToDate", "two-steps": "Refused", "newer": "Refused", "etcd": "Refused", "paused": "Refused", "down": "Refused",
	}, result.states())
	for name, says := range map[string]string{
		"two-steps": "one minor version at a time",
		"newer":     "cannot be downgraded",
		"etcd":      "upgrade to v1.33.7+k3s3 first",
		"paused":    "paused",
		"down":      "is not available",
	} {
		assert.Contains(t, result.message(name), says)
	}
	assert.Equal(t, []string{older, older}, f.versions(t, "next"))

	text := f.run(t, "upgrade", "-l", "fleet=a", "--version", newer, "--dry-run")
	assert.Regexp(t, `/next +v1\.35\.9\+k3s1 +v1\.36\.5\+k3s1 +Pending`, text.out)
}

func TestUpgrade_FailsClustersDeletedOrPausedDuringTheUpgrade(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "paused", "deleted", "gone")
	f.members["deleted"].cluster.Finalizers = []string{"test/keep"}
	require.NoError(t, env.Client.Update(context.Background(), f.members["deleted"].cluster))
	done := make(chan struct{})
	go func() {
		defer close(done)
		for name, m := range f.members {
			assert.Eventually(t, func() bool { return f.versions(t, name)[0] == newer }, 20*time.Second, 50*time.Millisecond)
			if name == "paused" {
				pause := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"paused":true}}`))
				assert.NoError(t, env.Client.Patch(context.Background(), m.cluster, pause))
				continue
			}
			assert.NoError(t, env.Client.Delete(context.Background(), m.cluster))
		}
	}()
	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--max-parallel", "3", "--timeout", "20s")
	<-done
	assert.Equal(t, 1, r.code, r.err)
	assert.Equal(t, map[string]string{"paused": "Failed", "deleted": "Failed", "gone": "Failed"}, result.states())
	assert.Contains(t, result.message("gone"), "there is no Cluster gone")
}

// A user who pauses a broken cluster to investigate does not want the next cluster upgraded.
func TestUpgrade_StopsWhenABrokenClusterIsPaused(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "c1", "c2")
	f.broken = "c1"
	f.startControllers(t)
	done := make(chan struct{})
	go func() {
		defer close(done)
		assert.Eventually(t, func() bool { return f.versions(t, "c1")[0] == newer }, 20*time.Second, 50*time.Millisecond)
		cluster := envtest.Cluster(f.cluster.Namespace, "c1")
		assert.NoError(t, env.Client.Patch(context.Background(), cluster, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"paused":true}}`))))
	}()
	for range 2 {
		result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--timeout", "20s")
		<-done
		assert.Equal(t, 1, r.code, r.err)
		assert.Equal(t, map[string]string{"c1": "Failed", "c2": "Pending"}, result.states())
		assert.Equal(t, "the Cluster or its control plane is paused", result.message("c1"))
	}
}

func TestUpgrade_PausedTopologyFailsOnlyIfPartlyUpgraded(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	for name, tc := range map[string]struct{ runs, state string }{
		"paused when it was upgraded": {newer, "UpToDate"},
		"paused in the middle":        {older, "Failed"},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := f.add(t, "c-"+strings.ToLower(tc.state), tc.runs, topologyOf(tc.runs)).cluster
			cluster.Spec.Topology.Version, cluster.Spec.Paused = newer, new(true)
			require.NoError(t, env.Client.Update(context.Background(), cluster))
			conditions.Set(cluster, metav1.Condition{
				Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionFalse, Reason: clusterv1.ClusterTopologyReconcilePausedReason,
			})
			require.NoError(t, env.Client.Status().Update(context.Background(), cluster))
			result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--dry-run")
			assert.Equal(t, tc.state, result.states()[cluster.Name], r.err)
		})
	}
}

func TestUpgrade_DryRunsTheWorkersBeforeStarting(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "c1")
	f.fixture = f.limited(t,
		rbacv1.PolicyRule{APIGroups: []string{clusterv1.GroupVersion.Group}, Resources: []string{"*"}, Verbs: []string{"get", "list"}},
		rbacv1.PolicyRule{APIGroups: []string{controlplanev1.GroupVersion.Group}, Resources: []string{"*"}, Verbs: []string{"get", "patch"}})
	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--timeout", "5s")
	assert.Equal(t, 1, r.code, r.err)
	assert.Equal(t, map[string]string{"c1": "Refused"}, result.states())
	assert.Contains(t, result.message("c1"), "MachineDeployment")
	assert.Equal(t, []string{older, older}, f.versions(t, "c1"))
}

func TestUpgrade_RefusesTheEtcdChangeWithinAMinorVersion(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	f.add(t, "unprepared", "v1.33.6+k3s1")
	f.add(t, "prepared", "v1.33.7+k3s3")
	result, _ := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", "v1.33.13+k3s1", "--dry-run")
	assert.Equal(t, map[string]string{"unprepared": "Refused", "prepared": "Pending"}, result.states())
	assert.Contains(t, result.message("unprepared"), "upgrade to v1.33.7+k3s3 first")
}
