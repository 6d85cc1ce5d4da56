package manifests

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/hack/release"
)

// providers are the two sets of components that clusterctl installs.
var providers = []struct {
	file, label, namespace, controllers, group string
	crds                                       int
}{
	{release.BootstrapComponents, "bootstrap-k3s", "capi-k3s-bootstrap-system", "--controllers=bootstrap", "bootstrap.cluster.x-k8s.io", 2},
	{release.ControlPlaneComponents, "control-plane-k3s", "capi-k3s-control-plane-system", "--controllers=controlplane", "controlplane.cluster.x-k8s.io", 4},
	{
		release.InfrastructureComponents, "infrastructure-k3s", "capi-k3s-infrastructure-system",
		"--controllers=infrastructure", "infrastructure.cluster.x-k8s.io", 5,
	},
}

func TestManifests_FollowTheContractOfClusterctl(t *testing.T) {
	for _, provider := range providers {
		t.Run(provider.label, func(t *testing.T) {
			kinds := map[string]int{}
			for _, obj := range components(t, provider.file, nil) {
				name := obj.GetKind() + " " + obj.GetName()
				kinds[obj.GetKind()]++
				assert.Equal(t, provider.label, obj.GetLabels()["cluster.x-k8s.io/provider"], name)
				switch obj.GetKind() {
				case "Namespace":
					assert.Equal(t, provider.namespace, obj.GetName())
				case "CustomResourceDefinition":
					assert.True(t, strings.HasSuffix(obj.GetName(), "."+provider.group), "%s belongs to the other provider", name)
				case "ClusterRole", "ClusterRoleBinding":
					if name == "ClusterRole "+strings.TrimSuffix(provider.namespace, "system")+"manager-role" {
						assert.Empty(t, obj.Object["rules"], "%s is there to take the rights of cluster-api-k3s away", name)
						continue
					}
					assert.True(t, strings.HasPrefix(obj.GetName(), provider.namespace+"-"), "clusterctl delete would leave %s", name)
				case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration":
					assert.NotContains(t, toJSON(t, obj.Object["webhooks"]), "rules", "no webhook of %s may be called", name)
				default:
					assert.Equal(t, provider.namespace, obj.GetNamespace(), name)
				}
			}
			assert.Equal(t, 1, kinds["Namespace"])
			assert.Equal(t, 1, kinds["Deployment"])
			assert.Equal(t, provider.crds, kinds["CustomResourceDefinition"])
		})
	}
}

// The real API server checks the objects, and that pods as the Deployment makes them are allowed where Pod Security
// Admission enforces the restricted standard.
func TestManifests_AreAcceptedByTheAPIServer(t *testing.T) {
	env.Require(t)
	ctx := context.Background()
	strict := client.WithFieldValidation(env.Client, metav1.FieldValidationStrict)
	for _, provider := range providers {
		t.Run(provider.label, func(t *testing.T) {
			objs := components(t, provider.file, nil)
			for _, obj := range objs {
				switch obj.GetKind() {
				case "Certificate", "Issuer":
					continue // cert-manager's, which this API server doesn't know
				case "CustomResourceDefinition":
				default:
					require.NoError(t, strict.Create(ctx, obj), "%s %s", obj.GetKind(), obj.GetName())
					continue
				}
				// These are there, since all tests need them: clusterctl's variables have left them as they were.
				there := &apiextensionsv1.CustomResourceDefinition{}
				require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(obj), there))
				obj.SetResourceVersion(there.ResourceVersion)
				conversion, err := runtime.DefaultUnstructuredConverter.ToUnstructured(there.Spec.Conversion)
				require.NoError(t, err)
				obj.Object["spec"].(map[string]any)["conversion"] = conversion // by the test's own process
				require.NoError(t, strict.Update(ctx, obj, client.DryRunAll), obj.GetName())
				assert.Equal(t, there.Generation, obj.GetGeneration(), "%s differs", obj.GetName())
			}
			deployment := deploymentOf(t, objs)
			container := deployment.Spec.Template.Spec.Containers[0]
			assert.Equal(t, "manager", container.Name, "clusterctl waits for this container")
			assert.Contains(t, container.Args, provider.controllers)

			pod := &corev1.Pod{
				Namespace: provider.namespace, GenerateName: "manager-",
				Spec: deployment.Spec.Template.Spec,
			}
			require.NoError(t, env.Client.Create(ctx, pod))
			assert.Equal(t, "restricted", namespaceOf(t, provider.namespace).Labels["pod-security.kubernetes.io/enforce"])
		})
	}
}

// repository renders the providers' manifests only once, because kustomize needs about a second for them.
var repository = sync.OnceValues(func() (release.Files, error) {
	return release.Repository(release.Options{Version: "v0.6.0", Image: "ghcr.io/capk3s/capk3s"})
})

// components are what clusterctl would install of a release, with its variables as given or their defaults.
func components(t *testing.T, file string, variables map[string]string) []*unstructured.Unstructured {
	t.Helper()
	files, err := repository()
	require.NoError(t, err)
	content, err := yamlprocessor.NewSimpleProcessor().Process(files[file], func(name string) (string, error) {
		if value, ok := variables[name]; ok {
			return value, nil
		}
		return "", fmt.Errorf("%s isn't set", name)
	})
	require.NoError(t, err)
	return decode(t, content)
}

// clusterctl merges the CRDs into those of cluster-api-k3s, and leaves the Secret of its certificate.
func TestManifests_TheWebhookHasTheNamesOfClusterAPIK3s(t *testing.T) {
	// The infrastructure provider has no webhook.
	for _, provider := range providers[:2] {
		t.Run(provider.label, func(t *testing.T) {
			prefix := strings.TrimSuffix(provider.namespace, "system")
			objs := components(t, provider.file, nil)
			byKind := map[string]*unstructured.Unstructured{}
			for _, obj := range objs {
				byKind[obj.GetKind()] = obj
				if obj.GetKind() != "CustomResourceDefinition" {
					continue
				}
				if strings.HasPrefix(obj.GetName(), "kthreeshosted") { // These have one API version.
					assert.NotContains(t, obj.Object["spec"], "conversion", obj.GetName())
					assert.NotContains(t, obj.GetAnnotations(), "cert-manager.io/inject-ca-from", obj.GetName())
					continue
				}
				assert.Equal(t, provider.namespace+"/"+prefix+"serving-cert", obj.GetAnnotations()["cert-manager.io/inject-ca-from"])
				assert.Equal(t, map[string]any{"strategy": "Webhook", "webhook": map[string]any{
					"conversionReviewVersions": []any{"v1"},
					"clientConfig": map[string]any{"service": map[string]any{
						"namespace": provider.namespace, "name": prefix + "webhook-service", "path": "/convert",
					}},
				}}, obj.Object["spec"].(map[string]any)["conversion"])
			}
			assert.Equal(t, prefix+"webhook-service", byKind["Service"].GetName())
			assert.Equal(t, prefix+"selfsigned-issuer", byKind["Issuer"].GetName())
			assert.Equal(t, prefix+"serving-cert", byKind["Certificate"].GetName())
			assert.Equal(t, map[string]any{
				"secretName": prefix + "webhook-service-cert",
				"issuerRef":  map[string]any{"kind": "Issuer", "name": prefix + "selfsigned-issuer"},
				"dnsNames":   []any{prefix + "webhook-service." + provider.namespace + ".svc"},
			}, byKind["Certificate"].Object["spec"])
			assert.Equal(t, prefix+"webhook-service-cert", deploymentOf(t, objs).Spec.Template.Spec.Volumes[0].Secret.SecretName)
		})
	}
}

// GitOps tools delete nothing if they don't prune, and cert-manager has written into the webhooks.
func TestManifests_TakeTheWebhooksOfClusterAPIK3sAway(t *testing.T) {
	env.Require(t)
	ctx := context.Background()
	for _, kind := range []string{"Mutating", "Validating"} {
		t.Run(kind, func(t *testing.T) {
			configuration := decode(t, []byte(`
apiVersion: admissionregistration.k8s.io/v1
kind: `+kind+`WebhookConfiguration
metadata: {name: capi-k3s-control-plane-`+strings.ToLower(kind)+`-webhook-configuration}
webhooks:
- name: kthreescontrolplane.controlplane.cluster.x-k8s.io
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: capi-k3s-control-plane-webhook-service, namespace: capi-k3s-control-plane-system, path: /old}}
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [examples]}]
`))[0]
			apply := func(obj *unstructured.Unstructured) {
				require.NoError(t, env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(obj), client.FieldOwner("flux"), client.ForceOwnership))
			}
			apply(configuration)
			t.Cleanup(func() { assert.NoError(t, env.Client.Delete(ctx, configuration)) })
			inject := client.RawPatch(types.JSONPatchType, []byte(`[{"op":"add","path":"/webhooks/0/clientConfig/caBundle","value":"YQ=="}]`))
			require.NoError(t, env.Client.Patch(ctx, configuration, inject, client.FieldOwner("cert-manager-cainjector")))

			for _, obj := range components(t, release.ControlPlaneComponents, nil) {
				if obj.GetKind() == configuration.GetKind() {
					apply(obj)
				}
			}

			require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(configuration), configuration))
			assert.NotRegexp(t, "kthreescontrolplane|rules", toJSON(t, configuration.Object["webhooks"]))
		})
	}
}

func TestManifests_HaveVariablesWithDefaults(t *testing.T) {
	for _, provider := range providers {
		t.Run(provider.label, func(t *testing.T) {
			args := func(variables map[string]string) []string {
				return deploymentOf(t, components(t, provider.file, variables)).Spec.Template.Spec.Containers[0].Args
			}
			assert.Subset(t, args(nil), []string{
				"--concurrency=10", "--v=0",
				"--feature-gates=MachinePool=true,MachineTaintPropagation=false,TokenRotation=false,InPlaceUpdates=false,HostedControlPlane=false",
				"--diagnostics-address=:8443", "--insecure-diagnostics=false",
			})
			assert.Subset(t, args(map[string]string{
				"CAPK3S_CONCURRENCY": "50", "CAPK3S_LOG_LEVEL": "5", "EXP_MACHINE_POOL": "false", "EXP_MACHINE_TAINT_PROPAGATION": "true",
				"CAPI_DIAGNOSTICS_ADDRESS": "localhost:8080", "CAPI_INSECURE_DIAGNOSTICS": "true", "EXP_K3S_TOKEN_ROTATION": "true",
				"EXP_K3S_IN_PLACE_UPDATES": "true", "EXP_K3S_HOSTED_CONTROL_PLANE": "true",
			}), []string{
				"--concurrency=50", "--v=5",
				"--feature-gates=MachinePool=false,MachineTaintPropagation=true,TokenRotation=true,InPlaceUpdates=true,HostedControlPlane=true",
				"--diagnostics-address=localhost:8080", "--insecure-diagnostics=true",
			})
		})
	}
}

func deploymentOf(t *testing.T, objs []*unstructured.Unstructured) *appsv1.Deployment {
	t.Helper()
	deployment := &appsv1.Deployment{}
	for _, obj := range objs {
		if obj.GetKind() == "Deployment" {
			require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, deployment))
		}
	}
	require.NotEmpty(t, deployment.Spec.Template.Spec.Containers)
	return deployment
}

func namespaceOf(t *testing.T, name string) *corev1.Namespace {
	t.Helper()
	namespace := &corev1.Namespace{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Name: name}, namespace))
	return namespace
}
