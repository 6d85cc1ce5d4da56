package rollout

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// workerGroup is a MachineDeployment that a rollout command operates on. Its Cluster may have any kind of control plane.
type workerGroup struct {
	client     *target.Management
	cluster    *clusterv1.Cluster
	deployment *clusterv1.MachineDeployment
}

func findWorkerGroup(ctx context.Context, m *target.Management, name string) (*workerGroup, error) {
	g := &workerGroup{client: m, cluster: &clusterv1.Cluster{}, deployment: &clusterv1.MachineDeployment{}}
	namespace, err := m.NamespaceOf(ctx, target.Reference{Kind: target.KindMachineDeployment, Name: name})
	if err != nil {
		return nil, err
	}
	if err := m.Read(ctx, target.KindMachineDeployment.Name, client.ObjectKey{Namespace: namespace, Name: name}, g.deployment); err != nil {
		return nil, m.ExplainMissingAPI(err)
	}
	return g, m.Read(ctx, target.KindCluster.Name, client.ObjectKey{Namespace: namespace, Name: g.deployment.Spec.ClusterName}, g.cluster)
}

// Reference implements [rollable].
func (g *workerGroup) Reference() target.Reference {
	return target.Reference{Kind: target.KindMachineDeployment, Name: g.deployment.Name}
}

func (g *workerGroup) String() string {
	return target.KindMachineDeployment.Name + " " + client.ObjectKeyFromObject(g.deployment).String()
}

// scope returns a scope without a control plane.
func (g *workerGroup) scope() *target.Scope {
	return &target.Scope{Client: g.client, Cluster: g.cluster}
}

func (g *workerGroup) rolloutCommand(verb string) string {
	return g.client.RolloutCommand(verb, g.Reference().String(), g.deployment.Namespace)
}

// topologyIndex returns the index of the MachineDeployment in the Cluster's topology, or -1 if the topology does not manage it.
func (g *workerGroup) topologyIndex() int {
	if _, owned := g.deployment.Labels[clusterv1.ClusterTopologyOwnedLabel]; !owned {
		return -1
	}
	return slices.IndexFunc(g.cluster.Spec.Topology.Workers.MachineDeployments, func(d clusterv1.MachineDeploymentTopology) bool {
		return d.Name == g.deployment.Labels[clusterv1.ClusterTopologyMachineDeploymentNameLabel]
	})
}

// topologyAfter returns rollout.after in the Cluster's topology. It is zero if the topology does not set it.
func (g *workerGroup) topologyAfter() time.Time {
	if i := g.topologyIndex(); i >= 0 {
		return g.cluster.Spec.Topology.Workers.MachineDeployments[i].Rollout.After.Time
	}
	return time.Time{}
}

// whyPaused returns a message that names the paused object and how to resume it, or "" if nothing is paused.
func (g *workerGroup) whyPaused() string {
	switch {
	case ptr.Deref(g.cluster.Spec.Paused, false):
		return target.ClusterPausedMessage(g.cluster)
	case g.paused():
		return fmt.Sprintf("%s is paused: run %s", g, g.rolloutCommand("resume"))
	}
	return ""
}

func (g *workerGroup) paused() bool {
	return ptr.Deref(g.deployment.Spec.Paused, false) || annotations.HasPaused(g.deployment)
}

func (g *workerGroup) restart(ctx context.Context, now time.Time, suggestStatus bool) (*output.Change, error) {
	switch planned := latest(g.deployment.Spec.Rollout.After.Time, g.topologyAfter()); {
	case !g.deployment.DeletionTimestamp.IsZero():
		return nil, fmt.Errorf("%s is being deleted", g)
	case g.whyPaused() != "":
		return nil, fmt.Errorf("nothing would be replaced, because %s", g.whyPaused())
	case planned.After(now):
		return nil, scheduledRolloutError(g.String(), planned)
	}
	if err := g.scope().CheckSpareWorkerHost(ctx, g.deployment); err != nil {
		return nil, err
	}
	after := metav1.NewTime(now.UTC().Truncate(time.Second))
	result := &output.Change{
		Action: "restart", Kind: target.KindMachineDeployment.Name, Field: "spec.rollout.after", Value: after.Format(time.RFC3339),
		Note: "All existing Machines will be replaced.",
	}
	if suggestStatus {
		result.Note += " To wait for the rollout, run: " + g.rolloutCommand("status")
	}
	if g.deployment.Spec.Rollout.Strategy.Type == clusterv1.OnDeleteMachineDeploymentStrategyType {
		result.Note = onDeleteMessage + "."
	}
	// If the topology does not set rollout.after, patch the MachineDeployment. Adding the field to the topology would discard the
	// rollout strategy of the ClusterClass, as any rollout setting there does.
	if g.topologyAfter().IsZero() {
		return result, output.Patch(ctx, g.client, g.deployment, result, func() { g.deployment.Spec.Rollout.After = after })
	}
	// The topology already sets rollout.after, so update it there. The topology controller would revert a direct patch.
	return result, g.restartInTopology(ctx, result)
}

// restartInTopology sets rollout.after for the MachineDeployment in the Cluster's topology. It uses a JSON patch, because a merge
// patch would replace the whole list of MachineDeployments and overwrite concurrent changes.
func (g *workerGroup) restartInTopology(ctx context.Context, result *output.Change) error {
	i := g.topologyIndex()
	name, entry := g.cluster.Spec.Topology.Workers.MachineDeployments[i].Name, "/spec/topology/workers/machineDeployments/"+strconv.Itoa(i)
	result.Kind, result.Namespace, result.Name = target.KindCluster.Name, g.cluster.Namespace, g.cluster.Name
	result.Field = "spec.topology.workers.machineDeployments[" + name + "].rollout.after"
	operations, err := json.Marshal([]map[string]string{
		{"op": "test", "path": entry + "/name", "value": name},
		{"op": "replace", "path": entry + "/rollout/after", "value": result.Value},
	})
	if err == nil {
		err = g.client.Patch(ctx, g.cluster, client.RawPatch(types.JSONPatchType, operations))
	}
	if err != nil {
		return fmt.Errorf("changing %s of Cluster %s: %w", result.Field, client.ObjectKeyFromObject(g.cluster), err)
	}
	return nil
}

func (g *workerGroup) pause(ctx context.Context) (*output.Change, error) {
	if ptr.Deref(g.deployment.Spec.Paused, false) {
		return nil, fmt.Errorf("%s is already paused", g)
	}
	result := &output.Change{
		Action: "pause", Kind: target.KindMachineDeployment.Name, Field: "spec.paused", Value: "true",
		Note: "No Machine will be replaced until you run: " + g.rolloutCommand("resume"),
	}
	return result, output.Patch(ctx, g.client, g.deployment, result, func() { g.deployment.Spec.Paused = new(true) })
}

func (g *workerGroup) resume(ctx context.Context) (*output.Change, error) {
	clusterPaused := ptr.Deref(g.cluster.Spec.Paused, false)
	switch {
	case !g.paused() && clusterPaused:
		return nil, fmt.Errorf("%s is not paused, but %s", g, target.ClusterPausedMessage(g.cluster))
	case !g.paused():
		return nil, fmt.Errorf("%s is not paused", g)
	}
	result := &output.Change{Action: "resume", Kind: target.KindMachineDeployment.Name, Field: "spec.paused", Value: "false", Note: "Rollouts continue."}
	if !ptr.Deref(g.deployment.Spec.Paused, false) {
		result.Field, result.Value = "annotation "+clusterv1.PausedAnnotation, ""
	}
	if clusterPaused {
		result.Note = "Rollouts will not resume yet, because " + target.ClusterPausedMessage(g.cluster) + "."
	}
	return result, output.Patch(ctx, g.client, g.deployment, result, func() {
		g.deployment.Spec.Paused = new(false)
		delete(g.deployment.Annotations, clusterv1.PausedAnnotation)
	})
}

func (g *workerGroup) readRollout(ctx context.Context) (*rolloutState, error) {
	d := &clusterv1.MachineDeployment{}
	if err := g.client.Read(ctx, target.KindMachineDeployment.Name, client.ObjectKeyFromObject(g.deployment), d); err != nil {
		return nil, err
	}
	g.deployment = d
	selector, err := metav1.LabelSelectorAsSelector(&d.Spec.Selector)
	if err != nil {
		return nil, fmt.Errorf("reading spec.selector of %s: %w", g, err)
	}
	sets, machines := &clusterv1.MachineSetList{}, &clusterv1.MachineList{}
	for _, list := range []client.ObjectList{sets, machines} {
		if err := g.client.List(ctx, list, client.InNamespace(d.Namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
			return nil, fmt.Errorf("listing the MachineSets and Machines of %s: %w", g, err)
		}
	}
	// Exclude the objects of other MachineDeployments, because selectors can overlap.
	foreign := func(obj metav1.Object) bool {
		owner, labelled := obj.GetLabels()[clusterv1.MachineDeploymentNameLabel]
		return labelled && owner != d.Name
	}
	state := &rolloutState{
		cluster: g.cluster, object: d, paused: g.whyPaused(), version: d.Spec.Template.Spec.Version, desired: ptr.Deref(d.Spec.Replicas, 1),
		after: latest(d.Spec.Rollout.After.Time, g.topologyAfter()), observedGeneration: d.Status.ObservedGeneration,
		reported: target.Replicas{Current: d.Status.Replicas, UpToDate: d.Status.UpToDateReplicas, Available: d.Status.AvailableReplicas},
		onDelete: d.Spec.Rollout.Strategy.Type == clusterv1.OnDeleteMachineDeploymentStrategyType,
		sets:     slices.DeleteFunc(sets.Items, func(set clusterv1.MachineSet) bool { return foreign(&set) }),
		machines: slices.DeleteFunc(machines.Items, func(machine clusterv1.Machine) bool { return foreign(&machine) }),
	}
	if g.topologyIndex() >= 0 {
		state.topology = g.cluster
	}
	return state, nil
}

func (g *workerGroup) volumeWarnings(ctx context.Context) []string {
	return g.scope().VolumeWarnings(ctx, func(machine *clusterv1.Machine) bool {
		return machine.Labels[clusterv1.MachineDeploymentNameLabel] == g.deployment.Name
	})
}
