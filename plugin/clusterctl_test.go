package plugin_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/tier"
)

func TestClusterctl_RunsThePlugin(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	f, servers := newServersFixture(t)
	servers.token = "another-one"
	servers.start(t)
	clusterctl := programs.Require(t, "clusterctl")
	bin := filepath.Dir(programs.Build(t, "clusterctl-k3s", "../pkg/plugin/cmd/clusterctl-k3s"))
	run := func(args ...string) (string, int) {
		cmd := exec.Command(clusterctl, append([]string{"k3s"}, args...)...)
		cmd.Env = append(os.Environ(), "PATH="+bin, "KUBECONFIG="+f.kubeconfig, "XDG_CONFIG_HOME="+t.TempDir(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
		out, _ := cmd.CombinedOutput()
		f.requireNoSecrets(t, string(out))
		return string(out), cmd.ProcessState.ExitCode()
	}
	out, code := run("status", "c", "-n", f.cluster.Namespace)
	assert.Zero(t, code, out)
	assert.Contains(t, out, "c-control-plane")
	out, code = run("status", "nobody")
	assert.Equal(t, 2, code, "the plugin's exit code is clusterctl's")
	assert.Contains(t, out, "there is no Cluster nobody in namespace default")
	out, code = run("token", "verify", "c", "-n", f.cluster.Namespace)
	assert.Equal(t, 1, code, out)
	assert.Contains(t, out, "TokenDrifted")
	user := clientcmdapi.AuthInfo{AuthProvider: &clientcmdapi.AuthProviderConfig{
		Name: "oidc", Config: map[string]string{"idp-issuer-url": "https://example.com", "client-id": "c"},
	}}
	f.kubeconfig = filepath.Join(t.TempDir(), "oidc")
	require.NoError(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{"c": {Server: "https://127.0.0.1:1"}}, AuthInfos: map[string]*clientcmdapi.AuthInfo{"c": &user},
		Contexts: map[string]*clientcmdapi.Context{"c": {Cluster: "c", AuthInfo: "c"}}, CurrentContext: "c",
	}, f.kubeconfig))
	out, _ = run("status", "c")
	assert.Contains(t, out, "cannot refresh without refresh-token", "the user has no token, but a way to get one")
	out, code = run("--help")
	assert.Zero(t, code)
	assert.Contains(t, out, "clusterctl k3s [command]")
}

func TestClusterctl_RunsTheRolloutPlugin(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	f := newFixture(t)
	workers := f.machineDeployment(t, "w", nil)
	bin := filepath.Dir(programs.Build(t, "clusterctl-rollout", "../pkg/plugin/cmd/clusterctl-rollout"))
	require.NoError(t, os.Symlink(programs.Require(t, "clusterctl"), filepath.Join(bin, "clusterctl")))
	kubeconfig := filepath.Join(t.TempDir(), "my $(echo x) conf's")
	require.NoError(t, os.Rename(f.kubeconfig, kubeconfig))
	shell := func(line string) (string, int) {
		cmd := exec.Command("/bin/sh", "-c", line)
		cmd.Env = []string{"PATH=" + bin, "HOME=" + t.TempDir(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true", "FILE=" + kubeconfig}
		out, _ := cmd.CombinedOutput()
		return string(out), cmd.ProcessState.ExitCode()
	}
	access := ` --kubeconfig "$FILE" --context envtest -n ` + f.cluster.Namespace

	out, code := shell("clusterctl rollout restart kthreescontrolplane/c-control-plane" + access)
	require.Zero(t, code, out)
	env.Refresh(t, f.controlPlane)
	assert.False(t, f.controlPlane.Spec.Rollout.After.IsZero())

	_, printed, _ := strings.Cut(strings.TrimSpace(out), "run: ")
	require.Contains(t, printed, "clusterctl rollout status")
	out, code = shell(printed + " --timeout 1ms")
	assert.Equal(t, 1, code, out)
	f.finishRollout(t)
	out, code = shell(printed + " --timeout 1m")
	assert.Zero(t, code, out)
	assert.Equal(t, "kthreescontrolplane \"c-control-plane\" successfully rolled out\n", out)

	out, code = shell("clusterctl rollout" + access + " restart MachineDeployment w -v 5")
	assert.Zero(t, code, out)
	assert.True(t, restarted(t, workers))

	out, _ = shell("clusterctl-rollout __complete-clusterctl rollout" + access + " status md/")
	assert.Contains(t, out, "md/w\n")
	out, _ = shell("clusterctl-rollout __complete-clusterctl ''")
	assert.Regexp(t, "(?s)^rollout\t.*\ninit\t", out, "the plugins on PATH, and clusterctl's own commands")
}
