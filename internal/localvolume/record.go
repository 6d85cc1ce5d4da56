package localvolume

import (
	"slices"
	"strings"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// beforeReplacement ends a record of volumes that the cluster's current data may lack, although they are on the disk.
const beforeReplacement = " (recorded before the cluster's data was replaced)"

// Recorded returns the claims that a Machine had when they were last listed, or "".
func Recorded(machine *clusterv1.Machine) string {
	return machine.Annotations[controlplanev1.LocalVolumesAnnotation]
}

// UpdateRecord returns a Machine's record after a list that has shown the given claims on its Node. dataReplaced is true during a
// restore, and while the endpoint serves a different cluster. A record from before that stays until a list has its claims again.
func UpdateRecord(record, listed string, dataReplaced bool) string {
	previous, predatesData := strings.CutSuffix(record, beforeReplacement)
	names := strings.Split(listed, ", ")
	missing := slices.ContainsFunc(strings.Split(previous, ", "), func(name string) bool { return !slices.Contains(names, name) })
	switch {
	case record == "":
		return listed
	case dataReplaced, predatesData && missing:
		return previous + beforeReplacement
	}
	return listed
}

// claimsOf returns the claims that the deletion of a Machine would lose, given those that are listed now.
func claimsOf(machine *clusterv1.Machine, listed string) string {
	switch record := Recorded(machine); {
	case listed == "":
		return record
	case UpdateRecord(record, listed, false) != listed:
		return listed + ", and " + record
	}
	return listed
}

// sameOutage is how much later than the operator Cluster API may notice an outage.
const sameOutage = 2 * time.Minute

// ConfirmsRecords reports whether a server's status confirms that the records of all Machines were current when the present outage
// began. A move or a restore of the management cluster drops that status.
func ConfirmsRecords(cluster *clusterv1.Cluster, machine *clusterv1.Machine) bool {
	confirmed := conditions.GetLastTransitionTime(machine, controlplanev1.MachineLocalVolumesRecordedCondition)
	if confirmed == nil {
		return false
	}
	// The cluster may have recovered and failed again while the operator was not running.
	connectionChanged := conditions.GetLastTransitionTime(cluster, clusterv1.ClusterRemoteConnectionProbeCondition)
	return connectionChanged == nil || connectionChanged.Sub(confirmed.Time) < sameOutage
}
