//go:build e2e

package e2e

import (
	"context"
	"encoding/hex"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilrand "k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/util/retry"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/certs"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/clusterapik3s"
	"github.com/capk3s/capk3s/test/environment"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

// olderVersion is the K3s version of the clusters that cluster-api-k3s made.
const olderVersion = "v1.33.5+k3s1"

// olderProvider has the parts of a cluster of cluster-api-k3s that depend on the infrastructure provider.
type olderProvider struct {
	// kinds is the prefix of the provider's kinds.
	kinds, apiVersion string
	// clusterSpec and machineSpec are YAML.
	clusterSpec, machineSpec string
	kubeletArg               string
}

var (
	olderSandboxes = olderProvider{
		kinds: "Sandbox", apiVersion: infrav1.GroupVersion.String(), clusterSpec: "{}", machineSpec: "{}",
		kubeletArg: "provider-id={{ ds.meta_data.provider_id }}",
	}
	olderDocker = olderProvider{
		kinds: "Dev", apiVersion: infrav1.GroupVersion.Group + "/v1beta2", clusterSpec: "{backend: {docker: {}}}",
		machineSpec: "{backend: {docker: {customImage: '" + environment.NodeImage + "'}}}",
		kubeletArg:  "eviction-hard=nodefs.available<0%",
	}
)

// olderManifests are what a user of cluster-api-k3s applied, as its webhooks completed it.
const olderManifests = `
apiVersion: PROVIDER_API
kind: PROVIDERCluster
metadata: {name: NAME, namespace: NAMESPACE}
spec: CLUSTER_SPEC
---
apiVersion: PROVIDER_API
kind: PROVIDERMachineTemplate
metadata: {name: NAME, namespace: NAMESPACE}
spec: {template: {spec: MACHINE_SPEC}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfigTemplate
metadata: {name: NAME, namespace: NAMESPACE}
spec:
  template:
    spec:
      agentConfig:
        kubeletArgs: KUBELET_ARGS
      serverConfig: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata:
  name: NAME
  namespace: NAMESPACE
  finalizers: [kthrees.controlplane.cluster.x-k8s.io]
spec:
  replicas: 1
  version: VERSION
  machineTemplate:
    metadata: {}
    infrastructureRef:
      apiVersion: PROVIDER_API
      kind: PROVIDERMachineTemplate
      name: NAME
      namespace: NAMESPACE
  kthreesConfigSpec:
    agentConfig:
      kubeletArgs: KUBELET_ARGS
    serverConfig: {cloudProviderName: external, disableCloudController: true}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: NAME, namespace: NAMESPACE}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KThreesControlPlane, name: NAME}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: PROVIDERCluster, name: NAME}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: NAME, namespace: NAMESPACE}
spec:
  clusterName: NAME
  replicas: 1
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: NAME, cluster.x-k8s.io/deployment-name: NAME}
  template:
    metadata:
      labels: {cluster.x-k8s.io/cluster-name: NAME, cluster.x-k8s.io/deployment-name: NAME}
    spec:
      clusterName: NAME
      version: VERSION
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KThreesConfigTemplate, name: NAME}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: PROVIDERMachineTemplate, name: NAME}
`

// olderCluster is a cluster of cluster-api-k3s, whose controllers the test plays.
type olderCluster struct {
	*cluster
	provider olderProvider
	owner    metav1.OwnerReference
	endpoint clusterv1.APIEndpoint
	token    string
	cas      map[secret.Purpose]*certs.KeyPair
}

// olderManager is what the provider's requests are called in managed fields.
const olderManager = client.FieldOwner("manager")

// clientCA is not among the purposes that Cluster API knows.
const clientCA = secret.Purpose("cca")

// newOlderCluster creates a cluster of one server and one worker as cluster-api-k3s does, and returns when both are Nodes.
// An option may change its version.
func newOlderCluster(t testing.TB, at *environment.Management, name string, before ...func(*cluster)) *olderCluster {
	t.Helper()
	ctx := context.Background()
	o := &olderCluster{
		cluster: &cluster{t: t, at: at, namespace: "e2e-" + name, name: name, version: olderVersion},
		token:   hex.EncodeToString([]byte(utilrand.String(16))), cas: map[secret.Purpose]*certs.KeyPair{},
	}
	o.create(ctx, &corev1.Namespace{Name: o.namespace})
	for _, do := range before {
		do(o.cluster)
	}
	if o.provider = olderSandboxes; at.Engine() != nil {
		o.provider = olderDocker
	}
	t.Cleanup(o.switchOff)
	require.NoError(t, at.Apply(ctx, o.expand(olderManifests)))
	if o.pods {
		o.patch(get(o.cluster, &clusterv1.Cluster{}), fmt.Sprintf(`{"metadata":{"annotations":{%q:"true"}}}`, infrav1.PodsAnnotation))
	}
	o.eventually("an endpoint", func(ctx context.Context) error {
		cluster := &clusterv1.Cluster{}
		if err := at.Client.Get(ctx, client.ObjectKey{Namespace: o.namespace, Name: name}, cluster); err != nil {
			return err
		}
		if o.endpoint = cluster.Spec.ControlPlaneEndpoint; !o.endpoint.IsValid() {
			return fmt.Errorf("there is none")
		}
		return nil
	})
	o.createSecrets(ctx)
	o.createServer(ctx)
	o.eventually("a server", func(ctx context.Context) error { return o.checkWorkload(ctx, 1, 0) })
	o.setStatus(ctx, "controlplane", "KThreesControlPlane", name, map[string]any{
		"initialized": true, "ready": true, "replicas": int64(1), "readyReplicas": int64(1), "updatedReplicas": int64(1), "version": o.version,
		"observedGeneration": int64(1), "selector": "cluster.x-k8s.io/cluster-name=" + name + ",cluster.x-k8s.io/control-plane",
	}, "Ready", "Available", "CertificatesAvailable", "TokenAvailable", "MachinesReady", "Resized", "ControlPlaneComponentsHealthy")
	o.eventually("a worker", func(ctx context.Context) error {
		o.bootstrapWorkers(ctx)
		return o.checkWorkload(ctx, 1, 1)
	})
	o.awaitMovable()
	return o
}

// expand replaces the upper-case placeholders in a manifest.
func (o *olderCluster) expand(manifest string) []byte {
	return []byte(strings.NewReplacer(
		"NAMESPACE", o.namespace, "NAME", o.name, "VERSION", o.version, "PROVIDER_API", o.provider.apiVersion, "PROVIDER", o.provider.kinds,
		"CLUSTER_SPEC", o.provider.clusterSpec, "MACHINE_SPEC", o.provider.machineSpec, "KUBELET_ARGS", fmt.Sprintf("[%q]", o.provider.kubeletArg),
	).Replace(manifest))
}

// switchOff ends the machines that are left after a failure, for which no controller may be there.
func (o *olderCluster) switchOff() {
	machines, err := o.at.Host.List()
	require.NoError(o.t, err)
	for _, machine := range machines {
		if machine.Namespace() == o.namespace {
			require.NoError(o.t, machine.Delete(context.Background()))
		}
	}
}

// create makes an object under the name that the provider's requests have.
func (o *olderCluster) create(ctx context.Context, object client.Object) {
	o.t.Helper()
	require.NoErrorf(o.t, o.at.Client.Create(ctx, object, olderManager), "creating %T %s", object, object.GetName())
}

// createSecrets makes the token, the CAs that the provider knows of, and the kubeconfig.
func (o *olderCluster) createSecrets(ctx context.Context) {
	controlPlane := o.older("controlplane", "KThreesControlPlane", o.name)
	require.NoError(o.t, o.at.Client.Get(ctx, client.ObjectKeyFromObject(controlPlane), controlPlane))
	o.owner = *metav1.NewControllerRef(controlPlane, controlPlane.GroupVersionKind())
	key := client.ObjectKey{Namespace: o.namespace, Name: o.name}
	for _, purpose := range []secret.Purpose{secret.ClusterCA, clientCA, secret.EtcdCA} {
		ca := secret.Certificate{Purpose: purpose}
		require.NoError(o.t, ca.Generate())
		o.cas[purpose] = ca.KeyPair
		o.create(ctx, ca.AsSecret(key, o.owner))
	}
	o.createSecret(ctx, o.name+"-token", o.owner, []byte(o.token))

	certificate, err := certs.DecodeCertPEM(o.cas[clientCA].Cert)
	require.NoError(o.t, err)
	signer, err := certs.DecodePrivateKeyPEM(o.cas[clientCA].Key)
	require.NoError(o.t, err)
	config, err := kubeconfig.New(o.name, "https://"+o.endpoint.String(), certificate, signer)
	require.NoError(o.t, err)
	config.Clusters[o.name].CertificateAuthorityData = o.cas[secret.ClusterCA].Cert
	content, err := clientcmd.Write(*config)
	require.NoError(o.t, err)
	o.create(ctx, &corev1.Secret{
		Namespace: o.namespace, Name: o.name + "-kubeconfig", OwnerReferences: []metav1.OwnerReference{o.owner},
		Labels: map[string]string{clusterv1.ClusterNameLabel: o.name},
		Data:   map[string][]byte{"value": content},
	})
}

func (o *olderCluster) createSecret(ctx context.Context, name string, owner metav1.OwnerReference, value []byte) {
	o.create(ctx, &corev1.Secret{
		Namespace: o.namespace, Name: name, OwnerReferences: []metav1.OwnerReference{owner},
		Labels: map[string]string{clusterv1.ClusterNameLabel: o.name},
		Type:   clusterv1.ClusterSecretType, Data: map[string][]byte{"value": value},
	})
}

// createServer makes a server's Machine and the two objects that it refers to, each with a name of its own.
func (o *olderCluster) createServer(ctx context.Context) {
	labels := map[string]string{
		clusterv1.ClusterNameLabel: o.name, clusterv1.MachineControlPlaneLabel: "", clusterv1.MachineControlPlaneNameLabel: "",
	}
	name := func() string { return o.name + "-" + utilrand.String(5) }
	config := o.older("bootstrap", "KThreesConfig", name())
	config.SetLabels(labels)
	config.Object["spec"] = map[string]any{
		"version":      o.version,
		"agentConfig":  map[string]any{"kubeletArgs": []any{o.provider.kubeletArg}},
		"serverConfig": map[string]any{"cloudProviderName": "external", "disableCloudController": true},
	}
	infrastructure := &unstructured.Unstructured{}
	require.NoError(o.t, yaml.Unmarshal(o.expand("{apiVersion: PROVIDER_API, kind: PROVIDERMachine, spec: MACHINE_SPEC}"), infrastructure))
	infrastructure.SetNamespace(o.namespace)
	infrastructure.SetName(name())
	infrastructure.SetLabels(labels)
	infrastructure.SetAnnotations(map[string]string{
		clusterv1.TemplateClonedFromNameAnnotation:      o.name,
		clusterv1.TemplateClonedFromGroupKindAnnotation: infrastructure.GetKind() + "Template." + infrav1.GroupVersion.Group,
	})
	o.create(ctx, config)
	o.create(ctx, infrastructure)
	machine := &clusterv1.Machine{
		Namespace: o.namespace, Name: name(), Labels: labels, OwnerReferences: []metav1.OwnerReference{o.owner},
		Annotations: map[string]string{
			"controlplane.cluster.x-k8s.io/kthrees-server-configuration": `{"disableCloudController":true,"cloudProviderName":"external"}`,
		},
		Spec: clusterv1.MachineSpec{
			ClusterName: o.name, Version: o.version,
			Bootstrap:         clusterv1.Bootstrap{ConfigRef: o.ref("bootstrap.cluster.x-k8s.io", "KThreesConfig")},
			InfrastructureRef: o.ref(infrav1.GroupVersion.Group, infrastructure.GetKind()),
		},
	}
	machine.Spec.Bootstrap.ConfigRef.Name, machine.Spec.InfrastructureRef.Name = config.GetName(), infrastructure.GetName()
	o.create(ctx, machine)
	o.bootstrap(ctx, config, clusterapik3s.Machine{})
}

// bootstrapWorkers gives bootstrap data to the workers that Cluster API made since.
func (o *olderCluster) bootstrapWorkers(ctx context.Context) {
	configs := &unstructured.UnstructuredList{}
	configs.SetGroupVersionKind(o.older("bootstrap", "KThreesConfigList", "").GroupVersionKind())
	require.NoError(o.t, o.at.Client.List(ctx, configs, client.InNamespace(o.namespace)))
	for i := range configs.Items {
		config := &configs.Items[i]
		if _, done := config.Object["status"]; done {
			continue
		}
		spec := `{"spec":{"version":"` + o.version + `","serverConfig":{"cloudProviderName":"external","disableCloudController":true}}}`
		o.patch(config, spec)
		o.bootstrap(ctx, config, clusterapik3s.Machine{Worker: true})
	}
}

// bootstrap makes the bootstrap data of a machine.
func (o *olderCluster) bootstrap(ctx context.Context, config *unstructured.Unstructured, machine clusterapik3s.Machine) {
	machine.Version, machine.Host, machine.Token = o.version, o.endpoint.Host, o.token
	machine.KubeletArg = o.provider.kubeletArg
	machine.ServerCA, machine.ClientCA, machine.EtcdCA = o.cas[secret.ClusterCA], o.cas[clientCA], o.cas[secret.EtcdCA]
	data, err := machine.UserData()
	require.NoError(o.t, err)
	o.createSecret(ctx, config.GetName(), *metav1.NewControllerRef(config, config.GroupVersionKind()), data)
	o.setStatus(ctx, "bootstrap", "KThreesConfig", config.GetName(), map[string]any{
		"ready": true, "dataSecretName": config.GetName(), "observedGeneration": config.GetGeneration(),
	}, "Ready", "DataSecretAvailable")
}

// older is an object of the provider's API.
func (o *olderCluster) older(group, kind, name string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	object.SetAPIVersion(group + ".cluster.x-k8s.io/v1beta2")
	object.SetKind(kind)
	object.SetNamespace(o.namespace)
	object.SetName(name)
	return object
}

// setStatus writes a status with conditions of the older kind, which have no reason when they are true.
func (o *olderCluster) setStatus(ctx context.Context, group, kind, name string, status map[string]any, conditions ...string) {
	var list []any
	for _, condition := range conditions {
		list = append(list, map[string]any{"type": condition, "status": "True", "lastTransitionTime": metav1.Now().UTC().Format("2006-01-02T15:04:05Z")})
	}
	status["conditions"] = list
	// Cluster API may become its owner meanwhile.
	require.NoError(o.t, retry.RetryOnConflict(retry.DefaultRetry, func() error {
		object := o.older(group, kind, name)
		if err := o.at.Client.Get(ctx, client.ObjectKeyFromObject(object), object); err != nil {
			return err
		}
		object.Object["status"] = status
		return o.at.Client.Status().Update(ctx, object)
	}))
}

// loseSecrets has the token and the CA of etcd lost and made anew by cluster-api-k3s, as others that no server knows.
func (o *olderCluster) loseSecrets() {
	o.t.Helper()
	ca := secret.Certificate{Purpose: secret.EtcdCA}
	require.NoError(o.t, ca.Generate())
	for name, data := range map[string]map[string][]byte{
		o.name + "-token": {"value": []byte(hex.EncodeToString([]byte(utilrand.String(16))))},
		o.name + "-etcd":  {"tls.crt": ca.KeyPair.Cert, "tls.key": ca.KeyPair.Key},
	} {
		lost := o.secret(name)
		lost.Data = data
		require.NoError(o.t, o.at.Client.Update(context.Background(), lost, olderManager))
	}
}
