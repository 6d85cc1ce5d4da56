//go:build conformance

package conformance

import (
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// s3 is an object store that the machines can reach.
type s3 struct {
	// request are its settings as clients of the supervisor send them, keys those
	// of config.yaml.
	request string
	keys    settings
}

func startS3(t *testing.T) *s3 {
	t.Helper()
	credentials := filepath.Join(t.TempDir(), "credentials")
	require.NoError(t, os.WriteFile(credentials, []byte("access:secret\n"), 0o600))
	address := gateway + ":9000"
	runBeside(t, filepath.Join(cacheDir(), "bin", "s3-server"), "--listen", address, "--buckets", "snapshots", "--credentials", credentials)
	eventually(t, func() error {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			_ = conn.Close()
		}
		return err
	})
	return &s3{
		request: fmt.Sprintf(`{"endpoint":%q,"bucket":"snapshots","folder":"f","accessKey":"access","secretKey":"secret",`+
			`"region":"r","insecure":true,"timeout":"1m0s"}`, address),
		keys: settings{
			"etcd-s3": true, "etcd-s3-endpoint": address, "etcd-s3-bucket": "snapshots", "etcd-s3-folder": "f", "etcd-s3-access-key": "access",
			"etcd-s3-secret-key": "secret", "etcd-s3-region": "r", "etcd-s3-insecure": true,
		},
	}
}

// save: the request has the settings, or names a Secret that has them.
func (s *s3) save(t *testing.T, m *machine) {
	data := map[string]string{}
	for key, value := range s.keys {
		data[key] = fmt.Sprint(value)
	}
	_, err := m.kube(t).CoreV1().Secrets("kube-system").Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "s3cfg"}, StringData: data,
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	for name, request := range s.requests() {
		saved := m.snapshot(t, `{"operation":"save","name":["`+name+`"],"s3":`+request+`}`)
		require.Len(t, saved.Created, 2, name)
		assert.Equal(t, saved.Created[0], saved.Created[1])
		objects := m.snapshotObjects(t)
		assert.Contains(t, objects, saved.Created[0])
		require.Contains(t, objects, "s3/"+saved.Created[0])
		object := objects["s3/"+saved.Created[0]]
		assert.Equal(t, "s3://snapshots/f/"+saved.Created[0], object.Spec.Location)
		assert.Equal(t, "s3", object.Metadata.Labels["etcd.k3s.cattle.io/snapshot-storage-node"])
	}
}

// list checks that both forms of the settings list the snapshots in the bucket, and that their objects have the token hash.
func (s *s3) list(t *testing.T, m *machine) {
	objects := m.snapshotObjects(t)
	maps.DeleteFunc(objects, func(_ string, object snapshotObject) bool { return object.Spec.S3 == nil })
	require.Len(t, objects, 2)
	for name, request := range s.requests() {
		listed := asServer.Do(t, "POST", m.url("/db/snapshot"), `{"operation":"list","s3":`+request+`}`)
		for _, object := range objects {
			assert.Equal(t, "ba7816bf8f01", object.Metadata.Annotations["etcd.k3s.cattle.io/snapshot-token-hash"])
			assert.Contains(t, listed.Body, object.Spec.Location, name)
		}
	}
}

// requests are the two forms of the S3 settings in a request.
func (s *s3) requests() map[string]string {
	return map[string]string{
		"direct": s.request,
		"secret": `{"configSecret":"s3cfg","endpoint":"s3.amazonaws.com","region":"us-east-1","timeout":"5m0s"}`,
	}
}

// restore: the name is enough, but the settings must be in the configuration.
func (s *s3) restore(t *testing.T, m *machine, name string) {
	for _, row := range []struct {
		name string
		keys settings
		path string
		code int
		want string
	}{
		{"unknown name", s.keys, "unknown", 1, "failed to download snapshot from S3: The specified key does not exist."},
		{
			"only a Secret",
			settings{"etcd-s3": true, "etcd-s3-config-secret": "s3cfg"},
			name,
			1,
			"cannot use S3 config secret when restoring snapshot; configuration must be set in CLI or config file",
		},
		{"by name", s.keys, name, 0, hasBeenReset},
	} {
		basis.Row(t, row.name, func(t *testing.T) {
			m.reset(t)
			config := settings{"token": password}
			maps.Copy(config, row.keys)
			m.configure(t, config)
			p := m.start(t, "server", "--cluster-reset", "--cluster-reset-restore-path="+row.path)
			assert.Equal(t, row.code, p.waitExit(t))
			assert.Contains(t, p.message(), row.want)
		})
	}
	assert.FileExists(t, m.server("db", "snapshots", name))
	assert.FileExists(t, m.server("tls", "service.key"))
}
