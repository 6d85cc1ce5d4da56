package snapshot

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// SettingsOf returns the effective snapshot settings of a control plane's servers, without the credentials from the S3
// Secret. Use [ReadSettings] for a request to K3s.
func SettingsOf(controlPlane *controlplanev1.KThreesControlPlane) k3s.SnapshotSettings {
	return k3s.SnapshotSettingsOf(ownFolder(controlPlane).Apply(&controlPlane.Spec.KThreesConfigSpec), k3s.S3Credentials{})
}

// ReadSettings returns the effective snapshot settings of a control plane's servers, with the credentials from the S3 Secret.
func ReadSettings(ctx context.Context, reader client.Reader, controlPlane *controlplanev1.KThreesControlPlane) (k3s.SnapshotSettings, error) {
	spec := &controlPlane.Spec.KThreesConfigSpec
	name := spec.ServerConfig.EtcdSnapshots.S3.Secret.Name
	if name == "" {
		return SettingsOf(controlPlane), nil
	}
	secret := &corev1.Secret{}
	if err := reader.Get(ctx, client.ObjectKey{Namespace: controlPlane.Namespace, Name: name}, secret); err != nil {
		return k3s.SnapshotSettings{}, fmt.Errorf("reading the S3 credentials in Secret %s: %w", name, err)
	}
	credentials, err := k3s.ParseS3Secret(secret)
	if err != nil {
		return k3s.SnapshotSettings{}, fmt.Errorf("reading the S3 credentials: %w", err)
	}
	return k3s.SnapshotSettingsOf(ownFolder(controlPlane).Apply(spec), credentials), nil
}

// Bucket returns the S3 bucket for a control plane's snapshots, including its credentials, or nil if the spec configures no
// bucket.
func Bucket(ctx context.Context, reader client.Reader, controlPlane *controlplanev1.KThreesControlPlane) (*k3s.SnapshotBucket, error) {
	settings, err := ReadSettings(ctx, reader, controlPlane)
	return settings.Bucket, err
}

// Folders returns each place in the bucket that can have a control plane's snapshots, with the credentials. The current folder is
// first. The result is empty if the spec configures no bucket.
func Folders(ctx context.Context, reader client.Reader, controlPlane *controlplanev1.KThreesControlPlane) ([]k3s.SnapshotBucket, error) {
	bucket, err := Bucket(ctx, reader, controlPlane)
	return foldersIn(bucket, controlPlane), err
}

func foldersIn(bucket *k3s.SnapshotBucket, controlPlane *controlplanev1.KThreesControlPlane) []k3s.SnapshotBucket {
	switch {
	case bucket == nil:
		return nil
	case !HasOwnFolder(controlPlane):
		return []k3s.SnapshotBucket{*bucket}
	}
	topLevel := *bucket
	topLevel.Folder = ""
	return []k3s.SnapshotBucket{*bucket, topLevel}
}
