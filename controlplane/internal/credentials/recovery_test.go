package credentials

import (
	"context"
	"encoding/json"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// withBucket returns the Recovery of a running cluster with a bucket, after its first update.
func withBucket(t *testing.T) (*fixture, *Recovery, Result) {
	t.Helper()
	f := newFixture(t)
	result := f.initialize(t, initialization.Served)
	f.Record.ClusterUID = "data"
	require.NoError(t, token.KeepForSnapshots(t.Context(), f.Keeper, result.Token))
	r := &Recovery{
		Keeper: f.Keeper, Record: f.Record, External: true, InUse: true, Bucket: &k3s.SnapshotBucket{Bucket: "b", Folder: "f"}, Version: "v1", Encrypted: true,
	}
	require.NoError(t, r.Update(t.Context(), &result))
	return f, r, result
}

func (f *fixture) secret(t *testing.T, name string) *corev1.Secret {
	t.Helper()
	secret, err := f.Get(t.Context(), name)
	require.NoError(t, err)
	return secret
}

// copies returns the data of the Secrets in a recovery Secret.
func (f *fixture) copies(t *testing.T, r *Recovery) map[string]map[string][]byte {
	t.Helper()
	var list corev1.SecretList
	require.NoError(t, json.Unmarshal(f.secret(t, r.Name()).Data[copiesKey], &list))
	data := map[string]map[string][]byte{}
	for _, secret := range list.Items {
		require.Empty(t, secret.OwnerReferences)
		data[secret.Name] = secret.Data
	}
	return data
}

func TestRecoveryUpdate_CopiesTheKeysAndSettingsOnce(t *testing.T) {
	f, r, result := withBucket(t)
	copies := f.copies(t, r)
	assert.Len(t, copies, 10, "the token, its history, seven key pairs and their copy")
	for name, data := range copies {
		assert.True(t, assert.ObjectsAreEqual(f.secret(t, name).Data, data), name)
	}
	kept := f.secret(t, r.Name())
	assert.Empty(t, kept.OwnerReferences)
	for key, want := range map[string]string{"bucket": "b", "folder": "f", "version": "v1", "secrets-encryption": "true"} {
		assert.Equal(t, want, string(kept.Data[key]))
	}

	f.writes = nil
	require.NoError(t, r.Update(t.Context(), &result))
	assert.Empty(t, f.writes)
}

func TestRecoveryUpdate_EndsTheEncryptionOnlyWithTheField(t *testing.T) {
	f, r, result := withBucket(t)
	update := func() string {
		require.NoError(t, r.Update(t.Context(), &result))
		return string(f.secret(t, r.Name()).Data["secrets-encryption"])
	}
	r.EncryptionField = new(false)
	assert.Equal(t, "true", update(), "the field contradicts the servers")
	r.Encrypted, r.EncryptionField = false, nil
	assert.Equal(t, "true", update(), "the drop-in file is gone")
	r.EncryptionField = new(false)
	assert.Equal(t, "false", update(), "an unencrypted snapshot was restored")
}

func TestRecoveryUpdate_KeepsCopiesOfLostAndUnverifiedKeys(t *testing.T) {
	f, r, _ := withBucket(t)
	before := f.copies(t, r)
	for _, name := range []string{"c1-root", "c1-token", "c1-ca"} {
		f.deleteSecret(t, name)
	}
	f.createSecret(t, "c1-token", "value", "wrong")
	f.createSecret(t, "c1-ca", corev1.TLSCertKey, "wrong")

	require.NoError(t, r.Update(t.Context(), &Result{}))
	require.NoError(t, r.Leave(t.Context()))
	assert.True(t, assert.ObjectsAreEqual(before, f.copies(t, r)))
}

func TestRecoveryUpdate_FollowsANewTokenAndKeepsThePreviousOne(t *testing.T) {
	f, r, result := withBucket(t)
	previous := result.Token
	result.Token = &token.Token{Server: "next"}
	f.deleteSecret(t, "c1-token")
	f.deleteSecret(t, "c1-snapshot-tokens")
	f.createSecret(t, "c1-token", "value", "next")
	require.NoError(t, token.KeepForSnapshots(t.Context(), f.Keeper, result.Token))
	// The bucket still has the earlier snapshots.
	r.External, r.Bucket = false, nil

	require.NoError(t, r.Update(t.Context(), &result))
	copies := f.copies(t, r)
	assert.Equal(t, "next", string(copies["c1-token"]["value"]))
	assert.Contains(t, copies["c1-snapshot-tokens"], previous.Hash())
	assert.Contains(t, copies["c1-snapshot-tokens"], result.Token.Hash())
	assert.Equal(t, "f", string(f.secret(t, r.Name()).Data["folder"]))
}

func TestRecoveryName_IdentifiesTheDataAndItsKeys(t *testing.T) {
	f, r, _ := withBucket(t)
	name := r.Name()
	f.Cluster.UID = "moved"
	assert.Equal(t, name, r.Name(), "after a move")
	r.Record.ClusterUID = "other"
	assert.NotEqual(t, name, r.Name(), "a new cluster with the same CAs")
	r.Record = &initialization.Record{ClusterUID: "data", Certificates: map[string]string{"root": "other"}}
	assert.NotEqual(t, name, r.Name(), "a new cluster that reports the previous cluster's UID")
}

// The backup predates a rotation, and no server runs that could reject its keys.
func TestRecoveryUpdate_KeepsItsCopiesWhenAnOlderBackupIsRestored(t *testing.T) {
	f, r, _ := withBucket(t)
	before := f.secret(t, r.Name()).Data
	f.deleteSecret(t, "c1-token")
	f.createSecret(t, "c1-token", "value", "older")
	f.NeedsNewServer, f.Phase = true, initialization.Lost
	f.Reachable = func(context.Context) error { return errors.New("no server") }
	result := f.reconcile(t)
	require.NotNil(t, result.Token)
	r.InUse, r.Version, r.Bucket = false, "v0", &k3s.SnapshotBucket{Bucket: "b", Folder: "older"}

	require.NoError(t, r.Update(t.Context(), &result))
	require.NoError(t, r.Leave(t.Context()))
	assert.True(t, assert.ObjectsAreEqual(before, f.secret(t, r.Name()).Data), "the recovery Secret has changed")
}
