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
	engine := startDocker(t, nil)
	t.Run("systemd behaves as recorded", func(t *testing.T) { testSystemd(t, engine) })
	t.Run("node tasks", func(t *testing.T) { testNodeTasks(t, engine) })
	t.Run("in-place update", func(t *testing.T) { testInPlaceUpdate(t, engine) })
	t.Run("clusters", func(t *testing.T) { testClusters(t, engine) })
}

func startDocker(t *testing.T, k3s *environment.K3sReleases) *environment.Engine {
	t.Helper()
	engine, err := here.StartDocker(t.Context(), k3s)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, engine.Stop()) })
	return engine
}

// dockerSuite has the parts that all clusters on the docker provider share.
type dockerSuite struct {
	engine  *environment.Engine
	release *quickstart.Release
	// previous and current are the K3s versions before and after an upgrade.
	previous, current string
	// user has a management cluster with all feature gates.
	user *quickstart.User
}

func newDockerSuite(t *testing.T, engine *environment.Engine, previous, current string) *dockerSuite {
	t.Helper()
	s := &dockerSuite{engine: engine, release: quickstart.Publish(t, here), previous: previous, current: current}
	s.user = s.release.NewUser(t, "CLUSTER_TOPOLOGY=true")
	s.install(t, s.user, 3, "all-gates", withInPlaceGates)
	return s
}

// install gives a user the nth management cluster, with the commands of the quick start.
func (s *dockerSuite) install(t *testing.T, user *quickstart.User, n int, name string, change ...func(*environment.ManagementOptions)) {
	t.Helper()
	user.Install(t, func(install quickstart.InstallFunc) {
		at := startManagement(t, n, name, append(change, func(o *environment.ManagementOptions) { o.Docker, o.Install = s.engine, install })...)
		t.Cleanup(func() { assertNothingRefused(t, at) })
	})
}

// testClusters runs the scenarios that share a release. They use two workload clusters.
func testClusters(t *testing.T, engine *environment.Engine) {
	s := newDockerSuite(t, engine, quickstart.FirstK3s, quickstart.SecondK3s)
	t.Run("operator runs unprivileged", func(t *testing.T) {
		for _, pod := range s.user.At.Operator() {
			assertUnprivileged(t, engine, pod)
		}
	})
	// One cluster at a time: Docker gives a stopped server's address to the next container, so the load balancer of one
	// cluster could reach a server of the other.
	t.Run("quick start", func(t *testing.T) { s.testQuickStart(t) })
	t.Run("ClusterClass", func(t *testing.T) { s.testClusterClass(t) })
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
