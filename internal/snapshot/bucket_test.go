package snapshot

import (
	"encoding/base64"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestBucket_ReturnsTheEffectiveSettingsOfTheServers(t *testing.T) {
	const withSecret = `etcdSnapshots: {s3: {bucket: b, endpoint: s3.test, region: r, secret: {name: s3}}}`
	for name, tc := range map[string]struct {
		serverConfig string
		secret       map[string]string
		want         *k3s.SnapshotBucket
		err          string
	}{
		"no bucket": {serverConfig: `{}`},
		"Amazon S3": {
			serverConfig: `etcdSnapshots: {s3: {bucket: b}}`,
			want:         &k3s.SnapshotBucket{Bucket: "b", Endpoint: "s3.amazonaws.com", Region: "us-east-1"},
		},
		"all fields": {
			serverConfig: `etcdSnapshots: {s3: {bucket: b, endpoint: s3.test, region: r, folder: f, bucketLookupType: path, proxy: none, ` +
				`insecure: true, skipSSLVerify: true}}`,
			want: &k3s.SnapshotBucket{
				Bucket: "b", Endpoint: "s3.test", Region: "r", Folder: "f", BucketLookup: "path", Proxy: "none", Insecure: true, SkipSSLVerify: true,
			},
		},
		"fields and extraConfig": {
			serverConfig: `{etcdSnapshots: {s3: {bucket: b}}, extraConfig: {etcd-s3-endpoint: s3.test, etcd-s3-endpoint-ca: /etc/ca.crt}}`,
			want:         &k3s.SnapshotBucket{Bucket: "b", Endpoint: "s3.test", Region: "us-east-1", EndpointCA: "/etc/ca.crt"},
		},
		"only extraConfig": {
			serverConfig: `extraConfig: {etcd-s3: "true", etcd-s3-bucket: b, etcd-s3-endpoint: s3.test, etcd-s3-access-key: a, etcd-s3-secret-key: s}`,
			want:         &k3s.SnapshotBucket{Bucket: "b", Endpoint: "s3.test", Region: "us-east-1", AccessKey: "a", SecretKey: "s"},
		},
		"S3 is not enabled": {serverConfig: `extraConfig: {etcd-s3-bucket: b}`},
		"an invalid setting elsewhere": {
			serverConfig: `extraConfig: {etcd-s3: true, etcd-s3-bucket: b, etcd-s3-endpoint: s3.test, token: t, etcd-s3-timeout: soon}`,
			want:         &k3s.SnapshotBucket{Bucket: "b", Endpoint: "s3.test", Region: "us-east-1"},
		},
		"newlines in the Secret": {
			serverConfig: withSecret,
			secret:       map[string]string{"etcd-s3-access-key": "a\n", "etcd-s3-secret-key": "s\r\n", "etcd-s3-session-token": "t\n", "etcd-s3-endpoint-ca": "pem\n"},
			want: &k3s.SnapshotBucket{
				Bucket: "b", Endpoint: "s3.test", Region: "r", AccessKey: "a", SecretKey: "s", SessionToken: "t",
				EndpointCA: base64.StdEncoding.EncodeToString([]byte("pem\n")),
			},
		},
		"a missing key": {serverConfig: withSecret, secret: map[string]string{"etcd-s3-access-key": "a"}, err: "key etcd-s3-secret-key of Secret s3 is missing"},
		"two lines": {
			serverConfig: withSecret, secret: map[string]string{"etcd-s3-access-key": "a\nb", "etcd-s3-secret-key": "s"},
			err: "key etcd-s3-access-key of Secret s3 must be a single line",
		},
	} {
		t.Run(name, func(t *testing.T) {
			controlPlane := &controlplanev1.KThreesControlPlane{}
			require.NoError(t, yaml.UnmarshalStrict([]byte(tc.serverConfig), &controlPlane.Spec.KThreesConfigSpec.ServerConfig))
			secret := &corev1.Secret{Name: "s3", Data: map[string][]byte{}}
			for key, value := range tc.secret {
				secret.Data[key] = []byte(value)
			}
			got, err := Bucket(t.Context(), fake.NewClientBuilder().WithObjects(secret).Build(), controlPlane)
			if tc.err != "" {
				require.ErrorContains(t, err, tc.err)
				return
			}
			require.NoError(t, err)
			require.Equal(t, tc.want, got)
		})
	}
}
