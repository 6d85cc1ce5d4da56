package plugin_test

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionapi "k8s.io/api/admission/v1"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestUpgrade_SurvivesAnOutage(t *testing.T) {
	f := newFleet(t, "c1")
	webhook := f.createWebhook(t, admissionv1.WebhookClientConfig{URL: new("https://127.0.0.1:1/")})
	upgradeAll := []string{"upgrade", "-l", "fleet=a", "--version", newer}
	require.Eventually(t, func() bool {
		r := f.run(t, append(upgradeAll, "--dry-run")...)
		return r.code == 2 && strings.Contains(r.out, "failed calling webhook")
	}, time.Minute, 100*time.Millisecond)

	r := f.runWatched(t, "failed calling webhook", func(context.CancelFunc) {
		assert.NoError(t, env.Client.Delete(context.Background(), webhook))
		f.startControllers(t)
	}, upgradeAll...)
	assert.Zero(t, r.code, r.err+r.out)
}

// Some policy engines deny without a status code, which the API server reports as BadRequest.
func TestUpgrade_DoesNotRetryAWebhookDenial(t *testing.T) {
	f := newFleet(t, "c1")
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		review := &admissionapi.AdmissionReview{}
		assert.NoError(t, json.NewDecoder(r.Body).Decode(review))
		review.Response = &admissionapi.AdmissionResponse{UID: review.Request.UID, Result: &metav1.Status{Message: "not on Fridays"}}
		assert.NoError(t, json.NewEncoder(w).Encode(review))
	}))
	t.Cleanup(server.Close)
	f.createWebhook(t, admissionv1.WebhookClientConfig{
		URL: new(server.URL), CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
	})
	require.Eventually(t, func() bool {
		result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", newer, "--dry-run")
		return r.code == 1 && result.states()["c1"] == "Refused" && strings.Contains(result.message("c1"), "not on Fridays")
	}, time.Minute, 100*time.Millisecond)
}

// createWebhook registers an admission webhook for control plane changes in the fleet's namespace.
func (f *fleet) createWebhook(t *testing.T, at admissionv1.WebhookClientConfig) *admissionv1.ValidatingWebhookConfiguration {
	t.Helper()
	webhook := &admissionv1.ValidatingWebhookConfiguration{Name: f.cluster.Namespace, Webhooks: []admissionv1.ValidatingWebhook{{
		Name: "control-planes.example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionv1.SideEffectClassNone),
		ClientConfig:      at,
		NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: f.cluster.Namespace}},
		Rules: []admissionv1.RuleWithOperations{{
			Operations: []admissionv1.OperationType{admissionv1.Update},
			APIGroups:  []string{controlplanev1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"kthreescontrolplanes"},
		}},
	}}}
	env.Create(t, webhook)
	t.Cleanup(func() { _ = env.Client.Delete(context.Background(), webhook) })
	return webhook
}
