package setup

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/conversion"
	"github.com/capk3s/capk3s/internal/webhooklimit"
)

// certificatePoll is the interval between checks for a missing webhook certificate.
const certificatePoll = time.Second

// webhookServer is a webhook server that waits for its TLS certificate instead of failing at startup. The controllers keep
// running in the meantime, so the manager still works with the v0.1.0 Deployment manifest, which does not mount a certificate.
type webhookServer struct {
	webhook.Server

	options *options

	// crds is the client used to read CustomResourceDefinitions. It must be set before the manager starts.
	crds client.Reader

	certificateFound atomic.Bool
	limits           webhooklimit.Limits
}

func newWebhookServer(o *options, tlsOptions []func(*tls.Config)) *webhookServer {
	server := webhook.NewServer(webhook.Options{Host: o.webhookHost, Port: o.webhookPort, CertDir: o.webhookCertDir, TLSOpts: tlsOptions})
	return &webhookServer{options: o, Server: server}
}

// Register serves a handler within limits that all handlers share.
func (s *webhookServer) Register(path string, handler http.Handler) {
	if path != conversion.Path {
		handler = webhooklimit.OneObject(handler)
	}
	s.Server.Register(path, s.limits.Handler(handler))
}

// Start waits for the certificate, then serves until the context ends. An invalid certificate is an error.
func (s *webhookServer) Start(ctx context.Context) error {
	if !s.hasCertificate() {
		klog.Warningf("Waiting for the webhook's certificate in %s. Until it exists, objects cannot be converted between %s "+
			"and older API versions. Install this release's manifests, which provide the certificate. "+
			"If the CRDs have no older API version, you can disable the webhook with --webhook-port=0 instead",
			s.options.webhookCertDir, bootstrapv1.GroupVersion.Version)
		exists := func(context.Context) (bool, error) { return s.hasCertificate(), nil }
		if wait.PollUntilContextCancel(ctx, certificatePoll, false, exists) != nil {
			return nil //nolint:nilerr // The manager is stopping.
		}
	}
	s.certificateFound.Store(true)
	return s.Server.Start(ctx)
}

// hasCertificate returns false if tls.crt or tls.key is missing or empty. The webhook server reports all other problems with the files.
func (s *webhookServer) hasCertificate() bool {
	for _, name := range []string{corev1.TLSCertKey, corev1.TLSPrivateKeyKey} {
		info, err := os.Stat(filepath.Join(s.options.webhookCertDir, name))
		if errors.Is(err, fs.ErrNotExist) || err == nil && info.Size() == 0 {
			return false
		}
	}
	return true
}

// StartedChecker returns the webhook's readiness check, which passes once the webhook is serving. It also passes if the webhook
// is not needed: no certificate is expected, and no objects are stored in an older API version.
func (s *webhookServer) StartedChecker() healthz.Checker {
	serves := s.Server.StartedChecker()
	return func(request *http.Request) error {
		if s.certificateFound.Load() {
			return serves(request)
		}
		// Keep the Pod unready until the certificate appears, if a --webhook-* flag was set or the certificate directory exists.
		// The directory exists only if the Deployment mounts a volume for the certificate.
		if _, err := os.Stat(s.options.webhookCertDir); err == nil || s.options.webhookRequested {
			return fmt.Errorf("waiting for the webhook's certificate in %s", s.options.webhookCertDir)
		}
		return s.checkStoredVersions(request.Context())
	}
}

// checkStoredVersions returns an error if a CRD has objects stored in an older API version. The controllers cannot read those
// objects until the conversion webhook is running.
func (s *webhookServer) checkStoredVersions(ctx context.Context) error {
	var names []string
	if s.options.runs(bootstrapControllers) {
		names = append(names, "kthreesconfigs."+bootstrapv1.GroupVersion.Group, "kthreesconfigtemplates."+bootstrapv1.GroupVersion.Group)
	}
	if s.options.runs(controlPlaneControllers) {
		names = append(names, "kthreescontrolplanes."+controlplanev1.GroupVersion.Group, "kthreescontrolplanetemplates."+controlplanev1.GroupVersion.Group)
	}
	for _, name := range names {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := s.crds.Get(ctx, client.ObjectKey{Name: name}, crd); err != nil {
			return fmt.Errorf("reading CustomResourceDefinition %s: %w", name, err)
		}
		older := slices.ContainsFunc(crd.Status.StoredVersions, func(version string) bool { return version != bootstrapv1.GroupVersion.Version })
		if older && crd.Spec.Conversion != nil && crd.Spec.Conversion.Strategy == apiextensionsv1.WebhookConverter {
			return fmt.Errorf("waiting for the webhook's certificate in %s, because %s has objects in an older API version", s.options.webhookCertDir, name)
		}
	}
	return nil
}
