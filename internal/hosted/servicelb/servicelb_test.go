package servicelb

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestRead_FindsThePortsInUse(t *testing.T) {
	pod := &corev1.Pod{Namespace: "kube-system", Name: "svclb", Labels: map[string]string{PodLabel: "traefik"}}
	service := &corev1.Service{
		Namespace: "kube-system", Name: "traefik",
		Spec:   corev1.ServiceSpec{Type: corev1.ServiceTypeLoadBalancer, Ports: []corev1.ServicePort{{Protocol: corev1.ProtocolTCP, Port: 443}}},
		Status: corev1.ServiceStatus{LoadBalancer: corev1.LoadBalancerStatus{Ingress: []corev1.LoadBalancerIngress{{IP: "192.0.2.1"}}}},
	}
	withClass := service.DeepCopy()
	withClass.Spec.LoadBalancerClass = new("example.com/other")
	for name, tc := range map[string]struct {
		version string
		objects []client.Object
		used    []int32
		assumed bool
	}{
		"not K3s":                   {"v1.36.3", []client.Object{pod, service}, nil, false},
		"ServiceLB":                 {"v1.36.3+k3s1", []client.Object{pod, service}, []int32{22, 443, 6443}, false},
		"no Service":                {"v1.36.3+k3s1", nil, []int32{22, 6443}, true},
		"a Service with a class":    {"v1.36.3+k3s1", []client.Object{withClass}, []int32{22, 6443}, true},
		"a different load balancer": {"v1.36.3+k3s1", []client.Object{service}, nil, false},
	} {
		ports, err := Read(t.Context(), fake.NewClientBuilder().WithObjects(tc.objects...).Build(), tc.version)
		require.NoError(t, err)
		var used []int32
		for _, port := range []int32{22, 443, 6443, 7443} {
			if ports.User(port) != "" {
				used = append(used, port)
			}
		}
		assert.Equal(t, tc.used, used, name)
		assert.Equal(t, tc.assumed, ports.Assumed, name)
	}
}
