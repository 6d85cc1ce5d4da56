package status

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

const replaceDeadHost = "https://github.com/capk3s/capk3s/blob/main/docs/existing-host-operations.md#replace-a-dead-host"

// host summarizes an existing host that runs a Machine of the cluster, or that a new Machine could get.
type host struct {
	Name    string            `json:"name"`
	Pool    string            `json:"pool"`
	Address string            `json:"address"`
	State   infrav1.HostState `json:"state,omitempty"`
	Machine string            `json:"machine,omitempty"`

	// Ready includes the health of the host's Machine. It is omitted for a spare, because the provider does not connect to a host at rest.
	Ready metav1.ConditionStatus `json:"ready,omitempty"`

	// Message says why the host is not ready.
	Message string `json:"message,omitempty"`
}

// readHosts returns nil unless the cluster uses existing hosts. isOutdated is true if the Machines' status may be outdated.
func readHosts(ctx context.Context, s *target.Scope, machines []clusterv1.Machine, isOutdated bool) ([]host, error) {
	isOnHost := func(machine clusterv1.Machine) bool {
		return machine.Spec.InfrastructureRef.Kind == infrav1.MachineKind
	}
	isForHosts := func(ref clusterv1.ContractVersionedObjectReference) bool {
		return ref.Kind == infrav1.MachineTemplateKind
	}
	if !slices.ContainsFunc(machines, isOnHost) && !slices.ContainsFunc(s.Fields().Templates, isForHosts) {
		return nil, nil
	}
	objects := &infrav1.KThreesSSHHostList{}
	if err := s.Client.List(ctx, objects, client.InNamespace(s.Cluster.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the KThreesSSHHosts: %w", err)
	}
	pools, err := readPools(ctx, s)
	if err != nil {
		return nil, err
	}
	var hosts []host
	for i := range objects.Items {
		object := &objects.Items[i]
		index := slices.IndexFunc(machines, func(machine clusterv1.Machine) bool {
			return isOnHost(machine) && machine.Spec.InfrastructureRef.Name == object.Status.Machine
		})
		switch {
		case index >= 0:
			hosts = append(hosts, hostOf(object, &machines[index], isOutdated))
		case pools[object.Spec.Pool] && object.Status.State != infrav1.HostClaimed:
			hosts = append(hosts, hostOf(object, nil, isOutdated))
		}
	}
	slices.SortFunc(hosts, func(a, b host) int { return cmp.Or(cmp.Compare(a.Pool, b.Pool), cmp.Compare(a.Name, b.Name)) })
	return hosts, nil
}

// readPools returns the pools from which the control plane and the MachineDeployments take their hosts.
func readPools(ctx context.Context, s *target.Scope) (map[string]bool, error) {
	namespace := client.InNamespace(s.Cluster.Namespace)
	deployments := &clusterv1.MachineDeploymentList{}
	if err := s.Client.List(ctx, deployments, namespace, client.MatchingLabels{clusterv1.ClusterNameLabel: s.Cluster.Name}); err != nil {
		return nil, fmt.Errorf("listing the MachineDeployments: %w", err)
	}
	templates := &infrav1.KThreesSSHMachineTemplateList{}
	if err := s.Client.List(ctx, templates, namespace); err != nil {
		return nil, fmt.Errorf("listing the KThreesSSHMachineTemplates: %w", err)
	}
	refs := slices.Clone(s.Fields().Templates)
	for i := range deployments.Items {
		refs = append(refs, deployments.Items[i].Spec.Template.Spec.InfrastructureRef)
	}
	pools := map[string]bool{}
	for _, template := range templates.Items {
		ref := clusterv1.ContractVersionedObjectReference{APIGroup: infrav1.GroupVersion.Group, Kind: infrav1.MachineTemplateKind, Name: template.Name}
		if slices.Contains(refs, ref) {
			pools[template.Spec.Template.Spec.Pool] = true
		}
	}
	return pools, nil
}

// hostOf takes the health of a claimed host from its Machine, because the host's own condition is only the result of the last login.
// machine is nil for a host without one.
func hostOf(object *infrav1.KThreesSSHHost, machine *clusterv1.Machine, isOutdated bool) host {
	h := host{Name: object.Name, Pool: object.Spec.Pool, Address: object.Spec.Address, State: object.Status.State}
	if machine != nil {
		h.Machine = machine.Name
		h.Ready, h.Message = readinessOf(machine)
	}
	switch {
	case machine != nil && machine.DeletionTimestamp.IsZero() && hasSilentNode(machine):
		h.Message += ". If the host will not return, see " + replaceDeadHost
	case conditions.IsFalse(object, clusterv1.ReadyCondition):
		h.Ready, h.Message = metav1.ConditionFalse, output.OneLine(conditions.GetMessage(object, clusterv1.ReadyCondition))
	case h.State == "":
		h.Ready, h.Message = metav1.ConditionUnknown, "Waiting for the first login"
	case isOutdated && h.Ready == metav1.ConditionTrue:
		// The providers may have stopped because they ran on this host.
		h.Ready = metav1.ConditionUnknown
	}
	return h
}

func (s *status) hostsText(w io.Writer, palette output.Palette) {
	if len(s.Hosts) > 0 {
		fmt.Fprintln(w)
		palette.Line(w, "HOST", "POOL", "ADDRESS", "STATE", "MACHINE", "READY", "MESSAGE")
	}
	for _, h := range s.Hosts {
		state := string(h.State)
		if h.State == infrav1.HostAvailable {
			state += " (spare)"
		}
		palette.Row(w, output.Cell{Text: h.Name}, output.Cell{Text: h.Pool}, output.Cell{Text: h.Address}, output.Cell{Text: state},
			output.Cell{Text: h.Machine}, healthCell(h.Ready), output.Cell{Text: h.Message})
	}
}
