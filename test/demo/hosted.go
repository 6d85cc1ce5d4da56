//go:build linux

package main

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// hostedSample is the manifest of the hosted tour, and hostedVersion is the K3s version in it.
const (
	hostedSample  = "test/demo/hosted.yaml"
	hostedVersion = "v1.36.5+k3s1"
	hostedUpgrade = "v1.36.6+k3s1"
)

// tourHosted creates a cluster whose server is a Pod of the management cluster, and upgrades that server.
func (d *demo) tourHosted(ctx context.Context) error {
	d.step("Adding a node to the management cluster, with a default StorageClass and a load balancer")
	hosting, err := d.management.StartHosting(ctx)
	if err != nil {
		return err
	}
	if err := errors.Join(hosting.Publish(hostedVersion), hosting.Publish(hostedUpgrade)); err != nil {
		return err
	}
	d.step("Applying %s: a KThreesHostedControlPlane with only spec.version, and 1 worker", hostedSample)
	if err := d.apply(ctx, hostedSample); err != nil {
		return err
	}
	if err := d.wait(ctx, "the cluster to be ready", hostedGoal{version: hostedVersion}.reached); err != nil {
		return err
	}
	if err := d.upgradeHosted(ctx); err != nil {
		return err
	}
	if err := d.printObjects(ctx, "clusters", "kthreeshostedcontrolplanes", "pods", "services", "persistentvolumeclaims", "machines"); err != nil {
		return err
	}
	d.printPaths()
	return nil
}

// upgradeHosted upgrades the server, and checks that an object from before the upgrade still exists.
func (d *demo) upgradeHosted(ctx context.Context) error {
	d.step("Upgrading the control plane to %s", hostedUpgrade)
	note := &corev1.ConfigMap{Namespace: metav1.NamespaceDefault, Name: "before-upgrade"}
	if err := d.workload.Client.Create(ctx, note); err != nil {
		return fmt.Errorf("creating a ConfigMap in the workload cluster: %w", err)
	}
	d.detail("Created ConfigMap %s in the workload cluster", note.Name)
	controlPlane := &controlplanev1.KThreesHostedControlPlane{Namespace: name, Name: name}
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"version":%q}}`, hostedUpgrade))
	if err := d.management.Client.Patch(ctx, controlPlane, patch); err != nil {
		return fmt.Errorf("setting the version: %w", err)
	}
	if err := d.wait(ctx, "the new server to be ready", hostedGoal{version: hostedUpgrade}.reached); err != nil {
		return err
	}
	if err := d.workload.Client.Get(ctx, client.ObjectKeyFromObject(note), note); err != nil {
		return fmt.Errorf("reading the ConfigMap after the upgrade: %w", err)
	}
	d.detail("The API server reports %s, and ConfigMap %s still exists", hostedUpgrade, note.Name)
	return nil
}

// hostedGoal is the version of the hosted server that the demo waits for.
type hostedGoal struct{ version string }

// reached returns "" if the server runs the version, the worker is ready and the Cluster is available, and otherwise describes
// the difference.
func (g hostedGoal) reached(ctx context.Context, d *demo) (string, error) {
	controlPlane, cluster := &controlplanev1.KThreesHostedControlPlane{}, &clusterv1.Cluster{}
	if err := errors.Join(d.get(ctx, controlPlane), d.get(ctx, cluster)); err != nil {
		return "", err
	}
	if !conditions.IsTrue(controlPlane, controlplanev1.AvailableCondition) {
		return "the control plane is not available: " + conditions.GetMessage(controlPlane, controlplanev1.AvailableCondition), nil
	}
	if controlPlane.Status.Version != g.version {
		return "status.version is " + controlPlane.Status.Version, nil
	}
	if err := d.open(ctx); err != nil {
		return "", err
	}
	server, err := discovery.NewDiscoveryClientForConfig(d.workload.Config)
	if err != nil {
		return "", err
	}
	running, versionErr := server.ServerVersion()
	nodes, nodesErr := d.workload.Nodes(ctx)
	switch {
	case versionErr != nil || nodesErr != nil:
		return "the workload API server is not reachable yet", nil //nolint:nilerr // The server is expected to restart.
	case running.GitVersion != g.version:
		return "the API server reports " + running.GitVersion, nil
	case len(nodes) != 1 || k3s.NodeReady(&nodes[0]) != metav1.ConditionTrue:
		return "the worker is not Ready yet", nil
	case !conditions.IsTrue(cluster, clusterv1.ClusterAvailableCondition):
		return "the Cluster is not available yet", nil
	}
	return "", nil
}
