package uptest

import (
	"bytes"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// FlavorBlueprint returns the flavor with the endpoint 192.0.2.10, after replacements in its template.
func FlavorBlueprint(t *testing.T, variables map[string]string, oldAndNew ...string) *files.Blueprint {
	t.Helper()
	given := map[string]string{"CLUSTER_NAME": "lab", "CONTROL_PLANE_ENDPOINT_IP": "192.0.2.10", "KUBERNETES_VERSION": clusterspec.DefaultVersion}
	maps.Copy(given, variables)
	template := []byte(strings.NewReplacer(oldAndNew...).Replace(string(config.ExistingHosts)))
	require.Equal(t, len(oldAndNew) == 0, bytes.Equal(template, config.ExistingHosts), "the replacements must apply")
	set, err := clusterspec.Render(template, given)
	require.NoError(t, err)
	o, err := clusterspec.DecodeSet(set)
	require.NoError(t, err)
	b, err := files.NewBlueprint(o, "lab")
	require.NoError(t, err)
	return b
}

// OwnPlacements are the settings of a HelmChartConfig with which Traefik must stay where it is.
var OwnPlacements = map[string]func(*corev1.PodSpec){
	"a nodeSelector": func(pod *corev1.PodSpec) { pod.NodeSelector["edge"] = "true" },
	"a Node":         func(pod *corev1.PodSpec) { pod.NodeName = "worker" },
	"a node affinity, as in a DaemonSet": func(pod *corev1.PodSpec) {
		terms := []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "edge", Operator: corev1.NodeSelectorOpExists}}}}
		required := &corev1.NodeSelector{NodeSelectorTerms: terms}
		pod.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: required}}
	},
	"an affinity": func(pod *corev1.PodSpec) {
		terms := []corev1.PodAffinityTerm{{TopologyKey: "a"}}
		pod.Affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}}
	},
	"an anti-affinity": func(pod *corev1.PodSpec) {
		terms := []corev1.PodAffinityTerm{{TopologyKey: "a"}}
		pod.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}}
	},
	"the host's network": func(pod *corev1.PodSpec) { pod.HostNetwork = true },
	"a host port":        func(pod *corev1.PodSpec) { pod.Containers[0].Ports[0].HostPort = 80 },
	"a claim": func(pod *corev1.PodSpec) {
		pod.Volumes[0].VolumeSource = corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "acme"}}
	},
	"a hostPath": func(pod *corev1.PodSpec) {
		pod.Volumes[0].VolumeSource = corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/acme"}}
	},
}

const serverLabel = "node-role.kubernetes.io/control-plane"

// NewTraefik returns Traefik's Deployment as K3s installs it.
func NewTraefik() *appsv1.Deployment {
	labels := map[string]string{"app": "traefik"}
	return &appsv1.Deployment{
		Namespace: metav1.NamespaceSystem, Name: "traefik",
		Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec: corev1.PodSpec{
				ServiceAccountName: "traefik",
				NodeSelector:       map[string]string{corev1.LabelOSStable: "linux"},
				Tolerations:        []corev1.Toleration{{Key: serverLabel, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule}},
				Containers:         []corev1.Container{{Name: "traefik", Image: "traefik", Ports: []corev1.ContainerPort{{ContainerPort: 80}}}},
				Volumes:            []corev1.Volume{{Name: "data", EmptyDir: &corev1.EmptyDirVolumeSource{}}},
			},
		}},
	}
}

// PodOf returns a Pod of a Deployment. An empty node leaves it unscheduled.
func PodOf(d *appsv1.Deployment, node string) *corev1.Pod {
	template := d.Spec.Template.DeepCopy()
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace = d.Namespace
	pod.Name = d.Name + "-pod"
	if node != "" {
		pod.Spec.NodeName = node
	}
	return pod
}

// ToleratedKeys returns the keys of the tolerations, in their order.
func ToleratedKeys(tolerations []corev1.Toleration) (keys []string) {
	for _, toleration := range tolerations {
		keys = append(keys, toleration.Key)
	}
	return keys
}
