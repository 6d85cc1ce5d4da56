package controllers

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	valueKey  = "value"
	formatKey = "format"
)

// kind is the GroupVersionKind of KThreesConfig, for use in the owner references of bootstrap data Secrets.
var kind = bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind)

// isDataSecretOf reports whether the Secret holds the KThreesConfig's bootstrap data. It tolerates a missing owner reference or a
// stale owner UID, because restoring the objects from a backup can cause both.
func isDataSecretOf(secret *corev1.Secret, config *bootstrapv1.KThreesConfig, cluster string) bool {
	if secret.Type != clusterv1.ClusterSecretType || secret.Labels[clusterv1.ClusterNameLabel] != cluster {
		return false
	}
	_, marked := secret.Labels[bootstrapv1.DataSecretLabel]
	orphanedDataSecret := marked && metav1.GetControllerOf(secret) == nil
	return util.IsControlledBy(secret, config, kind.GroupKind()) || orphanedDataSecret
}

func foreignSecretRefusal(secret *corev1.Secret) *refusal.Error {
	holder := "the Secret has no controller owner reference"
	if controller := metav1.GetControllerOf(secret); controller != nil {
		holder = "the Secret is controlled by " + controller.Kind + " " + controller.Name
	}
	return refusal.New(bootstrapv1.ForeignSecretReason, "Secret %s already exists and is not this KThreesConfig's bootstrap data (%s). "+
		"Use a different name for the KThreesConfig. Do not delete the Secret: it may hold the only copy of a cluster's credentials", secret.Name, holder)
}

// withOwner returns a copy of the Secret with a controller reference to the config and with the bootstrap data label.
func withOwner(secret *corev1.Secret, config *bootstrapv1.KThreesConfig) *corev1.Secret {
	wanted := secret.DeepCopy()
	wanted.OwnerReferences = util.EnsureOwnerRef(wanted.OwnerReferences, *metav1.NewControllerRef(config, kind))
	metav1.SetMetaDataLabel(&wanted.ObjectMeta, bootstrapv1.DataSecretLabel, "")
	return wanted
}

// writeDataSecret creates the bootstrap data Secret, or updates it if it exists.
func (r *Reconciler) writeDataSecret(ctx context.Context, s *scope, node *nodeconfig.Node, content map[string][]byte) error {
	if s.secret != nil {
		wanted := withOwner(s.secret, s.config)
		wanted.Data = content
		annotatePoolData(s, node, wanted)
		if err := r.patchSecret(ctx, s, wanted); err != nil {
			return err
		}
		s.secret = wanted
		return nil
	}
	secret := withOwner(&corev1.Secret{
		Namespace: s.config.Namespace, Name: s.config.Name, Labels: map[string]string{clusterv1.ClusterNameLabel: s.cluster.Name},
		Type: clusterv1.ClusterSecretType,
		Data: content,
	}, s.config)
	annotatePoolData(s, node, secret)
	if err := r.Client.Create(ctx, secret); err != nil {
		return writeError(secret.Name, err)
	}
	s.secret = secret
	return nil
}

// denial matches the part of an admission error that the API server generates. Only that part is safe to report, because the rest
// comes from a webhook or policy and may quote the Secret's data.
var denial = regexp.MustCompile(`exceeded quota: .*|(admission webhook|ValidatingAdmissionPolicy) .*? denied (the )?request`)

// writeError wraps an error from writing the bootstrap data Secret. If admission control denied the write, it returns a
// [*refusal.Error], which is reported in a condition, because only the user can fix the cause.
func writeError(name string, err error) error {
	if denied := denial.FindString(err.Error()); denied != "" {
		return refusal.New(bootstrapv1.InternalErrorReason, "Cannot write the bootstrap data Secret %s: %s", name, denied).
			RetryIn(30 * time.Second)
	}
	return fmt.Errorf("writing Secret %s: %w", name, err)
}

func (r *Reconciler) patchSecret(ctx context.Context, s *scope, wanted *corev1.Secret) error {
	current := s.secret
	// Compare Data with bytes.Equal, because DeepEqual uses reflection for every byte and is much slower.
	if equality.Semantic.DeepEqual(current.ObjectMeta, wanted.ObjectMeta) && maps.EqualFunc(current.Data, wanted.Data, bytes.Equal) {
		return nil
	}
	patch := client.MergeFromWithOptions(current, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, wanted, patch); err != nil {
		err = writeError(wanted.Name, err)
		if denied := refusal.In(err); denied != nil && s.config.Status.DataSecretName != "" {
			// Admission control denied the patch, but the existing Secret still holds usable bootstrap data, so the Machine must
			// stay ready. Set the KThreesConfig's conditions to True again, because they may be missing after a restore from
			// backup.
			setAvailable(s)
			return errors.New(denied.Message)
		}
		return err
	}
	return nil
}
