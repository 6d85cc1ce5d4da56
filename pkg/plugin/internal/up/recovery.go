package up

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// A recovery turns the cluster's backup into an unfinished one, whose first server restores the snapshot. The user's consent to erase a
// host is recorded there as the release of its claim. Only the first host is erased before the snapshot has proven to work. The other
// previous servers are stopped, and the recovered provider cleans them.

// checkRecovered handles --snapshot while the cluster responds. It returns nil only if the cluster was recovered from that snapshot.
func (r *run) checkRecovered(endpoint k3s.Endpoint) error {
	var last initialization.Restore
	if record := r.blueprint.record; record != nil && record.Restore != nil {
		last = *record.Restore
	}
	if last.Result == initialization.RestoreCompleted && last.Snapshot == r.source.onHost {
		r.progress.say(r.name, "The cluster was already recovered from this snapshot")
		return nil
	}
	return fmt.Errorf("nothing was changed, because a server responds at %s, and may have newer data than the snapshot. If etcd has lost its quorum, see "+
		"https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md#recover-from-quorum-loss. To discard that data, first stop K3s on all servers", endpoint)
}

func (r *run) planRecovery(ctx context.Context) error {
	b := r.blueprint
	if b.record == nil || k3s.UsesDatastore(b.serverSpec()) {
		return fmt.Errorf("%s is not the backup of a cluster that has run with embedded etcd", b.file)
	}
	if err := r.source.check(ctx, b); err != nil {
		return err
	}
	erased := slices.DeleteFunc(slices.Clone(r.hosts), func(h *host) bool { return h.report.Claim == "" || r.keepsWorker(h) })
	if len(erased) > 0 && !r.eraseHosts {
		return fmt.Errorf("these hosts have data of the cluster that may be newer than the snapshot, including their volumes: %s. Save what you need, as "+
			"https://github.com/capk3s/capk3s/blob/main/docs/restore.md#save-a-servers-data describes, and add --erase-hosts", namesOf(erased))
	}
	first := firstServer{snapshot: r.source.onHost, previous: r.omittedHosts()}
	record := &initialization.Record{FirstTime: b.record.FirstTime, Network: b.record.Network, Certificates: b.record.Certificates}
	preferred := r.hostForRestore()
	r.dropLostObjects()
	if err := errors.Join(r.assignHosts(), r.releaseClaims(erased), b.addSSHSecrets(r.hosts)); err != nil {
		return err
	}
	first.host = r.firstHost(preferred).name
	return b.addFirstServer(ctx, first, record)
}

// hostForRestore returns the server that loses the least data if the snapshot does not work. The host of an earlier attempt comes
// first, because only its cleanup ends a bootstrap that may still restore the earlier snapshot.
func (r *run) hostForRestore() *host {
	if r.blueprint.snapshot() != "" {
		if _, attempted := r.first(); attempted != nil && attempted.server {
			return attempted
		}
	}
	unused := slices.IndexFunc(r.hosts, func(h *host) bool { return h.server && h.report.Claim == "" })
	return r.hosts[max(0, unused)]
}

func namesOf(hosts []*host) string {
	names := make([]string, len(hosts))
	for i, h := range hosts {
		names[i] = h.name
	}
	return strings.Join(names, ", ")
}

// keepsWorker reports whether a host stays a worker with its Machine from the backup, and so keeps its volumes.
func (r *run) keepsWorker(h *host) bool {
	machine := r.blueprint.machineWith(h.report.Claim)
	if machine == nil || h.server || machine.Spec.Host != h.name {
		return false
	}
	_, wasServer := machine.Labels[clusterv1.MachineControlPlaneLabel]
	return !wasServer
}

// omittedHosts warns about the backup's hosts that are not on the command line, and returns the addresses of those that were servers.
func (r *run) omittedHosts() (servers []netip.Addr) {
	b := r.blueprint
	for _, previous := range b.hosts {
		if slices.ContainsFunc(r.hosts, func(h *host) bool { return h.spec.Address == previous.Spec.Address }) {
			continue
		}
		fmt.Fprintf(r.progress, "Warning: host %s leaves the cluster, but may still have its keys. It must not start K3s again: keep it off the network "+
			"until it is reinstalled or cleaned.\n", previous.Name)
		if address, err := netip.ParseAddrPort(previous.Spec.Address); err == nil && previous.Spec.Pool == b.serverPool() {
			servers = append(servers, address.Addr())
		}
	}
	return servers
}

// dropLostObjects removes the Machines that the recovered cluster does not have, and the records of their operations.
func (r *run) dropLostObjects() {
	b := r.blueprint
	for _, machine := range b.machines {
		kept := slices.ContainsFunc(r.hosts, func(h *host) bool { return r.keepsWorker(h) && h.report.Claim == machine.Spec.ProviderID })
		if !kept {
			b.remove("Machine", machine.Name)
			b.remove(infrav1.MachineKind, machine.Spec.InfrastructureRef.Name)
			b.remove(bootstrapv1.KThreesConfigKind, machine.Spec.Bootstrap.ConfigRef.Name)
			b.remove("Secret", machine.Spec.Bootstrap.ConfigRef.Name)
		}
	}
	for _, previous := range b.hosts {
		if secret := named(b.secrets, previous.Spec.SecretName); secret != nil && secret.Name != b.keySecretName() {
			b.remove("Secret", secret.Name)
		}
	}
	b.remove("Secret", clustersecret.RecordsSecretName(r.name))
	for _, record := range []string{controlplanev1.InPlaceUpdateAnnotation, controlplanev1.RemediationInProgressAnnotation} {
		unstructured.RemoveNestedField(b.find("KThreesControlPlane", b.controlPlane.Name).Object, "metadata", "annotations", record)
	}
	unstructured.RemoveNestedField(b.find("KThreesControlPlane", b.controlPlane.Name).Object, "spec", "restore")
	unstructured.RemoveNestedField(b.find(clusterv1.ClusterKind, r.name).Object, "spec", "paused")
}

// releaseClaims records that the hosts may be erased while they have their current claims.
func (r *run) releaseClaims(hosts []*host) (err error) {
	b := r.blueprint
	for _, h := range hosts {
		object := named(b.hosts, h.name)
		_, machine, _ := strings.Cut(h.report.Owner, "/")
		claim.Claim{ID: h.report.Claim, Machine: machine}.Release(time.Now()).SetOn(object)
		err = errors.Join(err, b.put(object))
	}
	return err
}

// isReleased reports whether an unfinished recovery may erase the host's current claim.
func (r *run) isReleased(h *host) bool {
	object := named(r.blueprint.hosts, h.name)
	if object == nil || r.blueprint.snapshot() == "" {
		return false
	}
	recorded := claim.Of(object)
	return recorded.Phase == claim.Released && recorded.ID == h.report.Claim
}

// clearTheWay stops all that remains of the previous cluster, and leaves the first host unused, with the snapshot.
func (r *run) clearTheWay(ctx context.Context, first *host) error {
	if r.source.file != "" {
		announce := func() { r.progress.say(first.name, "Copying the snapshot") }
		if err := first.copyFile(ctx, r.source.file, r.source.onHost, announce); err != nil {
			return fmt.Errorf("host %s: %w", first.name, err)
		}
	}
	err := onEach(r.hosts, func(h *host) (err error) {
		switch {
		case r.isReleased(h):
			r.progress.say(h.name, "Stopping K3s and all Pods")
			_, err = h.call(ctx, "stop_k3s", h.report.Claim, "*")
		case r.keepsWorker(h):
			// Its providers would connect to the restored API, and act on the snapshot's objects.
			r.progress.say(h.name, "Stopping K3s and the providers. Other Pods keep running")
			_, err = h.call(ctx, "stop_k3s", h.report.Claim, "capi-*")
		}
		return err
	})
	if err != nil || !r.isReleased(first) {
		return err
	}
	return onEach([]*host{first}, func(h *host) error {
		r.progress.say(h.name, "Erasing the previous server")
		return h.erase(ctx, h.report.Claim)
	})
}

// reportFailedRestore tells the user about a failed attempt, which the bootstrap would repeat silently for 15 minutes.
func (r *run) reportFailedRestore(ctx context.Context, h *host) {
	if r.blueprint.snapshot() == "" {
		return
	}
	// The caller's next poll reports a lost connection.
	if reported, _ := h.call(ctx, "check_restore"); reported["failed"] != nil {
		r.progress.say(h.name, "The restore failed, and the host keeps trying. Its /run/k3s-restore.log has the cause. To use a different snapshot, "+
			"interrupt the command, and run it again")
	}
}
