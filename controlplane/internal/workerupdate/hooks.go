package workerupdate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimecatalog "sigs.k8s.io/cluster-api/api/runtime/catalog"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	runtimeserver "sigs.k8s.io/cluster-api/exp/runtime/server"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// These are the delays after which Cluster API calls UpdateMachine again, for a running update and for one that needs the user.
const (
	runningRetrySeconds = 3
	stoppedRetrySeconds = 15
)

// Hooks implements Cluster API's hooks CanUpdateMachineSet and UpdateMachine. It only reads, so a forged request changes nothing.
type Hooks struct {
	// APIReader bypasses the cache. A stale Machine could end an update too early, and a replica that is not the leader has no cache.
	APIReader client.Reader

	// Namespace restricts the hooks to a namespace, and WatchFilterValue to Clusters that have the watch filter label. The label may
	// have any value, because all shards are behind one Service. Empty means no restriction.
	Namespace, WatchFilterValue string
}

// Register adds the hooks and their discovery endpoint to a webhook server.
func (h *Hooks) Register(ctx context.Context, server webhook.Server) error {
	catalog := runtimecatalog.New()
	if err := runtimehooksv1.AddToCatalog(catalog); err != nil {
		return fmt.Errorf("building the catalog of runtime hooks: %w", err)
	}
	extension, err := runtimeserver.New(runtimeserver.Options{Catalog: catalog})
	if err != nil {
		return fmt.Errorf("creating the runtime extension: %w", err)
	}
	extension.Server = sharedServer{server}
	for _, handler := range []runtimeserver.ExtensionHandler{
		{Hook: runtimehooksv1.CanUpdateMachineSet, Name: "can-update-machine-set", HandlerFunc: h.canUpdateMachineSet},
		{Hook: runtimehooksv1.UpdateMachine, Name: "update-machine", HandlerFunc: h.updateMachine},
	} {
		if err := extension.AddExtensionHandler(handler); err != nil {
			return fmt.Errorf("adding the hook %s: %w", handler.Name, err)
		}
	}
	return extension.Start(ctx)
}

// sharedServer is a webhook server that the manager starts. Cluster API's extension server registers its handlers only in its own
// Start method, and then starts the server that it wraps.
type sharedServer struct{ webhook.Server }

// Start does nothing.
func (sharedServer) Start(context.Context) error { return nil }

// canUpdateMachineSet responds with a patch of the version if that can be changed in place. Cluster API replaces the Machines if
// any difference remains, including one in the bootstrap or infrastructure template.
func (h *Hooks) canUpdateMachineSet(ctx context.Context, req *runtimehooksv1.CanUpdateMachineSetRequest, resp *runtimehooksv1.CanUpdateMachineSetResponse) {
	resp.Status = runtimehooksv1.ResponseStatusSuccess
	possible, err := h.canChangeVersion(ctx, req)
	if err == nil && possible {
		resp.MachineSetPatch.PatchType = runtimehooksv1.JSONMergePatchType
		resp.MachineSetPatch.Patch, err = versionPatch(req.Desired.MachineSet.Spec.Template.Spec.Version)
	}
	if err != nil {
		// Cluster API calls again after a failure. It would cache a response without a patch, and replace the Machines.
		resp.Status, resp.Message = runtimehooksv1.ResponseStatusFailure, err.Error()
	}
}

func versionPatch(version string) ([]byte, error) {
	quoted, err := json.Marshal(version)
	return fmt.Appendf(nil, `{"spec":{"template":{"spec":{"version":%s}}}}`, quoted), err
}

// canChangeVersion reports whether the Machines of the current MachineSet can get the desired version in place. It takes the
// MachineSets from the request, because the desired one may not have been created yet. An error means that it is too early to tell.
func (h *Hooks) canChangeVersion(ctx context.Context, req *runtimehooksv1.CanUpdateMachineSetRequest) (bool, error) {
	set := &req.Current.MachineSet
	current := set.Spec.Template.Spec.Version
	desired := req.Desired.MachineSet.Spec.Template.Spec.Version
	if current == desired || !isK3sVersion(desired) || !downloadsK3s(&req.Current) || !downloadsK3s(&req.Desired) {
		return false, nil
	}
	cluster, err := h.managedCluster(ctx, set.Namespace, set.Spec.ClusterName)
	switch {
	case cluster == nil:
		return false, err
	case annotations.IsPaused(cluster, set):
		return false, errors.New("the Cluster or the MachineSet is paused")
	}
	machines := &clusterv1.MachineList{}
	err = h.APIReader.List(ctx, machines, client.InNamespace(set.Namespace), client.MatchingLabels{
		clusterv1.ClusterNameLabel:             set.Spec.ClusterName,
		clusterv1.MachineDeploymentUniqueLabel: set.Labels[clusterv1.MachineDeploymentUniqueLabel],
	})
	if err != nil {
		return false, fmt.Errorf("listing the Machines of MachineSet %s: %w", set.Name, err)
	}
	return canUpdateMachines(collections.FromMachineList(machines).Filter(collections.ActiveMachines), desired, time.Now())
}

func isK3sVersion(version string) bool {
	_, err := k3s.ParseVersion(version)
	return err == nil
}

// downloadsK3s reports whether a MachineSet's Machines are bootstrapped by a KThreesConfig, and are not air-gapped.
func downloadsK3s(objects *runtimehooksv1.CanUpdateMachineSetRequestObjects) bool {
	ref := objects.MachineSet.Spec.Template.Spec.Bootstrap.ConfigRef
	template := &bootstrapv1.KThreesConfigTemplate{}
	return ref.APIGroup == bootstrapv1.GroupVersion.Group && ref.Kind == "KThreesConfigTemplate" &&
		json.Unmarshal(objects.BootstrapConfigTemplate.Raw, template) == nil && !ptr.Deref(template.Spec.Template.Spec.Install.AirGapped, false)
}

// canUpdateMachines reports whether the Machines of a MachineSet can all get a version without a downgrade. That version may be
// lower than the MachineSet's, if the user takes back an update that no Machine has completed.
func canUpdateMachines(machines collections.Machines, desired string, now time.Time) (bool, error) {
	// Cluster API updates a Machine only after it has a Node. It must delete Machines that cannot join with their version instead.
	if len(machines) > 0 && len(machines.Filter(collections.HasNode())) == 0 {
		return false, nil
	}
	var undecided error
	for _, machine := range machines {
		switch record := recordOf(machine); {
		case !speccheck.Downgrades(installedVersion(machine, record), desired):
		case record.Phase == inplace.Switching && record.Exclusive(now):
			undecided = fmt.Errorf("waiting for the result of the in-place update of Machine %s", machine.Name)
		default:
			return false, nil
		}
	}
	return undecided == nil, undecided
}

// installedVersion returns the highest K3s version that a Machine's host may have. The record takes precedence, because the
// Machine's status lags behind a switch and a rollback.
func installedVersion(machine *clusterv1.Machine, record inplace.Record) string {
	switch {
	case record.Started(), record.Failure.Reason == controlplanev1.UpdateFailedReason:
		return record.Version
	case record.Failure.Reason == controlplanev1.RolledBackReason:
		return record.From
	case machine.Status.NodeInfo != nil:
		return machine.Status.NodeInfo.KubeletVersion
	}
	return machine.Spec.Version
}

// updateMachine reports the progress of a Machine's update. It uses only the Machine's name from the request.
func (h *Hooks) updateMachine(ctx context.Context, req *runtimehooksv1.UpdateMachineRequest, resp *runtimehooksv1.UpdateMachineResponse) {
	resp.Status = runtimehooksv1.ResponseStatusSuccess
	machine, err := h.managedWorker(ctx, client.ObjectKeyFromObject(&req.Desired.Machine))
	switch {
	case err != nil:
		resp.Status, resp.Message = runtimehooksv1.ResponseStatusFailure, err.Error()
	case machine == nil:
		// Cluster API also updates Machines in place if their templates were only renamed, which needs no patch. Nothing has changed
		// for such a Machine, and any other response would block its rollout.
	default:
		resp.RetryAfterSeconds, resp.Message = progress(machine)
	}
}

// progress returns when Cluster API should ask again, or zero if the update has finished. A failed update is reported as running,
// because Cluster API shows the message of a failure only in its log.
func progress(machine *clusterv1.Machine) (retryAfterSeconds int32, message string) {
	switch c := conditions.Get(machine, controlplanev1.UpdatingInPlaceCondition); {
	case c == nil || c.ObservedGeneration != machine.Generation:
		return runningRetrySeconds, "Waiting for the K3s control plane provider to start the update"
	case c.Reason == controlplanev1.NotUpdatingReason && recordOf(machine).Active():
		return runningRetrySeconds, "Waiting for the K3s control plane provider to report on the update"
	case c.Reason == controlplanev1.NotUpdatingReason:
		return 0, c.Message
	case c.Status == metav1.ConditionTrue:
		return runningRetrySeconds, c.Message
	default:
		return stoppedRetrySeconds, c.Message
	}
}

// managedWorker returns a Machine, or nil if no shard's [Reconciler] handles it.
func (h *Hooks) managedWorker(ctx context.Context, key client.ObjectKey) (*clusterv1.Machine, error) {
	if !h.watches(key.Namespace) {
		return nil, nil
	}
	machine := &clusterv1.Machine{}
	if err := h.APIReader.Get(ctx, key, machine); err != nil {
		return nil, fmt.Errorf("reading Machine %s: %w", key, err)
	}
	if !isWorker(machine) {
		return nil, nil
	}
	if cluster, err := h.managedCluster(ctx, key.Namespace, machine.Spec.ClusterName); cluster == nil {
		return nil, err
	}
	return machine, nil
}

// managedCluster returns a Cluster, or nil if no shard's [Reconciler] handles it.
func (h *Hooks) managedCluster(ctx context.Context, namespace, name string) (*clusterv1.Cluster, error) {
	if !h.watches(namespace) {
		return nil, nil
	}
	cluster := &clusterv1.Cluster{}
	if err := h.APIReader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, cluster); err != nil {
		return nil, fmt.Errorf("reading Cluster %s/%s: %w", namespace, name, err)
	}
	inNoShard := h.WatchFilterValue != "" && cluster.Labels[clusterv1.WatchLabel] == ""
	if !isManaged(cluster, "") || inNoShard {
		return nil, nil
	}
	return cluster, nil
}

func (h *Hooks) watches(namespace string) bool { return h.Namespace == "" || h.Namespace == namespace }
