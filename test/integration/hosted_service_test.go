package integration

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/test/builder"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func hostnameIngress(n int) *corev1.LoadBalancerIngress {
	return &corev1.LoadBalancerIngress{Hostname: fmt.Sprintf("balancer-%d.invalid", n)}
}

// managedBy makes the infrastructure provider ignore the infrastructure cluster.
func managedBy(manager string) func(*hostedManifest) {
	return func(m *hostedManifest) {
		m.infrastructure.SetAnnotations(map[string]string{clusterv1.ManagedByAnnotation: manager})
	}
}

// withNodePort selects the type NodePort. The port is from the band that the API server assigns only on request.
func withNodePort(port int32) func(*hostedManifest) {
	return func(m *hostedManifest) {
		m.Spec.Service = controlplanev1.HostedServiceSpec{Type: corev1.ServiceTypeNodePort, NodePort: port, AdvertiseAddresses: []string{"203.0.113.1"}}
	}
}

func withClusterIP(m *hostedManifest) { m.Spec.Service.Type = corev1.ServiceTypeClusterIP }

func (h *hostedCluster) service() *corev1.Service {
	h.Helper()
	service := &corev1.Service{ObjectMeta: h.metaOf(hostedName)}
	h.env.Refresh(h, service)
	return service
}

// No Pod starts and the infrastructure is never provisioned, so no controller connects to these endpoints.
func TestHosted_DefaultsTheEndpointToTheServiceAddress(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change  func(*hostedManifest)
		ingress func(int) *corev1.LoadBalancerIngress
		// An empty host stands for the cluster IP.
		want clusterv1.APIEndpoint
	}{
		"load balancer": {func(*hostedManifest) {}, ipIngress, clusterv1.APIEndpoint{Host: "198.51.100.1", Port: 6443}},
		"only a port": {
			func(m *hostedManifest) { m.Spec.ControlPlaneEndpoint.Port = 7443 }, ipIngress, clusterv1.APIEndpoint{Host: "198.51.100.1", Port: 7443},
		},
		"host name": {func(*hostedManifest) {}, hostnameIngress, clusterv1.APIEndpoint{Host: "balancer-1.invalid", Port: 6443}},
		"NodePort":  {withNodePort(30001), nil, clusterv1.APIEndpoint{Host: "203.0.113.1", Port: 30001}},
		"ClusterIP": {withClusterIP, nil, clusterv1.APIEndpoint{Port: 6443}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newHostedCluster(t, managedBy("nobody"), func(m *hostedManifest) { m.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{} }, tc.change)
			h.node.cordoned, h.node.ingress = true, tc.ingress
			h.await("the kubeconfig", h.step, func() error {
				if h.allSecrets()[h.name+"-kubeconfig"] == nil {
					return fmt.Errorf("conditions: %s", hostedSummary(h.controlPlane()))
				}
				return nil
			})
			if tc.want.Host == "" {
				tc.want.Host = h.service().Spec.ClusterIP
			}
			assert.Equal(t, tc.want, h.controlPlane().Spec.ControlPlaneEndpoint)
			assert.Contains(t, string(h.allSecrets()[h.name+"-kubeconfig"]["value"]), "https://"+tc.want.String())
		})
	}
}

func TestHosted_AdvertisesTheAddressOfEachServiceType(t *testing.T) {
	t.Parallel()
	t.Run("NodePort", func(t *testing.T) {
		skipUnlessThorough(t, true)
		t.Parallel()
		h := runningHostedCluster(t, withNodePort(30002))
		h.requireAtRest()
		assert.EqualValues(t, 30002, h.service().Spec.Ports[0].NodePort)
		assert.EqualValues(t, 30002, h.node.running()[0].server.settings.AdvertisePort)
		assert.Equal(t, "203.0.113.1", h.node.running()[0].advertised())
	})
	t.Run("ClusterIP", func(t *testing.T) {
		skipUnlessThorough(t, true)
		t.Parallel()
		h := runningHostedCluster(t, withClusterIP)
		h.requireAtRest()
		assert.Equal(t, h.node.endpoint.port, h.node.running()[0].server.settings.AdvertisePort)
		assert.Equal(t, h.service().Spec.ClusterIP, h.node.running()[0].advertised())
	})
	t.Run("host name", func(t *testing.T) {
		t.Parallel()
		h := newHostedCluster(t)
		h.node.ingress = hostnameIngress
		h.stepFor(5, h.step)
		assert.Contains(t, h.awaitReason(controlplanev1.ResourcesReadyCondition, controlplanev1.WaitingForAddressReason), "spec.service.advertiseAddresses")
		require.Empty(t, h.node.started)
		h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
			cp.Spec.Service.AdvertiseAddresses = []string{"203.0.113.2"}
		})
		h.settle("the initialization")
		assert.Equal(t, "203.0.113.2", h.node.running()[0].advertised())

		h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
			cp.Spec.Service.EndpointAnnotations = map[string]string{"balancer.test/address": "203.0.113.3"}
		})
		assert.Contains(t, h.awaitReason(controlplanev1.SpecValidCondition, controlplanev1.SpecInvalidReason), "--hosted-service-annotations")
		assert.Empty(t, h.service().Annotations, "an annotation that the administrator has not allowed")
	})
}

func TestHosted_ProvisionsOnlyTheInfrastructureThatItManages(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t, managedBy("nobody"))
	h.requireAtRest()
	infra := infraObject(builder.GenericInfrastructureClusterKind)
	infra.SetNamespace(h.name)
	infra.SetName(h.name)
	h.env.Refresh(t, infra)
	require.NotContains(t, infra.Object, "spec")
	require.NotContains(t, infra.Object, "status")

	h.mergePatch(infra, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, clusterv1.ManagedByAnnotation, controlplanev1.InfrastructureManager))
	h.await("the infrastructure", h.step, func() error {
		if !ptr.Deref(h.cluster().Status.Initialization.InfrastructureProvisioned, false) {
			return errors.New("it is not provisioned")
		}
		return nil
	})
	h.env.Refresh(t, infra)
	endpoint, _, err := unstructured.NestedMap(infra.Object, "spec", "controlPlaneEndpoint")
	require.NoError(t, err)
	assert.Equal(t, map[string]any{"host": "127.0.0.1", "port": int64(h.node.endpoint.port)}, endpoint)
	h.requireAtRest()
}
