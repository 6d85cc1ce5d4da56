package up

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

// The test changes kube-system and the policies, so it is not parallel.
func TestUp_KeepsTheAddOnsOfAnExistingClusterOffTheWorkers(t *testing.T) {
	requireMutatingPolicies(t)
	s := newInstalledSite(t, 1)
	s.create(s.editManifest("  kthreesConfigSpec:\n", taintedServers) + "--servers pi1")
	traefik := uptest.NewTraefik()
	job := uptest.PodOf(traefik, "worker")
	job.ObjectMeta = metav1.ObjectMeta{Namespace: s.namespace, Name: "helm-install", Labels: map[string]string{helmJobLabel: "own"}}
	job.Spec.ServiceAccountName = "helm-own"
	for _, object := range []client.Object{traefik, uptest.PodOf(traefik, "worker"), job} {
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
		pod := uptest.PodOf(uptest.NewTraefik(), "")
		pod.Name = "new"
		change(pod)
		require.NoError(t, env.Client.Create(t.Context(), pod, client.DryRunAll))
		return pod.Spec
	}
	require.Eventually(t, func() bool {
		return slices.Contains(uptest.ToleratedKeys(admit(func(*corev1.Pod) {}).Tolerations), "dedicated")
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
	for name, change := range uptest.OwnPlacements {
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
