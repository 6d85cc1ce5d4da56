package workertoken

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// provideSecret finds or creates a join Secret that is not in the cache, and stores it in the scope. If there is no Secret
// afterwards, the outcome or the error says why. A lost Secret is not replaced, because the bootstrap data has the lost token.
func (r *Reconciler) provideSecret(ctx context.Context, s *scope) (outcome, error) {
	name := joinsecret.Name(s.machine.Name)
	rendered := s.machine.Spec.Bootstrap.DataSecretName != nil || s.config.Status.DataSecretName != ""
	if !rendered && !conditions.IsTrue(s.cluster, clusterv1.ClusterControlPlaneInitializedCondition) {
		return waiting(bootstrapv1.WaitingForControlPlaneReason, "Waiting for the control plane of Cluster %s to be initialized", s.cluster.Name), nil
	}
	var err error
	if s.secret, err = clustersecret.Read(ctx, client.ObjectKey{Namespace: s.machine.Namespace, Name: name}, r.APIReader); !apierrors.IsNotFound(err) {
		return outcome{}, err
	}
	if !rendered {
		live := &clusterv1.Machine{}
		if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(s.machine), live); err != nil || live.UID != s.machine.UID {
			return outcome{}, client.IgnoreNotFound(err)
		}
		rendered = live.Spec.Bootstrap.DataSecretName != nil
	}
	if rendered {
		return blocked(bootstrapv1.JoinTokenLostReason, "The join token cannot be made valid, because Secret %s does not exist and a Machine's "+
			"bootstrap data is generated only once. Restore the Secret from a backup, or delete the Machine so that it is replaced", name), nil
	}
	secret, err := joinsecret.Generate(s.machine)
	if err != nil {
		return outcome{}, err
	}
	hash, err := r.verifiedCAHash(ctx, s.cluster)
	if err != nil {
		return outcome{}, err
	}
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, bootstrapv1.JoinCAHashAnnotation, hash)
	if err := r.Client.Create(ctx, secret); err != nil {
		return outcome{}, fmt.Errorf("creating Secret %s: %w", name, redact(err))
	}
	s.secret = secret
	return outcome{}, nil
}

// prepareSecret keeps the CA hash on the join Secret current until the Machine has its bootstrap data.
func (r *Reconciler) prepareSecret(ctx context.Context, s *scope) (outcome, error) {
	hash, err := r.verifiedCAHash(ctx, s.cluster)
	if err != nil {
		return outcome{}, err
	}
	if err := r.annotateSecret(ctx, s, bootstrapv1.JoinCAHashAnnotation, hash); err != nil {
		return outcome{}, err
	}
	result := ready(bootstrapv1.JoinTokenCreatedReason, "Created the join token in Secret %s. It becomes valid when the Machine has its bootstrap data",
		s.secret.Name)
	if hash == "" {
		result = waiting(bootstrapv1.WaitingForCertificatesReason, "Waiting for the control plane of Cluster %s to record the hash of its server CA. "+
			"If this persists, see the control plane's CertificatesAvailable condition", s.cluster.Name)
	}
	if controlplanev1.IsKThreesHostedControlPlane(s.cluster.Spec.ControlPlaneRef) {
		// Poll, because the controller watches only KThreesControlPlanes.
		result.requeueWithin(retryInterval)
	}
	return result, nil
}

// verifiedCAHash returns the hash of the server CA that the cluster's servers use, from the control plane's initialization
// record. It returns "" if the control plane has not recorded the hash.
func (r *Reconciler) verifiedCAHash(ctx context.Context, cluster *clusterv1.Cluster) (string, error) {
	ref := cluster.Spec.ControlPlaneRef
	controlPlane := client.Object(&controlplanev1.KThreesControlPlane{})
	reader := client.Reader(r.Client)
	if controlplanev1.IsKThreesHostedControlPlane(ref) {
		// Bypass the cache, whose informer would block forever in an installation without the permissions for this kind.
		// Read only the metadata, because the spec may be undecodable.
		controlPlane = &metav1.PartialObjectMetadata{}
		reader = r.APIReader
		controlPlane.GetObjectKind().SetGroupVersionKind(controlplanev1.GroupVersion.WithKind(ref.Kind))
	}
	if err := reader.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: ref.Name}, controlPlane); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("reading %s %s: %w", ref.Kind, ref.Name, err)
	}
	record, err := initialization.Decode(controlPlane)
	if record == nil {
		return "", err
	}
	return record.Certificates[certs.CAHashKey], nil
}

// readState returns the state that is recorded on a join Secret. A missing or malformed annotation yields the initial state,
// from which the token is extended or revoked again as the Machine requires.
func readState(secret *corev1.Secret) state {
	var s state
	if err := json.Unmarshal([]byte(secret.Annotations[bootstrapv1.JoinStateAnnotation]), &s); err != nil {
		return state{}
	}
	return s
}

// writeState records the state on the join Secret, unless it is already there. The initial state needs no annotation.
func (r *Reconciler) writeState(ctx context.Context, s *scope, wanted state) error {
	if wanted == (state{}) {
		return r.annotateSecret(ctx, s, bootstrapv1.JoinStateAnnotation, "")
	}
	value, err := json.Marshal(wanted)
	if err != nil {
		return fmt.Errorf("encoding the state of the join token: %w", err)
	}
	return r.annotateSecret(ctx, s, bootstrapv1.JoinStateAnnotation, string(value))
}

// annotateSecret sets an annotation of the join Secret, or removes it if value is empty. It also repairs the Secret's label and
// owner reference, which a restore from backup can drop. It writes only if something changed.
func (r *Reconciler) annotateSecret(ctx context.Context, s *scope, key, value string) error {
	wanted := s.secret.DeepCopy()
	joinsecret.Adopt(wanted, s.machine)
	switch value {
	case wanted.Annotations[key]:
	case "":
		delete(wanted.Annotations, key)
	default:
		metav1.SetMetaDataAnnotation(&wanted.ObjectMeta, key, value)
	}
	if equality.Semantic.DeepEqual(wanted.ObjectMeta, s.secret.ObjectMeta) {
		return nil
	}
	// The lock prevents a stale cache from overwriting a newer state.
	if err := r.Client.Patch(ctx, wanted, client.MergeFromWithOptions(s.secret, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("patching Secret %s: %w", wanted.Name, redact(err))
	}
	s.secret = wanted
	return nil
}

// redact replaces the message of an API server error with its status, because an admission webhook may quote the Secret that it
// rejects. Other errors are returned unchanged.
func redact(err error) error {
	response, found := errors.AsType[*apierrors.StatusError](err)
	if !found {
		return err
	}
	code, reason := response.ErrStatus.Code, response.ErrStatus.Reason
	return &apierrors.StatusError{ErrStatus: metav1.Status{
		Status: metav1.StatusFailure, Code: code, Reason: reason, Message: fmt.Sprintf("the API server returned status %d %s", code, reason),
	}}
}
