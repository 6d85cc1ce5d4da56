package hosted

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// The config Secret and the seed Secret hold copies of the token and the CAs. Like the claim, they have no owner and are deleted only
// with the Cluster, so the data never outlives its keys by accident.

// seedData returns the data of the seed Secret. Its keys are the files' paths, with underscores in place of the slashes.
func seedData(set *certs.Set) map[string][]byte {
	data := map[string][]byte{}
	for _, file := range set.SeedFiles() {
		data[strings.ReplaceAll(file.Path, "/", "_")] = file.Content
	}
	return data
}

func seedPath(key string) string { return strings.ReplaceAll(key, "_", "/") }

// readCopy returns the data of a Secret that the controller wrote for this cluster, or nil if there is no such Secret.
func readCopy(ctx context.Context, keeper clustersecret.Keeper, name string) (map[string][]byte, error) {
	secret, err := keeper.Get(ctx, name)
	if err != nil || !clustersecret.IsMarked(secret) || keeper.Check(secret) != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return secret.Data, nil
}

// writeCopy creates or updates the config Secret or the seed Secret. It never changes a Secret that a different client created.
func writeCopy(ctx context.Context, keeper clustersecret.Keeper, name string, data map[string][]byte) error {
	required := labels.Set{controlplanev1.ManagedLabel: "", clusterctlv1.ClusterctlMoveLabel: "", clusterv1.ClusterNameLabel: keeper.Cluster.Name}
	secret, err := keeper.Get(ctx, name)
	switch {
	case apierrors.IsNotFound(err):
		meta := metav1.ObjectMeta{Namespace: keeper.Cluster.Namespace, Name: name, Labels: required}
		if err := keeper.Client.Create(ctx, &corev1.Secret{ObjectMeta: meta, Type: clusterv1.ClusterSecretType, Data: data}); err != nil {
			return fmt.Errorf("creating Secret %s: %w", name, err)
		}
		return nil
	case err != nil:
		return err
	case !clustersecret.IsMarked(secret):
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s was not created by the operator, which needs that name for the servers. Copy the Secret to a different name, then delete the original", name)
	}
	wanted := secret.DeepCopy()
	wanted.Labels = labels.Merge(secret.Labels, required)
	wanted.Data = data
	if err := keeper.Check(secret); err != nil || equality.Semantic.DeepEqual(secret, wanted) {
		return err
	}
	if err := keeper.Client.Patch(ctx, wanted, client.MergeFromWithOptions(secret, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("patching Secret %s: %w", name, err)
	}
	return nil
}

// managedSecrets returns those of the named Secrets that exist, and that the operator wrote for this cluster.
func (f *facts) managedSecrets(ctx context.Context, reader client.Reader, names ...string) (secrets []client.Object, _ error) {
	for _, name := range names {
		switch secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: f.cluster.Namespace, Name: name}, reader); {
		case apierrors.IsNotFound(err):
		case err != nil:
			return nil, err
		case clustersecret.IsMarked(secret) && slices.Contains([]string{"", f.cluster.Name}, secret.Labels[clusterv1.ClusterNameLabel]):
			secrets = append(secrets, secret)
		}
	}
	return secrets, nil
}

// disown removes the owner reference that v0.6.1 put on the copies and the NetworkPolicy. In a foreground deletion, the garbage
// collector deletes all dependents at once, regardless of the finalizer.
func (r *Reconciler) disown(ctx context.Context, s *scope) error {
	objects, err := s.managedSecrets(ctx, r.Client, hostedserver.SecretNames(s.cluster.Name)...)
	if err != nil {
		return err
	}
	if s.policy != nil {
		objects = append(objects, s.policy)
	}
	isOurs := func(ref metav1.OwnerReference) bool { return ref.UID == s.controlPlane.UID }
	for _, object := range objects {
		if !slices.ContainsFunc(object.GetOwnerReferences(), isOurs) {
			continue
		}
		patch := client.MergeFromWithOptions(object.DeepCopyObject().(client.Object), client.MergeFromWithOptimisticLock{})
		object.SetOwnerReferences(slices.DeleteFunc(object.GetOwnerReferences(), isOurs))
		if err := r.Client.Patch(ctx, object, patch); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("removing the owner of %s: %w", object.GetName(), err)
		}
	}
	return nil
}

// ownCopies makes the garbage collector delete the copies with the control plane. The operator itself never deletes a Secret.
func (r *Reconciler) ownCopies(ctx context.Context, s *scope) error {
	copies, err := s.managedSecrets(ctx, r.APIReader, hostedserver.SecretNames(s.cluster.Name)...)
	if err != nil {
		return err
	}
	for _, secret := range copies {
		patch := client.MergeFromWithOptions(secret.DeepCopyObject().(client.Object), client.MergeFromWithOptimisticLock{})
		secret.SetOwnerReferences([]metav1.OwnerReference{r.owner(s).Reference()})
		if err := r.Client.Patch(ctx, secret, patch); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("setting the owner of Secret %s: %w", secret.GetName(), err)
		}
	}
	return nil
}
