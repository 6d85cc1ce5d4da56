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
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/encrypt"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/members"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
)

// A recovery turns the cluster's backup into an unfinished one, whose first server restores the snapshot. The user's consent to erase a
// host is recorded there as the release of its claim. Nothing is erased before the restored cluster works: the first host's data is set
// aside, and the other previous servers are only stopped, until the recovered provider cleans them.

func (r *run) planRecovery(ctx context.Context) error {
	b := r.blueprint
	if b.Record == nil || k3s.UsesDatastore(b.ServerSpec()) || len(r.hosts.Servers()) == 0 {
		return fmt.Errorf("%s is not the backup of a cluster that has run with embedded etcd on existing hosts", b.File)
	}
	erased := slices.DeleteFunc(slices.Clone(r.hosts), func(h *access.Host) bool { return h.Report.Claim == "" || h.StaysWorkerIn(b) })
	if err := r.checkPreviousCluster(ctx, erased); err != nil {
		return err
	}
	planner := recoveryPlanner{
		name: r.name, version: r.version, source: r.source, blueprint: b, newest: r.newest, hosts: r.hosts, namesHosts: r.namesHosts(),
		providers: r.providerSource(), progress: r.progress,
	}
	return preflight.Unchanged(planner.addRestoredServer(ctx, erased))
}

// checkPreviousCluster returns an error if the cluster still works, or if the user has not agreed to erase its hosts.
func (r *run) checkPreviousCluster(ctx context.Context, erased []*access.Host) error {
	if endpoint := k3s.EndpointOf(r.blueprint.Cluster); r.responds(ctx, endpoint) {
		return fmt.Errorf("nothing was changed, because a server responds at %s, and may have newer data than the snapshot. If etcd has lost its quorum, "+
			"see %s. To discard that data, first stop K3s on all servers", endpoint, preflight.QuorumRunbook)
	}
	found := r.diagnose(ctx)
	switch {
	case found.Fault.HasWorkingServer():
		return fmt.Errorf("nothing was changed, because the cluster needs no recovery. %s. To discard its data, first stop K3s on all servers", found.Advice)
	case len(erased) == 0 || r.eraseHosts:
		return nil
	}
	consent := fmt.Sprintf("These hosts have data of the cluster that may be newer than the snapshot, including their volumes: %s. To give it up, save what you "+
		"need, as https://github.com/capk3s/capk3s/blob/main/docs/restore.md#save-a-servers-data describes, and add --erase-hosts", access.NamesOf(erased))
	isRetry := r.newest != nil && r.newest.Snapshot() != ""
	if !isRetry && (found.Fault == preflight.StoppedK3s || found.Fault == preflight.LostQuorum) {
		return fmt.Errorf("nothing was changed, because the cluster may need no recovery. %s\n%s", found.Advice, consent)
	}
	return fmt.Errorf("nothing was changed. %s", consent)
}

// recoveryPlanner turns a backup into the unfinished backup of a recovery.
type recoveryPlanner struct {
	// version is the value of --version.
	name, version string
	source        snapshotSource
	// newest is the cluster's newest backup, or nil.
	blueprint, newest *files.Blueprint
	hosts             access.Hosts
	// namesHosts is false if the hosts come from the backup.
	namesHosts bool
	providers  providers.Source
	progress   *progress.Printer
}

// addRestoredServer changes the blueprint into the unfinished backup of the recovery.
func (p recoveryPlanner) addRestoredServer(ctx context.Context, erased []*access.Host) error {
	b := p.blueprint
	source, err := files.Checksum(b.File)
	if err != nil {
		return err
	}
	if err := errors.Join(p.adoptVersion(), p.adoptEncryption(ctx)); err != nil {
		return err
	}
	first := files.FirstServer{Snapshot: p.source.onHost, Previous: p.omittedHosts(), Source: source}
	record := &initialization.Record{FirstTime: b.Record.FirstTime, Network: b.Record.Network, Certificates: b.Record.Certificates}
	p.dropLostObjects()
	if err := errors.Join(clusterspec.AssignHosts(b, p.hosts, p.namesHosts), p.releaseClaims(erased), members.AddSSHSecrets(b, p.newest, p.hosts)); err != nil {
		return err
	}
	h := p.firstHost(p.hostForRestore())
	lacksProviders := p.source.content != nil && !p.source.content.HasProviders
	if err := p.providers.CheckToolsForRecovery(ctx, h, lacksProviders); err != nil {
		return err
	}
	if err := p.checkRestoreOn(ctx, h); err != nil {
		return fmt.Errorf("host %s cannot restore the snapshot: %w", h.Name, err)
	}
	first.Host = h.Name
	return b.AddFirstServer(ctx, first, record)
}

// checkRestoreOn runs the checks that only the first host needs. No space becomes free there, because its previous data stays.
func (p recoveryPlanner) checkRestoreOn(ctx context.Context, h *access.Host) error {
	if !h.HasSystemd {
		return errors.New("it has no systemd")
	}
	// The host needs room for K3s, its first images, the snapshot, and the database with the copy from which etcd builds it.
	kibibytes := 1<<20 + 3*p.source.size>>10
	found, err := h.Shell().CheckRestoreHost(ctx, kibibytes)
	switch {
	case err != nil:
		return err
	case len(found.MissingTools) > 0:
		return fmt.Errorf("it has no %s. Install it", found.MissingTools[0])
	case len(found.FullDirectories) > 0:
		return fmt.Errorf("the disk of %s has less than %d MiB free. Free that space, or add an unused server", found.FullDirectories[0], kibibytes>>10)
	}
	return nil
}

// hostForRestore prefers a server that has no data. The host of an earlier attempt comes first, because only its cleanup ends a
// bootstrap that may still restore the earlier snapshot.
func (p recoveryPlanner) hostForRestore() *access.Host {
	servers := p.hosts.Servers()
	for _, isPreferred := range []func(*access.Host) bool{
		func(h *access.Host) bool { return len(h.Attempts) > 0 },
		func(h *access.Host) bool { return h.Report.Claim == "" },
	} {
		if i := slices.IndexFunc(servers, isPreferred); i >= 0 {
			return servers[i]
		}
	}
	return servers[0]
}

// omittedHosts warns about the hosts that the recovered cluster lacks, and returns the addresses of those that were servers. The newest
// backup can have more hosts than the snapshot's.
func (p recoveryPlanner) omittedHosts() (servers []netip.Addr) {
	b := p.blueprint
	known := b.Hosts
	if p.newest != nil && p.newest.IsSameCluster(b) {
		known = slices.Concat(known, p.newest.Hosts)
	}
	seen := map[string]bool{}
	for _, h := range p.hosts {
		seen[h.Spec.Address] = true
	}
	for _, previous := range known {
		if seen[previous.Spec.Address] {
			continue
		}
		seen[previous.Spec.Address] = true
		if !p.namesAtNewAddress(previous) {
			p.progress.Warn("host %s leaves the cluster, but may still have its keys. It must not start K3s again: keep it off the network "+
				"until it is reinstalled or cleaned.", previous.Name)
		}
		if address, err := netip.ParseAddrPort(previous.Spec.Address); err == nil && previous.Spec.Pool == b.ServerPool() {
			servers = append(servers, address.Addr())
		}
	}
	return servers
}

// namesAtNewAddress reports whether the command line has a backup's host, with the same name and host key.
func (p recoveryPlanner) namesAtNewAddress(previous *infrav1.KThreesSSHHost) bool {
	h := p.hosts.Find(previous.Name)
	for _, b := range []*files.Blueprint{p.blueprint, p.newest} {
		if h != nil && b != nil && slices.Contains(b.Hosts, previous) {
			return files.SharesHostKey(string(h.Trust.File()), string(b.Data(previous.Spec.SecretName, infrav1.KnownHostsKey)))
		}
	}
	return false
}

// dropLostObjects removes the Machines that the recovered cluster does not have, and the records of their operations.
func (p recoveryPlanner) dropLostObjects() {
	b := p.blueprint
	for _, machine := range b.Machines {
		kept := slices.ContainsFunc(p.hosts, func(h *access.Host) bool { return h.StaysWorkerIn(b) && h.Report.Claim == machine.Spec.ProviderID })
		if !kept {
			b.Remove("Machine", machine.Name)
			b.Remove(infrav1.MachineKind, machine.Spec.InfrastructureRef.Name)
			b.Remove(bootstrapv1.KThreesConfigKind, machine.Spec.Bootstrap.ConfigRef.Name)
			b.Remove("Secret", machine.Spec.Bootstrap.ConfigRef.Name)
		}
	}
	for _, previous := range b.Hosts {
		if secret := files.Named(b.Secrets, previous.Spec.SecretName); secret != nil && secret.Name != b.KeySecretName() {
			b.Remove("Secret", secret.Name)
		}
	}
	b.Remove("Secret", clustersecret.RecordsSecretName(p.name))
	records := []string{controlplanev1.InPlaceUpdateAnnotation, controlplanev1.RemediationInProgressAnnotation}
	if encrypt.IsUnfinished(b.ControlPlane) {
		records = append(records, controlplanev1.EncryptionStepAnnotation, clusterv1.PausedAnnotation)
	}
	for _, record := range records {
		unstructured.RemoveNestedField(b.ControlPlaneFields(), "metadata", "annotations", record)
	}
	unstructured.RemoveNestedField(b.ControlPlaneFields(), "spec", "restore")
	unstructured.RemoveNestedField(b.Find(clusterv1.ClusterKind, p.name).Object, "spec", "paused")
}

// releaseClaims records that the hosts may be erased while they have their current claims.
func (p recoveryPlanner) releaseClaims(hosts []*access.Host) (err error) {
	b := p.blueprint
	for _, h := range hosts {
		object := files.Named(b.Hosts, h.Name)
		_, machine, _ := strings.Cut(h.Report.Owner, "/")
		claim.Claim{ID: h.Report.Claim, Machine: machine}.Release(time.Now()).SetOn(object)
		err = errors.Join(err, b.Put(object))
	}
	return err
}

// firstHost returns the server whose own address is the endpoint, which no other server could serve, or else the preferred one.
func (p recoveryPlanner) firstHost(preferred *access.Host) *access.Host {
	for _, h := range p.hosts {
		if h.Server && existinghosts.HasAddress(files.Named(p.blueprint.Hosts, h.Name), p.blueprint.Cluster.Spec.ControlPlaneEndpoint.Host) {
			return h
		}
	}
	return preferred
}
