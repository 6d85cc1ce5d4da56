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

// kind of the controller of a Secret with bootstrap data.
var kind = bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind)

// isOurs reports whether the Secret holds bootstrap data of the config: after a restore its owner reference may have the
// UID of the former config, or be gone.
func isOurs(secret *corev1.Secret, config *bootstrapv1.KThreesConfig, cluster string) bool {
	if secret.Type != clusterv1.ClusterSecretType || secret.Labels[clusterv1.ClusterNameLabel] != cluster {
		return false
	}
	_, marked := secret.Labels[bootstrapv1.DataSecretLabel]
	return util.IsControlledBy(secret, config, kind.GroupKind()) || marked && metav1.GetControllerOf(secret) == nil
}

func foreign(secret *corev1.Secret) *refusal.Error {
	holder := "nobody"
	if controller := metav1.GetControllerOf(secret); controller != nil {
		holder = controller.Kind + " " + controller.Name
	}
	return refusal.New(bootstrapv1.ForeignSecretReason, "Secret %s isn't bootstrap data of this config (it is controlled by %s) and is left as it is: "+
		"use a different name for the KThreesConfig. Do not delete the Secret: it may hold a cluster's only copy of a key", secret.Name, holder)
}

// owned returns the Secret with what ties it to the config put right.
func owned(secret *corev1.Secret, config *bootstrapv1.KThreesConfig) *corev1.Secret {
	wanted := secret.DeepCopy()
	wanted.OwnerReferences = util.EnsureOwnerRef(wanted.OwnerReferences, *metav1.NewControllerRef(config, kind))
	metav1.SetMetaDataLabel(&wanted.ObjectMeta, bootstrapv1.DataSecretLabel, "")
	return wanted
}

// writeDataSecret creates the Secret with the bootstrap data, or brings one up to date that no machine has used.
func (r *Reconciler) writeDataSecret(ctx context.Context, s *scope, node *nodeconfig.Node, content map[string][]byte) error {
	if s.secret != nil {
		wanted := owned(s.secret, s.config)
		wanted.Data = content
		annotatePoolData(s, node, wanted)
		if err := r.patchSecret(ctx, s, wanted); err != nil {
			return err
		}
		s.secret = wanted
		return nil
	}
	secret := owned(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: s.config.Namespace, Name: s.config.Name, Labels: map[string]string{clusterv1.ClusterNameLabel: s.cluster.Name},
		},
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

// denial is what the API server itself says of an object that it denies. The words of a webhook or a policy come after that, and may
// quote the object.
var denial = regexp.MustCompile(`exceeded quota: .*|(admission webhook|ValidatingAdmissionPolicy) .*? denied (the )?request`)

// writeError tells the user of a denial, which somebody has to end. Any other error goes into the log.
func writeError(name string, err error) error {
	if denied := denial.FindString(err.Error()); denied != "" {
		return refusal.New(bootstrapv1.InternalErrorReason, "Secret %s with the bootstrap data can't be written: %s", name, denied).
			RetryIn(30 * time.Second)
	}
	return fmt.Errorf("writing Secret %s: %w", name, err)
}

func (r *Reconciler) patchSecret(ctx context.Context, s *scope, wanted *corev1.Secret) error {
	current := s.secret
	// Not as a whole: that would compare the data by reflection, each byte by itself.
	if equality.Semantic.DeepEqual(current.ObjectMeta, wanted.ObjectMeta) && maps.EqualFunc(current.Data, wanted.Data, bytes.Equal) {
		return nil
	}
	patch := client.MergeFromWithOptions(current, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, wanted, patch); err != nil {
		err = writeError(wanted.Name, err)
		if denied := refusal.In(err); denied != nil && s.config.Status.DataSecretName != "" {
			// There are data all the same, and no running machine is unready for it, not even after a restore has lost the status.
			setAvailable(s)
			return errors.New(denied.Message)
		}
		return err
	}
	return nil
}
