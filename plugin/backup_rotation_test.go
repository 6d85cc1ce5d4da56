package plugin_test

import (
	"net/http"
	"net/http/httputil"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestBackup_DuringARotationRestoresBothTokenPairsAndTheRecord(t *testing.T) {
	t.Parallel()
	const record = `{"serial":2,"phase":"Staging"}`
	b := newBackupFixture(t)
	require.NoError(t, os.Remove(b.file))
	// The rotation advances after the backup has listed the Secrets, and before it lists the control plane.
	var next *token.Token
	var advance sync.Once
	b.kubeconfig = interceptedKubeconfig(t, func(w http.ResponseWriter, r *http.Request, proxy httputil.ReverseProxy) {
		if strings.HasSuffix(r.URL.Path, "/configmaps") {
			advance.Do(func() {
				next = b.prepareTokens(t)
				env.Create(t, envtest.Secret(b.cluster, "c-k3s-records", map[string]string{"token-rotation": record}))
				b.recordRotation(t, record)
			})
		}
		proxy.ServeHTTP(w, r)
	})
	r := b.run(t, "backup", "c", "--keys-only", "--file", b.file, "--recipient", b.recipient)
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "contains both the previous and the new tokens")

	for _, fromGit := range []bool{false, true} {
		b.lose(t)
		if fromGit {
			cluster := envtest.Cluster(b.cluster.Namespace, "c")
			cluster.Spec.Paused = new(true)
			env.Create(t, cluster, envtest.ControlPlane(cluster))
		}
		r = b.restore(t)
		require.Zero(t, r.code, r.err)
		assert.Contains(t, r.err, "taken during a token rotation")
		secret := b.tokenSecret(t)
		assert.Equal(t, []*token.Token{b.token, next}, []*token.Token{secret.Current, secret.Next})
		history, err := token.ForSnapshots(t.Context(), env.Client, client.ObjectKeyFromObject(b.cluster))
		require.NoError(t, err)
		assert.Equal(t, map[string]token.Token{b.token.Hash(): *b.token, next.Hash(): *next}, history)
		b.rotationRequest(t)
		assert.Equal(t, record, b.controlPlane.Annotations[controlplanev1.TokenRotationAnnotation])
		records := envtest.Secret(b.cluster, "c-k3s-records", nil)
		env.Refresh(t, records)
		assert.Equal(t, record, string(records.Data["token-rotation"]))
	}
}

func TestBackup_RejectsAFileThatARotationHasOutdated(t *testing.T) {
	t.Parallel()
	const running, completed, canceled = "running", "completed", "canceled"
	for name, tc := range map[string]struct {
		takenMidway, secretLost bool
		rotation                string
		outdated                bool
	}{
		"before a completed rotation":                        {rotation: completed, outdated: true},
		"before a completed rotation, and the token is lost": {rotation: completed, secretLost: true, outdated: true},
		"before a running rotation":                          {rotation: running, outdated: true},
		"before a running rotation, and the token is lost":   {rotation: running, secretLost: true, outdated: true},
		"before a canceled rotation":                         {rotation: canceled},
		"during a completed rotation":                        {takenMidway: true, rotation: completed, outdated: true},
		"during a completed rotation, and the token is lost": {takenMidway: true, rotation: completed, secretLost: true, outdated: true},
		"during a running rotation, and the token is lost":   {takenMidway: true, rotation: running, secretLost: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newBackupFixture(t)
			next := b.prepareTokens(t)
			if tc.takenMidway {
				require.NoError(t, os.Remove(b.file))
				b.backUp(t)
			}
			if settled := map[string]*token.Token{completed: next, canceled: b.token}[tc.rotation]; settled != nil {
				b.settleTokens(t, settled)
			}
			if tc.secretLost {
				b.remove(t, "c-token")
			}
			require.NoError(t, env.Client.Delete(t.Context(), b.cluster))
			before := b.tokenSecret(t).Current

			r := b.restore(t)
			if !tc.outdated {
				assert.Zero(t, r.code, r.err)
				return
			}
			assert.Equal(t, 2, r.code)
			assert.Contains(t, r.err, "c.age is outdated, because a token rotation")
			assert.Equal(t, before, b.tokenSecret(t).Current)
			assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), client.ObjectKeyFromObject(b.cluster), b.cluster)))
		})
	}
}

func TestBackup_DuringAnInPlaceUpdateRestoresItsRecord(t *testing.T) {
	t.Parallel()
	record := updateRecord(envtest.Version, "")
	b := newBackupFixture(t)
	require.NoError(t, os.Remove(b.file))
	// The update begins after the backup has listed the Secrets, and before it lists the control plane.
	var begin sync.Once
	b.kubeconfig = interceptedKubeconfig(t, func(w http.ResponseWriter, r *http.Request, proxy httputil.ReverseProxy) {
		if strings.HasSuffix(r.URL.Path, "/configmaps") {
			begin.Do(func() {
				env.Create(t, envtest.Secret(b.cluster, "c-k3s-records", map[string]string{"in-place-update": record}))
				b.annotate(t, controlplanev1.InPlaceUpdateAnnotation, record)
				b.reportUpdate(t, controlplanev1.UpdatingReason, "True")
			})
		}
		proxy.ServeHTTP(w, r)
	})
	r := b.run(t, "backup", "c", "--keys-only", "--file", b.file, "--recipient", b.recipient)
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "The servers are being updated in place")

	for name, tc := range map[string]struct {
		exists      bool
		annotations map[string]string
		want        string
	}{
		"the control plane is lost":  {want: record},
		"it was recreated from Git":  {exists: true, want: record},
		"it has finished the update": {exists: true, annotations: map[string]string{controlplanev1.RecordsRevisionAnnotation: "2"}},
	} {
		b.lose(t)
		if tc.exists {
			cluster := envtest.Cluster(b.cluster.Namespace, "c")
			cluster.Spec.Paused = new(true)
			env.Create(t, cluster, envtest.ControlPlane(cluster, func(cp *controlplanev1.KThreesControlPlane) { cp.Annotations = tc.annotations }))
		}
		r = b.restore(t)
		require.Zero(t, r.code, r.err)
		controlPlane, records := envtest.ControlPlane(b.cluster), envtest.Secret(b.cluster, "c-k3s-records", nil)
		env.Refresh(t, controlPlane)
		env.Refresh(t, records)
		assert.Equal(t, tc.want, controlPlane.Annotations[controlplanev1.InPlaceUpdateAnnotation], name)
		assert.Equal(t, record, string(records.Data["in-place-update"]), name)
	}
}
