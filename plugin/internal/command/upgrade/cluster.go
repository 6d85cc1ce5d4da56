package upgrade

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// versionedObject is an object with a version in its spec: a control plane, MachineDeployment, MachinePool or Cluster with a topology.
type versionedObject struct {
	object  target.ConditionedObject
	kind    string
	version *string

	// bootstrap references the bootstrap config or template of a group of workers.
	bootstrap clusterv1.ContractVersionedObjectReference

	// managed is true if the topology controller sets the object's version. The plugin then leaves the version unchanged.
	managed bool

	// runsPods is true if the object has Pods instead of Machines.
	runsPods bool

	// observedGeneration is the last generation that the object's controller has reconciled.
	observedGeneration int64

	// running lists the versions that the object's Machines run.
	running []clusterv1.StatusVersion

	// desired and ready are the replica counts of a control plane or a MachinePool. They are left nil for a Cluster or a
	// MachineDeployment, whose health is checked through conditions instead.
	desired, ready *int32

	// group names the object's replicas in the progress, and size is their desired number. size is nil for a Cluster.
	group string
	size  *int32
}

// healthyConditions lists the status that each condition must have for an upgrade to be complete. A condition is not checked if
// the object does not have it.
var healthyConditions = []metav1.Condition{
	{Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionTrue},
	{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionFalse},
	{Type: clusterv1.AvailableCondition, Status: metav1.ConditionTrue},
}

// waitsFor returns a message that explains why the object's upgrade is not complete, or "" if all of its Machines run the given
// version and are healthy.
func (v *versionedObject) waitsFor(version string) string {
	name := v.kind + " " + v.object.GetName()
	if *v.version != version {
		return fmt.Sprintf("%s has version %s", name, *v.version)
	}
	for _, want := range healthyConditions {
		// Ignore the TopologyReconciled condition while topology reconciliation is paused, because it would never become true.
		// This is safe because the control plane and the workers are checked separately.
		if c := conditions.Get(v.object, want.Type); c != nil && c.Status != want.Status && c.Reason != clusterv1.ClusterTopologyReconcilePausedReason {
			return fmt.Sprintf("%s: %s is %s: %s", name, c.Type, c.Status, c.Message)
		}
	}
	if v.observedGeneration < v.object.GetGeneration() {
		return name + ": the change is not reconciled yet"
	}
	units := "machines"
	if v.runsPods {
		units = "Pods"
	}
	for _, running := range v.running {
		if running.Version != version {
			return fmt.Sprintf("%s: %d %s still run %s", name, running.Replicas, units, running.Version)
		}
	}
	if ready, desired := ptr.Deref(v.ready, 0), ptr.Deref(v.desired, 0); ready < desired {
		return fmt.Sprintf("%s: %d of %d %s are ready", name, ready, desired, units)
	}
	return ""
}

// upgradeSteps returns the cluster's versioned objects in upgrade order. The objects within one step are upgraded together.
func upgradeSteps(ctx context.Context, s *target.Scope) ([][]*versionedObject, error) {
	cp, managed := s.Fields(), s.Cluster.Spec.Topology.IsDefined()
	servers := &versionedObject{
		object: cp.Object, kind: cp.Kind.Name, version: cp.Version, managed: managed, runsPods: cp.RunsPods,
		observedGeneration: cp.ObservedGeneration, running: cp.Versions, desired: cp.Replicas.Desired, ready: cp.Replicas.Ready,
		group: "the servers", size: cp.Replicas.Desired,
	}
	workers, err := listWorkers(ctx, s, managed)
	if err != nil || !managed {
		return [][]*versionedObject{{servers}, workers}, err
	}
	topology := &versionedObject{object: s.Cluster, kind: "Cluster", version: &s.Cluster.Spec.Topology.Version}
	if c := conditions.Get(s.Cluster, clusterv1.ClusterTopologyReconciledCondition); c != nil {
		topology.observedGeneration = c.ObservedGeneration
	}
	return [][]*versionedObject{{topology}, {servers}, workers}, nil
}

func listWorkers(ctx context.Context, s *target.Scope, managed bool) ([]*versionedObject, error) {
	options := []client.ListOption{client.InNamespace(s.Cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: s.Cluster.Name}}
	if managed {
		options = append(options, client.HasLabels{clusterv1.ClusterTopologyOwnedLabel})
	}
	deployments, pools := &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}
	for _, list := range []client.ObjectList{deployments, pools} {
		if err := s.Client.List(ctx, list, options...); err != nil {
			return nil, fmt.Errorf("listing the workers of Cluster %s: %w", s.Cluster.Name, err)
		}
	}
	var workers []*versionedObject
	for i := range deployments.Items {
		d := &deployments.Items[i]
		workers = append(workers, &versionedObject{
			object: d, kind: "MachineDeployment", version: &d.Spec.Template.Spec.Version, managed: managed,
			observedGeneration: d.Status.ObservedGeneration, running: d.Status.Versions, bootstrap: d.Spec.Template.Spec.Bootstrap.ConfigRef,
			group: "MachineDeployment " + d.Name, size: d.Spec.Replicas,
		})
	}
	for i := range pools.Items {
		p := &pools.Items[i]
		workers = append(workers, &versionedObject{
			object: p, kind: "MachinePool", version: &p.Spec.Template.Spec.Version, managed: managed,
			observedGeneration: p.Status.ObservedGeneration, running: p.Status.Versions, bootstrap: p.Spec.Template.Spec.Bootstrap.ConfigRef,
			desired: p.Spec.Replicas, ready: p.Status.ReadyReplicas, group: "MachinePool " + p.Name, size: p.Spec.Replicas,
		})
	}
	return workers, nil
}

func (v *versionedObject) setVersion(ctx context.Context, c client.Client, version string, options ...client.PatchOption) error {
	return output.Patch(ctx, c, v.object, &output.Change{Kind: v.kind, Field: "the version"}, func() { *v.version = version }, options...)
}

// planClusterUpgrade returns the current state of a cluster's upgrade, including whether the upgrade is refused. It changes nothing.
func planClusterUpgrade(ctx context.Context, m *target.Management, key client.ObjectKey, version string) *clusterUpgrade {
	plan := &clusterUpgrade{Namespace: key.Namespace, Cluster: key.Name, State: upgradePending}
	s, steps, err := readUpgrade(ctx, m, key)
	if err == nil {
		plan.From = cmp.Or(s.Fields().LowestVersion, *s.Fields().Version)
		waitsFor := ""
		for _, v := range slices.Concat(steps...) {
			waitsFor = cmp.Or(waitsFor, v.waitsFor(version))
		}
		if waitsFor == "" && s.StoppedRollout() == nil {
			plan.State = upgradeDone
			return plan
		}
		if command, managesItself := s.BackupCommand(ctx); managesItself {
			plan.backupCommand = command
		}
		if *steps[0][0].version == version {
			plan.State, plan.Message = upgradeRunning, cmp.Or(updateProgress(s), waitsFor)
		} else {
			plan.Note = upgradeNote(s)
		}
		if err = checkUpgrade(ctx, s, steps, version, false); err == nil {
			plan.Warnings, err = upgradeWarnings(ctx, s, steps, version)
		}
	}
	if refused := refusal.In(err); refused != nil {
		// Never count a cluster that is being deleted as a failed upgrade. It may have had the target version long before this
		// command ran, so its deletion does not indicate a problem with that version.
		// The same is true of a hosted cluster that is stopped or not reconciled.
		plan.markRefused(refused, plan.State == upgradeRunning && s.Cluster.DeletionTimestamp.IsZero() && !s.Fields().Dormant)
	} else if err != nil {
		plan.Message = err.Error() // The error may be transient, so the state does not change.
	}
	return plan
}

// upgradeWarnings returns what the user should know before the upgrade. It refuses settings with which nodes would not start.
func upgradeWarnings(ctx context.Context, s *target.Scope, steps [][]*versionedObject, version string) ([]string, error) {
	settings, err := checkSettings(ctx, s, steps, version)
	if err != nil {
		return nil, err
	}
	release, err := releaseWarnings(ctx, s, steps, version)
	if err != nil {
		return nil, err
	}
	volumes := s.VolumeWarnings(ctx, func(machine *clusterv1.Machine) bool {
		inPlace := util.IsControlPlaneMachine(machine) && upgradesInPlace(s)
		return machine.Spec.Version != version && !inPlace
	})
	return slices.Concat(settings, release, volumes), nil
}

// markRefused records that the cluster's upgrade cannot proceed. An upgrade that has already started is marked as failed, so that
// it counts toward --stop-after. For example, a user may have paused the cluster because the new version is broken.
func (c *clusterUpgrade) markRefused(refused *refusal.Error, started bool) {
	c.State, c.Message = upgradeRefused, refused.Message
	if started {
		c.State = upgradeFailed
	}
}

// checkUpgrade returns a [*refusal.Error] if the cluster cannot be upgraded, for example because it is paused or its rollout has
// stopped. Before an upgrade starts, it also checks control plane availability and etcd compatibility, and dry-runs the version change.
func checkUpgrade(ctx context.Context, s *target.Scope, steps [][]*versionedObject, version string, started bool) error {
	switch {
	case !s.Cluster.DeletionTimestamp.IsZero():
		return refusal.New(upgradeRefused, "the Cluster is being deleted")
	case annotations.IsPaused(s.Cluster, s.Fields().Object):
		return refusal.New(upgradeRefused, "the Cluster or its control plane is paused")
	case s.Fields().Unreconciled != "":
		return refusal.New(upgradeRefused, "%s", s.Fields().Unreconciled)
	case s.WhyNotRestartable() != "":
		return refusal.New(upgradeRefused, "%s", s.WhyNotRestartable())
	case started || *steps[0][0].version == version:
		if stopped := s.StoppedRollout(); stopped != nil {
			return refusal.New(upgradeRefused, "%s", target.DescribeCondition(stopped))
		}
		return nil
	case !conditions.IsTrue(s.Fields().Object, controlplanev1.AvailableCondition):
		return refusal.New(upgradeRefused, "the control plane is not available. For details, run: %s", s.Command("status"))
	case conditions.IsFalse(s.Fields().Object, controlplanev1.ResourcesReadyCondition):
		return refusal.New(upgradeRefused, "the operator cannot apply the control plane's spec. For details, run: %s", s.Command("status"))
	}
	if err := checkInPlaceUpgrade(s); err != nil {
		return err
	}
	if err := checkSpareHosts(ctx, s, steps, version); err != nil {
		return err
	}
	if err := checkCgroups(ctx, s, steps, version); err != nil {
		return err
	}
	if err := checkEtcdUpgrade(ctx, s, version); err != nil {
		return err
	}
	for _, v := range slices.Concat(steps...) {
		before := *v.version
		if v.managed || before == version {
			continue
		}
		err := v.setVersion(ctx, s.Client, version, client.DryRunAll)
		*v.version = before
		if isTerminal(err) {
			return refusal.New(upgradeRefused, "%s", err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// errVersionReverted is returned if the version that the plugin set is changed during the upgrade. For example, a user may revert
// it because the new servers fail to start.
var errVersionReverted = errors.New("a different user or tool changed the version during the upgrade")

// isTerminal reports whether err would recur on a retry.
func isTerminal(err error) bool {
	return apierrors.IsInvalid(err) || apierrors.IsForbidden(err) || apierrors.IsBadRequest(err) || errors.Is(err, errVersionReverted) || refusal.In(err) != nil
}

func readUpgrade(ctx context.Context, m *target.Management, key client.ObjectKey) (*target.Scope, [][]*versionedObject, error) {
	s := &target.Scope{Client: m, Cluster: &clusterv1.Cluster{}}
	// Permissions that were granted for an earlier release do not include the hosted kind. Refuse such a cluster, because a
	// failure would stop the upgrades of the other clusters.
	if err := s.ByCluster(ctx, key); apierrors.IsNotFound(err) || apierrors.IsForbidden(err) && target.IsHosted(s.Cluster) {
		return nil, nil, refusal.New(upgradeRefused, "%s", err)
	} else if err != nil {
		return nil, nil, err
	}
	steps, err := upgradeSteps(ctx, s)
	return s, steps, err
}
