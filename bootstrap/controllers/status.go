package controllers

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/internal/spec/renewal"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// report updates the KThreesConfig's status with the result of the reconcile, using at most one patch request.
func (r *Reconciler) report(ctx context.Context, s *scope, original *bootstrapv1.KThreesConfig, err error) (ctrl.Result, error) {
	result := ctrl.Result{}
	switch refused := refusal.In(err); {
	case err == nil:
		setAvailable(s)
	case refused != nil:
		result.RequeueAfter = refused.RetryAfter
		r.setRefused(s.config, refused)
		err = nil
	case errors.Is(err, errStaleCache):
		// No requeue is needed: the watch of the stale object will trigger a reconcile when the cache catches up.
		return ctrl.Result{}, nil
	case !conditions.IsTrue(s.config, bootstrapv1.DataSecretAvailableCondition):
		setCondition(s.config, bootstrapv1.DataSecretAvailableCondition, metav1.ConditionFalse, bootstrapv1.InternalErrorReason,
			"Reconciliation failed and will be retried. Check the controller logs for the error")
	}
	setStalled(s)
	if summaryErr := setReady(s.config); summaryErr != nil {
		return ctrl.Result{}, errors.Join(err, summaryErr)
	}
	if err == nil {
		s.config.Status.ObservedGeneration = s.config.Generation
	}
	if patchErr := r.patchStatus(ctx, s.config, original); patchErr != nil {
		return ctrl.Result{}, errors.Join(err, patchErr)
	}
	return result, err
}

// setAvailable sets the DataSecretAvailable condition to True. It also sets TokenAvailable and CertificatesAvailable to True,
// because the bootstrap data could not have been generated without the token and the CAs.
func setAvailable(s *scope) {
	setAvailableCondition(s.config, bootstrapv1.CertificatesAvailableCondition)
	setAvailableCondition(s.config, bootstrapv1.TokenAvailableCondition)
	message := ""
	if s.secret != nil && s.owner.mayLimitSize() {
		message = sizeWarning(cachetrim.ValueSize(s.secret))
	}
	setCondition(s.config, bootstrapv1.DataSecretAvailableCondition, metav1.ConditionTrue, bootstrapv1.AvailableReason, message)
}

// setRefused sets DataSecretAvailable to False, and records an event if the reason or the message changed.
func (r *Reconciler) setRefused(config *bootstrapv1.KThreesConfig, refused *refusal.Error) {
	if conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition) != refused.Reason ||
		conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition) != refused.Message {
		eventType := corev1.EventTypeWarning
		if refused.Waiting {
			eventType = corev1.EventTypeNormal
		}
		r.event(config, eventType, refused.Reason, "%s", refused.Message)
	}
	setCondition(config, bootstrapv1.DataSecretAvailableCondition, metav1.ConditionFalse, refused.Reason, refused.Message)
}

// setStalled sets the Stalled condition if the spec is invalid whatever its Secrets contain, and otherwise removes it.
func setStalled(s *scope) {
	available := conditions.Get(s.config, bootstrapv1.DataSecretAvailableCondition)
	if available != nil && available.Reason == bootstrapv1.InvalidConfigReason {
		check := rendered.CheckWorker
		if s.owner.controlPlane {
			check = rendered.Check
		}
		if _, err := check(&s.config.Spec, s.owner.version); err != nil {
			setCondition(s.config, bootstrapv1.StalledCondition, metav1.ConditionTrue, available.Reason, available.Message)
			return
		}
	}
	conditions.Delete(s.config, bootstrapv1.StalledCondition)
}

// setAvailableCondition sets a condition to True with the reason Available.
func setAvailableCondition(config *bootstrapv1.KThreesConfig, conditionType string) {
	setCondition(config, conditionType, metav1.ConditionTrue, bootstrapv1.AvailableReason, "")
}

func setCondition(config *bootstrapv1.KThreesConfig, conditionType string, status metav1.ConditionStatus, reason, message string) {
	conditions.Set(config, metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: message})
}

// setReady derives the Ready condition from the DataSecretAvailable condition. TokenAvailable and CertificatesAvailable can be
// ignored, because DataSecretAvailable is False whenever one of them is False.
func setReady(config *bootstrapv1.KThreesConfig) error {
	err := conditions.SetSummaryCondition(config, config, bootstrapv1.ReadyCondition,
		conditions.ForConditionTypes{bootstrapv1.DataSecretAvailableCondition})
	if err != nil {
		return fmt.Errorf("summarizing the conditions: %w", err)
	}
	return nil
}

func setDataSecret(config *bootstrapv1.KThreesConfig, name string) {
	config.Status.DataSecretName = name
	config.Status.Initialization.DataSecretCreated = new(true)
}

func (r *Reconciler) patchStatus(ctx context.Context, config, original *bootstrapv1.KThreesConfig) error {
	if equality.Semantic.DeepEqual(config.Status, original.Status) {
		return nil
	}
	// Diff against a copy that differs only in its status, so that the patch contains no metadata changes.
	base := config.DeepCopy()
	base.Status = original.Status
	if err := r.Client.Status().Patch(ctx, config, client.MergeFrom(base)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("patching the status of KThreesConfig %s: %w", config.Name, err)
	}
	return nil
}

// annotateExpiry annotates the KThreesConfig with the expiry date of the machine's certificates, for use by Cluster API and by
// alerts. Call it before creating the bootstrap data Secret. It does nothing for a MachinePool, whose machines have no common
// expiry date.
func (r *Reconciler) annotateExpiry(ctx context.Context, s *scope) error {
	if s.owner.kind == machinePoolKind {
		return nil
	}
	base := s.config.DeepCopy()
	metav1.SetMetaDataAnnotation(&s.config.ObjectMeta, clusterv1.MachineCertificatesExpiryDateAnnotation,
		time.Now().Add(k3s.CertificateLifetime).UTC().Format(time.RFC3339))
	metav1.SetMetaDataAnnotation(&s.config.ObjectMeta, renewal.Annotation, strconv.FormatBool(renewal.EnabledBy(&s.config.Spec)))
	return r.patchMetadata(ctx, s.config, base)
}

// patchMetadata writes the changes to a KThreesConfig's metadata, and keeps the status that has not been written yet.
func (r *Reconciler) patchMetadata(ctx context.Context, config, base *bootstrapv1.KThreesConfig) error {
	status := config.Status.DeepCopy()
	if err := r.Client.Patch(ctx, config, client.MergeFrom(base)); err != nil {
		return fmt.Errorf("annotating KThreesConfig %s: %w", config.Name, err)
	}
	config.Status = *status
	return nil
}

func (r *Reconciler) event(config *bootstrapv1.KThreesConfig, eventType, reason, format string, args ...any) {
	const action = "Bootstrap"
	r.Recorder.Eventf(config, nil, eventType, reason, action, format, args...)
}
