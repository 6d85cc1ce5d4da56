package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// upgradeLooks are the times between two looks at a cluster: an upgrade takes minutes to hours.
var upgradeLooks = wait.Backoff{Duration: lookInterval, Factor: 1.5, Steps: 10, Cap: 15 * time.Second}

// versioned is an object whose spec says which version its machines have.
type versioned struct {
	object interface {
		client.Object
		conditions.Getter
	}
	kind    string
	version *string

	// managed reports that the topology controller writes the version.
	managed bool

	// What its controller reports: nil replicas where conditions tell enough.
	observedGeneration int64
	running            []clusterv1.StatusVersion
	desired, ready     *int32
}

// healthy are the conditions of what is upgraded and healthy, where they exist.
var healthy = []metav1.Condition{
	{Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionTrue},
	{Type: clusterv1.RollingOutCondition, Status: metav1.ConditionFalse},
	{Type: clusterv1.AvailableCondition, Status: metav1.ConditionTrue},
}

// waitsFor says what is missing until all machines run the version and are healthy; empty if nothing is.
func (v *versioned) waitsFor(version string) string {
	name := v.kind + " " + v.object.GetName()
	if *v.version != version {
		return fmt.Sprintf("%s has version %s", name, *v.version)
	}
	for _, want := range healthy {
		// That a topology is paused says nothing about its versions, which are looked at one by one.
		if c := conditions.Get(v.object, want.Type); c != nil && c.Status != want.Status && c.Reason != clusterv1.ClusterTopologyReconcilePausedReason {
			return fmt.Sprintf("%s: %s is %s: %s", name, c.Type, c.Status, c.Message)
		}
	}
	if v.observedGeneration < v.object.GetGeneration() {
		return name + ": the change isn't reconciled yet"
	}
	for _, running := range v.running {
		if running.Version != version {
			return fmt.Sprintf("%s: %d machines still run %s", name, running.Replicas, running.Version)
		}
	}
	if ready, desired := ptr.Deref(v.ready, 0), ptr.Deref(v.desired, 0); ready < desired {
		return fmt.Sprintf("%s: %d of %d machines are ready", name, ready, desired)
	}
	return ""
}

// upgradeSteps lists what gets the version, step by step.
func (s *subject) upgradeSteps(ctx context.Context) ([][]*versioned, error) {
	managed := s.cluster.Spec.Topology.IsDefined()
	servers := &versioned{
		object: s.controlPlane, kind: controlplanev1.KThreesControlPlaneKind, version: &s.controlPlane.Spec.Version, managed: managed,
		observedGeneration: s.controlPlane.Status.ObservedGeneration, running: s.controlPlane.Status.Versions,
		desired: s.controlPlane.Spec.Replicas, ready: s.controlPlane.Status.ReadyReplicas,
	}
	workers, err := s.workers(ctx, managed)
	if err != nil || !managed {
		return [][]*versioned{{servers}, workers}, err
	}
	topology := &versioned{object: s.cluster, kind: "Cluster", version: &s.cluster.Spec.Topology.Version}
	if c := conditions.Get(s.cluster, clusterv1.ClusterTopologyReconciledCondition); c != nil {
		topology.observedGeneration = c.ObservedGeneration
	}
	return [][]*versioned{{topology}, {servers}, workers}, nil
}

func (s *subject) workers(ctx context.Context, managed bool) ([]*versioned, error) {
	options := []client.ListOption{client.InNamespace(s.cluster.Namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: s.cluster.Name}}
	if managed {
		options = append(options, client.HasLabels{clusterv1.ClusterTopologyOwnedLabel})
	}
	deployments, pools := &clusterv1.MachineDeploymentList{}, &clusterv1.MachinePoolList{}
	for _, list := range []client.ObjectList{deployments, pools} {
		if err := s.client.List(ctx, list, options...); err != nil {
			return nil, fmt.Errorf("listing the workers of Cluster %s: %w", s.cluster.Name, err)
		}
	}
	var workers []*versioned
	for i := range deployments.Items {
		d := &deployments.Items[i]
		workers = append(workers, &versioned{
			object: d, kind: "MachineDeployment", version: &d.Spec.Template.Spec.Version, managed: managed,
			observedGeneration: d.Status.ObservedGeneration, running: d.Status.Versions,
		})
	}
	for i := range pools.Items {
		p := &pools.Items[i]
		workers = append(workers, &versioned{
			object: p, kind: "MachinePool", version: &p.Spec.Template.Spec.Version, managed: managed,
			observedGeneration: p.Status.ObservedGeneration, running: p.Status.Versions,
			desired: p.Spec.Replicas, ready: p.Status.ReadyReplicas,
		})
	}
	return workers, nil
}

func (v *versioned) setVersion(ctx context.Context, c client.Client, version string, options ...client.PatchOption) error {
	return patch(ctx, c, v.object, &change{Kind: v.kind, Field: "the version"}, func() { *v.version = version }, options...)
}

// planClusterUpgrade says how far the upgrade of a cluster is, and whether it may begin. It changes nothing.
func (m *management) planClusterUpgrade(ctx context.Context, key client.ObjectKey, version string) *clusterUpgrade {
	plan := &clusterUpgrade{Namespace: key.Namespace, Cluster: key.Name, State: upgradePending}
	s, steps, err := m.readUpgrade(ctx, key)
	if err == nil {
		plan.From = cmp.Or(s.controlPlane.Status.Version, s.controlPlane.Spec.Version)
		waitsFor := ""
		for _, v := range slices.Concat(steps...) {
			waitsFor = cmp.Or(waitsFor, v.waitsFor(version))
		}
		if waitsFor == "" {
			plan.State = upgradeDone
			return plan
		}
		if *steps[0][0].version == version {
			plan.State, plan.Message = upgradeRunning, waitsFor
		}
		err = s.mayUpgrade(ctx, steps, version, false)
	}
	if refused := refusal.In(err); refused != nil {
		// One that is being deleted now may have got the version long ago.
		plan.leave(refused, plan.State == upgradeRunning && s.cluster.DeletionTimestamp.IsZero())
	} else if err != nil {
		plan.Message = err.Error() // The next look may succeed.
	}
	return plan
}

// leave notes that a cluster isn't upgraded any further. Once its upgrade has begun that is a failure: somebody may have paused it
// because the version is broken.
func (c *clusterUpgrade) leave(refused *refusal.Error, begun bool) {
	c.State, c.Message = upgradeRefused, refused.Message
	if begun {
		c.State = upgradeFailed
	}
}

// mayUpgrade refuses a cluster that can't get a version, or that nobody looks after any more since the upgrade has begun. The API
// server has the rules about versions, and is asked.
func (s *subject) mayUpgrade(ctx context.Context, steps [][]*versioned, version string, begun bool) error {
	switch {
	case !s.cluster.DeletionTimestamp.IsZero():
		return refusal.New(upgradeRefused, "it is being deleted")
	case annotations.IsPaused(s.cluster, s.controlPlane):
		return refusal.New(upgradeRefused, "it is paused")
	case begun || *steps[0][0].version == version:
		return nil
	case !conditions.IsTrue(s.controlPlane, controlplanev1.AvailableCondition):
		return refusal.New(upgradeRefused, "its control plane isn't available: see %s", s.command("status"))
	}
	if err := s.checkEtcdUpgrade(ctx, version); err != nil {
		return err
	}
	for _, v := range slices.Concat(steps...) {
		before := *v.version
		if v.managed || before == version {
			continue
		}
		err := v.setVersion(ctx, s.client, version, client.DryRunAll)
		*v.version = before
		if isFinal(err) {
			return refusal.New(upgradeRefused, "%s", err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// errChangedBack says that somebody doesn't want the version, for example since no server starts with it.
var errChangedBack = errors.New("somebody else has changed the version again")

// isFinal reports that another try would fail, too.
func isFinal(err error) bool {
	return apierrors.IsInvalid(err) || apierrors.IsForbidden(err) || apierrors.IsBadRequest(err) || errors.Is(err, errChangedBack) || refusal.In(err) != nil
}

func (m *management) readUpgrade(ctx context.Context, key client.ObjectKey) (*subject, [][]*versioned, error) {
	s := &subject{client: m, cluster: &clusterv1.Cluster{}, controlPlane: &controlplanev1.KThreesControlPlane{}}
	if err := s.byCluster(ctx, key); apierrors.IsNotFound(err) {
		return nil, nil, refusal.New(upgradeRefused, "%s", err)
	} else if err != nil {
		return nil, nil, err
	}
	steps, err := s.upgradeSteps(ctx)
	return s, steps, err
}

// upgradeCluster upgrades a cluster and waits until it is healthy.
func (m *management) upgradeCluster(ctx context.Context, c *clusterUpgrade, o upgradeOptions, report func(*clusterUpgrade)) {
	defer func() { report(c) }()
	key := client.ObjectKey{Namespace: c.Namespace, Name: c.Cluster}
	begun := c.State == upgradeRunning
	c.State, c.Message = upgradeRunning, "from "+c.From+" to "+o.version
	report(c)
	limited, cancel := context.WithTimeout(ctx, o.timeout)
	defer cancel()
	upgraded := map[string]bool{}
	err := upgradeLooks.DelayFunc().Until(limited, true, true, func(ctx context.Context) (bool, error) {
		waitsFor, err := m.continueUpgrade(ctx, key, o.version, upgraded)
		switch {
		case isFinal(err):
			return false, err
		case ctx.Err() != nil:
			return false, nil // What was last waited for says more.
		case err != nil:
			if c.Message != err.Error() {
				c.Message = err.Error()
				report(c)
			}
			return false, nil
		}
		c.Message = waitsFor
		return waitsFor == "", nil
	})
	switch {
	case err == nil:
		c.State = upgradeDone
	case refusal.In(err) != nil:
		c.leave(refusal.In(err), begun || len(upgraded) > 0)
	case isFinal(err):
		c.State, c.Message = upgradeFailed, err.Error()
	case ctx.Err() == nil:
		c.State, c.Message = upgradeFailed, fmt.Sprintf("not healthy after %s: %s", o.timeout, c.Message)
	case len(upgraded) == 0:
		c.State = upgradePending
	}
}

// continueUpgrade sets the version where it is due, once for each object, and says what the next step waits for; empty if the
// cluster is upgraded and healthy.
func (m *management) continueUpgrade(ctx context.Context, key client.ObjectKey, version string, upgraded map[string]bool) (string, error) {
	s, steps, err := m.readUpgrade(ctx, key)
	if err != nil {
		return "", err
	}
	// Since the first look the cluster may have changed.
	if err := s.mayUpgrade(ctx, steps, version, len(upgraded) > 0); err != nil {
		return "", err
	}
	for _, step := range steps {
		waitsFor := ""
		for _, v := range step {
			name := v.kind + " " + v.object.GetName()
			if !v.managed && *v.version != version {
				if upgraded[name] {
					return "", fmt.Errorf("%s: %w", name, errChangedBack)
				}
				if err := v.setVersion(ctx, m, version); err != nil {
					return "", err
				}
			}
			upgraded[name] = true
			waitsFor = cmp.Or(waitsFor, v.waitsFor(version))
		}
		if waitsFor != "" {
			return waitsFor, nil
		}
	}
	return "", nil
}
