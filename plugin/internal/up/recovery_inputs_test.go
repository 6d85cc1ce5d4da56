package up

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/test/snapshotfile"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// attempt returns the output of a recovery until its first server is bootstrapped.
func (s *site) attempt(arguments string) string {
	s.t.Helper()
	s.running.Store(false)
	defer s.running.Store(false)
	return s.interrupt("--erase-hosts "+arguments, "Bypassing")
}

// verifyToken marks the token as the operator does.
func (s *site) verifyToken(secret *corev1.Secret) {
	ctx := s.t.Context()
	b := &files.Blueprint{Cluster: &clusterv1.Cluster{}, ControlPlane: s.controlPlane()}
	require.NoError(s.t, env.Client.Get(ctx, s.key("lab"), b.Cluster))
	b.ControlPlane.Annotations = nil
	b.ControlPlane.Status = controlplanev1.KThreesControlPlaneStatus{}
	b.Secrets = []*corev1.Secret{secret}
	serverCA, err := certs.LookupPair(ctx, env.Client, s.key("lab"), certs.ServerCA)
	require.NoError(s.t, err)
	store, verified := b.Store(), &corev1.Secret{}
	_, err = token.Reconcile(ctx, token.Input{Keeper: b.Keeper(store), ServerCA: serverCA, Checks: &token.Checks{}})
	require.NoError(s.t, err)
	require.NoError(s.t, store.Get(ctx, s.key(secret.Name), verified))
	secret.Annotations = verified.Annotations
	require.NoError(s.t, env.Client.Update(ctx, secret))
}

func TestUp_SelectsTheBackupThatHasTheSnapshotsToken(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	const rotated = "the-rotated-token"
	previous := s.token()
	s.write("before", s.snapshot())
	s.write("after", s.snapshot(s.bootstrapData(rotated, true), s.bootstrapData(previous, true).Deleted()))
	secret := &corev1.Secret{Namespace: s.namespace, Name: "lab-token"}
	require.NoError(t, livecluster.MergePatch(t.Context(), env.Client, secret, `{"stringData":{"value":%q}}`, rotated))
	s.running.Store(false)
	assert.Contains(t, s.refuse("--erase-hosts --snapshot ./after"), "not saved with the token in any backup in this directory")
	s.running.Store(true)
	_, err := s.upUntil("", "")
	require.ErrorContains(t, err, "NOT backed up: its token is being rotated or is not verified")
	s.running.Store(false)
	assert.Contains(t, s.refuse("--erase-hosts --snapshot ./after"), "before the operator had verified its token")

	// The command "backup" writes this name.
	s.running.Store(true)
	s.verifyToken(secret)
	_, err = s.upUntil("", "")
	require.ErrorContains(t, err, "it has a different token than the backup")
	require.NoError(t, os.Rename(s.backups()[3], s.path("lab.age")))
	s.running.Store(false)
	s.write("damaged.age", "")
	assert.Contains(t, s.refuse("--erase-hosts --snapshot ./before --backup ./lab.age"), "not saved with the token in "+s.path("lab.age"))
	assert.Contains(t, s.attempt("--snapshot ./after"), "Continuing from "+s.path("lab.age"))
	assert.Contains(t, s.hosts[0].Read(taskhost.Config), rotated)
	s.attempt("--snapshot ./before")
	assert.Contains(t, s.hosts[0].Read(taskhost.Config), previous)
}

func TestUp_NeverRestoresASnapshotWithAnOlderK3s(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	const previous, patched = "v1.35.9+k3s1", "v1.36.6+k3s1"
	s := newSite(t, 1)
	require.Contains(t, s.up(s.editManifest(clusterspec.DefaultVersion, previous)+"--servers pi1"), "Installing K3s "+previous)
	s.write("snapshot", s.snapshot(snapshotfile.Node(t, "pi1", clusterspec.DefaultVersion, true)))
	s.running.Store(false)
	assert.Contains(t, s.refuse("--erase-hosts --snapshot ./snapshot --version "+previous), "saved by K3s "+clusterspec.DefaultVersion)
	assert.Contains(t, s.refuse("--erase-hosts --snapshot ./snapshot --version v1.38.0+k3s1"), "would skip a minor version")
	assert.Contains(t, s.attempt("--snapshot ./snapshot"), "Installing K3s "+clusterspec.DefaultVersion)

	// A retry honors corrected flags, and the same flags resume.
	const corrected = "--snapshot ./snapshot --version " + patched
	assert.Contains(t, s.attempt(corrected), "Installing K3s "+patched)
	assert.NotContains(t, s.attempt(corrected), "Installing K3s")
	withBackup := corrected + " --backup " + s.backups()[0]
	assert.Contains(t, s.attempt(withBackup), "Continuing from "+s.backups()[0])
	assert.NotContains(t, s.attempt(withBackup), "Installing K3s")
}

func TestUp_RestoresNoServerThatIsOlderThanAKeptWorker(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	const previous = "v1.35.9+k3s1"
	s := newSite(t, 2)
	s.up(s.editManifest(clusterspec.DefaultVersion, previous) + "--servers pi1 --workers pi2")
	s.addWorker(2, "pi2")
	s.up("")
	s.write("snapshot", s.snapshot())
	// The worker is then upgraded in place.
	s.hosts[1].Write("/test/bin/k3s", strings.ReplaceAll(k3sStandIn, "VERSION", clusterspec.DefaultVersion))
	s.running.Store(false)
	assert.Contains(t, s.refuse("--erase-hosts --snapshot ./snapshot --version "+previous), "worker pi2 would run K3s "+clusterspec.DefaultVersion)
	assert.Contains(t, s.attempt("--snapshot ./snapshot"), "Installing K3s "+clusterspec.DefaultVersion)
	assert.Contains(t, s.up("--cancel-recovery"), "previous data on pi1, pi2.")

	// A snapshot without Nodes has no version that would limit the worker's.
	s.write("unknown", snapshotfile.Save(t, true, s.bootstrapData(s.token(), true)))
	s.hosts[1].Write("/test/bin/k3s", strings.ReplaceAll(k3sStandIn, "VERSION", "v1.37.1+k3s1"))
	assert.Contains(t, s.refuse("--erase-hosts --snapshot ./unknown"), "worker pi2 would run K3s v1.37.1+k3s1, which is newer than "+previous)
}

func TestUp_GivesTheServersTheSnapshotsSecretsEncryption(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	for _, inBackup := range []bool{false, true} {
		s := newSite(t, 1)
		s.up(s.editManifest("    serverConfig:\n", fmt.Sprintf("    serverConfig:\n      secretsEncryption: %t\n", inBackup)) + "--servers pi1")
		s.write("snapshot", s.snapshot(s.bootstrapData(s.token(), !inBackup)))
		s.attempt("--snapshot ./snapshot")
		assert.Equal(t, !inBackup, strings.Contains(s.hosts[0].Read(taskhost.Config), "secrets-encryption: true"))
	}
}

func TestUp_ChecksASnapshotInTheBucketOrSaysThatItCannot(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	bucket := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if file := s.path("bucket/" + url.PathEscape(r.URL.Path)); files.Exists(file) {
			http.ServeFile(w, r, file)
			return
		}
		w.WriteHeader(http.StatusNotFound)
		fmt.Fprint(w, "<Error><Code>NoSuchKey</Code></Error>")
	}))
	defer bucket.Close()
	settings := fmt.Sprintf("    serverConfig:\n      etcdSnapshots: {s3: {bucket: snapshots, endpoint: %q, secret: {name: bucket}}}\n", bucket.Listener.Addr())
	const secretFormat = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: bucket}\nstringData: {etcd-s3-access-key: a, etcd-s3-secret-key: " +
		"b, etcd-s3-endpoint-ca: %q}\n"
	secret := fmt.Sprintf(secretFormat,
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: bucket.Certificate().Raw}))
	flag := s.editManifest("    serverConfig:\n", settings, "---\napiVersion: controlplane", secret+"---\napiVersion: controlplane")
	require.Contains(t, s.up(flag+"--servers pi1"), "uploaded to the bucket")
	folder := snapshot.FolderOf(s.controlPlane())
	require.Regexp(t, "/lab-[0-9a-f]{8}$", folder)
	assert.Contains(t, s.hosts[0].Read(k3s.ConfigPath), fmt.Sprintf("etcd-s3-folder: %q\netcd-s3-retention: 15\n", folder))
	// The first snapshot is from before the cluster had its own folder.
	s.write("bucket/"+url.PathEscape("/snapshots/foreign"), snapshotfile.Save(t, false, s.bootstrapData("different", true)))
	s.write("bucket/"+url.PathEscape("/snapshots/"+folder+"/upgraded"), s.snapshot(snapshotfile.Node(t, "pi1", "v1.36.6+k3s1", true)))
	s.running.Store(false)

	// The upload of this snapshot has failed.
	local := fmt.Sprint("etcd-snapshot-pi1-43884d-", time.Now().Add(time.Hour).Unix())
	s.hosts[0].Write(taskhost.DataDir+"/server/db/snapshots/"+local, "the only copy")
	assert.Contains(t, s.refuse("--erase-hosts --snapshot "+local), "no snapshot s3://snapshots/"+folder+"/"+local)
	assert.Contains(t, s.refuse("--erase-hosts --snapshot foreign"), "not saved with the token")
	assert.Contains(t, s.attempt("--snapshot upgraded"), "Installing K3s v1.36.6+k3s1")

	bucket.Close()
	assert.Contains(t, s.refuse("--erase-hosts --snapshot etcd-snapshot-pi1-43884d-1700000000"), "may be older than the secrets encryption")
	output := s.attempt("--snapshot " + local)
	assert.Contains(t, output, "cannot be checked in advance")
	assert.Contains(t, output, "the K3s version that saved the snapshot is unknown, and the recovery installs v1.36.6+k3s1")
	assert.True(t, s.hasContent(1, "the only copy"))
}
