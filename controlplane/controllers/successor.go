package controllers

import (
	"cmp"
	"context"
	"slices"
	"time"

	"sigs.k8s.io/cluster-api/util/collections"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/internal/token/tokenprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// Before a rollout deletes a working server, the checks in this file verify that its successor can be created. A restore uses some of
// them too. They do not apply to a Machine that the user has deleted. A check of the size or of the hosts passes if it cannot be made.

// mayCreateSuccessor lists the checks for a server that joins the cluster after its predecessor was deleted. [plan.hostAvailable]
// follows them.
var mayCreateSuccessor = []check{
	tokenAvailable, tokenOpensDatastore, certificatesAvailable, endpointInCertificates, templateExists, specValid, upgradePathSafe,
	bootstrapDataRenders, joiningDataFits,
}

// tokenOpensDatastore fails after "k3s token rotate" on a server. The running servers then still accept the previous token, but no
// server can start with it.
func tokenOpensDatastore(s *scope) *refusal.Error {
	changesToken := s.rotation.record.Active() || s.record.Restores()
	if s.credentials.Token == nil || changesToken || !s.probes.LacksToken(s.credentials.Token.Server) {
		return nil
	}
	return tokenprobe.DatastoreDrift(token.SecretName(s.Cluster.Name))
}

// rendering is the result of rendering bootstrap data from the spec and its Secrets. It is zero unless a server may be replaced.
type rendering struct {
	// problem is what the user must correct, and err is a failure to read a Secret.
	problem, err error
}

// readRendering renders the data of a successor if a rollout or a remediation is due.
func (r *Reconciler) readRendering(ctx context.Context, s *scope) {
	if len(s.toReplace()) > 0 || len(s.Unhealthy()) > 0 {
		s.rendering.problem, s.rendering.err = r.render(ctx, s)
	}
}

// render reads the user's Secrets from the API server, because the cache holds only labeled Secrets.
func (r *Reconciler) render(ctx context.Context, s *scope) (problem, err error) {
	spec := &s.ControlPlane.Spec
	return rendered.CheckWithSecrets(ctx, r.APIReader, s.ControlPlane.Namespace, &spec.KThreesConfigSpec, spec.Version)
}

// bootstrapDataRenders fails if a new server would get no bootstrap data, such as for a Secret that a move has left behind.
func bootstrapDataRenders(s *scope) *refusal.Error {
	switch {
	case s.rendering.problem != nil:
		return refusal.New(renderingReason, "Cannot render bootstrap data from spec.kthreesConfigSpec: %v", s.rendering.problem)
	case s.rendering.err != nil:
		return refusal.New(renderingReason, "Failed to read the Secrets of spec.kthreesConfigSpec: %s", text.APIError(s.rendering.err))
	}
	return nil
}

// dataSize says why the bootstrap data of a joining or a restored server is too large for its cloud. Each field is empty if it fits.
type dataSize struct {
	joining, restored string

	// The result is valid for this spec and this version of the infrastructure template, until the Secrets are read again.
	generation      int64
	templateVersion string
	expires         time.Time
}

// readDataSize checks the size of the bootstrap data. It reuses a recent result, because the check renders the data twice.
func (r *Reconciler) readDataSize(ctx context.Context, s *scope) {
	if s.Template == nil {
		return
	}
	last := &s.memory.dataSize
	sameInputs := last.generation == s.ControlPlane.Generation && last.templateVersion == s.Template.GetResourceVersion()
	if !sameInputs || !s.now.Before(last.expires) {
		spec := &s.ControlPlane.Spec
		*last = dataSize{generation: s.ControlPlane.Generation, templateVersion: s.Template.GetResourceVersion(), expires: s.now.Add(token.CheckInterval)}
		ca := speccheck.ServerCAOf(s.Cluster.Name, s.credentials.Certificates)
		last.joining, last.restored = rendered.CheckSize(
			ctx, &spec.KThreesConfigSpec, spec.Version, k3s.EndpointOf(s.Cluster), ca.Bundle, s.Template, r.Client, r.APIReader,
		)
	}
	s.dataSize = *last
}

// warnings returns the problem for the SpecValid condition, if any.
func (d dataSize) warnings() []string {
	if problem := cmp.Or(d.joining, d.restored); problem != "" {
		return []string{problem}
	}
	return nil
}

func joiningDataFits(s *scope) *refusal.Error { return dataFits(s.dataSize.joining) }

func restoredDataFits(s *scope) *refusal.Error { return dataFits(s.dataSize.restored) }

func dataFits(problem string) *refusal.Error {
	if problem == "" {
		return nil
	}
	return refusal.New(dataTooLargeReason, "%s", problem)
}

// hostAvailable returns an error unless the successor of the given Machines can get an existing host, which is one of theirs or a
// free one. It may add a request for a login to the plan, so call it after the other checks have passed.
func (p *plan) hostAvailable(s *scope, replaced collections.Machines) *refusal.Error {
	verdict := s.hosts.ForSuccessor(s.hostsOf(replaced))
	p.requestLogins(verdict)
	return verdict.Err
}

// readHosts reads the existing hosts if a check may need them. It bypasses the cache, so that a reconcile sees its predecessor's
// requests, and other clusters need no watch.
func (r *Reconciler) readHosts(ctx context.Context, s *scope) {
	if s.requestedRestore() == nil && !restore.InTrial(s.record) && !s.deletesBeforeCreating() {
		return
	}
	var err error
	if s.hosts, err = hostpool.Read(ctx, r.APIReader, s.Template, s.now); err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to read the existing hosts. Continuing without checking them", "cause", err.Error())
	}
	if s.hosts == nil {
		return
	}
	s.hosts.Cluster = s.Cluster.Name
	if spec := &s.ControlPlane.Spec; s.ControlPlane.Status.Version != "" {
		s.hosts.NeedsCgroupV2 = k3srelease.BeginsToNeedCgroupV2(s.ControlPlane.Status.Version, spec.Version, &spec.KThreesConfigSpec)
	}
}

// deletesBeforeCreating reports whether a rollout has no room for an additional server.
func (s *scope) deletesBeforeCreating() bool { return s.MaxSurge() <= 0 && len(s.toReplace()) > 0 }

// hostsOf returns the names of the existing hosts that the given Machines have.
func (s *scope) hostsOf(servers collections.Machines) (hosts []string) {
	for _, name := range machines.Names(servers) {
		if host, _ := hostpool.HostOf(s.InfraMachines[name]); host != "" {
			hosts = append(hosts, host)
		}
	}
	return hosts
}

// requestLogins plans the logins that a check of existing hosts needs, and requeues the plan unless the check has passed.
func (p *plan) requestLogins(verdict hostpool.Verdict) {
	for _, host := range verdict.Logins {
		if !slices.Contains(p.logins, host) {
			p.logins = append(p.logins, host)
		}
	}
	switch {
	case verdict.Err == nil:
	case verdict.Err.Waiting:
		p.requeue(loginPoll)
	default:
		p.requeue(slowPoll)
	}
}

// loginPoll is the interval for reading the result of a login, because the hosts are not watched.
const loginPoll = time.Second
