package credentials

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

func TestReconcile_CreatesSecretsControlledByAnOwnerOfAnyKind(t *testing.T) {
	f := newFixture(t)
	result := f.reconcile(t)
	require.NotNil(t, result.Token)
	require.NotNil(t, result.Certificates)
	assert.True(t, result.KubeconfigExpiry.After(f.Now))
	report := Report{Result: result, Cluster: f.Cluster, Record: f.Record, Now: f.Now}
	for _, condition := range []metav1.Condition{report.TokenCondition(), report.CertificatesCondition(), report.IsolationCondition()} {
		assert.Equal(t, metav1.ConditionTrue, condition.Status, "%s: %s", condition.Type, condition.Message)
	}

	secrets := &corev1.SecretList{}
	require.NoError(t, f.Client.List(t.Context(), secrets))
	var names []string
	for _, secret := range secrets.Items {
		names = append(names, secret.Name)
		wantOwners := []metav1.OwnerReference{*metav1.NewControllerRef(f.Owner.Object, ownerKind), clustersecret.ClusterReference(f.Cluster)}
		assert.Equal(t, wantOwners, secret.OwnerReferences, secret.Name)
	}
	want := []string{"c1-token", "c1-kubeconfig"}
	for _, purpose := range []certs.Purpose{certs.Root, certs.ServerCA, certs.ClientCA, certs.EtcdCA, certs.EtcdPeerCA, certs.ServiceAccount} {
		want = append(want, purpose.SecretName("c1"))
	}
	assert.Subset(t, names, want)
}

func TestReconcile_WritesNothingOnTheSecondCall(t *testing.T) {
	f := newFixture(t)
	first := f.reconcile(t)
	require.NotEmpty(t, f.writes)

	f.writes = nil
	second := f.reconcile(t)
	assert.Empty(t, f.writes)
	require.Empty(t, second.Refusals())
	assert.True(t, *first.Token == *second.Token)
	assert.Equal(t, first.Certificates.Fingerprints(), second.Certificates.Fingerprints())
}

func TestReconcile_ReportsALostTokenAndGeneratesNoNewOne(t *testing.T) {
	f := newFixture(t)
	serverCA, _ := f.initialize(t, initialization.Served).Certificates.Pair(certs.ServerCA)
	f.serve(t, serverCA.Cert, serverCA.Key, http.NotFound)
	f.deleteSecret(t, "c1-token")
	f.deleteSecret(t, "c1-snapshot-tokens")

	f.writes = nil
	result := f.reconcile(t)
	assert.True(t, result.Token == nil)
	assert.Empty(t, f.writes)
	assert.Len(t, result.Refusals(), 1)
	report := Report{Result: result, Cluster: f.Cluster, Record: f.Record, Now: f.Now}
	condition := report.TokenCondition()
	assert.Equal(t, metav1.ConditionFalse, condition.Status)
	assert.Equal(t, controlplanev1.TokenLostReason, condition.Reason)
	assert.Contains(t, condition.Message, "c1-token")
	assert.Equal(t, metav1.ConditionTrue, report.CertificatesCondition().Status)
}
