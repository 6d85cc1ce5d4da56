package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// A restore replaces all servers by one that starts from a snapshot, and which the others join later. Two clusters with
// the same keys must never answer at one endpoint: workers and users would reach now the one, now the other. And as long
// as nobody has seen the snapshot work, the disks of the lost servers may hold the last data. So:
//
//   - Servers that don't answer stay until the new one serves, and are deleted then, before anything joins. Should they
//     come back earlier, with data that are newer than the snapshot, the new server goes instead. Its machine asks the
//     endpoint, too, and doesn't start while another server answers there.
//   - Servers that answer would go on answering beside the new one, since no infrastructure provider can take a machine
//     from the load balancer without deleting it. They have to go first, which only the user can allow.
//
// Every step follows from the record in the control plane's annotation, which is written before the step is done.

// discardPeriod is how long a request can have servers deleted that answer. It stays in manifests, and the record that it was
// carried out is lost if both the annotations and the records Secret are removed.
const discardPeriod = time.Hour

// verifyPeriod is how long after a request an incomplete verification is retried before the request is refused.
const verifyPeriod = time.Minute

// mayRestore are the checks before a server is made from a snapshot. Whether the token is the right one only the
// snapshot can tell.
var mayRestore = []check{
	tokenKnown,
	certificatesAvailable,
	endpointKnown,
	infrastructureProvisioned,
	templateExists,
	specRenders,
	noRecentFailure,
	topologyVersionSettled,
	snapshotAvailable,
	snapshotHasCompatibleCAs,
	tokenOpensSnapshot,
}

// planRestore carries out what spec.restore asks for. It reports whether nothing else may be planned meanwhile.
func planRestore(s *scope, p *plan) bool {
	record, requested := s.record(), initialization.RequestedRestore(s.controlPlane)
	first := s.machines[record.Machine]
	switch {
	case record.Restores() && (requested == nil || s.workload.answers):
		if record.Served {
			planFormerServers(s, p, record)
		} else {
			planRestoredServer(s, p, record)
		}
	case requested == nil:
		return false
	case s.workload.answers:
		return planLivingServers(s, p, requested)
	case !record.Served && first != nil:
		p.waitFor(restoreSnapshot, "Machine "+first.Name+", which never served, is being deleted")
		p.abandon(first, record)
	default:
		failures := failed(s, mayRestore...)
		if s.workload.connected || s.now.Sub(s.workload.silent) < s.grace.restore {
			failures = append(failures, fmt.Sprintf("the previous servers must be unreachable for %s, so that all connections to them are closed", s.grace.restore))
		}
		if len(failures) == 0 {
			p.restoreTo(s, initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: s.snapshotOf(requested.Snapshot).Name})
		} else if len(s.machines) == 0 && !record.Served {
			failures = append(failures, "if this is to be a new cluster, remove spec.restore")
		}
		p.waitFor(restoreSnapshot, failures...)
	}
	p.requeue(pollMembers)
	return true
}

// planLivingServers deletes the servers of a control plane that answers, if the user allows it and nothing speaks against it
// now, and else refuses the restore once and for all: a request that was forgotten in a manifest must not cost the data
// hours or months later.
func planLivingServers(s *scope, p *plan, requested *controlplanev1.RestoreSpec) bool {
	reason := mustKeepData(s, requested)
	verifies := reason == "" && !s.discardHasBegun()
	if verifies && s.restore.err != nil && s.now.Sub(requested.RequestedAt.Time).Abs() < verifyPeriod {
		p.waitFor(restoreSnapshot, "Waiting to verify the restore: "+s.restore.err.Error())
		p.requeue(pollMembers)
		return true
	}
	if failures := failed(s, mayDiscardServers...); verifies && len(failures) > 0 {
		reason = strings.Join(failures, "; ") + ". No server was deleted. To request the restore again, set " +
			"spec.restore.requestedAt to the current time"
	}
	if reason != "" {
		record := s.record()
		record.Restore = &initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: requested.Snapshot, Message: reason}
		p.refuse(s, record)
		return false
	}
	if verifies && s.verifiedSnapshot() == "" {
		record := withControlPlane(s.record())
		record.Verified = &initialization.Restore{RequestedAt: requested.RequestedAt, Snapshot: s.snapshotOf(requested.Snapshot).Name}
		p.record = &record
	}
	p.requeue(pollMembers)
	// Some infrastructure goes on for a while after its Machine is gone.
	p.waitFor(restoreSnapshot, "the former servers are being deleted")
	p.discard = s.machines.SortedByCreationTimestamp()
	return true
}

// mustKeepData says why a control plane that answers isn't replaced; empty when the user allows it. Once all of its servers are being
// deleted, that goes on however long it takes.
func mustKeepData(s *scope, requested *controlplanev1.RestoreSpec) string {
	endpoint, discard := k3s.EndpointOf(s.cluster), ptr.Deref(requested.DiscardCurrentData, false)
	outdated := requested.RequestedAt.Before(&s.controlPlane.CreationTimestamp) || s.now.Sub(requested.RequestedAt.Time) > discardPeriod
	switch {
	case len(s.machines) == 0 && (!discard || outdated):
		return fmt.Sprintf("a K3s server answers at the control plane endpoint %s, but this cluster has no Machines. Restore the Machines from a "+
			"backup, or stop that server. Then write the present time into spec.restore.requestedAt", endpoint)
	case !discard:
		return fmt.Sprintf("the control plane still answers at %s. To replace its servers, and lose everything that was written since the snapshot, "+
			"set spec.restore.discardCurrentData to true and spec.restore.requestedAt to the present time", endpoint)
	case outdated && len(s.active()) > 0:
		return "the control plane answers, and the request to replace it is older than this object or than an hour, so that it may have been " +
			"carried out before: set spec.restore.requestedAt to the present time"
	}
	return ""
}

// restoreTo writes down which server shall start from a snapshot, before there is one. It gets that name whatever happens in
// between, so that there is never a second one.
func (p *plan) restoreTo(s *scope, restore initialization.Restore) {
	restore.DecidedAt = metav1.NewTime(s.now.Truncate(time.Second))
	p.record = &initialization.Record{
		Time: restore.DecidedAt, Machine: machineName(s.cluster, s.controlPlane),
		// A snapshot of the same cluster has it, too.
		ClusterUID: s.record().ClusterUID, Network: s.network(),
		// A rotation goes on afterwards, also if the former servers come back instead.
		Certificates: s.givenCAs(), FormerCAs: s.record().FormerCAs, Restore: &restore,
	}
	p.endReinit = initialization.ReinitAllowed(s.controlPlane)
}

// withControlPlane returns the record of a cluster whose control plane is reachable.
func withControlPlane(record initialization.Record) initialization.Record {
	if record.Abandoned {
		record.Machine, record.Abandoned = "", false
	}
	record.Served = true
	return record
}

// refuse records that a restore was refused and that the existing control plane stays.
func (p *plan) refuse(s *scope, record initialization.Record) {
	record = withControlPlane(record)
	record.Verified = nil
	record.Restore.Result, record.Restore.DecidedAt = initialization.RestoreRefused, metav1.NewTime(s.now.Truncate(time.Second))
	p.record = &record
}

// planRestoredServer waits for the server that starts from the snapshot. Nothing is lost with it before it serves.
func planRestoredServer(s *scope, p *plan, record initialization.Record) {
	server := s.machines[record.Machine]
	if reason := whyNotRestored(s); reason != "" {
		record.Restore.Message = reason
	}
	for _, machine := range s.machines.SortedByCreationTimestamp() {
		// The user makes room for the new server, where there are only so many hosts.
		if machine.Name != record.Machine && record.Restore.Message == "" && deletedSince(machine, record.Time) {
			p.discard = append(p.discard, machine)
		}
	}
	switch {
	case record.Restore.Message != "" && server == nil:
		p.refuse(s, record)
	case record.Restore.Message != "":
		p.waitFor(restoreSnapshot, record.Restore.Message)
		p.abandon(server, record)
	case s.workload.ready:
		record.Served, record.Abandoned = true, false
		p.record = &record
	case server == nil:
		failures := failed(s, tokenAvailable, certificatesAvailable, templateExists, noRecentFailure, tokenOpensSnapshot)
		if len(failures) > 0 {
			p.waitFor(restoreSnapshot, failures...)
			return
		}
		if record.Abandoned {
			p.restoreTo(s, correctedRestore(s, *record.Restore))
			return
		}
		p.create = &creation{name: record.Machine, snapshot: record.Restore.Snapshot, failureDomain: s.nextFailureDomain()}
	case !server.DeletionTimestamp.IsZero():
		p.waitFor(restoreSnapshot, "Machine "+server.Name+" is being replaced")
		p.abandon(server, record)
	case s.bootstrapDataPending(server.Name) != "":
		p.waitFor(restoreSnapshot, s.bootstrapDataPending(server.Name))
	default:
		// It may serve although it can't be reached from here, so that only the user gives it up.
		p.waitFor(restoreSnapshot, notServedMessage(s))
		if s.now.Sub(record.Time.Time) > joinTime {
			p.waitFor(restoreSnapshot, "if Machine "+server.Name+" can't start, correct the spec and delete it: another one takes its place",
				"it doesn't start while another server answers at "+k3s.EndpointOf(s.cluster).String()+": stop that one, or give it up with "+
					"spec.restore.discardCurrentData and a new spec.restore.requestedAt")
		}
	}
}

func deletedSince(machine *clusterv1.Machine, t metav1.Time) bool {
	return machine.DeletionTimestamp != nil && t.Before(machine.DeletionTimestamp)
}

// whyNotRestored says why a restore is given up whose server doesn't serve yet; empty while it goes on.
func whyNotRestored(s *scope) string {
	requested := initialization.RequestedRestore(s.controlPlane)
	switch {
	case s.workload.formerAnswer:
		return "the former servers came back before the snapshot was restored, and the cluster goes on with them. To replace " +
			"them, set spec.restore.discardCurrentData to true and spec.restore.requestedAt to the present time"
	case requested != nil && ptr.Deref(requested.DiscardCurrentData, false):
		return "a newer request takes its place"
	case s.controlPlane.Spec.Restore.Snapshot == "" && initialization.ReinitAllowed(s.controlPlane):
		return "the user gave it up"
	}
	return ""
}

// correctedRestore is a restore that is tried again, with the snapshot that the user may have corrected meanwhile.
func correctedRestore(s *scope, restore initialization.Restore) initialization.Restore {
	requested := s.controlPlane.Spec.Restore
	if wanted := s.snapshotOf(requested.Snapshot).Name; wanted != "" && requested.RequestedAt.Equal(&restore.RequestedAt) {
		restore.Snapshot = wanted
	}
	return restore
}

// abandon gives up a server that never served. That is written down first, so that another one gets another name.
func (p *plan) abandon(server *clusterv1.Machine, record initialization.Record) {
	if !record.Abandoned {
		record.Abandoned = true
		p.record = &record
	}
	p.discard = append(p.discard, server)
}

// tokenKnown is satisfied with a token that no server could check.
func tokenKnown(s *scope) string {
	if known := refusal.In(s.tokenErr); known != nil && known.Reason == controlplanev1.TokenUnverifiedReason {
		return ""
	}
	return tokenAvailable(s)
}

// askRestored returns nil when the server that was made for the restore serves. Former servers are known by their members in
// etcd, whose names are never used again.
func askRestored(ctx context.Context, s *scope, supervisor *k3s.Supervisor) error {
	members, err := supervisor.Members(ctx)
	if err != nil {
		return err
	}
	if s.workload.formerAnswer = hasFormerMember(s, members); s.workload.formerAnswer {
		return errors.New("the former servers answer again")
	}
	return supervisor.Ready(ctx)
}

func hasFormerMember(s *scope, members []k3s.Member) bool {
	restored := s.record().Machine
	return slices.ContainsFunc(members, func(member k3s.Member) bool {
		return member.Started() && len(s.machines.Filter(func(machine *clusterv1.Machine) bool {
			return machine.Name != restored && machine.Annotations[controlplanev1.EtcdMemberAnnotation] == member.Name
		})) > 0
	})
}

// reportRestore says how far the restore is that was asked for last, and how it ended.
func (r *Reconciler) reportRestore(s *scope, p *plan) {
	record, requested := s.record(), &s.controlPlane.Spec.Restore
	if p.record != nil {
		record = *p.record
	}
	last := record.Restore
	if requested.Snapshot == "" && !record.Restores() {
		conditions.Delete(s.controlPlane, controlplanev1.RestoredCondition)
		return
	}
	c := metav1.Condition{Type: controlplanev1.RestoredCondition, Status: metav1.ConditionFalse, Reason: controlplanev1.RestoringReason}
	eventType := corev1.EventTypeNormal
	switch {
	case last == nil || requested.Snapshot != "" && !last.Settles(requested.RequestedAt):
		c.Message = withPreflightFailures("Restoring snapshot "+requested.Snapshot, p, restoreSnapshot)
	case last.Result == "":
		c.Message = withPreflightFailures("Restoring snapshot "+last.Snapshot, p, restoreSnapshot)
	case last.Result == initialization.RestoreRefused:
		c.Reason, c.Message, eventType = controlplanev1.RestoreRefusedReason, last.Message, corev1.EventTypeWarning
	default:
		c.Status, c.Reason, c.Message = metav1.ConditionTrue, controlplanev1.RestoredReason, "Restored snapshot "+last.Snapshot
	}
	if conditions.GetReason(s.controlPlane, c.Type) != c.Reason {
		r.event(s, eventType, c.Reason, "Restore", "%s", c.Message)
	}
	conditions.Set(s.controlPlane, c)
}
