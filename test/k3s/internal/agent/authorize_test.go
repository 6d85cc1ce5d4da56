package agent

import (
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

func TestAuthorizer_AllowsAddressesByEgressMode(t *testing.T) {
	t.Parallel()
	const (
		kubelet, loopback        = "127.0.0.1:10250", "127.0.0.1:2379"
		declaredPort, otherPort  = "10.0.0.1:8443", "10.0.0.1:2379"
		ownPod, otherPod, remote = "10.42.0.5:80", "10.42.1.5:80", "10.0.0.2:8443"
	)
	apiServer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		ports := []corev1.ContainerPort{{ContainerPort: 8443, Protocol: corev1.ProtocolTCP}}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(corev1.PodList{Items: []corev1.Pod{
			{Spec: corev1.PodSpec{HostNetwork: true, Containers: []corev1.Container{{Ports: ports}}}},
			{Status: corev1.PodStatus{PodIPs: []corev1.PodIP{{IP: "10.42.0.5"}}}},
		}})
	}))
	t.Cleanup(apiServer.Close)
	kube, err := kubernetes.NewForConfig(&rest.Config{Host: apiServer.URL})
	require.NoError(t, err)
	_, clusterCIDR, err := net.ParseCIDR("10.42.0.0/16")
	require.NoError(t, err)

	for name, tc := range map[string]struct {
		mode    string
		hasNode bool
		want    []string
	}{
		"agent":            {config.EgressAgent, true, []string{kubelet}},
		"pod":              {config.EgressPod, true, []string{kubelet, declaredPort, ownPod}},
		"cluster":          {config.EgressCluster, true, []string{kubelet, declaredPort, otherPort, ownPod, otherPod}},
		"agentless server": {config.EgressCluster, false, []string{kubelet}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			rules := authorizer{
				cfg:     &config.Config{NodeIPs: []net.IP{net.ParseIP("10.0.0.1")}},
				control: &config.Control{Critical: config.Critical{EgressSelectorMode: tc.mode, ClusterIPRanges: []*net.IPNet{clusterCIDR}}},
				kube:    kube, hasNode: tc.hasNode,
			}
			var allowed []string
			for _, address := range []string{kubelet, loopback, declaredPort, otherPort, ownPod, otherPod, remote} {
				if rules.allows(t.Context(), "tcp", address) {
					allowed = append(allowed, address)
				}
			}
			assert.Equal(t, tc.want, allowed)
		})
	}
}
