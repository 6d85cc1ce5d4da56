//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/totals"
)

// TestRestore_BringsALostClusterBackFromItsBucket destroys the servers with their disks while somebody writes. The bucket
// has a private CA, and the worker goes on running. Then it destroys the new servers, and the management cluster, too.
func TestRestore_BringsALostClusterBackFromItsBucket(t *testing.T) {
	parallel(t, 6)
	store, err := here.StartS3(t.Context(), 9000, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c := &cluster{t: t, at: startManagement(t, 8, "restore-lost"), namespace: "e2e-restore", name: "example", version: version}
	c.createWithBucket(t.Context(), store)
	start := time.Now()
	c.awaitSettled(1, 1)
	boot := time.Since(start)
	kept, lost := c.keepsakes().secrets, c.servers()[0]

	stop := c.startWriter()
	c.awaitWrites()
	written := stop()
	c.saveSnapshot()
	stop = c.startWriter()
	c.destroyServers()
	stop()

	start = time.Now()
	c.clusterctl("restore", c.name, "--from", "latest", "--yes")
	totals.Print("restore of a lost cluster", "%s; its first boot took %s", time.Since(start).Round(time.Second), boot.Round(time.Second))
	c.scale(3, 1)
	c.awaitSettled(3, 1)
	c.requireWritten(written)
	require.NotContains(t, c.serverNames(), lost.Name)
	c.requireInvariants(kept)
	require.True(t, conditions.IsTrue(c.controlPlane(), controlplanev1.RestoredCondition))

	c.loseTheManagementCluster(t)
	c.awaitSettled(3, 1)
	c.requireWritten(written)
	c.requireInvariants(kept)
	c.requireServiceIP(inheritedServiceIP)
	require.Equal(t, []string{serviceRange}, c.controlPlane().Status.InheritedNetwork.ServiceCidr)
}

// awaitWrites waits until a writer has created 20 more ConfigMaps.
func (c *cluster) awaitWrites() {
	c.t.Helper()
	first := -1
	c.eventually("writes", func(ctx context.Context) error {
		written := &corev1.ConfigMapList{}
		if err := c.workload.Client.List(ctx, written, client.InNamespace(metav1.NamespaceSystem)); err != nil {
			return err
		}
		if first < 0 {
			first = len(written.Items)
		}
		if count := len(written.Items) - first; count < 20 {
			return fmt.Errorf("there are %d", count)
		}
		return nil
	})
}

// loseTheManagementCluster destroys it with all servers, and follows docs/disaster-recovery.md. The cluster ends with the test.
func (c *cluster) loseTheManagementCluster(t *testing.T) {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(checkout.Root(), "docs", "disaster-recovery.md"))
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(page), "## Recover the management cluster\n")
	directory := t.TempDir()
	file, passphrase := filepath.Join(directory, "example.age"), filepath.Join(directory, "passphrase")
	require.NoError(t, os.WriteFile(passphrase, []byte("correct horse"), 0o600))
	newest, followed := "", 0
	for line := range strings.Lines(strings.Split(section, "\n## ")[0]) {
		if command, is := strings.CutPrefix(strings.TrimSpace(line), "kubectl "); is {
			c.kubectl(strings.Fields(strings.ReplaceAll(command, "my-cluster", c.name))...)
		}
		command, is := strings.CutPrefix(strings.TrimSpace(line), "clusterctl k3s ")
		if !is {
			continue
		}
		followed++
		args := strings.Fields(strings.NewReplacer("my-cluster.age", file, "my-cluster", c.name).Replace(command))
		switch followed {
		case 1:
			c.clusterctl(append(args, "--file", file, "--passphrase-file", passphrase)...)
			newest = c.saveSnapshot()
			c.destroyServers()
			c.at.Stop()
			c.at = startManagement(t, 8, "restore-new")
			t.Cleanup(c.remove)
		case 2:
			c.clusterctl(append(args, "--passphrase-file", passphrase, "--yes")...)
		case 3:
			c.clusterctl(append(args, "--yes")...)
			require.Equal(t, newest, c.restoredSnapshot(), "the backup has no record of it")
		}
	}
	require.Equal(t, 3, followed, "commands")
}

// restoredSnapshot returns the name of the snapshot that the last restore has used.
func (c *cluster) restoredSnapshot() string {
	c.t.Helper()
	record, err := initialization.RecordOf(c.controlPlane())
	require.NoError(c.t, err)
	return record.Restore.Snapshot
}

// saveSnapshot returns the name of a new snapshot in the bucket once it is on record.
func (c *cluster) saveSnapshot() string {
	c.t.Helper()
	before, err := snapshot.RecordOf(c.controlPlane())
	require.NoError(c.t, err)
	c.clusterctl("snapshots", c.name, "--save")
	name := ""
	c.eventually("the snapshot is on record", func(context.Context) error {
		record, err := snapshot.RecordOf(c.controlPlane())
		if err == nil && (len(record) == len(before) || !record[0].InBucket()) {
			return errors.New("it isn't yet")
		}
		if err == nil {
			name = record[0].Name
		}
		return err
	})
	return name
}

// destroyServers destroys all servers with their disks.
func (c *cluster) destroyServers() {
	c.t.Helper()
	for _, server := range c.servers() {
		machine, err := c.at.Host.Open(c.namespace, server.Name)
		require.NoError(c.t, err)
		require.NoError(c.t, machine.Wipe(c.t.Context()))
	}
}

// createWithBucket creates a cluster with one server and one worker, whose snapshots go into the store.
func (c *cluster) createWithBucket(ctx context.Context, store *environment.S3) {
	c.t.Helper()
	c.create(ctx, &corev1.Namespace{Name: c.namespace})
	bucket := c.createBucketSecret(ctx, store)
	for _, object := range c.objects(1, 1) {
		if cp, is := object.(*controlplanev1.KThreesControlPlane); is {
			cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = bucket
		}
		c.create(ctx, object)
	}
}

// createBucketSecret stores the credentials of the store, and returns the settings that use them.
func (c *cluster) createBucketSecret(ctx context.Context, store *environment.S3) bootstrapv1.SnapshotS3Spec {
	c.t.Helper()
	c.create(ctx, &corev1.Secret{Namespace: c.namespace, Name: "bucket", Data: map[string][]byte{
		"etcd-s3-access-key": []byte(store.AccessKey), "etcd-s3-secret-key": []byte(store.SecretKey), "etcd-s3-endpoint-ca": store.CA,
	}})
	return bootstrapv1.SnapshotS3Spec{
		Bucket: environment.S3Bucket, Endpoint: store.Endpoint, Secret: bootstrapv1.SecretReference{Name: "bucket"},
	}
}

// clusterctl runs "clusterctl k3s".
func (c *cluster) clusterctl(args ...string) string {
	c.t.Helper()
	out := &bytes.Buffer{}
	code := plugin.Run(c.t.Context(), append(args, "--namespace", c.namespace, "--kubeconfig", c.at.Kubeconfig), out, out)
	c.t.Logf("clusterctl k3s %v:\n%s", args, out)
	require.Zero(c.t, code)
	return out.String()
}

// kubectl runs a command in the cluster's namespace of the management cluster.
func (c *cluster) kubectl(args ...string) string {
	c.t.Helper()
	out, err := c.at.Kubectl(context.Background(), append([]string{"--namespace=" + c.namespace}, args...)...)
	require.NoError(c.t, err)
	return out
}
