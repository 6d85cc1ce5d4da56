package plugin_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/capk3s/capk3s/test/programs"
)

func TestClusterctl_RunsThePlugin(t *testing.T) {
	t.Parallel()
	f, servers := newServersFixture(t)
	servers.token = "another-one"
	servers.start(t)
	clusterctl := programs.Require(t, "clusterctl")
	bin := filepath.Dir(programs.Build(t, "clusterctl-k3s", "./cmd/clusterctl-k3s"))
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
