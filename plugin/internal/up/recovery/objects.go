package recovery

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/encrypt"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// These functions change the objects that the recovery hands over.

// dropLostObjects removes the Machines that the recovered cluster does not have, the records of their operations, and each pause.
func dropLostObjects(b *files.Blueprint, hosts access.Hosts) {
	for _, machine := range b.Machines {
		if !slices.ContainsFunc(hosts, func(h *access.Host) bool { return h.StaysWorkerIn(b) && h.Report.Claim == machine.Spec.ProviderID }) {
			removeMachine(b, machine)
		}
	}
	for _, previous := range b.Hosts {
		removeSecretOf(b, previous)
	}
	b.Remove("Secret", clustersecret.RecordsSecretName(b.Cluster.Name))
	records := []string{controlplanev1.InPlaceUpdateAnnotation, controlplanev1.RemediationInProgressAnnotation, clusterv1.PausedAnnotation}
	if encrypt.IsUnfinished(b.ControlPlane) {
		records = append(records, controlplanev1.EncryptionStepAnnotation)
	}
	for _, record := range records {
		unstructured.RemoveNestedField(b.ControlPlaneFields(), "metadata", "annotations", record)
	}
	unstructured.RemoveNestedField(b.ControlPlaneFields(), "spec", "restore")
	unstructured.RemoveNestedField(b.Find(clusterv1.ClusterKind, b.Cluster.Name).Object, "spec", "paused")
}

func removeMachine(b *files.Blueprint, machine *clusterv1.Machine) {
	b.Remove("Machine", machine.Name)
	b.Remove(infrav1.MachineKind, machine.Spec.InfrastructureRef.Name)
	b.Remove(bootstrapv1.KThreesConfigKind, machine.Spec.Bootstrap.ConfigRef.Name)
	b.Remove("Secret", machine.Spec.Bootstrap.ConfigRef.Name)
}

func removeSecretOf(b *files.Blueprint, host *infrav1.KThreesSSHHost) {
	if host.Spec.SecretName != b.KeySecretName() {
		b.Remove("Secret", host.Spec.SecretName)
	}
}

// dropHosts removes hosts from the backup of an attempt, with their workers. The first server stays, because it has the cluster's data.
func dropHosts(b *files.Blueprint, names []string, servers int) (err error) {
	var workers int
	for _, host := range b.Hosts {
		if !slices.Contains(names, host.Name) || host.Name == b.FirstMachine().Spec.Host {
			continue
		}
		b.Remove(infrav1.HostKind, host.Name)
		removeSecretOf(b, host)
		for _, machine := range b.Machines {
			if onHost := b.MachineWith(machine.Spec.ProviderID); onHost != nil && onHost.Spec.Host == host.Name {
				removeMachine(b, machine)
			}
		}
		switch host.Spec.Pool {
		case b.ServerPool():
			err = errors.Join(err, setReplicas(b.ControlPlaneFields(), servers))
		case b.WorkerPool:
			workers++
		}
	}
	if workers > 0 && b.Workers != nil {
		remaining := max(0, int(ptr.Deref(b.Workers.Spec.Replicas, 0))-workers)
		err = errors.Join(err, setReplicas(b.Find("MachineDeployment", b.Workers.Name).Object, remaining))
	}
	return errors.Join(err, b.Reload())
}

func setReplicas(object map[string]any, replicas int) error {
	return unstructured.SetNestedField(object, int64(replicas), "spec", "replicas")
}

// releaseClaims records that the hosts may be erased while they have their current claims, except for their volumes. A reinstalled host
// gets a new claim for its data.
func releaseClaims(b *files.Blueprint, hosts []*access.Host) (err error) {
	for _, h := range hosts {
		object := files.Named(b.Hosts, h.Name)
		_, machine, _ := strings.Cut(h.Report.Owner, "/")
		id := cmp.Or(h.Report.Claim, claim.IDFor(&infrav1.KThreesSSHMachine{UID: uuid.NewUUID()}, h.Name))
		claim.Claim{ID: id, Machine: machine}.ReleaseWith(claim.KeepVolumes, b.Cluster.Name, time.Now()).SetOn(object)
		err = errors.Join(err, b.Put(object))
	}
	return errors.Join(err, b.Reload())
}

// keepReleasedVolumes changes the releases in an attempt of an earlier release, which would erase the volumes.
func keepReleasedVolumes(b *files.Blueprint) (err error) {
	for _, object := range b.Hosts {
		if recorded := claim.Of(object); recorded.Phase == claim.Released && recorded.Volumes == "" {
			recorded.ReleaseWith(claim.KeepVolumes, b.Cluster.Name, recorded.ReleasedAt.Time).SetOn(object)
			err = errors.Join(err, b.Put(object))
		}
	}
	return errors.Join(err, b.Reload())
}
