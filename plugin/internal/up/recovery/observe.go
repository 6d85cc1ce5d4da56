package recovery

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
)

// observedHost is a login, and the result of its last observation.
type observedHost struct {
	*access.Host
	leaves bool

	seen hostops.Observation
	// failure is nil while the host is reachable. A command does not try such a host again.
	failure error
}

// earlierRecovery is the [Host.StoppedBy] of a server that a recovery of v0.10.0 has replaced.
const earlierRecovery = "v0.10.0"

// Observe reads the files, the hosts and the endpoint, and gives each host the name under which the cluster knows its claim. b is the
// backup to work with, and newest the directory's newest one, or nil. It changes no host and no file.
func (r *Recovery) Observe(ctx context.Context, b, newest *files.Blueprint, hosts access.Hosts) (err error) {
	if newest != nil && !newest.IsSameCluster(b) {
		newest = nil
	}
	r.Close()
	r.blueprint = b
	r.state = State{Cancels: r.Cancels, Waits: r.Snapshot != ""}
	if r.history, err = r.readHistory(ctx, newest); err != nil {
		return err
	}
	if err := r.history.addTo(&r.state); err != nil {
		return err
	}
	r.hosts = nil
	for _, h := range hosts {
		r.hosts = append(r.hosts, &observedHost{Host: h})
	}
	r.inspect(ctx, r.hosts)
	if err := r.identify(); err != nil {
		return preflight.Unchanged(err)
	}
	leaving := r.leavingHosts()
	r.inspect(ctx, leaving)
	r.hosts = append(r.hosts, slices.DeleteFunc(leaving, r.isForeign)...)
	r.updateState()
	r.UseHosts(hosts)
	r.observeCluster(ctx)
	return ctx.Err()
}

// continues reports whether the blueprint is that of the newest attempt.
func (r *Recovery) continues() bool {
	return len(r.history.attempts) > 0 && r.history.attempts[0] == r.blueprint
}

// inspect observes hosts for the first time.
func (r *Recovery) inspect(ctx context.Context, hosts []*observedHost) {
	access.ErrorsOnEach(hosts, func(h *observedHost) error {
		if h.failure = h.Inspect(ctx); h.failure == nil {
			r.look(ctx, h)
		}
		return nil
	})
}

func (r *Recovery) look(ctx context.Context, h *observedHost) {
	seen, err := h.Shell().Observe(ctx, files.RecoveryDropIn, r.blueprint.ConfigOf(h.Server).DataDir())
	if h.failure = err; err == nil {
		h.seen = seen
		h.Description = seen.Description
		h.Report.Claim = seen.Claim
		h.Report.Bootstrapped = seen.Bootstrapped
	}
}

// refresh observes the hosts again, and reports whether one has gone. Once the providers clean and claim the hosts, it observes only the
// named ones. silent is a host that is known to be gone, or empty.
func (r *Recovery) refresh(ctx context.Context, names []string, silent string) (hasLostHost bool) {
	isAway := func(h Host) bool { return h.isAway() }
	before := r.state.hostsWhere(isAway)
	access.ErrorsOnEach(r.hosts, func(h *observedHost) error {
		if h.Name == silent {
			h.failure = silenceError(silent)
			h.Disconnect()
		}
		if h.failure == nil && (!r.state.isManaged() || slices.Contains(names, h.Name)) {
			r.look(ctx, h)
		}
		return nil
	})
	r.updateState()
	return slices.ContainsFunc(r.state.hostsWhere(isAway), func(name string) bool { return !slices.Contains(before, name) })
}

func (r *Recovery) updateState() {
	r.state.Hosts = nil
	for _, h := range r.hosts {
		r.state.Hosts = append(r.state.Hosts, r.stateOf(h))
	}
}

func (r *Recovery) stateOf(h *observedHost) Host {
	host := Host{Name: h.Name, Server: h.Server, Leaves: h.leaves}
	switch {
	case h.failure != nil:
		host.Unreachable = h.failure.Error()
		return host
	case r.Cancels && r.isForeign(h):
		host.Unreachable = "it now belongs to a different cluster"
		return host
	}
	seen := h.seen
	host.MissingDisk = seen.MissingDisk
	host.Claim = seen.Claim
	host.IsOwn = slices.ContainsFunc(r.backups(), h.BelongsTo)
	host.HasUnclaimedData = slices.ContainsFunc(r.backups(), h.HasUnclaimedDataOf)
	host.IsAdopted = seen.IsAdopted
	host.Bootstrapped = seen.Bootstrapped
	host.HasDatabase = seen.HasDatabase
	host.HasVolumes = seen.HasVolumes
	host.KeepsVolumes = seen.KeepsVolumes
	host.StoppedBy = seen.StoppedBy
	host.Attempts = seen.Attempts
	host.Previous = Previous{
		Exists: seen.HasPrevious, Claim: seen.PreviousClaim, IsSetAside: seen.IsSetAside, IsReturning: seen.IsReturning,
		IsMissing: seen.LacksPrevious, HasVolumes: seen.HidesVolumes,
	}
	if r.continues() {
		host.Recorded = releasedOn(r.blueprint, h.Name)
	}
	// v0.10.0 gave servers up before its point of no return, so its record counts only if a later backup has the release.
	wasReplaced := slices.ContainsFunc(r.history.all(), func(b *files.Blueprint) bool { return b != r.blueprint && releasedOn(b, h.Name) == seen.Claim })
	if host.StoppedBy == "" && seen.Claim != "" && seen.GivenUp == seen.Claim && wasReplaced {
		host.StoppedBy = earlierRecovery
	}
	return host
}

// releasedOn returns the claim that a backup has released on a host, or "".
func releasedOn(b *files.Blueprint, host string) string {
	if object := files.Named(b.Hosts, host); object != nil && claim.Of(object).Phase == claim.Released {
		return claim.Of(object).ID
	}
	return ""
}

// backups returns the blueprint, and then the history.
func (r *Recovery) backups() []*files.Blueprint {
	return append([]*files.Blueprint{r.blueprint}, r.history.all()...)
}

func (r *Recovery) isForeign(h *observedHost) bool {
	assigned, own := h.Membership.ClusterID, r.blueprint.ID()
	return assigned != "" && own != "" && assigned != own
}

func (r *Recovery) identify() error {
	var typed []Identity
	for _, h := range r.hosts {
		typed = append(typed, Identity{Name: h.Name, Address: h.Spec.Address, Claims: []string{h.seen.Claim}})
	}
	names, err := Identify(typed, identitiesIn(r.backups()...))
	for i, name := range names {
		if h := r.hosts[i]; name != h.Name {
			r.Progress.Say(h.Name, "The cluster knows this host as %s, and keeps that name", name)
			h.Name = name
		}
	}
	return err
}

// leavingHosts returns the hosts of all backups that the command does not use. A recovery needs only the servers, and none after its
// point of no return.
func (r *Recovery) leavingHosts() (leaving []*observedHost) {
	if !r.Cancels && r.continues() && r.state.attempt().Phase == Committed {
		return nil
	}
	for _, b := range r.backups() {
		for _, object := range b.OwnHosts() {
			isKnown := slices.ContainsFunc(slices.Concat(r.hosts, leaving), func(h *observedHost) bool {
				return h.Name == object.Name || h.Spec.Address == object.Spec.Address
			})
			if isKnown || (!r.Cancels && object.Spec.Pool != b.ServerPool()) {
				continue
			}
			// A host that cannot be verified counts as lost, like the others that the user omits.
			if h, err := r.Access.HostOf(b, object); err == nil {
				h.Signers = files.Distinct(slices.Concat(h.Signers, cmp.Or(r.newest(), b).ClusterKeys())...)
				leaving = append(leaving, &observedHost{Host: h, leaves: true})
			}
		}
	}
	return leaving
}

// observeCluster diagnoses a silent endpoint only while the previous servers may be the cluster.
func (r *Recovery) observeCluster(ctx context.Context) {
	c := &r.state.Cluster
	c.Responds = r.Responds(ctx)
	if !r.continues() {
		r.diagnose(ctx)
		return
	}
	if c.Responds && files.Exists(r.Files.KubeconfigFile()) {
		var err error
		if r.client, err = r.Connect(ctx); err == nil {
			live, err := livecluster.Read(ctx, r.client, r.Name)
			c.IsHandedOver = err == nil && live.IsRecorded() && live.ComesFrom(r.blueprint)
			c.Responds = err == nil || r.responds(ctx)
		}
	}
	hasStarted := r.state.firstHost().Claim == r.state.attempt().First
	if r.state.Waits && !hasStarted && !r.state.IsCommitted() {
		r.diagnose(ctx)
	}
}

// responds also requires etcd's quorum of a committed cluster, because a server without it still responds at the endpoint.
func (r *Recovery) responds(ctx context.Context) bool {
	if !r.Responds(ctx) {
		return false
	}
	if r.client == nil || !r.state.IsCommitted() {
		return true
	}
	err := r.client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	return err == nil || apierrors.IsUnauthorized(err) || apierrors.IsForbidden(err)
}

func (r *Recovery) diagnose(ctx context.Context) {
	if c := &r.state.Cluster; !c.Responds && len(r.state.awayMembers()) == 0 {
		found := r.Diagnose(ctx)
		c.Works = found.Fault.HasWorkingServer()
		c.MayWork = found.Fault.MayBeRepaired()
		c.Diagnosis = found.Advice
	}
}

// Present returns the command's hosts that are not away.
func (r *Recovery) Present() access.Hosts { return r.hostsNamed(r.state.hostsWhere(Host.isPresent)) }

func (r *Recovery) hostsNamed(names []string) (hosts []*access.Host) {
	for _, h := range r.hosts {
		if slices.Contains(names, h.Name) {
			hosts = append(hosts, h.Host)
		}
	}
	return hosts
}
