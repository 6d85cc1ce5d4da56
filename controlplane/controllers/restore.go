package controllers

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// requestedRestore returns spec.restore if the request has not been processed yet, or nil.
func (s *scope) requestedRestore() *controlplanev1.RestoreSpec {
	return s.parsed.RequestedRestore(s.ControlPlane)
}

// planRestore adds the next step of a snapshot restore to an empty plan. It returns true if the restore blocks all other changes,
// such as scaling.
func planRestore(s *scope, p *plan) (exclusive bool) {
	if s.requestedRestore() == nil && restore.PhaseOf(s.record) == restore.Idle {
		return false
	}
	in := s.restoreInput()
	step := restore.Decide(in)
	for machine, hold := range in.Checks.VolumeHolds {
		if slices.Contains(step.Waits, hold) {
			_ = p.awaitConsent(machine, hold)
		}
	}
	p.record = step.Record
	p.endReinit = step.EndReinit
	p.discard = step.Discard
	p.deleteNodes = step.DeleteNodes
	p.waitFor(restoreSnapshot, step.Waits...)
	for _, verdict := range step.HostChecks {
		p.requestLogins(verdict)
	}
	if step.Create != nil {
		p.planCreate(s, restoreSnapshot, *step.Create)
	}
	if step.UploadCAs {
		p.planCAUpload(s, step.Record)
	}
	if step.Exclusive {
		p.requeue(fastPoll)
	}
	return step.Exclusive
}

// restoreState returns what this reconcile has read so far.
func (s *scope) restoreState() *restore.State {
	return &restore.State{Group: &s.Group, Facts: s.restore, Now: s.now, Record: s.record, Catalog: s.catalog(), Workload: &s.workload}
}

// restoreInput returns the input of [restore.Decide]. It validates the spec, which is too slow for every reconcile.
func (s *scope) restoreInput() *restore.Input {
	in := &restore.Input{
		State:            *s.restoreState(),
		Requested:        s.requestedRestore(),
		Checks:           restoreChecks(s),
		Etcd:             s.etcd(),
		UnreachableSince: s.unreachableSince,
		GracePeriod:      s.grace.restore,
		Joined:           s.Machines.Filter(s.hasJoined),
		DataDir:          s.serverConfig("").DataDir(),
		BootMessage:      notInitializedMessage(s),
		Certificates:     s.credentials.Certificates,
		FirstTime:        s.firstTime(),
		Network:          s.network(),
		Tolerated:        s.toleratedProblems(),
	}
	if s.onlyHeldServers() {
		in.Held = s.unreachableHeld()
	}
	return in
}

func restoreChecks(s *scope) restore.Checks {
	return restore.Checks{
		TokenExists:               tokenExists(s),
		TokenAvailable:            tokenAvailable(s),
		CertificatesAvailable:     certificatesAvailable(s),
		EndpointKnown:             endpointKnown(s),
		InfrastructureProvisioned: infrastructureProvisioned(s),
		TemplateExists:            templateExists(s),
		SpecAccepted:              specAccepted(s),
		NoRecentCreateFailure:     noRecentCreateFailure(s),
		TopologyVersionSettled:    topologyVersionSettled(s),
		SpecFitsServers:           specFitsServers(s),
		SnapshotFitsEncryption:    snapshotFitsEncryption(s),
		BootstrapDataFits:         restoredDataFits(s),
		VolumeHolds:               s.restoreHolds(),
		HostsReachable:            s.hosts.ForCleanup(s.hostsOf(s.Machines.Filter(s.etcd().NodeReady))),
		HostAvailable:             s.hosts.ForSuccessor(s.hostsOf(s.Machines)),
		APIReachable:              apiReachable(s),
		NoRecentUploadFailure:     noRecentUploadFailure(s),
	}
}

// readRestoreFacts probes the endpoint and validates the spec for a pending restore request.
func (r *Reconciler) readRestoreFacts(ctx context.Context, s *scope) {
	facts := &s.restore
	facts.EndpointResponds = workload.EndpointResponds(ctx, s.remote)
	facts.Connected = s.remote.Connected(ctx)
	if valid := conditions.Get(s.ControlPlane, controlplanev1.SpecValidCondition); valid == nil || valid.ObservedGeneration != s.ControlPlane.Generation {
		facts.VerifyErr = errors.New("the spec has not been validated yet")
		return
	}
	facts.SpecProblem, facts.VerifyErr = r.render(ctx, s)
}

// findRequestedSnapshot confirms that the snapshot is still in the bucket, if the restore would delete running servers.
func (r *Reconciler) findRequestedSnapshot(ctx context.Context, s *scope) {
	facts := &s.restore
	name := s.restoreState().SnapshotToFind()
	if name == "" {
		return
	}
	folders, err := snapshot.Folders(ctx, r.APIReader, s.ControlPlane)
	supervisor, supervisorErr := s.remote.Supervisor()
	facts.VerifyErr = cmp.Or(err, supervisorErr)
	for _, folder := range folders {
		if facts.VerifyErr == nil && !facts.Bucket.Found {
			facts.Bucket.TokenHash, facts.Bucket.Found, facts.VerifyErr = supervisor.FindSnapshot(ctx, folder, name)
		}
	}
}

// readSilentEndpoint finds out whether no server responds at the endpoint although the restored server has had time to boot. It sends
// a request only if a previous Machine could be the cause.
func (s *scope) readSilentEndpoint(ctx context.Context) {
	s.restore.EndpointSilent = s.restoreState().ExpectsRestoredServer() && !workload.EndpointResponds(ctx, s.remote)
}
