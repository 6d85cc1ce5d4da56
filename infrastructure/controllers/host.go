package controllers

import (
	"cmp"
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/refusal"
)

func (p *Provider) reconcileHost(ctx context.Context, key client.ObjectKey) (time.Duration, error) {
	s := &hostScope{host: &infrav1.KThreesSSHHost{}, now: time.Now()}
	host := s.host
	err := p.Client.Get(ctx, key, host)
	if err != nil || !p.manages(host) {
		return 0, err
	}
	if annotations.HasPaused(host) {
		return 0, p.reportPausedHost(ctx, host)
	}
	if s.machines, err = p.machinesOf(ctx, infrav1.HostKind, host); err != nil {
		return 0, err
	}
	if host.DeletionTimestamp.IsZero() {
		err = p.addFinalizer(ctx, host)
	} else if s.holder(claim.Of(host).ID) == nil {
		return p.finishDeletion(ctx, host)
	}
	if err != nil {
		return 0, err
	}
	if s.settled() {
		// An unusable Secret ends the rest. The attempt below reports it, and makes no connection.
		switch _, err := p.readTarget(ctx, host); {
		case err == nil:
			// A release up to v0.10.0 has checked the host without setting this field.
			return 0, p.patchStatus(ctx, host, func() { setObserved(host) })
		case refusal.In(err) == nil:
			return 0, err
		}
	}
	if delay := p.delay(s.attempt()); delay > 0 {
		return delay, nil
	}
	if err := p.confirmCurrent(ctx, host, &infrav1.KThreesSSHHost{}); err != nil {
		return 0, err
	}
	return p.contactHost(ctx, s)
}

// reportPausedHost removes an outdated status.observedGeneration, for which Helm and Flux would wait until the pause ends.
func (p *Provider) reportPausedHost(ctx context.Context, host *infrav1.KThreesSSHHost) error {
	if host.Status.ObservedGeneration == host.Generation {
		return nil
	}
	return p.patchStatus(ctx, host, func() {
		host.Status.ObservedGeneration = 0
		// Without the condition, the status could become empty, and the API server would restore its default.
		conditions.Set(host, metav1.Condition{Type: clusterv1.PausedCondition, Status: metav1.ConditionTrue, Reason: clusterv1.PausedReason})
	})
}

// setObserved records that the status describes the current spec.
func setObserved(host *infrav1.KThreesSSHHost) {
	host.Status.ObservedGeneration = host.Generation
	conditions.Delete(host, clusterv1.PausedCondition)
}

func (p *Provider) contactHost(ctx context.Context, s *hostScope) (time.Duration, error) {
	host := s.host
	report, failure := p.run(ctx, host, s.script())
	result := s.conclude(report, failure)
	before, wasQuarantined := claim.Of(host), host.Status.State == infrav1.HostQuarantined
	if failure == nil {
		// The volumes are listed before their release ends. A waiting machine would otherwise take a spare host in between.
		if err := p.patchStatus(ctx, host, func() { host.Status.KeptVolumes = keptVolumesOf(report) }); err != nil {
			return 0, err
		}
	}
	if err := p.patch(ctx, host, func() { result.claim.SetOn(host) }); err != nil {
		return 0, err
	}
	p.recordClaimChange(host, before, result)
	err := p.report(ctx, host, cmp.Or(result.problem, pendingDeletion(host, result)), func() {
		host.Status.State = result.state
		host.Status.Machine = result.claim.Machine
		setObserved(host)
		host.Status.ObservedRevision = ""
		if failure == nil {
			host.Status.ProviderID = report.Claim
			host.Status.Addresses = addressesOf(host, report)
			host.Status.ObservedRevision = claim.Revision(host)
			setCgroupCondition(host, report)
		}
	})
	if err == nil && !wasQuarantined && result.state == infrav1.HostQuarantined {
		p.recordQuarantine(host, result)
	}
	if err == nil && s.checkRequested() {
		err = p.patch(ctx, host, func() { host.Annotations[infrav1.CheckedAnnotation] = host.Annotations[infrav1.CheckAnnotation] })
	}
	if err == nil && failure == nil {
		err = p.patch(ctx, host, s.endVolumeRequests)
	}
	switch {
	case err != nil, s.settled():
		return 0, err
	case result.state == infrav1.HostCleaning:
		return jobPoll, nil
	}
	p.retries.AddWith(connectionRetry, s.attempt(), "", time.Now())
	return p.delay(s.attempt()), nil
}

func setCgroupCondition(host *infrav1.KThreesSSHHost, report hostops.Report) {
	if !report.CgroupV1 {
		conditions.Delete(host, infrav1.CgroupV2Condition)
		return
	}
	conditions.Set(host, metav1.Condition{Type: infrav1.CgroupV2Condition, Status: metav1.ConditionFalse, Reason: "CgroupV1"})
}

func addressesOf(host *infrav1.KThreesSSHHost, report hostops.Report) (addresses []clusterv1.MachineAddress) {
	add := func(kind clusterv1.MachineAddressType, values ...string) {
		for _, value := range values {
			addresses = append(addresses, clusterv1.MachineAddress{Type: kind, Address: value})
		}
	}
	add(clusterv1.MachineHostName, report.HostName)
	add(clusterv1.MachineInternalIP, report.Addresses...)
	add(clusterv1.MachineExternalIP, host.Spec.NodeExternalIPs...)
	return addresses
}
