//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

func TestWorkerUpdate_ChangesTheVersionThroughClusterAPIsHooks(t *testing.T) {
	parallelHeavy(t, 8)
	at := startManagement(t, 14, "worker-update", withInPlaceGates)
	t.Run("own worker", func(t *testing.T) { testOwnWorkerUpdate(t, at) })
	t.Run("topology", func(t *testing.T) { testTopologyWorkerUpdate(t, at) })
	t.Run("foreign worker", func(t *testing.T) { testForeignWorkerUpdate(t, at) })
}

// testOwnWorkerUpdate follows one worker, whose join token has been revoked, through a broken release and a good one.
func testOwnWorkerUpdate(t *testing.T, at *environment.Management) {
	const previous, broken, aboveServers = "v1.35.4+k3s1", "v1.36.2+k3s1", "v1.36.4+k3s1"
	c := newClusterAt(t, at, "worker-update", version, 1, 0, withPods, withWorkerUpdates)
	c.publish(previous, release.Good)
	c.publish(broken, release.ExitsAtStart)
	c.publish(aboveServers, release.Good)
	c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"type":"InPlace","inPlace":{"timeoutSeconds":60}}}}}`)
	c.withoutSpareWorker()
	c.setWorkerVersion(previous)
	c.scale(1, 1)
	c.awaitSettled(1, 1)
	worker := c.onlyWorker()
	c.awaitJoinToken(worker, bootstrapv1.JoinTokenRevokedReason)
	c.awaitBootstrapTokenRejected(worker)
	worker = getNamed(c, worker.Name, &clusterv1.Machine{})
	service, before := c.serveHTTP(worker), c.keepsakes()
	requireRunning := func(version string) {
		t.Helper()
		require.Equal(t, version, c.binaryVersion(worker))
		require.NoError(t, service.check(t.Context()))
		after := c.keepsakes()
		require.Equal(t, before.machines, after.machines)
		require.Equal(t, before.nodes, after.nodes)
	}

	c.setWorkerVersion(broken)
	c.awaitUpdatingMessage(worker.Name, "was rolled back, and runs K3s "+previous+".", controlplanev1.RetryInPlaceUpdateAnnotation)
	requireRunning(previous)

	// Taking the version back is not a downgrade, because the worker has never completed the update.
	c.setWorkerVersion(previous)
	c.awaitWorkerUpdated(worker.Name, previous)
	requireRunning(previous)

	c.setWorkerVersion(aboveServers)
	c.awaitUpdatingMessage(worker.Name, "a worker must not be newer than the servers")
	requireRunning(previous)

	c.setWorkerVersion(version)
	c.awaitWorkerUpdated(worker.Name, version)
	requireRunning(version)
	var pods corev1.PodList
	require.NoError(t, c.workload.Client.List(t.Context(), &pods, client.InNamespace(metav1.NamespaceSystem)))
	require.Empty(t, pods.Items)

	// The patch of the version does not hide a change of the bootstrap template.
	template := get(c, &bootstrapv1.KThreesConfigTemplate{})
	template.ObjectMeta = metav1.ObjectMeta{Namespace: c.namespace, Name: "changed"}
	template.Spec.Template.Spec.AgentConfig.KubeletArgs = append(template.Spec.Template.Spec.AgentConfig.KubeletArgs, "max-pods=50")
	c.create(t.Context(), template)
	c.patch(get(c, &clusterv1.MachineDeployment{}),
		`{"spec":{"template":{"spec":{"version":"`+aboveServers+`","bootstrap":{"configRef":{"name":"changed"}}}}}}`)
	c.awaitMachineDeletion(worker.Name)
}

// testTopologyWorkerUpdate upgrades a cluster of the released ClusterClass, whose server is replaced.
func testTopologyWorkerUpdate(t *testing.T, at *environment.Management) {
	const next = "v1.36.4+k3s1"
	onOwnManagement := func(c *cluster) {
		c.at = at
		c.create(t.Context(), &corev1.Namespace{Name: c.namespace})
	}
	c := newTopology(t, "topology-update", version, onOwnManagement, withPods, withWorkerUpdates)
	c.publish(next, release.Good)
	c.patchTopology(`{"workers":{"machineDeployments":[{"class":"worker","name":"md-0","replicas":1,` +
		`"rollout":{"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}]}}`)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: version})
	worker := c.onlyWorker()

	c.patchTopology(`{"version":"` + next + `"}`)

	c.awaitWorkerUpdated(worker.Name, next)
	require.Equal(t, next, c.binaryVersion(worker))
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: next})
}

// testForeignWorkerUpdate uses a MachineDeployment without a KThreesConfig. Its worker joins with a copy of bootstrap data.
func testForeignWorkerUpdate(t *testing.T, at *environment.Management) {
	const previous = "v1.36.2+k3s1"
	c := newClusterAt(t, at, "foreign-update", version, 1, 0, withWorkerUpdates)
	c.useSharedToken()
	c.setWorkerVersion(previous)
	c.scale(1, 1)
	c.awaitSettled(1, 1)
	c.create(t.Context(), &corev1.Secret{
		Namespace: c.namespace, Name: "foreign", Type: clusterv1.ClusterSecretType,
		Data: map[string][]byte{"value": c.workerData(), "format": []byte("cloud-config")},
	})
	c.withoutSpareWorker()
	c.renameMachineTemplate("own", c.onlyWorker().Name)

	c.patch(get(c, &clusterv1.MachineDeployment{}), `{"spec":{"template":{"spec":{"bootstrap":{"configRef":null,"dataSecretName":"foreign"}}}}}`)
	var worker string
	c.eventually("a foreign worker", func(context.Context) error {
		for _, m := range c.machines() {
			if !m.Spec.Bootstrap.ConfigRef.IsDefined() && conditions.IsTrue(&m, clusterv1.MachineAvailableCondition) {
				worker = m.Name
				return nil
			}
		}
		return errors.New("no such Machine is available")
	})

	// Cluster API calls UpdateMachine only if this field is set, and sets it only for a Machine with a bootstrap config.
	require.NoError(t, at.Client.Status().Patch(t.Context(), getNamed(c, worker, &clusterv1.Machine{}),
		client.RawPatch("application/merge-patch+json", []byte(`{"status":{"initialization":{"bootstrapDataSecretCreated":true}}}`))))
	c.renameMachineTemplate("foreign", worker)

	c.setWorkerVersion(version)
	c.awaitMachineDeletion(worker)
}

// renameMachineTemplate gives the MachineDeployment a copy of its infrastructure template, and waits until a worker is up to date
// again. Cluster API needs no patch to update the worker in place, and then waits for the UpdateMachine hook.
func (c *cluster) renameMachineTemplate(name, worker string) {
	c.t.Helper()
	before := getNamed(c, worker, &clusterv1.Machine{})
	c.create(c.t.Context(), c.machineTemplate(name, ""))
	c.patch(get(c, &clusterv1.MachineDeployment{}), `{"spec":{"template":{"spec":{"infrastructureRef":{"name":"`+name+`"}}}}}`)
	c.eventually("a different MachineSet", func(context.Context) error {
		if metav1.GetControllerOf(getNamed(c, worker, &clusterv1.Machine{})).Name == metav1.GetControllerOf(before).Name {
			return errors.New("the Machine has not been moved")
		}
		return nil
	})
	c.awaitWorkerUpdated(worker, before.Spec.Version)
}

func (c *cluster) onlyWorker() *clusterv1.Machine {
	c.t.Helper()
	workers := slices.DeleteFunc(c.machines(), func(m clusterv1.Machine) bool { return isServer(&m) })
	require.Len(c.t, workers, 1)
	return &workers[0]
}

// withInPlaceGates is an option of startManagement. It enables the feature gates that worker updates need.
func withInPlaceGates(o *environment.ManagementOptions) {
	o.CoreArgs = append(o.CoreArgs, "--feature-gates=RuntimeSDK=true,InPlaceUpdates=true")
	o.OperatorArgs = append(o.OperatorArgs, "--feature-gates=InPlaceUpdates=true")
}

// withWorkerUpdates is an option of newClusterAt. It registers the hooks for the cluster's namespace with the ExtensionConfig of
// docs/worker-updates.md. The management cluster must have been started withInPlaceGates.
func withWorkerUpdates(c *cluster) {
	c.t.Helper()
	c.createExtensionConfig()
	c.awaitHooksDiscovered()
}

func (c *cluster) createExtensionConfig() {
	c.t.Helper()
	ctx := c.t.Context()
	doc := readSection(c.t, "worker-updates.md", "Enable worker updates")
	manifest, err := c.at.Shell(ctx, "cd "+c.t.TempDir()+"\n"+saveAs("extension.yaml", doc.yaml[0])+strings.Split(doc.sh[1], " | kubectl apply")[0])
	require.NoError(c.t, err)
	config := &runtimev1.ExtensionConfig{}
	require.NoError(c.t, yaml.UnmarshalStrict([]byte(manifest), config))
	config.Name, config.Spec.NamespaceSelector.MatchExpressions[0].Values = c.name, []string{c.namespace}

	// The environment has no cluster DNS, so core needs the address of the Pod behind the Service.
	ref, service := config.Spec.ClientConfig.Service, &corev1.Service{}
	require.NoError(c.t, c.at.Client.Get(ctx, client.ObjectKey{Namespace: ref.Namespace, Name: ref.Name}, service))
	require.Equal(c.t, service.Spec.Ports[0].Port, ptr.Deref(ref.Port, 0))
	config.Spec.ClientConfig = runtimev1.ClientConfig{URL: fmt.Sprintf("https://%s:9443", c.at.ControlPlane.Address)}

	// It has no cert-manager either, which would store the CA in the Secret that the provider mounts.
	secret, err := c.at.Kubectl(ctx, "get", "deployments", "--namespace="+ref.Namespace, "--output=jsonpath={..secretName}")
	require.NoError(c.t, err)
	require.NoError(c.t, client.IgnoreAlreadyExists(c.at.Client.Create(ctx, &corev1.Secret{
		Namespace: ref.Namespace, Name: secret, Data: map[string][]byte{"ca.crt": c.at.Config.CAData},
	})))

	object := &unstructured.Unstructured{}
	object.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(config)
	require.NoError(c.t, err)
	c.create(ctx, object)
}

func (c *cluster) awaitHooksDiscovered() {
	c.t.Helper()
	_, err := c.at.Kubectl(c.t.Context(), "wait", "--for=condition=Discovered", "--timeout=2m", "extensionconfig", c.name)
	require.NoError(c.t, err)
}

// withoutSpareWorker lets the MachineDeployment roll out without an additional Machine.
func (c *cluster) withoutSpareWorker() {
	c.t.Helper()
	c.patch(c.machineDeployment(), `{"spec":{"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}}`)
}

func (c *cluster) setWorkerVersion(version string) {
	c.t.Helper()
	c.patch(c.machineDeployment(), `{"spec":{"template":{"spec":{"version":"`+version+`"}}}}`)
}

// awaitUpdatingMessage waits until Cluster API shows all of the texts in a Machine's Updating condition.
func (c *cluster) awaitUpdatingMessage(name string, texts ...string) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("the message %q", texts[0]), func(context.Context) error {
		message := conditions.GetMessage(getNamed(c, name, &clusterv1.Machine{}), clusterv1.MachineUpdatingCondition)
		if slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(message, text) }) {
			return fmt.Errorf("the message is %q", message)
		}
		return nil
	})
}

// awaitWorkerUpdated waits until a Machine is ready and up to date with a version, and nothing of its update is left on it.
func (c *cluster) awaitWorkerUpdated(name, version string) {
	c.t.Helper()
	c.eventually("worker "+version, func(context.Context) error {
		m := getNamed(c, name, &clusterv1.Machine{})
		if m.Spec.Version != version || !conditions.IsTrue(m, clusterv1.MachineUpToDateCondition) || !conditions.IsTrue(m, clusterv1.MachineReadyCondition) ||
			conditions.Has(m, controlplanev1.UpdatingInPlaceCondition) {
			return fmt.Errorf("the Machine has version %s and the conditions %v", m.Spec.Version, m.Status.Conditions)
		}
		for _, key := range []string{clusterv1.UpdateInProgressAnnotation, clusterv1.MachineSkipRemediationAnnotation, controlplanev1.InPlaceUpdateAnnotation} {
			if metav1.HasAnnotation(m.ObjectMeta, key) {
				return fmt.Errorf("the Machine has the annotation %s", key)
			}
		}
		return nil
	})
}

// awaitMachineDeletion waits until the deletion of a Machine has begun. It fails if the Machine is updated in place instead.
func (c *cluster) awaitMachineDeletion(name string) {
	c.t.Helper()
	c.eventually("the deletion of Machine "+name, func(ctx context.Context) error {
		m := &clusterv1.Machine{}
		err := c.at.Client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: name}, m)
		require.NotContains(c.t, m.Annotations, clusterv1.UpdateInProgressAnnotation)
		if apierrors.IsNotFound(err) || !m.DeletionTimestamp.IsZero() {
			return nil
		}
		return errors.Join(errors.New("the Machine is not being deleted"), err)
	})
}
