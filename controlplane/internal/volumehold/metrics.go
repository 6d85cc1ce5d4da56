package volumehold

import (
	"cmp"

	"github.com/prometheus/client_golang/prometheus"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

var waitingMachines = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Name: "capk3s_machine_waiting_for_consent",
	Help: "1 for each Machine whose deletion waits for consent to delete the local volumes of these claims.",
}, []string{"namespace", "cluster_name", "machine", "claims"})

func init() { metrics.Registry.MustRegister(waitingMachines) }

// updateMetrics replaces the series of a Cluster with those of the given Machines.
func updateMetrics(cluster client.ObjectKey, machines []*clusterv1.Machine) {
	waitingMachines.DeletePartialMatch(prometheus.Labels{"namespace": cluster.Namespace, "cluster_name": cluster.Name})
	for _, machine := range machines {
		if conditions.IsTrue(machine, controlplanev1.MachineWaitingForConsentCondition) {
			waitingMachines.WithLabelValues(cluster.Namespace, cluster.Name, machine.Name, cmp.Or(localvolume.Recorded(machine), "unknown")).Set(1)
		}
	}
}
