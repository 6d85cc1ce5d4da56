//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/chaos"
)

// The Pods run, and Kubernetes' disruption controller computes the budget from the readiness that the kubelets report.
func TestDrain_WaitsUntilTheDisruptionBudgetAllowsTheEviction(t *testing.T) {
	parallel(t, 2)
	c := newCluster(t, "budget", 1, 1, withPods)
	c.awaitSpec(chaos.Cluster{Servers: 1, Workers: 1, Version: version})
	c.awaitMovable() // The Pods need the Machines' Node references.
	controllers, err := c.at.StartControllers(t.Context(), c.workload, "disruption-controller")
	require.NoError(t, err)
	t.Cleanup(controllers.Kill)

	labels := map[string]string{"app": "web"}
	replica := func(name string, m *clusterv1.Machine) *corev1.Pod {
		pod := c.sleepingPod(name, m.Status.NodeRef.Name)
		pod.Labels = labels
		c.runPod(pod)
		return pod
	}
	worker := slices.DeleteFunc(c.machines(), func(m clusterv1.Machine) bool { return isServer(&m) })[0]
	pod := replica("web-1", &worker)
	require.NoError(t, c.workload.Client.Create(t.Context(), &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: "web"},
		Spec: policyv1.PodDisruptionBudgetSpec{
			MinAvailable: ptr.To(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: labels},
		},
	}))

	c.scale(1, 0)
	c.eventually("a drain that the budget blocks", func(ctx context.Context) error {
		if err := c.checkDraining(ctx, &worker); err != nil {
			return err
		}
		message := conditions.GetMessage(&worker, clusterv1.MachineDeletingCondition)
		if !strings.Contains(message, "default/web-1") || !strings.Contains(message, "budget web needs 1 healthy pods and has 1 currently") {
			return fmt.Errorf("Machine %s: %s", worker.Name, message)
		}
		return nil
	})
	require.NoError(t, c.checkPodReady(t.Context(), pod))
	assert.Nil(t, pod.DeletionTimestamp)
	out, err := c.execInPod(t.Context(), webSocket, pod, "", "hostname")
	require.NoError(t, err)
	assert.Equal(t, "web-1\n", out)

	second := replica("web-2", &c.servers()[0])
	c.awaitMachineGone(worker.Name)
	err = c.workload.Client.Get(t.Context(), client.ObjectKeyFromObject(pod), pod)
	assert.True(t, apierrors.IsNotFound(err), "the kubelet finished the evicted Pod: %v", err)
	require.NoError(t, c.checkPodReady(t.Context(), second))
	c.awaitSettled(1, 0)
}
