//go:build conformance

package conformance

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// snapshotObject is an ETCDSnapshotFile.
type snapshotObject struct {
	Metadata struct {
		Name                string
		Labels, Annotations map[string]string
	}
	Spec struct {
		SnapshotName, NodeName, Location string
		S3                               *struct{ Endpoint, Bucket, Prefix string }
	}
	Status struct {
		ReadyToUse         bool
		Size, CreationTime string
	}
}

// TestSnapshots saves snapshots on one server and restores them on a new machine. Each case depends on the preceding ones.
func TestSnapshots(t *testing.T) {
	besideOthers(t)
	r1, r2 := newMachine(t, "r", 51), newMachine(t, "r", 52)
	seed := newSeed(t)
	seed.write(t, r1)
	full := "K10" + seed.rootHash + "::server:" + password
	// K3s takes none by itself, as it would at noon.
	r1.configure(t, settings{"cluster-init": true, "token": full, "etcd-snapshot-schedule-cron": "0 0 29 2 *"})
	p1 := r1.start(t, "server")
	store := startS3(t)
	p1.waitUp(t)

	var packed string
	basis.Run(t, "save", basis.Observed(basis.Probe, "a snapshot is named <name>-<node>-<time> and gets an object with the token hash"),
		func(t *testing.T) { packed = saveSnapshots(t, r1) })
	basis.Run(t, "location", basis.Observed(basis.SuiteRun, "each snapshot's object names its location"),
		func(t *testing.T) { snapshotLocations(t, r1) })
	basis.Run(t, "delete", basis.Observed(basis.Probe, "delete returns the name, or {} for an unknown name"),
		func(t *testing.T) { deleteSnapshot(t, r1, packed) })
	basis.Run(t, "deleted object", basis.Observed(basis.SuiteRun, "deleting a snapshot deletes its object"),
		func(t *testing.T) { assert.NotContains(t, r1.snapshotObjects(t), packed) })
	basis.Run(t, "retention", basis.Observed(basis.SuiteRun, "retention counts all files whose names have the same prefix"),
		func(t *testing.T) { pruneSnapshots(t, r1) })
	basis.Run(t, "refused S3", basis.Observed(basis.Probe, "S3 settings without a timeout, or with only a Secret, get 400"),
		func(t *testing.T) { refusedS3(t, r1) })
	basis.Run(t, "S3", basis.Observed(basis.Probe, "settings in the request or in a Secret save to the disk and to S3"),
		func(t *testing.T) { store.save(t, r1) })
	basis.Run(t, "S3 list", basis.Observed(basis.SuiteRun, "both forms of the settings list the bucket's snapshots"),
		func(t *testing.T) { store.list(t, r1) })

	first := firstLife(t, r1)
	saved := r1.snapshot(t, `{"operation":"save","name":["last"],"s3":`+store.request+`}`)
	require.Len(t, saved.Created, 2)
	first.goOn(t, r1)
	p1.kill()
	snapshot := r1.read(t, r1.server("db", "snapshots", saved.Created[0]))

	basis.Run(t, "refused restore", basis.Observed(basis.Probe, "each of these restores ends with exit code 1 and this message"),
		func(t *testing.T) { refusedRestores(t, r2, full, snapshot) })
	basis.Run(t, "restore from S3", basis.Observed(basis.Probe, "a restore by name needs the S3 settings in config.yaml"),
		func(t *testing.T) { store.restore(t, r2, saved.Created[0]) })
	basis.Run(t, "interrupted restore", basis.Observed(basis.SuiteRun, "after a restore that is killed early, K3s starts an empty cluster"),
		func(t *testing.T) { interruptedRestore(t, r2, full) })
	basis.Run(t, "wrong token", basis.Observed(basis.Probe, "the restore fails but leaves a database, with which K3s does not start"),
		func(t *testing.T) { restoreWithWrongToken(t, r2, seed, full, snapshot) })
	basis.Run(t, "restore", basis.Observed(basis.Probe, "the snapshot's server CA replaces a seeded one, and --server= overrides config.yaml"),
		func(t *testing.T) { restore(t, r2, seed, full) })
	basis.Run(t, "restored CAs", basis.Observed(basis.SuiteRun, "the snapshot replaces every seeded CA and key"),
		func(t *testing.T) { restoredCAs(t, r2, seed) })
	basis.Run(t, "second life", basis.Observed(basis.Probe, "objects, node passwords and resourceVersion return to the state of the snapshot"),
		func(t *testing.T) { secondLife(t, r2, full, first) })
	basis.Run(t, "reset without data", basis.Observed(basis.Probe, "a reset on an empty disk creates a new database, and ends with exit code 0 or 1"),
		func(t *testing.T) { resetNothing(t, r1) })
}

// snapshotResult is an answer that names files.
type snapshotResult struct{ Created, Deleted []string }

// snapshot makes a request that succeeds.
func (m *machine) snapshot(t *testing.T, body string) snapshotResult {
	t.Helper()
	got := asServer.Do(t, "POST", m.url("/db/snapshot"), body)
	require.Equal(t, 200, got.Code, got.Body)
	var result snapshotResult
	require.NoError(t, json.Unmarshal([]byte(got.Body), &result))
	return result
}

// snapshotObjects are those in the cluster, by the names of their files; in S3
// there is one of the same name.
func (m *machine) snapshotObjects(t *testing.T) map[string]snapshotObject {
	t.Helper()
	got := caller{Cert: m.admin(t)}.Get(t, m.url("/apis/k3s.cattle.io/v1/etcdsnapshotfiles"))
	require.Equal(t, 200, got.Code, got.Body)
	var list struct{ Items []snapshotObject }
	require.NoError(t, json.Unmarshal([]byte(got.Body), &list))
	objects := map[string]snapshotObject{}
	for _, object := range list.Items {
		name := object.Spec.SnapshotName
		if object.Spec.S3 != nil {
			name = "s3/" + name
		}
		objects[name] = object
	}
	return objects
}

// saveSnapshots checks the response, the files and the objects of two snapshots. It returns the name of the compressed one.
func saveSnapshots(t *testing.T, m *machine) string {
	plain := m.snapshot(t, `{"operation":"save"}`)
	packed := m.snapshot(t, `{"operation":"save","name":["before-upgrade","ignored"],"compress":true}`)
	require.Len(t, plain.Created, 1)
	require.Len(t, packed.Created, 1)
	assert.Regexp(t, `^etcd-snapshot-`+m.name+`-\d{10}$`, plain.Created[0])
	assert.Regexp(t, `^before-upgrade-`+m.name+`-\d{10}\.zip$`, packed.Created[0])

	var listed struct {
		Kind, APIVersion string
		Items            []snapshotObject
	}
	got := asServer.Do(t, "POST", m.url("/db/snapshot"), `{"operation":"list"}`)
	require.NoError(t, json.Unmarshal([]byte(got.Body), &listed), got.Body)
	assert.Equal(t, "List", listed.Kind)
	assert.Equal(t, "v1", listed.APIVersion)
	assert.Len(t, listed.Items, 2)

	objects := m.snapshotObjects(t)
	for _, name := range []string{plain.Created[0], packed.Created[0]} {
		assert.FileExists(t, m.server("db", "snapshots", name))
		require.Contains(t, objects, name)
		object := objects[name]
		assert.Equal(t, "ba7816bf8f01", object.Metadata.Annotations["etcd.k3s.cattle.io/snapshot-token-hash"])
		assert.Equal(t, m.name, object.Metadata.Labels["etcd.k3s.cattle.io/snapshot-storage-node"])
		assert.Equal(t, m.name, object.Spec.NodeName)
		assert.Regexp(t, `^file:///`, object.Spec.Location)
		assert.True(t, object.Status.ReadyToUse)
		assert.NotEmpty(t, object.Status.CreationTime)
		assert.NotEmpty(t, object.Status.Size)
	}
	return packed.Created[0]
}

func snapshotLocations(t *testing.T, m *machine) {
	objects := m.snapshotObjects(t)
	require.Len(t, objects, 2)
	for name, object := range objects {
		assert.Equal(t, "file:///var/lib/rancher/k3s/server/db/snapshots/"+name, object.Spec.Location)
	}
}

func deleteSnapshot(t *testing.T, m *machine, name string) {
	assert.Equal(t, []string{name}, m.snapshot(t, `{"operation":"delete","name":["`+name+`"]}`).Deleted)
	got := asServer.Do(t, "POST", m.url("/db/snapshot"), `{"operation":"delete","name":["unknown"]}`)
	assert.Equal(t, 200, got.Code)
	assert.JSONEq(t, `{}`, got.Body)
}

// pruneSnapshots: older files count whose names begin with the same text. Files
// of the same second have the same name, so they are made by hand.
func pruneSnapshots(t *testing.T, m *machine) {
	for _, name := range []string{"a-x-1700000001", "ab-x-1700000002", "b-x-1700000003", "p-x-1700000004", "p-x-1700000005"} {
		require.NoError(t, os.WriteFile(m.server("db", "snapshots", name), []byte("x"), 0o600))
	}
	saved := m.snapshot(t, `{"operation":"save","name":["a"],"retention":1}`)
	assert.ElementsMatch(t, []string{"a-x-1700000001", "ab-x-1700000002"}, saved.Deleted)
	assert.Equal(t, []string{"p-x-1700000004"}, m.snapshot(t, `{"operation":"prune","name":["p"],"retention":1}`).Deleted)
	assert.FileExists(t, m.server("db", "snapshots", "b-x-1700000003"))
}

func refusedS3(t *testing.T, m *machine) {
	for name, row := range map[string]struct {
		body string
		code int
		text string
	}{
		"S3 without a timeout": {
			`{"operation":"save","s3":{"endpoint":"` + gateway + `:9000","bucket":"snapshots","accessKey":"a","secretKey":"s","region":"r","insecure":true}}`,
			400,
			"context deadline exceeded",
		},
		"Secret alone": {`{"operation":"save","s3":{"configSecret":"s3cfg"}}`, 400, "s3 bucket name was not set"},
	} {
		got := asServer.Do(t, "POST", m.url("/db/snapshot"), row.body)
		assert.Equal(t, row.code, got.Code, name)
		assert.Contains(t, got.Body, row.text, name)
	}
}

// names lists what is in a directory, with digits that tell the time left out.
func names(t *testing.T, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	var out []string
	for _, entry := range entries {
		out = append(out, regexp.MustCompile(`\d{10}`).ReplaceAllString(entry.Name(), "<time>"))
	}
	return out
}

// put writes a file on the machine's disk and returns its path there.
func (m *machine) put(t *testing.T, name, content string) string {
	t.Helper()
	path := filepath.Join("/var", name)
	require.NoError(t, os.WriteFile(m.path(path), []byte(content), 0o600))
	return path
}
