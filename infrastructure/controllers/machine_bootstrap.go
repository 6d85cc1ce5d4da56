package controllers

import (
	"bytes"
	"cmp"
	"context"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// bootstrap starts or follows the bootstrap on a claimed host, and returns nil once it has succeeded.
//
// The machine's Ready condition tells whether a job is running. If the write of that condition has failed, the host ignores a second start.
func (p *Provider) bootstrap(ctx context.Context, s *machineScope) error {
	id := s.machine.Spec.ProviderID
	operation := "bootstrap " + string(s.machine.UID)
	last := ptr.Deref(conditions.Get(s.machine, clusterv1.ReadyCondition), metav1.Condition{Reason: infrav1.WaitingForHostReason})
	if delay := p.delay(operation); delay > 0 {
		return refusal.New(last.Reason, "%s", last.Message).RetryIn(delay)
	}
	if err := p.confirmCurrent(ctx, s.machine, &infrav1.KThreesSSHMachine{}); err != nil {
		return err
	}
	script := hostops.Watch(id, hostops.BootstrapJob)
	if last.Reason != infrav1.BootstrappingReason {
		data, err := p.readBootstrapData(ctx, s.owner)
		if err != nil {
			return err
		}
		endpointHost, err := p.findEndpointHost(ctx, s)
		if err != nil {
			return err
		}
		script = hostops.Bootstrap(s.host, id, data, endpointHost)
	}
	report, failure := p.run(ctx, s.host, script)
	if report.Started {
		p.record(s.host, bootstrapStartedEvent, "Started the bootstrap of host %s for Machine %s", s.owner.Name)
	}
	policy := bootstrapRetry
	switch {
	case failure != nil:
		policy = connectionRetry
	case report.Claim != id:
		failure = refusal.In(s.lostClaim())
	case report.Running:
		return running(s.host.Name, p.retries.Get(operation).Cause)
	case report.Bootstrapped:
		p.retries.Forget(operation)
		p.record(s.host, bootstrappedEvent, "Bootstrapped host %s for Machine %s", s.owner.Name)
		s.provisioned = true
		return nil
	default:
		failure = refusal.New(infrav1.BootstrapFailedReason, "The last attempt on host %s failed: %s", s.host.Name, cmp.Or(report.Failure, "it was interrupted"))
	}
	p.retries.AddWith(policy, operation, failure.Message, time.Now())
	return failure.RetryIn(p.delay(operation))
}

// findEndpointHost returns the name of a different host in the machine's pool whose own address is the endpoint, or "".
func (p *Provider) findEndpointHost(ctx context.Context, s *machineScope) (string, error) {
	hosts := &infrav1.KThreesSSHHostList{}
	if err := p.Client.List(ctx, hosts, client.InNamespace(s.machine.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return "", err
	}
	for i := range hosts.Items {
		host := &hosts.Items[i]
		if host.Name != s.host.Name && host.Spec.Pool == s.host.Spec.Pool && existinghosts.HasAddress(host, s.cluster.Spec.ControlPlaneEndpoint.Host) {
			return host.Name, nil
		}
	}
	return "", nil
}

var bootstrapRetry = backoff.Policy{First: 10 * time.Second, Limit: 5 * time.Minute, Factor: 2}

// running keeps the last failure in the message, because the next one can be minutes away.
func running(host, lastFailure string) error {
	message := strings.TrimSuffix("Waiting for the bootstrap on host "+host+". "+lastFailure, ". ")
	return refusal.Wait(infrav1.BootstrappingReason, "%s", message).RetryIn(jobPoll)
}

// readBootstrapData accepts only data that was rendered for this kind, and for the Machine's own KThreesConfig. Otherwise, a tenant
// who can create only Machines could have any Secret sent to a host.
func (p *Provider) readBootstrapData(ctx context.Context, owner *clusterv1.Machine) ([]byte, error) {
	name := *owner.Spec.Bootstrap.DataSecretName
	secret, err := find(ctx, p.APIReader, owner.Namespace, name, &corev1.Secret{})
	switch {
	case err != nil:
		return nil, err
	case secret == nil:
		return nil, refusal.Wait(infrav1.WaitingForMachineReason, "Waiting for the bootstrap data in Secret %q", name).RetryIn(connectionRetry.First)
	case name != owner.Spec.Bootstrap.ConfigRef.Name, !bytes.HasPrefix(secret.Data["value"], []byte(hostscript.Marker)):
		return nil, refusal.New(infrav1.UnsupportedReason, "Secret %s is not the bootstrap data of this machine. Use a KThreesConfig, and "+
			"the same version of all K3s providers", name)
	}
	return secret.Data["value"], nil
}
