package controllers

import (
	"context"
	"slices"
	"time"

	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// withoutProbesEvery selects the seeds whose etcd members cannot be probed.
const withoutProbesEvery = 7

const removedBesideFailing = "the control plane removes a healthy etcd member while a different one is failing"

const (
	failureBeforeNodeShowsIt situation = "a member fails its probe while its Node looks healthy"
	staleNodesOfCutOffServer situation = "the control plane reads the Nodes from a server that is cut off"
)

func (w modelWorkload) ProbeMembers(_ context.Context, members []k3s.Member, supervisors map[string]string) etcdprobe.Results {
	m := w.m
	if m.withoutProbes {
		return etcdprobe.Skipped(members, etcdprobe.PodEgress)
	}
	results := etcdprobe.Results{}
	for _, s := range m.servers {
		requested := slices.ContainsFunc(members, func(member k3s.Member) bool { return member.Name == s.memberName() })
		if s.membership != voter || !requested {
			continue
		}
		result := etcdprobe.Result{State: etcdprobe.Down}
		switch {
		case m.runs(s) && s.defect == runsOnlyEtcd && supervisors[s.memberName()] != "":
			result.EtcdOnly = true
		case m.runs(s) && m.now.Before(s.stoppingUntil) && supervisors[s.memberName()] != "":
			result.EtcdOnly = true
			m.noteIf(s.machine != nil && s.machine.Spec.Version != m.controlPlane.Spec.Version, outdatedServerProbedInRestart)
		case m.runs(s):
			result.State = etcdprobe.Healthy
		case m.isCutOff(s):
			result.State = etcdprobe.CutOff
		}
		m.noteIf(result.Failing() && s.node != nil && m.now.Sub(s.node.kubeletSeen) < kubeletSilence, failureBeforeNodeShowsIt)
		results[s.memberName()] = result
	}
	m.noteIf(m.hasStaleCache(), staleNodesOfCutOffServer)
	return results
}

// cutOffServer separates a server from the other members. If the operator's connection ends there, its Nodes stay as they are until
// it has reconnected, which can take several probes.
func (m *model) cutOffServer() {
	s := m.anyOf(m.runsAPIServer)
	if s == nil || m.runsTasks() || !m.served || !m.canLose(s) {
		return
	}
	s.cutOffUntil = m.now.Add(time.Minute + m.within(15*time.Minute))
	m.logf("%s is cut off from etcd until %s", s.name, s.cutOffUntil.Sub(testTime))
	if m.chance(2) {
		m.controller.staleUntil = m.now.Add(10*time.Second + m.within(30*time.Second))
	}
}

// isCutOff reports whether a server's K3s responds, but takes no part in etcd.
func (m *model) isCutOff(s *modelServer) bool {
	return m.now.Before(s.cutOffUntil) && s.lostAt.IsZero() && !s.switchedOff
}

func (m *model) hasStaleCache() bool { return m.now.Before(m.controller.staleUntil) }

// checkNoMemberFailing allows no delay in noticing a failure, unlike the checks that rely on the Nodes.
func (m *model) checkNoMemberFailing(removed *modelServer) {
	failing := func(s *modelServer) bool {
		return s.membership == voter && s.machine != nil && s.node != nil && !m.runs(s)
	}
	if !m.withoutProbes && m.isKnownHealthy(removed) && slices.ContainsFunc(m.servers, failing) {
		m.fail(removedBesideFailing)
	}
}
