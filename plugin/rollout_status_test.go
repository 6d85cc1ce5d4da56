package plugin_test

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/envtest"
)

// progress is the JSON output of "rollout status".
type progress struct {
	Kind, Name, Message string
	Complete            bool
}

// finishRollout creates one available server, and reports the control plane's spec as rolled out.
func (f *fixture) finishRollout(t *testing.T) {
	t.Helper()
	f.server(t, "server", map[string]metav1.ConditionStatus{
		clusterv1.MachineAvailableCondition: metav1.ConditionTrue, clusterv1.MachineUpToDateCondition: metav1.ConditionTrue,
	})
	env.Refresh(t, f.controlPlane)
	status, one := &f.controlPlane.Status, new(int32(1))
	status.ObservedGeneration, status.Replicas, status.UpToDateReplicas, status.AvailableReplicas = f.controlPlane.Generation, one, one, one
	require.NoError(t, env.Client.Status().Update(t.Context(), f.controlPlane))
}

func TestRolloutStatus_ReportsAnIncompleteRolloutAsKubectlDoes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.finishRollout(t)
	result, r := runJSON[progress](t, f, "rollout", "status", "c")
	assert.Zero(t, r.code, r.err)
	assert.Equal(t, progress{Kind: "KThreesControlPlane", Name: "c-control-plane", Complete: true}, result)

	require.Zero(t, f.run(t, "rollout", "pause", "c").code)
	r = f.run(t, "rollout", "status", "c", "--watch=false")
	assert.Zero(t, r.code, r.err)
	assert.Regexp(t, `^Waiting for kthreescontrolplane "c-control-plane" rollout to finish: .* is paused: run clusterctl k3s rollout resume c .*\n$`, r.out)

	result, r = runJSON[progress](t, f, "rollout", "status", "c", "--timeout", "1ms")
	assert.Equal(t, 1, r.code)
	assert.False(t, result.Complete)
	assert.Regexp(t, "Error: timed out after 1ms.*\n.*is paused", r.err)
}

func TestRolloutStatus_CountsOnlyTheMachinesOfTheMachineDeployment(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	d := f.machineDeployment(t, "w", nil)
	d.Status.ObservedGeneration = d.Generation
	require.NoError(t, env.Client.Status().Update(t.Context(), d))
	for _, owner := range []string{"other", "w"} {
		env.Create(t, envtest.Machine(f.cluster, owner, func(m *clusterv1.Machine) {
			m.Labels = map[string]string{clusterv1.ClusterNameLabel: "c", clusterv1.MachineDeploymentNameLabel: owner}
		}))
		result, _ := runJSON[progress](t, f, "rollout", "status", "md/w", "--watch=false")
		assert.Equal(t, map[string]string{"other": "0 of 1 Machines have been updated", "w": "0 of 1 updated Machines are available"}[owner], result.Message)
	}
}

func TestRolloutStatus_WaitsForTheOwnerOfANewControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	env.Create(t, envtest.ControlPlane(envtest.Cluster(f.cluster.Namespace, "new")))
	r := f.run(t, "rollout", "status", "k3cp/new-control-plane", "--timeout", "1ms")
	assert.Equal(t, 1, r.code)
	assert.Contains(t, r.out, "is not owned by a Cluster")
}

func TestRolloutStatus_EndsWhenTheObjectIsDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	d := f.machineDeployment(t, "w", nil)
	deleteWorkers := func(context.CancelFunc) { assert.NoError(t, env.Client.Delete(t.Context(), d)) }
	r := f.runWatched(t, "Waiting for", deleteWorkers, "rollout", "status", "md/w", "-o", "json")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "Error: there is no MachineDeployment w")
}

func TestRolloutStatus_SurvivesAnOutage(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	var down atomic.Bool
	kubeconfig := proxiedKubeconfig(t, &down)
	out := &watched{text: "Waiting for", then: func() { down.Store(true) }}
	errOut := &watched{text: "Warning: cannot read the rollout", then: func() {
		f.finishRollout(t)
		down.Store(false)
	}}
	args := []string{"status", "c", "--timeout", time.Minute.String(), "--kubeconfig", kubeconfig, "-n", f.cluster.Namespace}
	require.Zero(t, plugin.RunRollout(t.Context(), args, out, errOut), errOut.String())
	assert.Equal(t, 1, bytes.Count(out.Bytes(), []byte("Waiting for")), out.String())
	assert.Contains(t, out.String(), `kthreescontrolplane "c-control-plane" successfully rolled out`)
}

// proxiedKubeconfig returns a kubeconfig for the API server through a proxy. While down is set, the proxy answers 404, as an ingress
// without a backend does.
func proxiedKubeconfig(t *testing.T, down *atomic.Bool) string {
	t.Helper()
	return interceptedKubeconfig(t, func(w http.ResponseWriter, r *http.Request, proxy httputil.ReverseProxy) {
		if down.Load() {
			http.NotFound(w, r)
			return
		}
		proxy.ServeHTTP(w, r)
	})
}

// interceptedKubeconfig returns a kubeconfig whose requests go to handle, together with a proxy for the API server.
func interceptedKubeconfig(t *testing.T, handle func(http.ResponseWriter, *http.Request, httputil.ReverseProxy)) string {
	t.Helper()
	backend, err := url.Parse(env.Config.Host)
	require.NoError(t, err)
	proxy := httputil.NewSingleHostReverseProxy(backend)
	proxy.Transport, err = rest.TransportFor(env.Config)
	require.NoError(t, err)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { handle(w, r, *proxy) }))
	t.Cleanup(server.Close)
	path := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{"c": {Server: server.URL}},
		Contexts: map[string]*clientcmdapi.Context{"c": {Cluster: "c"}}, CurrentContext: "c",
	}, path))
	return path
}
