package k3s

import (
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestEndpointOf_AcceptsIPv6WithAndWithoutBrackets(t *testing.T) {
	for host, want := range map[string]string{
		"cp.example.com": "cp.example.com:6443",
		"10.0.0.1":       "10.0.0.1:6443",
		"fd00::1":        "[fd00::1]:6443",
		"[fd00::1]":      "[fd00::1]:6443",
	} {
		t.Run(host, func(t *testing.T) {
			cluster := &clusterv1.Cluster{}
			cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: host, Port: 6443}
			endpoint := EndpointOf(cluster)
			require.Equal(t, want, endpoint.String())
			require.Equal(t, "https://"+want, endpoint.URL())
		})
	}
}
