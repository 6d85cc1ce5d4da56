//go:build e2e && docker

package e2e

import (
	"encoding/json"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
)

// testDatastores runs two servers on each kind of external datastore.
func (s *dockerSuite) testDatastores(t *testing.T) {
	t.Run("PostgreSQL", func(t *testing.T) {
		c := s.createOnDatastore(t, "postgres", startPostgres(t, 5432).Datastore,
			edit{"KThreesControlPlane", `{kthreesConfigSpec: {profile: cis}}`}, edit{"KThreesConfigTemplate", `{template: {spec: {profile: cis}}}`})
		c.scenario(t, "profile cis", func() {
			pod := c.greetingPod("unrestricted", "")
			assert.ErrorContains(c.t, c.workload.Client.Create(c.t.Context(), pod), `violates PodSecurity "restricted`)
			assert.FileExists(c.t, c.serverHosts()[0].Path("/var/lib/rancher/k3s/server/logs/audit.log"))
		})
		testDatastoreOperations(t, c)
	})
	t.Run("MariaDB", func(t *testing.T) {
		if _, err := exec.LookPath(environment.MariaDBBinary); err != nil {
			lacksInput(t, environment.MariaDBBinary+" is not installed")
		}
		store, err := s.engine.StartMariaDB(t.Context())
		require.NoError(t, err)
		testDatastoreOperations(t, s.createOnDatastore(t, "mariadb", store))
	})
	t.Run("etcd", func(t *testing.T) {
		store, err := s.engine.StartExternalEtcd(t.Context())
		require.NoError(t, err)
		testDatastoreOperations(t, s.createOnDatastore(t, "external-etcd", store))
	})
}

// createOnDatastore creates two servers and a worker.
func (s *dockerSuite) createOnDatastore(t *testing.T, name string, store environment.Datastore, edits ...edit) *dockerCluster {
	t.Helper()
	c, want := s.prepare(t, name), clusterSpec{Servers: 2, Workers: 1, Version: s.current}
	c.external = true
	settings := toJSON(t, c.createDatabaseSecret(store))
	c.applyTemplate("docker", want, append(edits, edit{"KThreesControlPlane", `{kthreesConfigSpec: {serverConfig: {datastore: ` + settings + `}}}`})...)
	c.withoutAdvice(func() { c.awaitSpec(want) })
	c.requireNoEtcd()
	return c
}

func testDatastoreOperations(t *testing.T, c *dockerCluster) {
	c.scenario(t, "token rotation, restarts and joins", func() {
		c.mark("kept")
		c.requireTokenRotation()
		kept := c.keepsakes().secrets
		c.requireServersRestart(2, 1)
		c.requireMachinesJoin(2, 2)
		c.requireConsistent(kept)
		assert.Equal(c.t, []string{"kept"}, c.marks())
	})
}

func toJSON[T any](t testing.TB, value T) string {
	t.Helper()
	encoded, err := json.Marshal(value)
	require.NoError(t, err)
	return string(encoded)
}
