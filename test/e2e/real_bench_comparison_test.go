//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
)

// compareWithClusterAPIK3s gives the same manifests to this operator and to cluster-api-k3s, in alternating runs.
func (s *dockerSuite) compareWithClusterAPIK3s(t *testing.T) {
	dir := os.Getenv("CLUSTER_API_K3S_DIR")
	if dir == "" {
		t.Skip("CLUSTER_API_K3S_DIR is not set")
	}
	other := startManagement(t, 7, "cluster-api-k3s", func(o *environment.ManagementOptions) { o.ClusterAPIK3s, o.Docker = true, s.engine })
	for _, binary := range []string{"bootstrap", "controlplane"} {
		s.runManager(t, other.Kubeconfig, dir, binary, "cluster-api-k3s-"+binary, "--env=ENABLE_WEBHOOKS=false")
	}
	var creations, upgrades [2][]time.Duration
	writes := &availability{}
	eachRun(t, "comparison", func(t *testing.T, name string) {
		for i, at := range []*environment.Management{s.user.At, other} {
			creation, upgrade, written := s.createAndUpgrade(t, at, fmt.Sprint(name, "-", i))
			writes.add(t, "rolling upgrade by "+[]string{"this operator", "cluster-api-k3s"}[i], written, nil)
			creations[i], upgrades[i] = append(creations[i], creation), append(upgrades[i], upgrade)
		}
	})
	row := func(operation string, times [2][]time.Duration) {
		fmt.Printf("| %s | %.0f s | %.0f s | %.2f |\n", operation, median(times[0]), median(times[1]), median(times[0])/median(times[1]))
	}
	fmt.Println("\n| operation | this operator | cluster-api-k3s | ratio |\n|---|--:|--:|--:|")
	row("create three servers", creations)
	row("rolling upgrade of three", upgrades)
	fmt.Printf("\n%s\n", writes)
}

// createAndUpgrade measures each operation until exactly three Machines exist, each with a ready Node of the requested version.
func (s *dockerSuite) createAndUpgrade(t *testing.T, at *environment.Management, name string) (creation, upgrade time.Duration, writes clientWrites) {
	c := &olderCluster{provider: olderDocker, cluster: &cluster{t: t, at: at, namespace: "e2e-" + name, name: name}}
	c.create(t.Context(), &corev1.Namespace{Name: c.namespace})
	defer c.remove()
	withoutWorkers, _, _ := strings.CutLast(olderManifests, "---")
	manifests := strings.NewReplacer("replicas: 1", "replicas: 3", "cloudProviderName: external", `cloudProviderName: ""`).Replace(withoutWorkers)
	measure := func(version string) time.Duration {
		c.version = version
		require.NoError(t, at.Apply(t.Context(), c.expand(manifests)))
		start := time.Now()
		c.eventually("three servers of "+version, func(ctx context.Context) error {
			if err := c.addMasterLabels(ctx); err != nil {
				return err
			}
			machines := c.machines()
			for _, m := range machines {
				if m.Status.NodeInfo == nil || m.Status.NodeInfo.KubeletVersion != version || !conditions.IsTrue(&m, clusterv1.MachineNodeReadyCondition) {
					return fmt.Errorf("Machine %s has no ready Node of that version", m.Name)
				}
			}
			if len(machines) != 3 {
				return fmt.Errorf("%d Machines exist", len(machines))
			}
			return nil
		})
		return time.Since(start)
	}
	creation = measure(s.previous)
	writes = c.measureWrites(func() { upgrade = measure(s.current) })
	return creation, upgrade, writes
}

// addMasterLabels gives each Node the label by which cluster-api-k3s finds servers. K3s set it until 1.33.
func (o *olderCluster) addMasterLabels(ctx context.Context) error {
	const label = "node-role.kubernetes.io/master"
	// A server that has left etcd does not respond, and must not delay the measurement.
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	w, err := o.connect(ctx)
	if err != nil {
		return err
	}
	nodes := &corev1.NodeList{}
	if err := w.Client.List(ctx, nodes); err != nil {
		return err
	}
	for _, node := range nodes.Items {
		if node.Labels[label] != "" {
			continue
		}
		patch := client.MergeFrom(node.DeepCopy())
		metav1.SetMetaDataLabel(&node.ObjectMeta, label, "true")
		if err := w.Client.Patch(ctx, &node, patch); err != nil {
			return err
		}
	}
	return nil
}
