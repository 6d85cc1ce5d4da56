package manifests

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	k8slabels "k8s.io/apimachinery/pkg/labels"
	addonsv1 "sigs.k8s.io/cluster-api/api/addons/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	capiexternal "sigs.k8s.io/cluster-api/controllers/external"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

const hostedSuffix = "-hosted"

// hostedFlavors maps the infrastructure providers that have a hosted flavor to its expected Service and endpoint.
var hostedFlavors = map[string]controlplanev1.HostedSettings{
	"docker": {
		ControlPlaneEndpoint: clusterv1.APIEndpoint{Host: "172.18.0.2", Port: 31000},
		Service:              controlplanev1.HostedServiceSpec{Type: corev1.ServiceTypeNodePort, NodePort: 31000, AdvertiseAddresses: []string{"172.18.0.2"}},
	},
	"hetzner": {ControlPlaneEndpoint: clusterv1.APIEndpoint{Host: "k3s.example.com", Port: 6443}},
}

func TestHostedTemplates_MakeClustersThatAreAccepted(t *testing.T) {
	for name, want := range hostedFlavors {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			namespace := env.Namespace(t)
			objs := generate(t, namespace, "cluster-template-"+name+hostedSuffix+".yaml")
			requireAccepted(t, namespace, objs)
			requireReferences(t, objs)

			controlPlane := &controlplanev1.KThreesHostedControlPlane{}
			convert(t, one(t, objs, controlplanev1.GroupVersion.String(), hostedKind, "example-control-plane").Object, controlPlane)
			assert.Equal(t, want.ControlPlaneEndpoint, controlPlane.Spec.ControlPlaneEndpoint)
			assert.Equal(t, want.Service, controlPlane.Spec.Service)
			assert.Equal(t, []string{podCIDR}, controlPlane.Spec.ServerConfig.ClusterCidr)
			assert.Equal(t, []string{serviceCIDR}, controlPlane.Spec.ServerConfig.ServiceCidr)

			// The Cluster gets the endpoint of its infrastructure cluster, and the operator refuses a different one.
			apiVersion := "infrastructure.cluster.x-k8s.io/" + flavours[name].infrastructure
			infrastructure := one(t, objs, apiVersion, flavours[name].cluster, "example")
			spec := infrastructure.Object["spec"].(map[string]any)
			assert.JSONEq(t, toJSON(t, want.ControlPlaneEndpoint), toJSON(t, spec["controlPlaneEndpoint"]))
			if name == "docker" {
				assert.Equal(t, controlplanev1.InfrastructureManager, infrastructure.GetAnnotations()[clusterv1.ManagedByAnnotation])
			} else {
				assert.Empty(t, infrastructure.GetAnnotations(), "the provider must manage its cluster")
				assert.Equal(t, map[string]any{"enabled": false}, spec["controlPlaneLoadBalancer"])
			}

			plain := generate(t, namespace, "cluster-template-"+name+".yaml")
			for _, obj := range plain {
				if obj.GetName() == "example-md-0" {
					assert.Equal(t, obj, one(t, objs, obj.GetAPIVersion(), obj.GetKind(), obj.GetName()), "both flavors have the same workers")
				}
			}
		})
	}
}

// Cluster API's own code patches the templates of the class and creates objects from them.
func TestHostedTemplates_ClassesYieldTheObjectsOfThePlainTemplates(t *testing.T) {
	for provider := range hostedFlavors {
		t.Run(provider, func(t *testing.T) {
			t.Parallel()
			name, flavour, namespace := provider+hostedSuffix, flavours[provider], env.Namespace(t)
			templates := objectsIn(t, filepath.Join(templatesFolder, "clusterclass-k3s-"+name+".yaml"))
			requireReferences(t, templates)
			for _, obj := range templates {
				obj.SetNamespace(namespace)
			}
			topology, plain := generate(t, namespace, "cluster-template-"+name+"-topology.yaml"), generate(t, namespace, "cluster-template-"+name+".yaml")
			requireAccepted(t, namespace, slices.Concat(topology, templates))
			cluster, class := &clusterv1.Cluster{}, &clusterv1.ClusterClass{}
			convert(t, one(t, topology, clusterv1.GroupVersion.String(), "Cluster", "example").Object, cluster)
			convert(t, one(t, templates, clusterv1.GroupVersion.String(), "ClusterClass", cluster.Spec.Topology.ClassRef.Name).Object, class)
			assert.Zero(t, class.Spec.ControlPlane.MachineInfrastructure, "Cluster API would set spec.machineTemplate")
			assert.Zero(t, class.Spec.ControlPlane.HealthCheck, "Cluster API allows it only with machineInfrastructure")

			patched := func(ref clusterv1.ClusterClassTemplateReference, holder, path, builtin string) *unstructured.Unstructured {
				template := one(t, templates, ref.APIVersion, ref.Kind, ref.Name).DeepCopy()
				patch(t, cluster, class, template, runtimehooksv1.HolderReference{Kind: holder, FieldPath: path}, builtin)
				return template
			}
			for path, ref := range map[string]clusterv1.ClusterClassTemplateReference{
				"spec.infrastructureRef": class.Spec.Infrastructure.TemplateRef, "spec.controlPlaneRef": class.Spec.ControlPlane.TemplateRef,
			} {
				got, err := capiexternal.GenerateTemplate(&capiexternal.GenerateTemplateInput{
					Template: patched(ref, "Cluster", path, `{}`), TemplateRef: ref.ToObjectReference(namespace),
				})
				require.NoError(t, err)
				wantName := "example"
				if spec := got.Object["spec"].(map[string]any); got.GetKind() == hostedKind {
					wantName = "example-control-plane"
					spec["replicas"], spec["version"] = cluster.Spec.Topology.ControlPlane.Replicas, cluster.Spec.Topology.Version
				}
				want := one(t, plain, got.GetAPIVersion(), got.GetKind(), wantName)
				assert.JSONEq(t, toJSON(t, want.Object["spec"]), toJSON(t, got.Object["spec"]), got.GetKind())
				assert.Equal(t, want.GetAnnotations()[clusterv1.ManagedByAnnotation], got.GetAnnotations()[clusterv1.ManagedByAnnotation])
			}

			const builtin = `{"machineDeployment":{"class":"worker"}}`
			workers := class.Spec.Workers.MachineDeployments[0]
			config := patched(workers.Bootstrap.TemplateRef, "MachineDeployment", "spec.template.spec.bootstrap.configRef", builtin)
			assert.Equal(t, configAt(t, one(t, plain, config.GetAPIVersion(), config.GetKind(), "example-md-0"), "spec", "template", "spec"),
				configAt(t, config, "spec", "template", "spec"))
			machine := patched(workers.Infrastructure.TemplateRef, "MachineDeployment", "spec.template.spec.infrastructureRef", builtin)
			assert.JSONEq(t, toJSON(t, one(t, plain, machine.GetAPIVersion(), flavour.machine, "example-md-0").Object["spec"]),
				toJSON(t, machine.Object["spec"]))
		})
	}
}

// Until the cloud controller manager runs, every Node is tainted, none is a control plane Node, and the cluster has no DNS.
func TestHostedTemplates_HetznerCloudControllerCanStartOnANewWorker(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for _, file := range []string{"cluster-template-hetzner-hosted.yaml", "cluster-template-hetzner-hosted-topology.yaml"} {
		objs := generate(t, namespace, file)
		set, manifests := &addonsv1.ClusterResourceSet{}, &corev1.ConfigMap{}
		convert(t, one(t, objs, addonsv1.GroupVersion.String(), "ClusterResourceSet", "example-addons").Object, set)
		selector, err := metav1.LabelSelectorAsSelector(&set.Spec.ClusterSelector)
		require.NoError(t, err)
		assert.True(t, selector.Matches(k8slabels.Set(one(t, objs, clusterv1.GroupVersion.String(), "Cluster", "example").GetLabels())))
		assert.Contains(t, selector.String(), "=example", "it must not select other Clusters")
		require.Len(t, set.Spec.Resources, 1)
		convert(t, one(t, objs, "v1", set.Spec.Resources[0].Kind, set.Spec.Resources[0].Name).Object, manifests)

		const name = "hcloud-cloud-controller-manager"
		addons := decode(t, []byte(manifests.Data["addons.yaml"]))
		deployment, binding := &appsv1.Deployment{}, &rbacv1.ClusterRoleBinding{}
		convert(t, one(t, addons, "apps/v1", "Deployment", name).Object, deployment)
		convert(t, one(t, addons, rbacv1.SchemeGroupVersion.String(), "ClusterRoleBinding", name).Object, binding)
		pod := deployment.Spec.Template.Spec
		one(t, addons, rbacv1.SchemeGroupVersion.String(), binding.RoleRef.Kind, binding.RoleRef.Name)
		one(t, addons, "v1", "ServiceAccount", pod.ServiceAccountName)
		assert.Equal(t, []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: deployment.Namespace, Name: pod.ServiceAccountName}}, binding.Subjects)
		assert.Empty(t, pod.NodeSelector)
		assert.Equal(t, corev1.DNSDefault, pod.DNSPolicy)

		// The infrastructure provider copies the Secret of hetznerSecretRef to kube-system, with the same name and key.
		token := pod.Containers[0].Env[0].ValueFrom.SecretKeyRef
		assert.Equal(t, "kube-system/example-cloud/hcloud", deployment.Namespace+"/"+token.Name+"/"+token.Key)
		for _, obj := range addons {
			require.NoError(t, createStrictly(t, obj, client.DryRunAll), obj.GetKind())
		}
	}
}

// The two ways to install the cloud controller manager must not drift apart.
func TestHostedTemplates_HetznerHasTheCloudControllerVersionOfTheChart(t *testing.T) {
	t.Parallel()
	plain := generate(t, "default", "cluster-template-hetzner.yaml")
	servers := configAt(t, one(t, plain, controlplanev1.GroupVersion.String(), "KThreesControlPlane", "example-control-plane"), "spec", "kthreesConfigSpec")
	chart := decode(t, []byte(fileAt(t, servers, "/var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml")))[0]
	version, _, err := unstructured.NestedString(chart.Object, "spec", "version")
	require.NoError(t, err)
	addons := one(t, generate(t, "default", "cluster-template-hetzner-hosted.yaml"), "v1", "ConfigMap", "example-addons")
	assert.Contains(t, toJSON(t, addons), "/hcloud-cloud-controller-manager:v"+version+`\n`)
}
