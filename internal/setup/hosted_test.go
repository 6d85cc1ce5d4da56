package setup

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestHostedTolerations_AreParsedAsTaints(t *testing.T) {
	const list = "example.com/pool=servers:NoSchedule,dedicated:NoExecute"
	var parsed tolerations
	require.NoError(t, parsed.Set(list))
	assert.Equal(t, tolerations{
		{Key: "example.com/pool", Operator: corev1.TolerationOpEqual, Value: "servers", Effect: corev1.TaintEffectNoSchedule},
		{Key: "dedicated", Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute},
	}, parsed)
	assert.Equal(t, list, parsed.String())
	for _, invalid := range []string{"dedicated", "a=b", ":NoSchedule", "a:Never", "a=b c:NoSchedule"} {
		assert.ErrorContains(t, parsed.Set(invalid), "key=value:effect", invalid)
	}
}

func TestHostedRestrictions_AreParsedOrRefusedWithAnExample(t *testing.T) {
	o, err := parseFlags([]string{
		"--hosted-load-balancer-ports=7443,8000-8099", "--hosted-load-balancer-class=example.com/a", "--hosted-node-selector=a=b,c=d",
		"--hosted-dns-peers=fd00::53/128,kube-system:k8s-app=kube-dns",
	})
	require.NoError(t, err)
	assert.Equal(t, []utilnet.PortRange{{Base: 7443, Size: 1}, {Base: 8000, Size: 100}}, o.hosted.LoadBalancerPorts)
	assert.Equal(t, "example.com/a", o.hosted.LoadBalancerClass)
	assert.Equal(t, map[string]string{"a": "b", "c": "d"}, o.hosted.NodeSelector)
	peers, err := json.Marshal(o.hosted.DNSPeers)
	require.NoError(t, err)
	assert.JSONEq(t, `[{"ipBlock":{"cidr":"fd00::53/128"}}, {"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}},
		"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}}}]`, string(peers))

	for _, invalid := range []string{"0", "65536", "9-8", "https", " "} {
		_, err := parsePorts(invalid)
		assert.ErrorContains(t, err, "such as 8000-8099", invalid)
	}
	for _, invalid := range []string{"10.0.0.2", "kube-system", "kube-system:", "k8s-app=kube-dns", "kube-system:k8s-app"} {
		_, err := parsePeer(invalid)
		assert.ErrorContains(t, err, "such as 10.0.0.2/32", invalid)
	}
}

func TestWaitForHostedRole_NamesTheManifestOnceAndEndsWithThePermission(t *testing.T) {
	scheme, err := newScheme()
	require.NoError(t, err)
	denials := 3
	reader := fake.NewClientBuilder().WithScheme(scheme).WithInterceptorFuncs(interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			if _, ok := list.(*appsv1.StatefulSetList); ok && denials > 0 {
				denials--
				return errors.New("forbidden")
			}
			return nil
		},
	}).Build()
	var lines []string
	ctx := ctrl.LoggerInto(t.Context(), funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{}))
	require.NoError(t, waitForHostedRole(ctx, reader, "", time.Millisecond))
	assert.Zero(t, denials)
	require.Len(t, lines, 1)
	assert.Contains(t, lines[0], "hosted-control-plane-rbac.yaml")
}
