package integration

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/test/fakek3s"
	"github.com/capk3s/capk3s/test/releases"
)

// releasedCluster is a cluster that a release created, with a fake K3s in place of its servers. Unlike in other fixtures, the
// Cluster's name differs from its namespace.
type releasedCluster struct {
	*fixture
	stored *releases.Fixtures
}

// newReleasedCluster creates no object of the cluster, and starts no server.
func newReleasedCluster(t *testing.T, release releases.Release, namespace string) *releasedCluster {
	t.Helper()
	requireCore(t)
	stored, err := release.Fixtures()
	require.NoError(t, err)
	c := &releasedCluster{stored: stored, fixture: &fixture{TB: t, env: env, name: namespace, servers: newWorkload(t, namespace)}}
	// The CAs are valid for ten years. Nothing else that expires matters: the operator renews the kubeconfig.
	serverCA := typed[corev1.Secret](c, c.storedSecret(releases.FixtureCluster+"-ca"))
	require.True(t, time.Now().Before(certs.BundleExpiry(serverCA.Data[corev1.TLSCertKey])),
		"The CAs in the fixtures have expired. Run make release-fixtures RELEASE=%s", release.Version)

	c.prepareNamespace()
	c.serveRecordedUID()
	t.Cleanup(c.remove)
	t.Cleanup(c.requireNoSecretsLeaked)
	return c
}

// prepareNamespace creates the namespace, and lets Cluster API use the sandbox provider's kinds.
func (c *releasedCluster) prepareNamespace() {
	c.Helper()
	require.NoError(c, client.IgnoreAlreadyExists(env.Client.Create(background, &corev1.Namespace{Name: c.name})))
	for _, plural := range []string{"sandboxclusters", "sandboxmachines", "sandboxmachinetemplates"} {
		// The provider's kustomization adds this label.
		crd := &apiextensionsv1.CustomResourceDefinition{Name: plural + ".infrastructure.cluster.x-k8s.io"}
		c.patch(crd, map[string]any{"metadata": map[string]any{"labels": map[string]string{"cluster.x-k8s.io/v1beta2": "v1beta1"}}})
	}
}

// serveRecordedUID gives the workload cluster's Namespace kube-system the UID that the release recorded, if it recorded one.
func (c *releasedCluster) serveRecordedUID() {
	namespace := corev1.Namespace{APIVersion: "v1", Kind: "Namespace", Name: metav1.NamespaceSystem}
	uid, recorded := c.recordOf(c.only(controlplanev1.KThreesControlPlaneKind))["clusterUID"]
	if !recorded {
		return
	}
	require.NoError(c, json.Unmarshal(uid, &namespace.UID))
	next := c.servers.endpoint.next
	c.servers.endpoint.next = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/api/v1/namespaces/"+namespace.Name {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(namespace)
	})
}

// startMachines boots the fake K3s from the release's bootstrap data, so that it uses the keys that the release gave to its
// servers, and registers the captured Nodes.
func (c *releasedCluster) startMachines() {
	c.Helper()
	machines := c.stored.OfKind("Machine")
	slices.SortFunc(machines, func(a, b unstructured.Unstructured) int {
		return a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time)
	})
	// A worker's Machine may be older than the first server's.
	for _, servers := range []bool{true, false} {
		for i := range machines {
			if machine := typed[clusterv1.Machine](c, &machines[i]); util.IsControlPlaneMachine(machine) == servers {
				data := typed[corev1.Secret](c, c.storedSecret(*machine.Spec.Bootstrap.DataSecretName)).Data["value"]
				require.NoError(c, c.servers.boot(machine.Name, servers, data), "booting Machine %s", machine.Name)
			}
		}
	}
	for _, captured := range c.stored.Nodes {
		node := &corev1.Node{Name: captured.Name, Labels: captured.Labels, Annotations: captured.Annotations, Spec: captured.Spec}
		node.Labels[workloadLabel] = c.name
		node.Status = corev1.NodeStatus{NodeInfo: captured.Status.NodeInfo, Conditions: slices.DeleteFunc(captured.Status.Conditions,
			func(condition corev1.NodeCondition) bool { return condition.Type == "EtcdIsVoter" })}
		if slices.Contains(c.servers.k3s.Running(), node.Name) {
			fakek3s.MarkServerNode(node) // The fake has its own member names, and the heartbeat must be recent.
		}
		env.Create(c, node)
	}
}

// relocated returns a copy of a captured object for the test's namespace and endpoint. The captured endpoint must never be used.
func (c *releasedCluster) relocated(captured *unstructured.Unstructured) *unstructured.Unstructured {
	c.Helper()
	object := captured.DeepCopy()
	object.SetNamespace(c.name)
	object.SetUID("")
	object.SetResourceVersion("")
	if _, found, _ := unstructured.NestedMap(object.Object, "spec", "controlPlaneEndpoint"); found {
		endpoint := map[string]any{"host": "127.0.0.1", "port": int64(c.servers.port)}
		require.NoError(c, unstructured.SetNestedMap(object.Object, endpoint, "spec", "controlPlaneEndpoint"))
	}
	if object.GetKind() == "Service" {
		// The test's API server and load balancer assign their own addresses.
		removeAllocations(c, object)
		unstructured.RemoveNestedField(object.Object, "status")
	}
	if object.GetKind() == "Secret" && strings.HasSuffix(object.GetName(), "-kubeconfig") {
		config, err := clientcmd.Load(typed[corev1.Secret](c, object).Data["value"])
		require.NoError(c, err)
		for _, cluster := range config.Clusters {
			cluster.Server = fmt.Sprintf("https://127.0.0.1:%d", c.servers.port)
		}
		value, err := clientcmd.Write(*config)
		require.NoError(c, err)
		require.NoError(c, unstructured.SetNestedField(object.Object, base64.StdEncoding.EncodeToString(value), "data", "value"))
	}
	return object
}

// restoreStatus writes the captured status, if there is one. Unknown fields are an error.
func (c *releasedCluster) restoreStatus(object *unstructured.Unstructured) {
	c.Helper()
	if status, found := object.Object["status"]; found {
		patch := c.mergePatch(map[string]any{"status": status})
		require.NoError(c, env.Client.Status().Patch(background, object.DeepCopy(), patch, client.FieldValidation(metav1.FieldValidationStrict)),
			"writing the status of %s", describe(object))
	}
}

// remove deletes the cluster's objects and Nodes, and waits until Cluster API has closed its connection.
func (c *releasedCluster) remove() {
	c.Helper()
	c.await("the removal of the cluster", func() {}, func() error {
		var left error
		for i := range c.stored.Objects {
			objects := &unstructured.UnstructuredList{}
			objects.SetGroupVersionKind(c.stored.Objects[i].GroupVersionKind())
			for _, object := range list(c.fixture, objects).Items {
				left = fmt.Errorf("%s exists", describe(&object))
				require.NoError(c, client.IgnoreNotFound(env.Client.Delete(background, &object)))
				removeFinalizers := c.mergePatch(map[string]any{"metadata": map[string]any{"finalizers": nil}})
				require.NoError(c, client.IgnoreNotFound(env.Client.Patch(background, &object, removeFinalizers)))
			}
		}
		if _, err := core.workloads.GetClient(background, c.clusterKey()); err == nil {
			return errors.New("the cluster cache is still connected")
		}
		return left
	})
	require.NoError(c, env.Client.DeleteAllOf(background, &corev1.Node{}, client.MatchingLabels{workloadLabel: c.name}))
}

func (c *releasedCluster) clusterKey() client.ObjectKey {
	return client.ObjectKey{Namespace: c.name, Name: releases.FixtureCluster}
}

func (c *releasedCluster) releasedControlPlane() *controlplanev1.KThreesControlPlane {
	c.Helper()
	cp := &controlplanev1.KThreesControlPlane{}
	require.NoError(c, env.Client.Get(background, c.clusterKey(), cp))
	return cp
}

// only returns the relocated object of a kind that the cluster has once.
func (c *releasedCluster) only(kind string) *unstructured.Unstructured {
	c.Helper()
	objects := c.stored.OfKind(kind)
	require.Len(c, objects, 1)
	return c.relocated(&objects[0])
}

func (c *releasedCluster) storedSecret(name string) *unstructured.Unstructured {
	c.Helper()
	secrets := c.stored.OfKind("Secret")
	i := slices.IndexFunc(secrets, func(secret unstructured.Unstructured) bool { return secret.GetName() == name })
	require.NotEqual(c, -1, i, "the fixtures have no Secret %s", name)
	return &secrets[i]
}

func (c *releasedCluster) patch(object client.Object, fields map[string]any) {
	c.Helper()
	require.NoError(c, env.Client.Patch(background, object, c.mergePatch(fields)))
}

func (c *releasedCluster) mergePatch(fields map[string]any) client.Patch {
	c.Helper()
	patch, err := json.Marshal(fields)
	require.NoError(c, err)
	return client.RawPatch(types.MergePatchType, patch)
}

// managementKubeconfig returns the path of a kubeconfig for the management cluster.
func (c *releasedCluster) managementKubeconfig() string {
	c.Helper()
	path := filepath.Join(c.TempDir(), "kubeconfig")
	require.NoError(c, os.WriteFile(path, env.KubeConfig, 0o600))
	return path
}

func typed[T corev1.Secret | clusterv1.Machine](t testing.TB, object *unstructured.Unstructured) *T {
	t.Helper()
	result := new(T)
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, result))
	return result
}

func describe(object *unstructured.Unstructured) string {
	return object.GetKind() + " " + object.GetName()
}
