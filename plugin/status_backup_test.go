package plugin_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestStatus_SaysWhetherTheClusterCouldBeRecovered(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	generation := f.controlPlane.Generation
	shows := func(pattern string) {
		t.Helper()
		assert.Regexp(t, pattern, f.run(t, "status", "c").out)
	}
	shows(`Last backup: +none recorded\nData backup: +no snapshot .*\nRecoverable: +unknown\. No backup is recorded\..* run: clusterctl k3s backup c `)

	keys, err := backuprecord.ReadKeys(t.Context(), env.Client, client.ObjectKeyFromObject(f.cluster))
	require.NoError(t, err)
	require.NoError(t, backuprecord.Save(t.Context(), env.Client, f.controlPlane, backuprecord.Record{KeysSavedAt: ago(10 * time.Hour), Keys: keys}))
	shows(`Last backup: +10h ago \(\S+\), with the current token and CAs\n.*\nRecoverable: +no\. The data would be lost with the servers`)

	require.NoError(t, backuprecord.Save(t.Context(), env.Client, f.controlPlane, backuprecord.Record{DataSavedAt: ago(9 * time.Hour)}))
	shows(`Last backup: +10h ago .*\nData backup: +9h ago .*\nRecoverable: +yes`)
	env.Refresh(t, f.controlPlane)
	assert.Equal(t, generation, f.controlPlane.Generation)
	assert.NotContains(t, f.controlPlane.Annotations[controlplanev1.BackupAnnotation], k3s.TokenHash(f.token.Server))

	clientCA := envtest.Secret(f.cluster, "c-cca", nil)
	env.Refresh(t, clientCA)
	f.change(t, "c-proxy", func(s *corev1.Secret) { s.Data = clientCA.Data })
	shows(`Recoverable: +no\. The last backup lacks the current CAs\. Run: clusterctl k3s backup c `)

	f.change(t, "c-token", func(s *corev1.Secret) { s.Data["value"] = []byte("rotated") })
	shows(`Last backup: +10h ago \(\S+\)\n.*\nRecoverable: +no\. The last backup lacks the current token and CAs\.`)
	result, _ := runJSON[struct {
		Backup struct {
			Recoverable     string
			HasCurrentToken *bool
		}
	}](t, f, "status", "c")
	assert.Equal(t, "False", result.Backup.Recoverable)
	assert.Equal(t, new(false), result.Backup.HasCurrentToken)

	f.remove(t, "c-token")
	shows(`Recoverable: +unknown\. The token and the CAs cannot be read`)
}
