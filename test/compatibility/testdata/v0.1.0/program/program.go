// Package program is a client that uses only the Go API of v0.1.0. A test checks that it compiles against that release.
package program

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta3"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta3"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/custody"
	"github.com/capk3s/capk3s/pkg/token"
)

// NewClient returns a client that registers only v1beta3 of this project's kinds.
func NewClient(config *rest.Config) (client.Client, error) {
	scheme := runtime.NewScheme()
	if err := errors.Join(corev1.AddToScheme(scheme), bootstrapv1.AddToScheme(scheme), controlplanev1.AddToScheme(scheme)); err != nil {
		return nil, err
	}
	return client.New(config, client.Options{Scheme: scheme})
}

// CreateControlPlane creates the control plane that a Cluster names.
func CreateControlPlane(ctx context.Context, c client.Client, cluster *clusterv1.Cluster, template clusterv1.ContractVersionedObjectReference) error {
	controlPlane := &controlplanev1.KThreesControlPlane{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: cluster.Namespace, Name: cluster.Spec.ControlPlaneRef.Name,
			Labels: map[string]string{clusterv1.ClusterNameLabel: cluster.Name},
			OwnerReferences: []metav1.OwnerReference{
				{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: cluster.Name, UID: cluster.UID},
			},
		},
		Spec: controlplanev1.KThreesControlPlaneSpec{
			Version:           "v1.36.3+k3s1",
			KThreesConfigSpec: bootstrapv1.KThreesConfigSpec{PreK3sCommands: []string{"greeting=hello", "echo $greeting"}},
		},
	}
	controlPlane.Spec.MachineTemplate.Spec.InfrastructureRef = template
	return c.Create(ctx, controlPlane)
}

// CheckFirstServer returns nil once the control plane owns its keys, and the first server's bootstrap data has its token.
func CheckFirstServer(ctx context.Context, c client.Client, cluster *clusterv1.Cluster) error {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: cluster.Spec.ControlPlaneRef.Name}, controlPlane); err != nil {
		return err
	}
	if !conditions.IsTrue(controlPlane, controlplanev1.TokenAvailableCondition) {
		return fmt.Errorf("the token is not available: %v", controlPlane.GetConditions())
	}
	if _, err := certs.Lookup(ctx, c, client.ObjectKeyFromObject(cluster)); err != nil {
		return err
	}
	keeper := custody.Keeper{Client: c, APIReader: c, Cluster: cluster, ControlPlane: controlPlane, Now: time.Now}
	if secret, err := keeper.Get(ctx, token.SecretName(cluster.Name)); err != nil || secret == nil || !custody.HasController(secret, controlPlane) {
		return errors.Join(err, errors.New("the control plane does not control the token Secret"))
	}

	configs := &bootstrapv1.KThreesConfigList{}
	if err := c.List(ctx, configs, client.InNamespace(cluster.Namespace)); err != nil {
		return err
	}
	if len(configs.Items) != 1 || configs.Items[0].Status.DataSecretName == "" {
		return fmt.Errorf("no single KThreesConfig has bootstrap data; found %d", len(configs.Items))
	}
	data := &corev1.Secret{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: configs.Items[0].Status.DataSecretName}, data); err != nil {
		return err
	}
	given, err := token.FromBootstrapData(data.Data["value"])
	if err != nil {
		return err
	}
	stored, err := token.Stored(ctx, c, client.ObjectKeyFromObject(cluster))
	if err != nil || *given != *stored {
		return errors.Join(err, errors.New("the bootstrap data does not have the cluster's token"))
	}
	return nil
}
