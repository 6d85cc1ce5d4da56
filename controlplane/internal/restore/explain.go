package restore

import (
	"cmp"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// explainRestoredServer reports why the restored server may not be ready. The operator never deletes its Machine on a timeout,
// because the server may be serving clients although the operator cannot reach it.
func (p *planner) explainRestoredServer(server *clusterv1.Machine) {
	if p.waitFor(p.hasBootstrapData(server.Name)) {
		return
	}
	p.waitFor(refusal.New(machines.ServerNotReadyReason, "%s", p.BootMessage))
	if p.Workload.RefusedByServer() {
		return
	}
	if p.restoredServerIsLate() {
		p.waitFor(p.previousServersDown(), p.endpointForwards(server))
	}
	if p.IsOverdue(server, p.Record.Time.Time, p.Now) {
		p.waitFor(
			refusal.New(machines.ServerOverdueReason, "If Machine %s cannot start, correct the spec and delete that Machine to get a new one", server.Name),
			refusal.New(PreviousServersReason, "The restored server will not start while a different server responds at %s. %s. Then stop that server "+
				"yourself, or let the operator delete the previous servers and their data: %s", k3s.EndpointOf(p.Cluster), saveFirst, howToDiscard))
	}
}

// hasBootstrapData fails if the bootstrap provider reports that it cannot render a Machine's data yet.
func (in *Input) hasBootstrapData(machine string) *refusal.Error {
	if config := in.Configs[machine]; config != nil {
		if c := conditions.Get(config, bootstrapv1.DataSecretAvailableCondition); c != nil && c.Status == metav1.ConditionFalse {
			return refusal.New(machines.ServerNotReadyReason, "Waiting for the bootstrap data of Machine %s: %s", machine, c.Message)
		}
	}
	return nil
}

// endpointForwards returns an error if the previous Machines may keep the endpoint from forwarding to the restored server. Some
// infrastructure providers cannot configure their load balancer while a stopped machine is one of its backends.
//
// The operator cannot distinguish that from a slow boot, and the previous disks may hold the last copy of the data. The user must
// therefore check the restored server, and decide.
func (in *Input) endpointForwards(server *clusterv1.Machine) *refusal.Error {
	if !in.EndpointSilent {
		return nil
	}
	previous := in.PreviousMachines()
	evidence := ""
	for _, name := range machines.Names(previous) {
		c := conditions.Get(previous[name], clusterv1.MachineInfrastructureReadyCondition)
		if c != nil && c.Status == metav1.ConditionFalse {
			detail := strings.Join(strings.Fields(cmp.Or(c.Message, c.Reason)), " ")
			evidence = fmt.Sprintf(" The infrastructure of Machine %s is not ready (%s).", name, text.Truncate(detail, 200))
			break
		}
	}
	var actions []string
	if held := previous.Filter(collections.HasDeletionTimestamp); len(held) > 0 {
		actions = append(actions, fmt.Sprintf("remove the annotation %s from %s", controlplanev1.PreTerminateHookAnnotation, text.Machines(held)))
	}
	if active := previous.Filter(collections.ActiveMachines); len(active) > 0 {
		actions = append(actions, fmt.Sprintf("run kubectl delete machine -n %s %s", in.Cluster.Namespace, strings.Join(machines.Names(active), " ")))
	}
	return refusal.New(SilentEndpointReason, "No server responds at the control plane endpoint %s. If K3s is running on Machine %s, repair the "+
		"load balancer, which may not forward to it while it still lists the previous %s.%s %s. To delete them with their disks, %s",
		k3s.EndpointOf(in.Cluster), server.Name, text.Machines(previous), evidence, saveFirst, strings.Join(actions, ", and "))
}
