package controllers

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/text"
)

// Reasons of the events about a host's life cycle.
const (
	claimedEvent          = "Claimed"
	bootstrapStartedEvent = "BootstrapStarted"
	bootstrappedEvent     = "Bootstrapped"
	cleanupStartedEvent   = "CleanupStarted"
	cleanedEvent          = "Cleaned"
	quarantinedEvent      = "Quarantined"
	leftEvent             = "Left"
	keyKeptEvent          = "KeyKept"
	dataKeptEvent         = "DataKept"
)

// maxEventMessage is below the API server's limit.
const maxEventMessage = 1000

// record records a step on the host, which outlives its machines. format has one verb for the host and one for the machine. A
// KThreesSSHMachine has the name of its Machine.
func (p *Provider) record(host *infrav1.KThreesSSHHost, reason, format, machine string) {
	p.Recorder.Eventf(host, nil, corev1.EventTypeNormal, reason, reason, format, host.Name, machine)
}

// recordClaimChange records that a connection has written a claim or has completed a cleanup.
func (p *Provider) recordClaimChange(host *infrav1.KThreesSSHHost, before claim.Claim, result hostResult) {
	switch {
	case result.claim.Phase == claim.Claimed && before.Phase != claim.Claimed:
		p.record(host, claimedEvent, "Claimed host %s for Machine %s", result.claim.Machine)
	case before.Phase == claim.Released && result.claim.ID == "" && result.state == infrav1.HostCleaning:
		p.record(host, cleanedEvent, "Cleaned host %s, which Machine %s had used", before.Machine)
	}
}

func (p *Provider) recordQuarantine(host *infrav1.KThreesSSHHost, result hostResult) {
	message := "Quarantined host " + host.Name + ", which Machine " + result.claim.Machine + " had used. " + result.problem.Message
	p.Recorder.Eventf(host, nil, corev1.EventTypeWarning, quarantinedEvent, quarantinedEvent, "%s", text.Truncate(message, maxEventMessage))
}

// recordDeparture records the result for a deleted host that "clusterctl k3s up" had authorized.
func (p *Provider) recordDeparture(host *infrav1.KThreesSSHHost, result departure) {
	emit := func(kind, reason, format string, arguments ...any) {
		p.Recorder.Eventf(host, nil, kind, reason, reason, "%s", text.Truncate(fmt.Sprintf(format, arguments...), maxEventMessage))
	}
	switch {
	case result.failure != nil:
		emit(corev1.EventTypeWarning, keyKeptEvent, "Host %s keeps the cluster's SSH key, unless you have removed it. %s. When the host is back, "+
			"run clusterctl k3s up NAME or clusterctl k3s down NAME to remove the key", host.Name, result.failure.Message)
		return
	case result.user != "":
		emit(corev1.EventTypeNormal, keyKeptEvent, "Kept the cluster's SSH key on host %s, because %s uses the same host", host.Name, result.user)
		return
	case result.revoked:
		emit(corev1.EventTypeNormal, leftEvent, "Removed the cluster's SSH key from host %s", host.Name)
	default:
		emit(corev1.EventTypeWarning, keyKeptEvent, "Host %s keeps the cluster's SSH key, because clusterctl k3s up did not write that line. "+
			"Remove it from the authorized_keys of user %s", host.Name, cmp.Or(host.Spec.User, "root"))
	}
	if disk := result.disk; disk.Claim != "" {
		emit(corev1.EventTypeWarning, dataKeptEvent, "Host %s still has the data of machine %s, and may run K3s. See "+manual+"#free-a-host",
			host.Name, cmp.Or(disk.Owner, disk.Claim))
	}
}
