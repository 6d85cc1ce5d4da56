package controllers

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

const (
	// maxHealthAge is the longest time between the probe of a member and a step that relies on its health.
	maxHealthAge = 10 * time.Second

	// healthPoll is the interval of the probes during an operation, and while etcd has a problem.
	healthPoll = 10 * time.Second

	// joinPoll is their interval just after a new server has registered its Node. Its tunnel opens seconds later, without a watch event.
	joinPoll = time.Second

	// fillingPoll is their interval while the database is almost full. The servers may stop soon after the alarm.
	fillingPoll = time.Minute

	// maxRestingAge is the age from which the periodic check repeats a member's probe, so that no member waits longer than two checks.
	maxRestingAge = token.CheckInterval * 3 / 2

	// fallbackConfirmations is the number of further probes that must succeed to end a fallback to the Nodes.
	fallbackConfirmations = 4

	// concurrentProbes limits the clusters at rest that are probed at once, and probeTurn how long each counts. All clusters are
	// due after a start or an outage, and hundreds of concurrent TLS handshakes would make healthy members time out.
	concurrentProbes = 16
	probeTurn        = 2 * time.Second
)

// probeAndDecide reads the health of the etcd members, and returns the plan. It must follow all other reads of a reconcile, so that
// the health is fresh. Those reads lose nothing by that, because a probe can only make a check fail.
//
// The periodic check of a cluster at rest probes the members in turn, because each probe costs two TLS handshakes. Any member shows
// an alarm or a growing database, and the Node of a failed member starts a reconcile.
func (s *scope) probeAndDecide(ctx context.Context) (p plan) {
	if s.probesCanWait() {
		defer s.probeTurns.Take(ctx)()
	}
	periodic := s.memory.restingProbes != nil && s.now.Sub(s.memory.probedAt) >= token.CheckInterval
	resting := false
	if periodic {
		s.refreshOldProbes(ctx)
		p = decide(s)
		resting = etcdAtRest(s, &p)
	}
	if !resting {
		s.readMemberHealth(ctx)
		p = decide(s)
		resting = etcdAtRest(s, &p)
	}
	s.memory.probedAt = s.now
	s.memory.probesUrgent = p.disrupts || slices.Contains([]time.Duration{joinPoll, healthPoll}, healthInterval(s, &p))
	s.memory.restingProbes = nil
	if resting {
		s.memory.restingProbes = s.probes
	}
	return p
}

// probesCanWait reports whether there are members to probe, and no changed spec, operation or known problem needs the result.
func (s *scope) probesCanWait() bool {
	specChanged := s.ControlPlane.Generation != s.ControlPlane.Status.ObservedGeneration
	return len(s.workload.Members) > 0 && !specChanged && !s.memory.probesUrgent
}

// etcdAtRest reports whether each Machine has a healthy member, and the plan does not depend on that.
func etcdAtRest(s *scope, p *plan) bool {
	servers := len(s.Machines)
	membersHealthy := len(s.workload.Members) == servers && s.probes.Count(etcdprobe.Healthy) == servers
	nodesHealthy := len(s.Machines.Filter(s.etcd().IsHealthy)) == servers
	return membersHealthy && nodesHealthy && !p.disrupts && healthInterval(s, p) == 0
}

// refreshOldProbes repeats the oldest probe and those beyond maxRestingAge. It takes the other results from the previous reconcile.
func (s *scope) refreshOldProbes(ctx context.Context) {
	members := s.workload.Members
	if len(members) == 0 || s.workload.MembersErr != nil {
		return
	}
	s.probes = etcdprobe.Results{}
	for _, member := range members {
		s.probes[member.Name] = s.memory.restingProbes[member.Name]
	}
	oldest := slices.MinFunc(members, func(a, b k3s.Member) int { return s.probes[a.Name].At.Compare(s.probes[b.Name].At) })
	due := slices.DeleteFunc(slices.Clone(members), func(member k3s.Member) bool {
		return member.Name != oldest.Name && time.Since(s.probes[member.Name].At) < maxRestingAge
	})
	results := s.remote.ProbeMembers(ctx, due, s.newSupervisors())
	for _, member := range due {
		s.probes[member.Name] = results[member.Name]
	}
	s.defaultQuotas()
}

// readMemberHealth probes all etcd members.
func (s *scope) readMemberHealth(ctx context.Context) {
	if !s.embeddedEtcd() || s.workload.MembersErr != nil {
		s.memory.probesInterruptedSince = time.Time{}
		return
	}
	if s.usesPodEgress() {
		s.probes = etcdprobe.Skipped(s.workload.Members, etcdprobe.PodEgress)
	} else {
		s.probes = s.probeMembers(ctx)
	}
	s.defaultQuotas()
	switch since := &s.memory.probesInterruptedSince; {
	case s.probes.Count(etcdprobe.Interrupted) == 0:
		*since = time.Time{}
	case since.IsZero():
		*since = s.now
	}
	s.probesInterruptedSince = s.memory.probesInterruptedSince
}

func (s *scope) defaultQuotas() {
	view := s.etcd()
	for name, machine := range s.Machines {
		s.probes.DefaultQuota(view.MemberNameOf(machine), func() k3s.Config { return s.serverConfig(name) })
	}
}

// probeMembers repeats the probes before it reports the end of a fallback. Behind a firewall, they all succeed if each happens to
// pass through the member's own server, and the status would then change at rest.
func (s *scope) probeMembers(ctx context.Context) etcdprobe.Results {
	supervisors := s.newSupervisors()
	probes := s.remote.ProbeMembers(ctx, s.workload.Members, supervisors)
	for range fallbackConfirmations {
		if !s.memory.probesUnsupported || probes.Count(etcdprobe.Healthy) < len(probes) {
			break
		}
		probes = s.remote.ProbeMembers(ctx, s.workload.Members, supervisors)
	}
	s.memory.probesUnsupported = probes.Count(etcdprobe.Unsupported) > 0
	return probes
}

// usesPodEgress reports whether the tunnel cannot reach each member. The Nodes also show settings that are not in the spec.
func (s *scope) usesPodEgress() bool {
	if len(s.workload.Members) <= 1 {
		return false
	}
	for _, node := range s.workload.Nodes {
		if strings.Contains(node.Annotations["k3s.io/node-args"], `"--egress-selector-mode","pod"`) {
			return true
		}
	}
	return !operation.ReachesEachServer(len(s.workload.Members), s.serverConfig(""))
}

var errStaleHealth = errors.New("postponed a change to the servers, because more than 10 seconds have passed since the etcd members were probed")

// requireFreshHealth returns an error if the plan relies on probes that have become too old, as with a slow management cluster.
func (s *scope) requireFreshHealth(p *plan) error {
	if p.disrupts && s.probes.Age() > maxHealthAge {
		return errStaleHealth
	}
	return nil
}

// healthInterval returns the time until the members must be probed again, or zero if the periodic check is enough.
func healthInterval(s *scope, p *plan) time.Duration {
	if len(s.probes) == s.probes.Count(etcdprobe.Unsupported) {
		return 0
	}
	view := s.etcd()
	troubled := s.probes.Count(etcdprobe.Down, etcdprobe.CutOff) > 0 || view.NoAlarm() != nil || view.HealthKnown() != nil
	starting := len(s.Machines.Filter(view.IsStarting)) > 0 && len(s.Machines.Filter(view.IsHealthy)) < len(s.Machines)
	busy := slices.ContainsFunc(serverOperations, func(kind operation.Kind) bool { return p.progress(s, kind).Stage != operation.Idle })
	switch {
	case len(s.Machines.Filter(view.AwaitsFirstProbe)) > 0:
		return joinPoll
	case troubled, starting, busy:
		return healthPoll
	case view.AlmostFull() != "":
		return fillingPoll
	}
	return 0
}

// serverOperations lists the operations that add, remove or restart servers.
var serverOperations = []operation.Kind{
	operation.Scaling, operation.Rollout, operation.Remediation, operation.CARotation, operation.TokenRotation, operation.ServerUpdate,
}
