package up

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ownPlacements are the settings of a HelmChartConfig with which Traefik must stay where it is.
var ownPlacements = map[string]func(*corev1.PodSpec){
	"a nodeSelector": func(pod *corev1.PodSpec) { pod.NodeSelector["edge"] = "true" },
	"a Node":         func(pod *corev1.PodSpec) { pod.NodeName = "worker" },
	"a node affinity, as in a DaemonSet": func(pod *corev1.PodSpec) {
		terms := []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "edge", Operator: corev1.NodeSelectorOpExists}}}}
		pod.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: terms}}}
	},
	"an affinity": func(pod *corev1.PodSpec) {
		pod.Affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{TopologyKey: "a"}}}}
	},
	"an anti-affinity": func(pod *corev1.PodSpec) {
		pod.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{TopologyKey: "a"}}}}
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

func newTraefik() *appsv1.Deployment {
	labels := map[string]string{"app": "traefik"}
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "traefik"},
		Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec: corev1.PodSpec{
				ServiceAccountName: traefikAccount,
				NodeSelector:       map[string]string{corev1.LabelOSStable: "linux"},
				Tolerations:        []corev1.Toleration{{Key: serverLabel, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule}},
				Containers:         []corev1.Container{{Name: "traefik", Image: "traefik", Ports: []corev1.ContainerPort{{ContainerPort: 80}}}},
				Volumes:            []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}}},
			},
		}},
	}
}

func podOf(d *appsv1.Deployment, node string) *corev1.Pod {
	template := d.Spec.Template.DeepCopy()
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace = d.Namespace
	pod.Name = d.Name + "-pod"
	if node != "" {
		pod.Spec.NodeName = node
	}
	return pod
}

func addOnsWith(d *appsv1.Deployment, node string, taints ...corev1.Taint) addOns {
	server := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "server"}, Spec: corev1.NodeSpec{Taints: taints}}
	return addOns{servers: []corev1.Node{server}, deployments: []appsv1.Deployment{*d}, pods: []corev1.Pod{*podOf(d, node)}}
}

func TestAddOnPlan_KeepsASelectorThatTheUserHasRepeated(t *testing.T) {
	t.Parallel()
	d := newTraefik()
	d.Spec.Template = *addOnsWith(d, "server").plan().templates[d.Name]
	ownPlacements["a claim"](&d.Spec.Template.Spec)
	found := addOnsWith(d, "server")
	require.NotContains(t, found.plan().templates[d.Name].Spec.NodeSelector, serverLabel)
	found.configSelectsServers = true
	assert.Empty(t, found.plan().templates)
}

func TestAddOnPlan_SelectsServersWithoutPoliciesIfThePodCanRunThere(t *testing.T) {
	t.Parallel()
	for taint, fits := range map[corev1.Taint]bool{
		{Key: serverLabel, Effect: corev1.TaintEffectNoSchedule}:                   true,
		{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}: true,
		{Key: "dedicated", Effect: corev1.TaintEffectPreferNoSchedule}:             true,
		{Key: "dedicated", Effect: corev1.TaintEffectNoSchedule}:                   false,
		{Key: serverLabel, Effect: corev1.TaintEffectNoExecute}:                    false,
	} {
		p := addOnsWith(newTraefik(), "worker", taint).plan()
		assert.Equal(t, fits, p.templates["traefik"] != nil, taint)
		assert.Equal(t, fits, len(p.staying) == 0, taint)
	}
}

func TestAddOnPlan_RemovesItsSelectorOnceThatIsInTheWay(t *testing.T) {
	t.Parallel()
	placed := newTraefik()
	placed.Spec.Template = *addOnsWith(placed, "server").plan().templates["traefik"]
	require.Equal(t, "true", placed.Spec.Template.Spec.NodeSelector[serverLabel])
	assert.Empty(t, addOnsWith(placed, "server").plan().templates)

	upgraded := addOnsWith(placed, "server")
	upgraded.hasPolicies = true
	states := map[string]addOns{"policies": upgraded, "a taint": addOnsWith(placed, "server", corev1.Taint{Key: "new", Effect: corev1.TaintEffectNoSchedule})}
	for name, change := range ownPlacements {
		d := placed.DeepCopy()
		change(&d.Spec.Template.Spec)
		states[name] = addOnsWith(d, "server")
	}
	for name, found := range states {
		template := found.plan().templates["traefik"]
		require.NotNil(t, template, name)
		assert.NotContains(t, template.Spec.NodeSelector, serverLabel, name)
	}
}

func TestAddOnPlan_RestartsOnceAndOnlyForAPodThatCanLeaveAWorker(t *testing.T) {
	t.Parallel()
	planFor := func(found addOns) addOnPlan {
		found.hasPolicies = true
		return found.plan()
	}
	assert.Empty(t, planFor(addOnsWith(newTraefik(), "server")).templates)
	found := addOnsWith(newTraefik(), "worker")
	template := planFor(found).templates["traefik"]
	require.NotNil(t, template)
	found.deployments[0].Spec.Template = *template
	assert.Empty(t, planFor(found).templates)
	assert.Len(t, planFor(found).leaving, 1)
	for name, change := range ownPlacements {
		d := newTraefik()
		change(&d.Spec.Template.Spec)
		p := planFor(addOnsWith(d, "worker"))
		assert.Empty(t, p.templates, name)
		assert.Len(t, p.staying, 1, name)
	}
}

// The test changes kube-system and the policies, so it is not parallel.
func TestUp_KeepsTheAddOnsOfAnExistingClusterOffTheWorkers(t *testing.T) {
	requireMutatingPolicies(t)
	s := newInstalledSite(t, 1)
	s.create(s.editManifest("  kthreesConfigSpec:\n", taintedServers) + "--servers pi1")
	traefik := newTraefik()
	job := podOf(traefik, "worker")
	job.ObjectMeta = metav1.ObjectMeta{Namespace: s.namespace, Name: "helm-install", Labels: map[string]string{helmJobLabel: "own"}}
	job.Spec.ServiceAccountName = "helm-own"
	for _, object := range []client.Object{traefik, podOf(traefik, "worker"), job} {
		env.Create(t, object)
		t.Cleanup(func() { _ = env.Client.Delete(context.Background(), object, client.GracePeriodSeconds(0)) })
	}
	job.Status.Phase = corev1.PodSucceeded
	require.NoError(t, env.Client.Status().Update(t.Context(), job))

	assert.Contains(t, s.requireUp(""), "the placement of K3s' add-ons is outdated")
	env.Refresh(t, traefik)
	assert.Empty(t, traefik.Spec.Template.Annotations)
	s.requireUp("--servers pi1")
	env.Refresh(t, traefik)
	assert.Contains(t, traefik.Spec.Template.Annotations, restartedAnnotation)
	assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), client.ObjectKeyFromObject(job), job)))
	assert.Contains(t, s.requireUp(""), "the Pod kube-system/traefik-pod can read the cluster's keys, and runs on the worker worker")

	admit := func(change func(*corev1.Pod)) corev1.PodSpec {
		pod := podOf(newTraefik(), "")
		pod.Name = "new"
		change(pod)
		require.NoError(t, env.Client.Create(t.Context(), pod, client.DryRunAll))
		return pod.Spec
	}
	require.Eventually(t, func() bool {
		return slices.Contains(toleratedKeys(admit(func(*corev1.Pod) {}).Tolerations), "dedicated")
	}, time.Minute, 20*time.Millisecond)
	for name, change := range map[string]func(*corev1.Pod){
		"Traefik":                func(pod *corev1.Pod) { pod.Spec.NodeSelector = nil },
		"local-path-provisioner": func(pod *corev1.Pod) { pod.Spec.ServiceAccountName = localPathAccount },
		"a Job of Helm": func(pod *corev1.Pod) {
			pod.Namespace = s.namespace
			pod.Labels = job.Labels
			pod.Spec = corev1.PodSpec{Containers: []corev1.Container{{Name: "helm", Image: "helm"}}}
		},
	} {
		assert.Equal(t, "true", admit(change).NodeSelector[serverLabel], name)
	}
	for name, change := range ownPlacements {
		assert.NotContains(t, admit(func(pod *corev1.Pod) { change(&pod.Spec) }).NodeSelector, serverLabel, name)
	}
	assert.NotContains(t, admit(func(pod *corev1.Pod) { pod.Namespace = s.namespace }).NodeSelector, serverLabel, "the user's own Traefik")
	helper := admit(func(pod *corev1.Pod) {
		pod.Name = "helper-pod-create-pvc-1"
		pod.Spec.ServiceAccountName = localPathAccount
		pod.Spec.NodeName = "worker"
	})
	assert.Equal(t, "default", helper.ServiceAccountName)
	assert.NotContains(t, helper.NodeSelector, serverLabel)
}
