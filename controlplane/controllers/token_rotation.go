package controllers

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// rotationFacts holds what a reconcile knows about the token rotation.
type rotationFacts struct {
	// enabled is the state of the feature gate.
	enabled bool

	record  rotation.Record
	results rotation.Results

	// The remaining fields are read only while a rotation is requested or running.
	unsupported    string
	servers        []rotation.Server
	joiningWorkers []string
	workersErr     error
	awaitsSnapshot bool
}

// mayRotateTokens lists the checks that must pass before each change that a token rotation makes in the workload cluster.
var mayRotateTokens = []check{certificatesAvailable, apiReachable, membersKnown, clusterUIDKnown, dataKept}

// mayStartTokenRotation lists the further checks that must pass before a token rotation starts.
var mayStartTokenRotation = []check{tokenAvailable, tokenOpensDatastore, everyServerReady, everyMemberVotes, noMemberJoining, rotationImagesTrusted}

func (s *scope) rotationRequest() rotation.Request {
	return rotation.Request{
		Now: s.now, Enabled: s.rotation.enabled, After: s.ControlPlane.Spec.Rollout.RotateTokensAfter.Time,
		Cluster: s.Cluster.Name, ClusterCreatedAt: s.firstTime().Time, Unsupported: s.rotation.unsupported,
		Declared: slices.Contains(s.ControlPlane.Spec.SuppliedSecrets, controlplanev1.SuppliedToken),
		Record:   s.rotation.record, Secrets: &s.credentials.TokenSecrets,
	}
}

// readTokenRotation reads the servers and the joining workers if a token rotation needs them.
func (r *Reconciler) readTokenRotation(ctx context.Context, s *scope) {
	facts := &s.rotation
	if !s.ControlPlane.Spec.Rollout.RotateTokensAfter.IsZero() && !s.reachesEachServer() {
		facts.unsupported = operation.ServersUnreachable
	}
	request := s.rotationRequest()
	if !request.NeedsServers() || len(failed(s, mayRotateTokens...)) > 0 {
		return
	}
	facts.servers = s.rotationServers()
	if !facts.record.Active() && (&plan{}).mayStart(s, operation.TokenRotation, mayStartTokenRotation) != nil {
		return
	}
	facts.joiningWorkers, facts.workersErr = s.JoiningWorkers(ctx, r.Client, s.now)
	facts.awaitsSnapshot = !facts.record.Active() && s.awaitsRotationSnapshot()
	if !facts.awaitsSnapshot {
		rotation.Observe(ctx, s.remote, facts.servers, facts.record, request.Secrets, facts.results)
	}
}

// awaitsRotationSnapshot reports whether the snapshot before a rotation is missing, and this reconcile would not request it. The
// servers' tokens are checked before the request and when the snapshot exists, because each check costs K3s a scrypt hash.
func (s *scope) awaitsRotationSnapshot() bool {
	trial := &plan{}
	return trial.rotationSnapshot(s, rotation.SnapshotBefore) != nil && trial.snapshot == ""
}

// rotationSnapshot implements [rotation.Input.Snapshot].
func (p *plan) rotationSnapshot(s *scope, name string) *refusal.Error {
	if !s.embeddedEtcd() || s.ControlPlane.Spec.Rollout.SnapshotPolicy == controlplanev1.SnapshotNever {
		return nil
	}
	return p.awaitSnapshot(s, name, time.Time{}, "for the token rotation")
}

// rotationServers describes the servers for the rotation. A server that is being deleted takes part only if no other is left.
func (s *scope) rotationServers() []rotation.Server {
	view := s.etcd()
	servers := make([]rotation.Server, 0, len(s.Machines))
	for _, name := range machines.Names(s.Machines) {
		machine := s.Machines[name]
		config := s.serverConfig(name)
		server := rotation.Server{Name: name}
		if !machine.DeletionTimestamp.IsZero() {
			server.Leaving = len(s.Active()) > 0 || !etcd.HasHook(machine) || view.MemberOf(machine) == nil
		}
		dead, _ := view.IsDead(machine)
		server.Dead = dead && !view.IsStarting(machine)
		node := view.NodeOf(machine)
		switch {
		case node == nil:
			server.Err = errors.New("the Machine has no Node")
		case !view.NodeReady(machine):
			server.Err = errors.New("the Node is not ready")
		default:
			server.Address, server.Err = supervisorAddress(node, config, k3s.EndpointOf(s.Cluster))
			server.Host = s.taskHost(name, node, machine.Spec.Version)
		}
		servers = append(servers, server)
	}
	return servers
}

// planTokenRotation plans the next step of a token rotation. It runs after all other planners, because a rotation starts only if
// they change nothing.
func planTokenRotation(s *scope, p *plan) {
	in := rotation.Input{Request: s.rotationRequest(), Servers: s.rotation.servers, Results: s.rotation.results, Verified: s.credentials.TokenSecretUsable()}
	if record := cmp.Or(p.record, s.record); record.Restores() {
		in.Restore = rotation.Restore{
			Started: !record.Served, Served: record.Served, HasServer: s.Machines[record.Machine] != nil,
			TokenHash: s.catalog().Resolve(record.Restore.Snapshot).TokenHash,
		}
	}
	in.Restore.Blocks = p.restoring
	if in.NeedsServers() {
		p.describeCluster(s, &in)
	}
	p.rotation = rotation.Decide(in)
	if record := p.rotation.Record; record != nil && record.SwitchedTo != in.Record.SwitchedTo {
		// The restored server must not be created before the Secret holds the snapshot's token.
		p.create = nil
	}
	p.requeue(p.rotation.RequeueAfter)
}

// describeCluster adds the state of the cluster and of the plan to the rotation's input.
func (p *plan) describeCluster(s *scope, in *rotation.Input) {
	in.Unreachable = cmp.Or(failed(s, mayRotateTokens...)...)
	in.Unstable = p.mayStart(s, operation.TokenRotation, mayStartTokenRotation)
	changePlanned := p.machineChange != machineChange{} || p.record != nil
	if in.Unstable == nil && changePlanned {
		in.Unstable = refusal.Wait(operation.WaitReason, "Waiting for other changes to the control plane to finish")
	}
	in.Unknown = membersMatchMachines(s)
	in.Joining = noWorkerJoining(s)
	if replaced := s.Machines.Filter(func(m *clusterv1.Machine) bool { return !m.DeletionTimestamp.IsZero() || s.Unhealthy().Has(m) }); len(replaced) > 0 {
		in.Replacing = refusal.New(machines.DeletingReason, "%s must be replaced first", text.Machines(replaced))
	} else if len(s.Machines) == 0 {
		in.Replacing = refusal.New(machines.ClusterLostReason, "the cluster has no servers")
	}
	heldAndUnreachable := s.onlyHeldServers() && !s.inGracePeriod()
	in.Stranded = len(s.Machines) == 0 || heldAndUnreachable
	if set := s.credentials.Certificates; set != nil {
		in.ServerCA = set.ServerCABundle()
	}
	_, in.SnapshotFailed = s.retries[failedSnapshotOperation]
	in.Snapshot = func(name string) *refusal.Error { return p.rotationSnapshot(s, name) }
	in.AwaitsSnapshot = s.rotation.awaitsSnapshot
	in.MayRestart = func(server string) *refusal.Error { return p.admit(s, disruption{restart: s.Machines[server]}) }
}

// rotationImagesTrusted returns an error if a worker could supply the task image of any server.
func rotationImagesTrusted(s *scope) *refusal.Error {
	for _, name := range machines.Names(s.Machines) {
		if untrusted := s.taskImageTrusted(name, s.Machines[name].Spec.Version); untrusted != nil {
			return untrusted
		}
	}
	return nil
}

// noWorkerJoining returns an error while a worker is booting with a token that a rotation would invalidate.
func noWorkerJoining(s *scope) *refusal.Error {
	switch workers := s.rotation.joiningWorkers; {
	case s.rotation.workersErr != nil:
		return refusal.Wait(operation.WaitReason, "Failed to list the workers: %s", text.APIError(s.rotation.workersErr))
	case len(workers) > 0:
		return refusal.Wait(operation.WaitReason, "Waiting for workers that have the current token to join, for up to %d minutes after their "+
			"bootstrap data was generated: %s", machines.WorkerJoinTimeout/time.Minute, strings.Join(workers[:min(len(workers), 5)], ", "))
	}
	return nil
}

// noLeavingVoterAtRisk returns an error while the etcd member of a deleted Machine is being removed or is down.
func noLeavingVoterAtRisk(s *scope, p *plan) *refusal.Error {
	view := s.etcd()
	for _, server := range s.rotation.servers {
		machine := s.Machines[server.Name]
		if !server.Leaving || view.MemberOf(machine) == nil {
			continue
		}
		if server.Err != nil || p.remove != nil || s.removalRequested(view.NodeOf(machine)) {
			return waitingForRemoval(view.MemberNameOf(machine), machine)
		}
	}
	return nil
}

// withoutMislabeled removes the snapshots that were taken while the datastore was re-encrypted. Their token labels may be wrong, so
// "latest" must not select them. The rotation's own snapshots were taken before or after that time.
func (s *scope) withoutMislabeled(snapshots []snapshot.Snapshot) []snapshot.Snapshot {
	return slices.DeleteFunc(snapshots, func(one snapshot.Snapshot) bool {
		return s.rotation.record.MayMislabel(one.Created.Time) &&
			!strings.HasPrefix(one.Name, rotation.SnapshotBefore) && !strings.HasPrefix(one.Name, rotation.SnapshotAfter)
	})
}

// rotateTokens carries out the rotation's part of a plan whose records have been saved.
func (r *Reconciler) rotateTokens(ctx context.Context, s *scope, p *plan) {
	if record := p.rotation.Record; record != nil {
		if record.Phase != s.rotation.record.Phase {
			r.reportRotationPhase(s, record)
		}
		s.rotation.record = *record
	}
	if !s.rotation.record.Active() {
		s.memory.rotationResults = nil
		return
	}
	if s.memory.rotationResults == nil {
		s.memory.rotationResults = rotation.Results{}
	}
	s.memory.rotationResults.Run(ctx, s.remote, p.rotation.Steps, s.now)
}

func (r *Reconciler) reportRotationPhase(s *scope, record *rotation.Record) {
	eventType, message := corev1.EventTypeNormal, "The token rotation entered phase "+string(record.Phase)
	switch {
	case record.Phase == controlplanev1.TokenRotationCompleted:
		message = "Rotated the server and agent tokens. Create a new backup, because older backups lack them"
	case record.Message != "":
		eventType, message = corev1.EventTypeWarning, record.Message
	}
	if record.Phase != controlplanev1.TokenRotationRefused {
		// reportCredentials reports every kind of refusal.
		r.event(s, eventType, "TokenRotation"+string(record.Phase), "Rotate", "%s", message)
	}
}

// reportToken sets status.token.
func reportToken(s *scope, p *plan) {
	request := s.rotationRequest()
	status := request.Status(p.rotation.Wait)
	status.Rotation.Message = text.Truncate(status.Rotation.Message, maxRotationMessageLength)
	s.ControlPlane.Status.Token = status
}

// maxRotationMessageLength is the API's limit for status.token.rotation.message.
const maxRotationMessageLength = 10 << 10
