package recovery

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/members"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
)

// A recovery turns the cluster's backup into an unfinished one, whose first server restores the snapshot. The user's consent to erase a
// host is recorded there as the release of its claim.

// CheckHostsArePresent returns an error if a host of a new attempt is away.
func (r *Recovery) CheckHostsArePresent() error {
	if len(r.state.awayMembers()) == 0 {
		return nil
	}
	_, refusal := Begin(r.state, Request{})
	return preflight.Unchanged(r.explain(refusal))
}

// Plan changes the observed backup into that of a new attempt. The caller writes it, and then calls [Recovery.Begin].
func (r *Recovery) Plan(ctx context.Context, source providers.Source) error {
	b, hosts := r.blueprint, r.Present()
	if b.Record == nil || k3s.UsesDatastore(b.ServerSpec()) || len(hosts.Servers()) == 0 {
		return fmt.Errorf("%s is not the backup of a cluster that has run with embedded etcd on existing hosts", b.File)
	}
	request := Request{Workers: b.WorkerClaims(), EraseHosts: r.EraseHosts}
	if !r.NamesHosts {
		request.Replicas = int(ptr.Deref(b.ControlPlane.Spec.Replicas, 1))
	}
	for _, h := range hosts.Servers() {
		object, err := h.ObjectIn(b, files.Named(b.Hosts, h.Name))
		if err == nil && existinghosts.HasAddress(object, b.Cluster.Spec.ControlPlaneEndpoint.Host) {
			request.EndpointHost = h.Name
		}
	}
	decision, refusal := Begin(r.state, request)
	if refusal != nil {
		return r.explain(refusal)
	}
	if err := r.apply(ctx, decision, source); err != nil {
		return preflight.Unchanged(err)
	}
	if len(decision.Replaced) > 0 {
		r.Progress.Say(r.Name, "These hosts get new Machines: %s. %s", strings.Join(decision.Replaced, ", "), erasedData)
	}
	return nil
}

// Begin makes the blueprint, which now has its file, the newest attempt.
func (r *Recovery) Begin() error {
	r.history.attempts = slices.Insert(r.history.attempts, 0, r.blueprint)
	err := r.history.addTo(&r.state)
	r.updateState()
	return err
}

func (r *Recovery) apply(ctx context.Context, d Decision, providers providers.Source) error {
	b, hosts := r.blueprint, r.Present()
	source, err := files.Checksum(b.File)
	if err != nil {
		return err
	}
	if err := r.adoptKeys(ctx); err != nil {
		return err
	}
	if err := errors.Join(r.adoptVersion(), r.adoptEncryption(ctx)); err != nil {
		return err
	}
	first := files.FirstServer{Host: d.FirstHost, Snapshot: r.source.onHost, Previous: r.omittedHosts(), Source: source}
	record := &initialization.Record{FirstTime: b.Record.FirstTime, Network: b.Record.Network, Certificates: b.Record.Certificates}
	dropLostObjects(b, hosts)
	err = errors.Join(
		clusterspec.AssignHosts(b, hosts, r.NamesHosts),
		setReplicas(b.ControlPlaneFields(), d.Replicas),
		releaseClaims(b, r.hostsNamed(d.Replaced)),
		members.AddSSHSecrets(b, r.newest(), hosts),
	)
	if err != nil {
		return err
	}
	h := hosts.Find(d.FirstHost)
	lacksProviders := r.source.content != nil && !r.source.content.HasProviders
	if err := providers.CheckToolsForRecovery(ctx, h, lacksProviders); err != nil {
		return err
	}
	if err := r.checkRestoreOn(ctx, h); err != nil {
		return fmt.Errorf("host %s cannot restore the snapshot: %w", h.Name, err)
	}
	return b.AddFirstServer(ctx, first, record)
}

// newest returns the cluster's newest backup, or nil.
func (r *Recovery) newest() *files.Blueprint {
	if all := r.history.all(); len(all) > 0 {
		return all[0]
	}
	return nil
}

// checkRestoreOn runs the checks that only the first host needs. No space becomes free there, because its previous data stays.
func (r *Recovery) checkRestoreOn(ctx context.Context, h *access.Host) error {
	if !h.HasSystemd {
		return errors.New("it has no systemd")
	}
	// The host needs room for K3s, its first images, the snapshot, and the database with the copy from which etcd builds it.
	kibibytes := 1<<20 + 3*r.source.size>>10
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

// omittedHosts warns about the hosts that the recovered cluster lacks, and returns the addresses of those that were servers. The newest
// backup can have more hosts than the snapshot's.
func (r *Recovery) omittedHosts() (servers []netip.Addr) {
	b := r.blueprint
	known := b.Hosts
	if r.newest() != nil {
		known = slices.Concat(known, r.newest().Hosts)
	}
	seen := map[string]bool{}
	for _, h := range r.Present() {
		seen[h.Spec.Address] = true
	}
	for _, previous := range known {
		if seen[previous.Spec.Address] {
			continue
		}
		seen[previous.Spec.Address] = true
		if !r.namesAtNewAddress(previous) {
			r.Progress.Warn("host %s leaves the cluster, but may still have its keys. It must not start K3s again: keep it off the network "+
				"until it is reinstalled or cleaned.", previous.Name)
		}
		if address, err := netip.ParseAddrPort(previous.Spec.Address); err == nil && previous.Spec.Pool == b.ServerPool() {
			servers = append(servers, address.Addr())
		}
	}
	return servers
}

// namesAtNewAddress reports whether the command line has a backup's host, with the same name and host key.
func (r *Recovery) namesAtNewAddress(previous *infrav1.KThreesSSHHost) bool {
	h := r.Present().Find(previous.Name)
	for _, b := range []*files.Blueprint{r.blueprint, r.newest()} {
		if h != nil && b != nil && slices.Contains(b.Hosts, previous) {
			return files.SharesHostKey(string(h.Trust.File()), string(b.Data(previous.Spec.SecretName, infrav1.KnownHostsKey)))
		}
	}
	return false
}
