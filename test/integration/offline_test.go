package integration

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/test/envtest"
)

const (
	// offlineClusters is how many clusters swallow packets, as at the edge, while another one is changed.
	offlineClusters = 1000

	// changes is how often it is changed.
	changes = 20
)

// BenchmarkOfflineClusters measures the time from a change of a healthy cluster's control plane to its effect on a Machine,
// the median and the slowest of several, alone and beside clusters that are offline.
func BenchmarkOfflineClusters(b *testing.B) {
	defer func(soon time.Duration) { reconnect = soon }(reconnect)
	reconnect = 30 * time.Second // as in life
	s := newFixture(b)
	runManager(b, managerSettings{options: cachingSecrets})
	s.awaitSettled(1, 0)
	s.reportChanges(b, "alone", func() {})
	s.createOffline(offlineClusters)
	s.reportChanges(b, fmt.Sprintf("beside-%d-offline-clusters", offlineClusters), func() {})
	b.ReportMetric(0, "ns/op") // says nothing here
}

// reportChanges calls prepare before each change.
func (s *fixture) reportChanges(b *testing.B, when string, prepare func()) {
	b.Helper()
	var times []time.Duration
	for i := range changes {
		value := fmt.Sprintf("%d-%d", time.Now().Unix(), i)
		ctx, cancel := context.WithTimeout(background, patience)
		defer cancel()
		machines, err := s.env.Client.Watch(ctx, &clusterv1.MachineList{}, client.InNamespace(s.name))
		require.NoError(s, err)
		prepare()
		start := time.Now()
		s.label(value)
		for event := range machines.ResultChan() {
			if machine, ok := event.Object.(*clusterv1.Machine); ok && machine.Labels["change"] == value {
				break
			}
		}
		require.NoError(s, ctx.Err(), "the change never came")
		machines.Stop()
		times = append(times, time.Since(start))
	}
	slices.Sort(times)
	b.ReportMetric(float64(times[changes/2].Milliseconds()), "ms-of-a-change-"+when)
	b.ReportMetric(float64(times[changes-1].Milliseconds()), "ms-of-the-slowest-"+when)
}

// createOffline creates clusters that served once, with the keys of this one, behind an endpoint that accepts
// connections and never answers. It returns when the operator has looked after each of them.
func (s *fixture) createOffline(n int) {
	s.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(s, err)
	s.Cleanup(func() { _ = listener.Close() })
	s.createClustersAt(listener, n)
}

// createClustersAt creates initialized clusters with the keys of this one behind a listener, and returns their namespace.
func (s *fixture) createClustersAt(listener net.Listener, n int) string {
	s.Helper()
	_, text, err := net.SplitHostPort(listener.Addr().String())
	require.NoError(s, err)
	port, err := strconv.ParseInt(text, 10, 32)
	require.NoError(s, err)

	// The kubeconfig and the records describe this cluster. The operator creates them for each.
	keys := slices.DeleteFunc(list(s, &corev1.SecretList{}).Items, func(secret corev1.Secret) bool {
		return secret.Name == certs.KubeconfigSecretName(s.name) || secret.Name == clustersecret.RecordsSecretName(s.name)
	})
	namespace := env.Namespace(s)
	var group errgroup.Group
	group.SetLimit(16)
	for i := range n {
		group.Go(func() error { return s.createOfflineCluster(namespace, offlineName(i), int32(port), keys) })
	}
	require.NoError(s, group.Wait())
	seen := 0
	require.Eventually(s, func() bool {
		controlPlane := &controlplanev1.KThreesControlPlane{}
		for ; seen < n; seen++ {
			require.NoError(s, s.env.Client.Get(background, client.ObjectKey{Namespace: namespace, Name: offlineName(seen) + "-control-plane"}, controlPlane))
			if !conditions.IsTrue(controlPlane, controlplanev1.InitializedCondition) {
				return false
			}
		}
		return true
	}, 15*time.Minute, pause, "the operator never looked after all of them")
	require.Eventually(s, nothingWaits, 5*time.Minute, pause, "the operator is never done with them")
	return namespace
}

// nothingWaits reports whether no object waits for a controller, those of Cluster API included, but for the attempts to
// connect to clusters, which never end.
func nothingWaits() bool {
	families, err := metrics.Registry.Gather()
	for _, family := range families {
		for _, queue := range family.GetMetric() {
			if family.GetName() == "workqueue_depth" && queue.GetGauge().GetValue() > 0 && !strings.Contains(queue.String(), "clustercache") {
				return false
			}
		}
	}
	return err == nil
}

func offlineName(i int) string { return fmt.Sprintf("offline-%d", i) }

func (s *fixture) createOfflineCluster(namespace, name string, port int32, keys []corev1.Secret) error {
	cluster := envtest.Cluster(namespace, name, func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: port}
	})
	controlPlane := envtest.ControlPlane(cluster, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.MachineTemplate.Spec.InfrastructureRef.Name = name
		cp.Annotations = s.controlPlane().Annotations
	})
	machine := envtest.Machine(cluster, name, envtest.OfControlPlane(controlPlane), func(m *clusterv1.Machine) {
		m.Spec.Bootstrap.DataSecretName = new(name)
		m.Spec.ProviderID = providerPrefix + name
	})
	infraCluster := infraObject(builder.GenericInfrastructureClusterKind)
	infraMachine := infraObject(builder.GenericInfrastructureMachineKind)
	template := builder.InfrastructureMachineTemplate(namespace, name).Build()
	objects := []client.Object{infraCluster, infraMachine, template, envtest.Config(machine), controlPlane, machine}
	for _, object := range objects[:2] {
		object.SetNamespace(namespace)
		object.SetName(name)
		object.SetLabels(map[string]string{clusterv1.ClusterNameLabel: name})
	}
	infraMachine.Object["spec"] = map[string]any{"providerID": providerPrefix + name}
	for i := range keys {
		objects = append(objects, &corev1.Secret{
			Namespace: namespace, Name: name + keys[i].Name[len(s.name):], Annotations: keys[i].Annotations,
			Labels: map[string]string{clusterv1.ClusterNameLabel: name, controlplanev1.ManagedLabel: ""},
			Type:   keys[i].Type, Data: keys[i].Data,
		})
	}
	data := &corev1.Secret{
		Namespace: namespace, Name: name, Labels: map[string]string{clusterv1.ClusterNameLabel: name},
		Type: clusterv1.ClusterSecretType,
		Data: map[string][]byte{"value": []byte("#cloud-config")},
	}
	for _, object := range append(objects, data, cluster) {
		if err := s.env.Client.Create(background, object); err != nil {
			return fmt.Errorf("creating %T %s: %w", object, object.GetName(), err)
		}
	}
	return nil
}
