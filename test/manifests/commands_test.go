package manifests

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"

	"github.com/capk3s/capk3s/test/programs"
)

// onServer marks the commands of a page that run on a K3s server. What the emulator has there, the conformance suite
// compares with K3s.
const onServer = "# on a server"

// The kubectl commands for the token, backups and recovery run as documented, in order, in a namespace with a cluster
// named my-cluster. The test deletes the token Secret before each command that recovers it.
func TestDocs_CommandsForTheTokenRun(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	cluster := envtest.Cluster(env.Namespace(t), "my-cluster")
	env.Create(t, cluster, envtest.ControlPlane(cluster, func(cp *controlplanev1.KThreesControlPlane) { cp.Name = "my-cluster-control-plane" }))
	secret := &corev1.Secret{Namespace: cluster.Namespace, Name: "my-cluster-token"}
	server := envtest.Machine(cluster, "server")
	server.Labels = map[string]string{clusterv1.ClusterNameLabel: cluster.Name, clusterv1.MachineControlPlaneLabel: ""}
	env.Create(t, server)
	directory := t.TempDir()

	commands := slices.Concat(
		shellBlocks(t, "../../docs/join-token.md"),
		shellBlocks(t, "../../docs/backup.md"),
		shellBlocks(t, "../../docs/disaster-recovery.md"),
	)
	// These commands need the operator. The group "supplied" of TestReal runs them.
	commands = slices.DeleteFunc(commands, func(command string) bool { return strings.Contains(command, "kubectl delete secret my-cluster-token") })
	require.Len(t, commands, 9, "a command was added: what does it need here?")
	for i, command := range commands {
		switch i {
		case 4, 5: // The Secret was lost.
			require.NoError(t, env.Client.Delete(ctx, secret.DeepCopy()))
		}
		output := runShell(t, cluster.Namespace, directory, command)
		t.Logf("%s\n%s", command, output)
		switch i {
		case 0, 4, 5:
			env.Refresh(t, secret)
			require.Equal(t, clusterv1.ClusterSecretType, secret.Type)
			require.Equal(t, cluster.Name, secret.Labels[clusterv1.ClusterNameLabel])
			require.NotEmpty(t, secret.Data["value"])
		case 1:
			env.Refresh(t, secret)
			require.Equal(t, "0123456789abcdef", string(secret.Data["value"]))
		case 6:
			env.Refresh(t, server)
			require.Equal(t, "true", server.Annotations[controlplanev1.DeleteLocalVolumesAnnotation])
		case 8:
			cp := &controlplanev1.KThreesControlPlane{Namespace: cluster.Namespace, Name: "my-cluster-control-plane"}
			env.Refresh(t, cp)
			require.Equal(t, "true", cp.Annotations[controlplanev1.AllowInitAnnotation])
		}
	}
}

// The commands that scale, upgrade and roll out run on a cluster as their page has it.
func TestDocs_CommandsThatChangeAClusterRun(t *testing.T) {
	t.Parallel()
	for page, tt := range map[string]struct{ controlPlane, from, to string }{
		"quick-start.md": {"example-control-plane", "v1.35.9+k3s1", "v1.36.5+k3s1"},
		"upgrades.md":    {"my-cluster-control-plane", "v1.35.9+k3s1", "v1.36.5+k3s1"},
	} {
		t.Run(page, func(t *testing.T) {
			cluster := envtest.Cluster(env.Namespace(t), "my-cluster")
			controlPlane := envtest.ControlPlane(cluster, func(cp *controlplanev1.KThreesControlPlane) {
				cp.Name, cp.Spec.Version = tt.controlPlane, tt.from
			})
			workers := &clusterv1.MachineDeployment{Namespace: cluster.Namespace, Name: "example-md-0"}
			workers.Spec.ClusterName, workers.Spec.Template.Spec = cluster.Name, envtest.Machine(cluster, "example").Spec
			workers.Spec.Template.Spec.Version = tt.from
			workers.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: cluster.Name}
			env.Create(t, controlPlane, workers)
			blocks := blocksOf(t, "../../docs/"+page)
			for i, b := range blocks {
				if strings.HasPrefix(b.text, "kubectl scale") || strings.HasPrefix(b.text, "kubectl patch") {
					output := runShell(t, cluster.Namespace, t.TempDir(), b.text)
					if i+1 < len(blocks) && blocks[i+1].language == "text" {
						require.Equal(t, blocks[i+1].text, output)
					}
				}
			}
			env.Refresh(t, controlPlane)
			require.Equal(t, tt.to, controlPlane.Spec.Version)
		})
	}
}

// shellBlocks returns the shell blocks of a page that start with kubectl, except those that run on a server or have a placeholder.
func shellBlocks(t *testing.T, path string) []string {
	t.Helper()
	var commands []string
	for _, b := range blocksOf(t, path) {
		runsHere := !strings.Contains(b.text, onServer) && !strings.Contains(b.text, "LOST_SERVERS")
		if b.language == "sh" && strings.HasPrefix(strings.TrimSpace(b.text), "kubectl") && runsHere {
			commands = append(commands, b.text)
		}
	}
	return commands
}

func runShell(t *testing.T, namespace, directory, command string) string {
	t.Helper()
	env.Require(t)
	kubeconfig := filepath.Join(directory, "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	shell := exec.Command("bash", "-eu", "-o", "pipefail", "-c", `kubectl() { command kubectl --namespace="$NAMESPACE" "$@"; }; `+command)
	shell.Dir = directory
	shell.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig, "KUBECACHEDIR="+directory, "NAMESPACE="+namespace,
		"TOKEN=0123456789abcdef", "AGENT_TOKEN=fedcba9876543210",
		pathWith(t, "kubectl"))
	output, err := shell.CombinedOutput()
	require.NoErrorf(t, err, "%s\n%s", command, output)
	return string(output)
}

// pathWith returns a PATH variable on which a shell finds the test binary.
func pathWith(t *testing.T, program string) string {
	t.Helper()
	return "PATH=" + filepath.Dir(programs.Require(t, program)) + ":" + os.Getenv("PATH")
}
