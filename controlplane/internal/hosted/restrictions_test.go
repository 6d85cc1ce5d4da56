package hosted

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/servicelb"
	"github.com/capk3s/capk3s/pkg/refusal"
)

func TestRestrict_OnlyWarnsAControlPlaneThatRanBefore(t *testing.T) {
	ports := PodOptions{LoadBalancerPorts: []utilnet.PortRange{{Base: 7000, Size: 10}}}
	nodes := PodOptions{NodeSelector: map[string]string{"pool": "hosted"}}
	ranOn := func(port string, keys ...string) map[string][]byte {
		stored := map[string][]byte{"config.yaml": []byte("advertise-port: " + port)}
		for _, key := range keys {
			stored[key] = nil
		}
		return stored
	}
	// The record is that of an initialized cluster, but the spec's author can write it.
	withoutObjects := func(s *scope) { s.services, s.statefulSet = nil, nil }
	withService := func(s *scope) { s.services["a"].Spec.Ports = []corev1.ServicePort{{Port: 6443}} }
	elsewhere := func(s *scope) { s.spec().NodeSelector = map[string]string{"pool": "other"} }
	for name, tc := range map[string]struct {
		options          PodOptions
		stored           map[string][]byte
		change           func(*scope)
		problem, warning string
		restrictedNodes  bool
	}{
		"no restriction":           {change: withoutObjects},
		"an allowed port":          {options: ports, change: func(s *scope) { s.spec().ControlPlaneEndpoint.Port = 7009 }},
		"no load balancer":         {options: ports, change: func(s *scope) { s.spec().Service.Type = corev1.ServiceTypeClusterIP }},
		"a new port":               {options: ports, change: withoutObjects, problem: "not among the ports 7000-7009"},
		"an existing Service":      {options: ports, change: withService, warning: "keeps its port"},
		"a restored port":          {options: ports, stored: ranOn("6443"), change: withoutObjects, warning: "keeps its port"},
		"a changed port":           {options: ports, stored: ranOn("7000"), change: withoutObjects, problem: "port 6443"},
		"a changed type":           {options: ports, stored: ranOn("6443", noLoadBalancerKey), change: withoutObjects, problem: "port 6443"},
		"a Service without class":  {options: PodOptions{LoadBalancerClass: "example.com/a"}, change: withService, warning: "loadBalancerClass"},
		"new servers":              {options: nodes, change: withoutObjects, restrictedNodes: true},
		"running servers":          {options: nodes, change: elsewhere, warning: "lacks pool=hosted"},
		"restored servers":         {options: nodes, stored: ranOn("6443"), change: withoutObjects, warning: "lacks pool=hosted"},
		"servers that try to move": {options: nodes, stored: ranOn("6443", restrictedNodesKey), change: elsewhere, problem: "conflicts", restrictedNodes: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := running(t, 1)
			tc.change(s)
			s.restrict(&tc.options, tc.stored)
			for want, got := range map[*string][]string{&tc.problem: s.config.problems, &tc.warning: s.config.warnings} {
				assert.Equal(t, *want == "", len(got) == 0, got)
				assert.Contains(t, strings.Join(got, ""), *want)
			}
			assert.Equal(t, tc.restrictedNodes, s.config.restrictedNodes)
		})
	}
}

func TestApplyServices_TakesNoPortThatServiceLBWouldShare(t *testing.T) {
	serviceLB := []client.Object{&corev1.Pod{Name: "svclb", Labels: map[string]string{servicelb.PodLabel: "traefik"}}}
	allowsAll := PodOptions{LoadBalancerPorts: []utilnet.PortRange{{Base: 1, Size: 65535}}}
	for name, tc := range map[string]struct {
		objects        []client.Object
		options        PodOptions
		port, replicas int32
		created        int
		refused        string
	}{
		"the default port":             {objects: serviceLB, replicas: 1, refused: "a free port, such as 7443"},
		"a free port":                  {objects: serviceLB, port: 7443, replicas: 1, created: 1},
		"several servers":              {objects: serviceLB, port: 7443, replicas: 3, created: 1, refused: "its own address"},
		"a class":                      {objects: serviceLB, options: PodOptions{LoadBalancerClass: "example.com/a"}, replicas: 3, created: 4},
		"an allowed port of the Nodes": {objects: serviceLB, options: allowsAll, port: 22, replicas: 1, refused: "the Nodes themselves"},
		"an unknown load balancer":     {replicas: 1, refused: "If ServiceLB is disabled"},
		"the administrator knows":      {options: allowsAll, replicas: 1, created: 1},
	} {
		t.Run(name, func(t *testing.T) {
			c, s := fake.NewClientBuilder().WithObjects(tc.objects...).Build(), running(t, tc.replicas)
			s.services, s.spec().ControlPlaneEndpoint.Port, s.cluster.Namespace, s.controlPlane.UID = nil, tc.port, "tenant", "uid"
			r := &Reconciler{Client: c, APIReader: c, PodOptions: tc.options}
			r.managementVersion = func(context.Context) (string, error) { return "v1.36.3+k3s1", nil }

			err := r.applyServices(t.Context(), s)

			services := &corev1.ServiceList{}
			require.NoError(t, c.List(t.Context(), services))
			assert.Len(t, services.Items, tc.created)
			if tc.refused == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, tc.refused)
			assert.Equal(t, controlplanev1.PortInUseReason, refusal.In(err).Reason)
		})
	}
}
