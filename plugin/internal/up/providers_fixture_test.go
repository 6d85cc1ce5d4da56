package up

import (
	"slices"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/envtest"
)

func setTrue(object conditions.Setter, condition string) {
	conditions.Set(object, metav1.Condition{Type: condition, Status: metav1.ConditionTrue, Reason: condition})
}

// actAsProviders records the cluster, and reports a ready Machine for each replica that has a host. It changes no host.
func (s *site) actAsProviders() {
	ctx, controlPlane := s.t.Context(), s.controlPlane()
	record, err := initialization.RecordOf(controlPlane)
	require.NoError(s.t, err)
	record.ClusterUID = "uid"
	if record.Restores() {
		record.Restore.Result = initialization.RestoreCompleted
	}
	controlPlane.Annotations[controlplanev1.InitializedAnnotation], err = record.Annotation()
	require.NoError(s.t, err)
	require.NoError(s.t, env.Client.Update(ctx, controlPlane))
	controlPlane.Status.ReadyReplicas = controlPlane.Spec.Replicas
	controlPlane.Status.ObservedGeneration = controlPlane.Generation
	setTrue(controlPlane, controlplanev1.EtcdClusterHealthyCondition)
	require.NoError(s.t, env.Client.Status().Update(ctx, controlPlane))

	cluster := &clusterv1.Cluster{}
	require.NoError(s.t, env.Client.Get(ctx, s.key("lab"), cluster))
	setTrue(cluster, clusterv1.ClusterAvailableCondition)
	require.NoError(s.t, env.Client.Status().Update(ctx, cluster))
	workers := &clusterv1.MachineDeployment{Namespace: s.namespace, Name: "lab-md-0"}
	require.NoError(s.t, livecluster.MergePatch(ctx, env.Client, workers, `{"metadata":{"labels":{%q:"lab"}}}`, clusterv1.ClusterNameLabel))
	s.fillPool(cluster, "lab-servers", *controlPlane.Spec.Replicas)
	s.fillPool(cluster, "lab-workers", *workers.Spec.Replicas)

	machines := &clusterv1.MachineList{}
	require.NoError(s.t, env.Client.List(ctx, machines, client.InNamespace(s.namespace)))
	for _, machine := range machines.Items {
		setTrue(&machine, clusterv1.MachineReadyCondition)
		machine.Status.NodeRef.Name = machine.Name
		require.NoError(s.t, env.Client.Status().Update(ctx, &machine))
	}
}

// fillPool reports as many hosts as claimed as there are replicas, beginning with those that have a KThreesSSHMachine.
func (s *site) fillPool(cluster *clusterv1.Cluster, pool string, replicas int32) {
	ctx, hosts, sshMachines := s.t.Context(), &infrav1.KThreesSSHHostList{}, &infrav1.KThreesSSHMachineList{}
	require.NoError(s.t, env.Client.List(ctx, hosts, client.InNamespace(s.namespace)))
	require.NoError(s.t, env.Client.List(ctx, sshMachines, client.InNamespace(s.namespace)))
	machineOn := map[string]string{}
	for _, machine := range sshMachines.Items {
		if machine.Spec.Pool == pool {
			machineOn[machine.Spec.Host] = machine.Name
			replicas--
		}
	}
	for _, host := range slices.DeleteFunc(hosts.Items, func(host infrav1.KThreesSSHHost) bool { return host.Spec.Pool != pool }) {
		machine := envtest.Machine(cluster, "joined-"+host.Name)
		if pool == "lab-servers" {
			machine.Labels[clusterv1.MachineControlPlaneLabel] = ""
		}
		host.Status = infrav1.KThreesSSHHostStatus{State: infrav1.HostClaimed, Machine: machineOn[host.Name]}
		switch {
		case host.Status.Machine != "":
		case replicas > 0:
			replicas--
			host.Status.Machine = machine.Name
			require.NoError(s.t, client.IgnoreAlreadyExists(env.Client.Create(ctx, machine)))
		default:
			require.NoError(s.t, livecluster.MergePatch(ctx, env.Client, &host, `{"metadata":{"annotations":{%q:null}}}`, infrav1.ClaimAnnotation))
			host.Status = infrav1.KThreesSSHHostStatus{State: infrav1.HostAvailable}
			require.NoError(s.t, client.IgnoreNotFound(env.Client.Delete(ctx, machine)))
		}
		require.NoError(s.t, env.Client.Status().Update(ctx, &host))
	}
}
