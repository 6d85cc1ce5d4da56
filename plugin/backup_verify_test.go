package plugin_test

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

func TestBackup_FailsOnKeysKnownToBeWrong(t *testing.T) {
	t.Parallel()
	reports := func(condition, reason string) func(*testing.T, *backupFixture) {
		return func(t *testing.T, b *backupFixture) {
			conditions.Set(b.controlPlane, metav1.Condition{Type: condition, Status: metav1.ConditionFalse, Reason: reason, Message: "the operator's advice"})
			require.NoError(t, env.Client.Status().Update(t.Context(), b.controlPlane))
		}
	}
	replacesServerCA := func(keepPrevious bool) func(*testing.T, *backupFixture) {
		return func(t *testing.T, b *backupFixture) {
			root, _ := b.certificates.Pair(certs.Root)
			other := authority.New(t, authority.Parse(t, root.Cert, root.Key), authority.ECDSA(t), time.Now().Add(time.Hour))
			b.change(t, "c-ca", func(secret *corev1.Secret) {
				if keepPrevious {
					secret.Data["former-tls.crt"] = secret.Data["tls.crt"]
				}
				secret.Data["tls.crt"], secret.Data["tls.key"] = other.Cert, other.Key
			})
		}
	}
	for name, tc := range map[string]struct {
		change       func(*testing.T, *backupFixture)
		fails, warns string
	}{
		"the recorded keys":             {change: func(*testing.T, *backupFixture) {}},
		"a CA that the record excludes": {change: replacesServerCA(false), fails: "Secret c-ca has changed since the operator last verified it"},
		"a CA rotation in progress":     {change: replacesServerCA(true)},
		"a server CA with a different hash": {change: func(t *testing.T, b *backupFixture) {
			b.change(t, "c-ca", func(secret *corev1.Secret) {
				secret.Data["tls.crt"] = certs.CertificateOf(secret.Data["tls.crt"], b.certificates.Fingerprints()[string(certs.ServerCA)])
			})
		}, fails: "the certificate in Secret c-ca"},
		"a damaged CA": {change: func(t *testing.T, b *backupFixture) {
			b.change(t, "c-ca", func(secret *corev1.Secret) { secret.Data["tls.key"] = []byte("damaged") })
		}, fails: "Secret c-ca"},
		"an empty token": {change: func(t *testing.T, b *backupFixture) {
			b.change(t, "c-token", func(secret *corev1.Secret) { secret.Data["value"] = nil })
		}, fails: "c-token"},
		"CAs that the servers do not use": {
			change: reports(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesMismatchReason), fails: "the operator's advice",
		},
		"a token that the servers refuse": {
			change: reports(controlplanev1.TokenAvailableCondition, controlplanev1.TokenDriftedReason),
			fails:  "the operator's advice",
		},
		"an unverified token": {
			change: reports(controlplanev1.TokenAvailableCondition, controlplanev1.TokenUnverifiedReason),
			warns:  "the operator's advice",
		},
		"a lost root": {change: func(t *testing.T, b *backupFixture) { b.remove(t, "c-root") }, warns: "Secret c-root is missing"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBackupFixture(t)
			require.NoError(t, os.Remove(b.file))
			recorded := b.certificates.Fingerprints()
			recorded[certs.CAHashKey] = b.certificates.CAHash()
			record, err := (&initialization.Record{Served: true, Certificates: recorded}).Annotation()
			require.NoError(t, err)
			b.controlPlane.Annotations[controlplanev1.InitializedAnnotation] = record
			require.NoError(t, env.Client.Update(t.Context(), b.controlPlane))
			tc.change(t, b)

			r := b.run(t, "backup", "c", "--keys-only", "--file", b.file, "--recipient", b.recipient)
			if tc.fails != "" {
				assert.Equal(t, 2, r.code)
				assert.Contains(t, r.err, "nothing was backed up")
				assert.Contains(t, r.err, tc.fails)
				assert.NoFileExists(t, b.file)
				return
			}
			require.Zero(t, r.code, r.err)
			assert.FileExists(t, b.file)
			assert.Contains(t, r.err, tc.warns)
			assert.Equal(t, tc.warns == "", r.err == "", r.err)
		})
	}
}
