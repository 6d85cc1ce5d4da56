//go:build e2e && docker

package e2e

import (
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
)

// saveMisdated copies a server's newest snapshot to names with a prefix and a time in 2096.
func (c *dockerCluster) saveMisdated(server, prefix string, count int) {
	c.t.Helper()
	c.runOn(server, fmt.Sprintf(`cd %s; newest=$(ls -t | head -n 1); for n in $(seq %d); do cp "$newest" %s-ahead-400000000$n; done`, snapshotDir, count, prefix))
}

// withKeygen returns a shell command that puts age-keygen into the PATH.
func withKeygen(t *testing.T) string {
	t.Helper()
	return "PATH=" + filepath.Dir(programs.Build(t, "age-keygen", "filippo.io/age/cmd/age-keygen")) + ":$PATH\n"
}

// decryptSnapshot returns a file with the content of the user's only snapshot. It uses the library of the program age, whose other
// dependencies this module lacks.
func (c *dockerCluster) decryptSnapshot() string {
	c.t.Helper()
	run := func(command string) string { return c.user.Run(c.t.(*testing.T), command) }
	identities, err := age.ParseIdentities(strings.NewReader(run("cat key.txt")))
	require.NoError(c.t, err)
	plain, err := age.Decrypt(base64.NewDecoder(base64.StdEncoding, strings.NewReader(run("base64 backups/*.age.snapshot"))), identities...)
	require.NoError(c.t, err)
	content, err := io.ReadAll(plain)
	require.NoError(c.t, err)
	file := filepath.Join(c.t.TempDir(), "snapshot")
	require.NoError(c.t, os.WriteFile(file, content, 0o600))
	return file
}

// testBackup follows docs/backup.md for a cluster without a bucket, which loses its only server.
func (s *dockerSuite) testBackup(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9004, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.prepare(t, "backup"), clusterSpec{Servers: 1, Version: s.current}
	c.applyTemplate("docker", want)
	path, schedule := withKeygen(t), readSection(t, "backup.md", "Schedule backups").sh
	c.awaitSpec(want)
	kept := c.keepsakes().secrets

	c.scenario(t, "a backup without a bucket", func() {
		c.mark("kept")
		assert.Contains(c.t, c.runAsUser(path+schedule[0]+schedule[1]), "Saved the cluster's data")
		assert.NotZero(c.t, backuprecord.Of(c.controlPlane()).DataSavedAt)
		c.mark("lost")
	})
	c.scenario(t, "a backup fails after the loss of all servers", func() {
		c.docker("rm", "--force", "--volumes", c.serverNames()[0])
		output := c.runAsUser("! clusterctl k3s backup my-cluster --recipients-file key.pub --file failed.age; test -s failed.age; test ! -e failed.age.snapshot")
		assert.Contains(c.t, output, "data is NOT backed up")
	})
	c.scenario(t, "the file is restored through a bucket", func() {
		steps := readSection(c.t, "backup.md", "Restore a snapshot file").sh
		// The test's bucket has a private CA.
		output := c.runAsUser(saveAs("bucket-ca.crt", string(store.CA))+"ACCESS_KEY="+store.AccessKey+" SECRET_KEY="+store.SecretKey+"\n"+strings.Join(steps, ""),
			"age --decrypt --identity key.txt my-cluster.age.snapshot", "cat "+c.decryptSnapshot(),
			"s3.example.com", store.Endpoint, "BUCKET=snapshots", "BUCKET="+environment.S3Bucket,
			"| curl ", "| curl --cacert bucket-ca.crt --noproxy '*' ", "generic my-cluster-s3 ", "generic "+c.name+"-s3 --from-file=etcd-s3-endpoint-ca=bucket-ca.crt ",
			"k3s restore ", "k3s restore --yes --timeout "+patience.String()+" ")
		c.t.Log(output)
		c.awaitSpec(want)
		assert.Equal(c.t, []string{"kept"}, c.marks())
		c.requireConsistent(kept)
	})
	c.scenario(t, "a backup with a bucket, after a clock was ahead", func() {
		server := c.serverNames()[0]
		c.clusterctl("snapshots", c.name, "--save")
		c.saveMisdated(server, "capk3s-backup", 5)
		output := c.runAsUser("clusterctl k3s backup my-cluster --recipients-file key.pub --file bucket.age; test ! -e bucket.age.snapshot")
		uploads := c.awaitUploads("a list", func([]string) bool { return true })
		require.Len(c.t, uploads, 2, "with the user's snapshot")
		assert.Regexp(c.t, "^capk3s-backup-", uploads[0])
		assert.Contains(c.t, output, "as snapshot "+uploads[0]+" in s3://")
		assert.Contains(c.t, c.runOn(server, "ls "+snapshotDir), uploads[0])
	})
}

// testUpBackup backs up a cluster from "up" without a key for decryption, and rotates its keys in its directory.
func (s *dockerSuite) testUpBackup(t *testing.T) {
	c, path := s.prepareUp(t, 1), withKeygen(t)
	c.version = s.current
	const up = "clusterctl k3s up lab --servers pi1"
	c.writeManifest(up, "", "")
	c.run(up + " -f lab.yaml")
	c.attach()
	// c.run would add the passphrase.
	run := func(commands string) string {
		output := c.user.Run(c.t.(*testing.T), path+commands)
		c.t.Logf("%s\n%s", commands, output)
		return output
	}
	requirePairs := func(count string) { require.Equal(c.t, count+"\n", run("ls lab-*.snapshot.age | wc -l")) }

	c.scenario(t, "a token rotation writes the backup", func() {
		previous := backuprecord.Of(c.controlPlane()).Keys
		output := run("clusterctl k3s token rotate lab --yes --passphrase-file=passphrase")
		assert.NotContains(c.t, output, "Create a new backup")
		requirePairs("2")
		c.reconnect()
		assert.NotEqual(c.t, previous.Token, backuprecord.Of(c.controlPlane()).Keys.Token)
	})
	c.scenario(t, "a backup with a public key, after a clock was ahead", func() {
		c.saveMisdated("host-1", "capk3s-up", 1)
		steps := readSection(c.t, "self-management.md", "Back up without the key for decryption").sh
		assert.Contains(c.t, run(steps[0]+"unset SSH_AUTH_SOCK\n"+steps[1]), "enough to recover it")
		requirePairs("3")
		assert.Regexp(c.t, `^capk3s-up-\S+-[12]\d{9}$`, c.runOn("host-1", "ls "+snapshotDir+" | grep capk3s-up"))
	})
	revokedCA := c.runOn("host-1", "cat /var/lib/rancher/k3s/server/tls/client-ca.crt")
	c.scenario(t, "a CA rotation writes the backup", func() {
		previous := backuprecord.Of(c.controlPlane()).Keys
		run("clusterctl k3s certificates rotate lab --identity key.txt --wait --timeout " + patience.String())
		requirePairs("4")
		c.reconnect()
		assert.NotEqual(c.t, previous.CAs, backuprecord.Of(c.controlPlane()).Keys.CAs)
	})
	c.scenario(t, "a rollback repeats the CA rotation", func() {
		c.mark("lost")
		c.runOn("host-1", "systemctl stop k3s")
		output := run("clusterctl k3s up lab --servers pi1 --identity key.txt --erase-hosts --snapshot $(ls lab-*.snapshot.age | tail -n 2 | head -n 1)")
		assert.Contains(c.t, output, "older than a rotation of the CAs")
		assert.Contains(c.t, output, clusterIsReady)
		c.attach()
		assert.Empty(c.t, c.marks())
		current := c.runOn("host-1", "cat /var/lib/rancher/k3s/server/tls/client-ca.crt")
		assert.NotEqual(c.t, revokedCA, current)
		assert.Equal(c.t, current, strings.TrimSpace(string(c.secret("lab-cca").Data[corev1.TLSCertKey])))
	})
}
