package hosted

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	policyv1ac "k8s.io/client-go/applyconfigurations/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// act carries out a plan. Nothing else is written unless the record is saved, and no Pod is created unless its NetworkPolicy and
// its Secrets exist.
func (r *Reconciler) act(ctx context.Context, s *scope, p *plan) error {
	if p.uploadCAs {
		connect := func() (lifecycle.CAReplacer, error) { return s.supervisor() }
		if err := s.memory.UploadCAs(ctx, connect, s.credentials.Certificates, s.now); err != nil {
			s.uploadFailure = uploadFailure(err.Error())
			return s.uploadFailure
		}
	}
	if err := saveRecord(ctx, s, p); err != nil {
		return err
	}
	var errs []error
	if p.seed != nil {
		errs = append(errs, writeCopy(ctx, r.keeper(s), hostedserver.SeedSecretName(s.cluster.Name), p.seed))
	}
	if s.foreign == nil {
		// An invalid spec must not keep a new restriction from the Pods that already run.
		errs = append(errs, apply(ctx, r.Client, s.policy, s.desiredPolicy(&r.PodOptions), networkingv1ac.ExtractNetworkPolicy))
	}
	if s.foreign == nil && s.config.allowsServices() {
		errs = append(errs, r.applyServices(ctx, s))
	}
	if err := errors.Join(errs...); err != nil || p.servers == nil {
		return errors.Join(err, r.scaleDown(ctx, s))
	}
	if err := r.applyServers(ctx, s, p.servers); err != nil {
		return err
	}
	return errors.Join(r.restart(ctx, s, p), r.expandClaim(ctx, s), r.provisionInfrastructure(ctx, s))
}

func uploadFailure(cause string) *refusal.Error {
	return refusal.Wait(controlplanev1.CertificatesRotatingReason, "Failed to upload the new CAs to K3s, and will retry: %s", cause)
}

// saveRecord writes the planned record to the control plane and to its backup, and then makes it the scope's record.
func saveRecord(ctx context.Context, s *scope, p *plan) (err error) {
	annotations := map[string]string{}
	maps.Copy(annotations, s.controlPlane.Annotations)
	if !p.record.Time.IsZero() {
		annotations[controlplanev1.SecretsEncryptionAnnotation] = s.encryption.Annotation()
		if annotations[controlplanev1.InitializedAnnotation], err = p.record.Annotation(); err != nil {
			return err
		}
	}
	if p.endReinit {
		delete(annotations, controlplanev1.AllowInitAnnotation)
	}
	if err := s.records.Save(ctx, annotations); err != nil {
		return err
	}
	s.controlPlane.Annotations = annotations
	s.decodeRecord()
	return nil
}

func (r *Reconciler) applyServices(ctx context.Context, s *scope) error {
	if slices.ContainsFunc(s.serviceNames(), func(name string) bool { return s.opensPort(name, &r.PodOptions) }) {
		r.newPorts.Lock()
		defer r.newPorts.Unlock()
	}
	var errs []error
	for _, name := range s.serviceNames() {
		if s.opensPort(name, &r.PodOptions) {
			if err := r.checkCollision(ctx, s); err != nil {
				return err
			}
		}
		errs = append(errs, r.applyService(ctx, s.services[name], s.desiredService(name, &r.PodOptions)))
	}
	for _, service := range s.unusedServices() {
		errs = append(errs, r.delete(ctx, service))
	}
	return errors.Join(errs...)
}

func (r *Reconciler) applyServers(ctx context.Context, s *scope, want *servers) error {
	data, err := s.config.secretData(s.advertisePort())
	if err != nil {
		return err
	}
	if want.restrictedNodes {
		data[restrictedNodesKey] = []byte{}
	}
	if s.serviceType() != corev1.ServiceTypeLoadBalancer {
		data[noLoadBalancerKey] = []byte{}
	}
	if err := writeCopy(ctx, r.keeper(s), hostedserver.ConfigSecretName(s.cluster.Name), data); err != nil {
		return err
	}
	// A missing claim is not created again after the seeding, so that the loss of the data is noticed.
	if want.seed != nil && s.usesSQLite() && s.claim == nil {
		if err := r.Client.Create(ctx, s.newClaim()); err != nil {
			return err
		}
	}
	return errors.Join(
		r.applyStatefulSet(ctx, s.statefulSet, s.desiredStatefulSet(want, &r.PodOptions)),
		apply(ctx, r.Client, s.budget, s.desiredBudget(), policyv1ac.ExtractPodDisruptionBudget))
}

// scaleDown lowers the replicas of a StatefulSet that cannot be applied, because a restore begins with stopping the servers.
func (r *Reconciler) scaleDown(ctx context.Context, s *scope) error {
	if s.statefulSet == nil || s.replicas() >= s.currentReplicas() {
		return nil
	}
	scaled := s.statefulSet.DeepCopy()
	scaled.Spec.Replicas = s.spec().Replicas
	return r.Client.Patch(ctx, scaled, client.MergeFrom(s.statefulSet))
}

// restart deletes the planned Pod. It first confirms with the API server that the claim is not being deleted, and that the other
// servers are ready if this one serves requests.
func (r *Reconciler) restart(ctx context.Context, s *scope, p *plan) error {
	if p.restart == nil {
		return nil
	}
	live, err := r.readLive(ctx, s)
	if err != nil {
		return err
	}
	serves := slices.ContainsFunc(live.pods, func(pod server) bool { return pod.UID == p.restart.UID && pod.ready() && !pod.seeds() })
	stillNeeded := serves && !allReady(live.pods, int(p.servers.replicas))
	if live.claimDeleting() != nil || stillNeeded {
		return errStale
	}
	if err := r.delete(ctx, p.restart.Pod); err != nil {
		return err
	}
	r.Recorder.Eventf(s.controlPlane, p.restart.Pod, corev1.EventTypeNormal, "RestartingServer", "Delete",
		"Deleted Pod %s, because it is outdated", p.restart.Name)
	return nil
}

// expandClaim raises the claim's size to that of the spec. Kubernetes allows this only for a bound claim.
func (r *Reconciler) expandClaim(ctx context.Context, s *scope) error {
	size := s.claimSize()
	if s.claim == nil || s.claim.Status.Phase != corev1.ClaimBound || s.claim.Spec.Resources.Requests.Storage().Cmp(size) >= 0 {
		return nil
	}
	expanded := s.claim.DeepCopy()
	expanded.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: size}
	return r.Client.Patch(ctx, expanded, client.MergeFrom(s.claim))
}

// delete deletes an object, unless it has been replaced by one with the same name.
func (r *Reconciler) delete(ctx context.Context, object client.Object) error {
	if err := r.Client.Delete(ctx, object, client.Preconditions{UID: new(object.GetUID())}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("deleting %s: %w", object.GetName(), err)
	}
	return nil
}
