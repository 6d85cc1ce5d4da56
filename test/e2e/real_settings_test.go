//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
)

const withoutMetricsServer = `"serverConfig":{"disableComponents":["traefik","metrics-server"]}`

// testSettings checks the settings that need the help of the bootstrap data or the operator.
func (s *dockerSuite) testSettings(t *testing.T) {
	c, want := s.prepare(t, "settings"), clusterSpec{Servers: 1, Workers: 1, Version: s.current}
	const shortKey = `files: [{path: /etc/rancher/k3s/config.yaml.d/short.yaml, content: "d: /var/lib/rancher/k3s"}]`
	c.applyTemplate("docker", want, edit{"KThreesControlPlane", "{kthreesConfigSpec: {serverConfig: {egressSelectorMode: pod}, " + shortKey + "}}"},
		edit{"KThreesConfigTemplate", "{template: {spec: {" + shortKey + "}}}"})

	c.scenario(t, "short key in a drop-in file", func() {
		c.awaitSpec(want)
		for _, machine := range c.machines() {
			assert.Regexp(c.t, `(?m)^"?d"?: `, c.docker("exec", machine.Name, "grep", "-v", "token", "/etc/rancher/k3s/config.yaml"))
		}
	})
	c.scenario(t, "health probe without a body", func() {
		api, err := rest.HTTPClientFor(c.workload.Config)
		require.NoError(c.t, err)
		request, err := http.NewRequestWithContext(c.t.Context(), http.MethodHead, c.workload.Config.Host+"/readyz/etcd", nil)
		require.NoError(c.t, err)
		response, err := api.Do(request)
		require.NoError(c.t, err)
		defer response.Body.Close()
		assert.Equal(c.t, http.StatusOK, response.StatusCode)
	})
	c.scenario(t, "one member with pod egress", func() {
		assert.Contains(c.t, c.clusterctl("status", c.name), "etcd leader:")
		assert.Empty(c.t, conditions.GetMessage(c.controlPlane(), controlplanev1.EtcdClusterHealthyCondition))
		assert.Contains(c.t, c.inWorkload(`get nodes --output=jsonpath='{.items[*].metadata.annotations.k3s\.io/node-args}'`), `"--egress-selector-mode","pod"`)
	})
	c.scenario(t, "disabled component", func() {
		c.awaitMetricsServer(true)
		c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{`+withoutMetricsServer+`}}}`)
		// The rollout must finish although its two members cannot be probed.
		c.awaitMessage(controlplanev1.EtcdClusterHealthyCondition, "inferred from the Nodes, because "+etcdprobe.PodEgress)
		c.awaitMetricsServer(false)
		c.awaitSpec(want)
		c.awaitMetricsServer(false)
	})
}

func (c *cluster) awaitMetricsServer(installed bool) {
	c.t.Helper()
	c.eventually(fmt.Sprint("metrics-server to be installed: ", installed), func(ctx context.Context) error {
		err := c.workload.Client.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "metrics-server"}, &appsv1.Deployment{})
		if (err == nil) != installed {
			return fmt.Errorf("reading the Deployment returned %v", err)
		}
		return client.IgnoreNotFound(err)
	})
}
