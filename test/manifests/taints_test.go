package manifests

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
)

const cloudTaint = "node.cloudprovider.kubernetes.io/uninitialized=true:NoSchedule"

// The taints of a new Node are removed only after the add-ons have started. Other tests show that the classes yield the same objects.
func TestTemplates_AddonsTolerateTheTaintsOfNewNodes(t *testing.T) {
	t.Parallel()
	templates, err := filepath.Glob(templatesFolder + "/cluster-template-*.yaml")
	require.NoError(t, err)
	kinds := map[string]bool{}
	for _, template := range slices.DeleteFunc(templates, func(name string) bool { return strings.Contains(name, "-topology") }) {
		addons, taints := addonsAndTaints(t, generate(t, "default", filepath.Base(template)))
		for _, addon := range addons {
			kinds[addon.GetKind()] = true
			workload := &appsv1.Deployment{}
			switch addon.GetKind() {
			case "Pod":
				convert(t, addon.Object["spec"].(map[string]any), &workload.Spec.Template.Spec)
			case "Deployment":
				convert(t, addon.Object, workload)
			case "HelmChart":
				assert.Equal(t, []string{cloudTaint}, taints, "%s: the chart of a cloud controller manager is known to tolerate only this taint", template)
				continue
			default:
				assert.NotContains(t, toJSON(t, addon), `"containers"`, "%s: add the kind %s to this test", template, addon.GetKind())
				continue
			}
			for _, taint := range taints {
				pair, effect, _ := strings.Cut(taint, ":")
				key, value, _ := strings.Cut(pair, "=")
				assert.True(t, slices.ContainsFunc(workload.Spec.Template.Spec.Tolerations, func(toleration corev1.Toleration) bool {
					return toleration.ToleratesTaint(logr.Discard(), &corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffect(effect)}, false)
				}), "%s: %s must tolerate %s", template, addon.GetName(), taint)
			}
		}
	}
	assert.Subset(t, kinds, map[string]bool{"Pod": true, "Deployment": true, "HelmChart": true})
}

// addonsAndTaints returns the objects that a template installs in its cluster, and the taints of the cluster's first Node.
func addonsAndTaints(t *testing.T, objs []*unstructured.Unstructured) (addons []*unstructured.Unstructured, taints []string) {
	t.Helper()
	first := configAt(t, one(t, objs, bootstrapv1.GroupVersion.String(), "KThreesConfigTemplate", "example-md-0"), "spec", "template", "spec")
	taints = speccheck.WorkerTaints()
	for _, obj := range objs {
		if obj.GetKind() == controlplanev1.KThreesControlPlaneKind {
			first, taints = configAt(t, obj, "spec", "kthreesConfigSpec"), nil
		}
		manifests, _, _ := unstructured.NestedStringMap(obj.Object, "data")
		for _, manifest := range manifests {
			addons = append(addons, decode(t, []byte(manifest))...)
		}
	}
	for _, file := range first.Files {
		if strings.Contains(file.Path, "manifests/") {
			addons = append(addons, decode(t, []byte(file.Content))...)
		}
	}
	if first.AgentConfig.CloudProvider == external {
		taints = append(taints, cloudTaint)
	}
	return addons, append(taints, first.AgentConfig.NodeTaints...)
}
