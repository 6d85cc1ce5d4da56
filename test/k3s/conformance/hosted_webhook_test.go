//go:build conformance

package conformance

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
)

const (
	webhookPort = 8443
	// webhookDenial is the webhook's response to every request. It proves that a server reached the webhook.
	webhookDenial = "denied on the worker"
)

// webhookIsReachable serves a webhook at an address of the worker, and checks that every server calls it through its Service.
func webhookIsReachable(t *testing.T, servers []*pod, worker *machine, name, ip string) {
	registerWebhook(t, servers[0].kube(t), name, ip, serveWebhook(t, worker, name, ip))
	for _, server := range servers {
		configMaps := server.kube(t).CoreV1().ConfigMaps("default")
		call := func() error {
			_, err := configMaps.Create(t.Context(), &corev1.ConfigMap{
				ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"webhook": name}},
			}, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
			if want := fmt.Sprintf("admission webhook %q denied the request: %s", name+".example.com", webhookDenial); err == nil || err.Error() != want {
				return fmt.Errorf("%s did not reach the webhook: %v", server.name, err)
			}
			return nil
		}
		eventually(t, call)
		for range 10 {
			assert.NoError(t, call())
		}
	}
}

// serveWebhook serves the Service's name at the address until the test ends, and returns its certificate in PEM.
func serveWebhook(t *testing.T, m *machine, service, ip string) []byte {
	t.Helper()
	key := newKey(t)
	template := &x509.Certificate{SerialNumber: big.NewInt(1), DNSNames: []string{service + ".default.svc"}, NotAfter: time.Now().Add(time.Hour)}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	listener, err := openOn(m, func() (net.Listener, error) { return net.Listen("tcp", fmt.Sprintf("%s:%d", ip, webhookPort)) })
	require.NoError(t, err)
	server := &httptest.Server{
		Listener: listener,
		TLS:      &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{cert}, PrivateKey: key}}},
		Config:   &http.Server{Handler: http.HandlerFunc(deny)},
	}
	server.StartTLS()
	t.Cleanup(server.Close)
	return encodePEM("CERTIFICATE", cert)
}

func deny(w http.ResponseWriter, r *http.Request) {
	var review admissionv1.AdmissionReview
	if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Result: &metav1.Status{Message: webhookDenial}}
	w.Header().Set("Content-Type", "application/json")
	// Each call then needs a new connection through the tunnel.
	w.Header().Set("Connection", "close")
	_ = json.NewEncoder(w).Encode(review)
}

// registerWebhook creates a Service for the address, and sends new ConfigMaps with the label webhook=name to it.
func registerWebhook(t *testing.T, kube kubernetes.Interface, name, ip string, caBundle []byte) {
	t.Helper()
	_, err := kube.CoreV1().Services("default").Create(t.Context(), &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec:       corev1.ServiceSpec{Ports: []corev1.ServicePort{{Name: "https", Port: 443}}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = kube.DiscoveryV1().EndpointSlices("default").Create(t.Context(), &discoveryv1.EndpointSlice{
		ObjectMeta:  metav1.ObjectMeta{Name: name, Labels: map[string]string{discoveryv1.LabelServiceName: name}},
		AddressType: discoveryv1.AddressTypeIPv4,
		Endpoints:   []discoveryv1.Endpoint{{Addresses: []string{ip}}},
		Ports:       []discoveryv1.EndpointPort{{Name: new("https"), Port: new(int32(webhookPort))}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = kube.AdmissionregistrationV1().ValidatingWebhookConfigurations().Create(t.Context(), &registrationv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Webhooks: []registrationv1.ValidatingWebhook{{
			Name: name + ".example.com",
			ClientConfig: registrationv1.WebhookClientConfig{
				Service: &registrationv1.ServiceReference{Namespace: "default", Name: name}, CABundle: caBundle,
			},
			Rules: []registrationv1.RuleWithOperations{{
				Operations: []registrationv1.OperationType{registrationv1.Create},
				Rule:       registrationv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"configmaps"}},
			}},
			ObjectSelector:          &metav1.LabelSelector{MatchLabels: map[string]string{"webhook": name}},
			SideEffects:             new(registrationv1.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
		}},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
}
