//go:build e2e && docker

package e2e

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

// TestDocker runs the scenarios in which the infrastructure provider or systemd matters, with Cluster API's docker provider.
func TestDocker(t *testing.T) {
	engine, err := here.StartDocker(t.Context())
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, engine.Stop()) })
	t.Run("systemd behaves as recorded", func(t *testing.T) { testSystemd(t, engine) })
	t.Run("node tasks", func(t *testing.T) { testNodeTasks(t, engine) })
	t.Run("in-place update", func(t *testing.T) { testInPlaceUpdate(t, engine) })
	t.Run("clusters", func(t *testing.T) { testClusters(t, engine) })
}

// testClusters runs the scenarios that share a release and two management clusters. They use two workload clusters.
func testClusters(t *testing.T, engine *environment.Engine) {
	release := quickstart.Publish(t, here)
	install := func(n int, name string, variables ...string) *quickstart.User {
		user := release.NewUser(t, variables...)
		user.Install(t, func(install quickstart.InstallFunc) {
			at := startManagement(t, n, name, func(o *environment.ManagementOptions) { o.Docker, o.Install = engine, install })
			t.Cleanup(func() { assertNothingRefused(t, at) })
		})
		return user
	}
	beginner, classUser := install(2, "quick-start"), install(3, "topology", "CLUSTER_TOPOLOGY=true")

	t.Run("operator runs unprivileged", func(t *testing.T) {
		for _, pod := range beginner.At.Operator() {
			assertUnprivileged(t, engine, pod)
		}
	})
	// One cluster at a time: Docker gives a stopped server's address to the next container, so the load balancer of one
	// cluster could reach a server of the other.
	t.Run("quick start", func(t *testing.T) { testQuickStart(t, engine, beginner, classUser.At) })
	t.Run("ClusterClass", func(t *testing.T) { testClusterClass(t, engine, classUser) })
}

// assertUnprivileged reads from the kernel how the process of a pod runs.
func assertUnprivileged(t *testing.T, engine *environment.Engine, pod *environment.Pod) {
	t.Helper()
	pid, err := engine.Docker(t.Context(), "inspect", "--format={{.State.Pid}}", pod.Container)
	require.NoError(t, err)
	read := func(name string) string {
		content, err := os.ReadFile("/proc/" + pid + "/" + name)
		require.NoError(t, err)
		return string(content)
	}
	assert.Regexp(t, `^/ko-app/capk3s\x00.*--leader-elect\x00`, read("cmdline"))
	assert.Regexp(t, `(?m)^\S+ / \S+ ro,`, read("mounts"))
	for _, line := range []string{"Uid:\t65532\t", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1", "Seccomp:\t2"} {
		assert.Contains(t, read("status"), line)
	}
}

// assertNothingRefused checks that the roles of the operator and of the docker provider allowed all their requests.
func assertNothingRefused(t *testing.T, at *environment.Management) {
	t.Helper()
	log, err := at.ReadAuditLog()
	require.NoError(t, err)
	for _, pod := range append(at.Operator(), at.DockerProvider) {
		used, refused := usedBy(pod.User, log)
		assert.NotEmpty(t, used, pod.Name)
		assert.Empty(t, sorted(refused), "permissions that %s lacks", pod.Name)
	}
}
