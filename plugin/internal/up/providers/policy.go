package providers

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
)

// ClusterAPIVersion is the version in go.mod.
const ClusterAPIVersion = "v1.14.4"

const fieldOwner = client.FieldOwner("clusterctl-k3s")

// applyPolicy applies the policy of a cluster that manages itself.
func (in Installer) applyPolicy(ctx context.Context) error {
	namespace := in.Blueprint.Cluster.Namespace
	set, err := clusterspec.Render(config.SelfManagementPolicy, map[string]string{"CLUSTER_NAME": in.Name, "CLUSTER_NAMESPACE": namespace})
	if err != nil {
		return err
	}
	policy, err := clusterspec.DecodeSet(set)
	for i := range policy {
		err = cmp.Or(err, in.applyIfChanged(ctx, &policy[i]))
	}
	return err
}

// applyIfChanged applies an object unless a dry run shows that it would stay as it is.
func (in Installer) applyIfChanged(ctx context.Context, object *unstructured.Unstructured) error {
	current, result := object.DeepCopy(), object.DeepCopy()
	err := in.Client.Get(ctx, client.ObjectKeyFromObject(object), current)
	if err == nil {
		err = in.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(result), fieldOwner, client.ForceOwnership, client.DryRunAll)
		if err == nil && equality.Semantic.DeepEqual(current.Object["spec"], result.Object["spec"]) {
			return nil
		}
	}
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	return in.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), fieldOwner, client.ForceOwnership)
}

// RegisterExtension lets Cluster API update a new cluster's workers in place. A recovered cluster keeps its own choice.
func (in Installer) RegisterExtension(ctx context.Context) error {
	return in.Progress.Await(ctx, in.Name, "Enabling updates in place for the workers", func() error {
		found, err := in.readInstallation(ctx)
		provider := found.deployment(target.ControlPlaneProvider)
		if err != nil || provider == nil {
			return err
		}
		return client.IgnoreAlreadyExists(in.Client.Create(ctx, existinghosts.NewExtension(provider.Namespace, in.Blueprint.Cluster.Namespace)))
	})
}
