package setup

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/yaml"
	toolscache "k8s.io/client-go/tools/cache"
	logsv1 "k8s.io/component-base/logs/api/v1"
	"k8s.io/klog/v2"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/config"

	"github.com/capk3s/capk3s/hack/release"
)

// releaseFiles renders a release only once, because that takes seconds.
var releaseFiles = sync.OnceValues(func() (release.Files, error) {
	return release.Repository(release.Options{Version: release.NextVersion, Image: "image"})
})

func TestParseFlags_AcceptsTheDeploymentArguments(t *testing.T) {
	files, err := releaseFiles()
	require.NoError(t, err)
	for name, want := range map[string]options{
		release.BootstrapComponents:    {controllers: []string{bootstrapControllers}, leaderElectionID: "capk3s-bootstrap"},
		release.ControlPlaneComponents: {controllers: []string{controlPlaneControllers}, leaderElectionID: "capk3s-control-plane"},
	} {
		t.Run(name, func(t *testing.T) {
			o, err := parseFlags(argsIn(t, files[name]))
			require.NoError(t, err)
			assert.Equal(t, want.controllers, o.controllers)
			assert.Equal(t, want.leaderElectionID, o.leaderElectionID)
			assert.True(t, o.leaderElect)
			assert.Equal(t, []time.Duration{time.Minute, 40 * time.Second, 3 * time.Second}, []time.Duration{o.leaseDuration, o.renewDeadline, o.retryPeriod})
		})
	}
}

func TestParseFlags_RejectsAnUnknownProvider(t *testing.T) {
	_, err := parseFlags([]string{"--controllers=bootstrap,worker"})
	require.ErrorContains(t, err, `"worker" is unknown; use bootstrap, controlplane or infrastructure`)
}

// With higher levels client-go would log the Secrets that it reads and writes.
func TestParseFlags_CapsLogLevelsThatShowSecrets(t *testing.T) {
	for _, tc := range []struct {
		args   []string
		levels []logsv1.VerbosityLevel
		capped bool
	}{
		{[]string{"--v=8"}, []logsv1.VerbosityLevel{7}, true},
		{[]string{"-v", "10", "--logging-format=json"}, []logsv1.VerbosityLevel{7}, true},
		{[]string{"--v=2", "--vmodule=*=1,r*=9"}, []logsv1.VerbosityLevel{2, 1, 7}, true},
		{[]string{"--v=7", "--vmodule=request=7"}, []logsv1.VerbosityLevel{7, 7}, false},
	} {
		o, err := parseFlags(tc.args)
		require.NoError(t, err, "%v", tc.args)
		levels := []logsv1.VerbosityLevel{o.logs.Verbosity}
		for _, file := range o.logs.VModule {
			levels = append(levels, file.Verbosity)
		}
		assert.Equal(t, tc.levels, levels, "%v", tc.args)
		assert.Equal(t, tc.capped, o.verbosityCapped, "%v", tc.args)
	}
}

func TestManager_CapsTheLogLevelAtRuntime(t *testing.T) {
	o, err := parseFlags(nil)
	require.NoError(t, err)
	_, diagnostics, err := serverOptions(o)
	require.NoError(t, err)
	put := func(level string) *httptest.ResponseRecorder {
		answer := httptest.NewRecorder()
		diagnostics.ExtraHandlers["/debug/flags/v"].ServeHTTP(answer, httptest.NewRequest(http.MethodPut, "/debug/flags/v", strings.NewReader(level)))
		return answer
	}
	for _, level := range []string{"4294967295", "-1", "x"} {
		assert.Equal(t, http.StatusBadRequest, put(level).Code, level)
		assert.False(t, klog.V(1).Enabled())
	}
	for _, level := range []string{"7", "8", "100"} {
		answer := put(level)
		assert.Equal(t, http.StatusOK, answer.Code, level)
		assert.Equal(t, level != "7", strings.Contains(answer.Body.String(), "Lowered the log level to 7"), level)
		assert.True(t, klog.V(7).Enabled())
		assert.False(t, klog.V(8).Enabled())
		assert.Equal(t, http.StatusOK, put("0").Code)
	}

	o.manager.InsecureDiagnostics = true
	_, diagnostics, err = serverOptions(o)
	require.NoError(t, err)
	assert.Empty(t, diagnostics.ExtraHandlers)
}

// A user who can write the kubeconfig Secret could otherwise send the operator's own token to a server of their choice.
func TestClusterCache_ReadsNoFilesForAKubeconfig(t *testing.T) {
	secret := &corev1.Secret{Namespace: "tenant", Name: "c-kubeconfig", Data: map[string][]byte{
		"value": []byte("{kind: Config, users: [{name: u, user: {tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}}]}"),
	}}
	o := connectionOptions(fake.NewFakeClient(secret), &options{})
	_, err := kubeconfig.FromSecret(context.Background(), o.Kubeconfigs, client.ObjectKey{Namespace: "tenant", Name: "c"})
	require.ErrorContains(t, err, "tokenFile")
}

// argsIn returns the arguments of the Deployment in a provider's components.
func argsIn(t *testing.T, components []byte) []string {
	t.Helper()
	processed, err := yamlprocessor.NewSimpleProcessor().Process(components, func(string) (string, error) { return "", io.EOF })
	require.NoError(t, err)
	decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(processed), 4096)
	for {
		deployment := &appsv1.Deployment{}
		require.NoError(t, decoder.Decode(deployment), "looking for the Deployment")
		if deployment.Kind == "Deployment" {
			return deployment.Spec.Template.Spec.Containers[0].Args
		}
	}
}

func TestAddControllers_PassesTheGracePeriodsToTheControlPlane(t *testing.T) {
	env.Require(t)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	t.Setenv("KUBECONFIG", kubeconfig)
	for _, flag := range []string{"--remote-conditions-grace-period", "--restore-grace-period"} {
		t.Run(flag, func(t *testing.T) {
			t.Cleanup(toolscache.ResetInformerNamesForTesting)
			o, err := parseFlags([]string{flag + "=30s", "--controllers=controlplane", "--health-addr=0"})
			require.NoError(t, err)
			mgr, err := newManager(o)
			require.NoError(t, err)
			require.ErrorContains(t, addControllers(t.Context(), repeatable{mgr}, o), "set "+flag+" to at least")
		})
	}
}

// repeatable is a manager that accepts controller names which another manager of the process has used.
type repeatable struct{ ctrl.Manager }

func (repeatable) GetControllerOptions() config.Controller {
	return config.Controller{SkipNameValidation: new(true)}
}
