package up

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// clusterAPIVersion is the version in go.mod.
const clusterAPIVersion = "v1.14.4"

const fieldOwner = client.FieldOwner("clusterctl-k3s")

// applyPolicy applies the policy of a cluster that manages itself.
func (in installer) applyPolicy(ctx context.Context) error {
	namespace := in.blueprint.cluster.Namespace
	set, err := render(config.SelfManagementPolicy, map[string]string{"CLUSTER_NAME": in.name, "CLUSTER_NAMESPACE": namespace})
	if err != nil {
		return err
	}
	policy, err := decodeSet(set)
	for i := range policy {
		err = cmp.Or(err, in.applyIfChanged(ctx, &policy[i]))
	}
	return err
}

// applyIfChanged applies an object unless a dry run shows that it would stay as it is.
func (in installer) applyIfChanged(ctx context.Context, object *unstructured.Unstructured) error {
	current, result := object.DeepCopy(), object.DeepCopy()
	err := in.client.Get(ctx, client.ObjectKeyFromObject(object), current)
	if err == nil {
		err = in.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(result), fieldOwner, client.ForceOwnership, client.DryRunAll)
		if err == nil && equality.Semantic.DeepEqual(current.Object["spec"], result.Object["spec"]) {
			return nil
		}
	}
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	return in.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), fieldOwner, client.ForceOwnership)
}

// registerExtension lets Cluster API update a new cluster's workers in place. A recovered cluster keeps its own choice.
func (in installer) registerExtension(ctx context.Context) error {
	return in.progress.await(ctx, in.name, "Enabling updates in place for the workers", func() error {
		found, err := in.readInstallation(ctx)
		provider := found.deployment(target.ControlPlaneProvider)
		if err != nil || provider == nil {
			return err
		}
		return client.IgnoreAlreadyExists(in.client.Create(ctx, existinghosts.NewExtension(provider.Namespace, in.blueprint.cluster.Namespace)))
	})
}
