package status

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// secretStatus describes one of a cluster's Secrets. It contains none of the Secret's data.
type secretStatus struct {
	Secret string `json:"secret"`
	Exists bool   `json:"exists"`

	// Unknown is true if the user lacks permission to read the Secret.
	Unknown bool `json:"unknown,omitempty"`

	// Controller is the Secret's controller as KIND/NAME, or empty if the Secret has no controller.
	Controller string `json:"controller,omitempty"`

	// Controlled reports whether the Secret's controller reference has the UID of the current control plane.
	Controlled bool `json:"controlledByControlPlane"`

	// Expires is the earliest expiry time of the certificates in the Secret, or nil if the Secret has no certificate.
	Expires *time.Time `json:"expires,omitempty"`
}

// readSecrets returns the status of the cluster's token, certificate and kubeconfig Secrets, and of the Secrets of hosted servers.
// The result includes missing Secrets.
func readSecrets(ctx context.Context, s *target.Scope) ([]secretStatus, error) {
	var all []secretStatus
	secretNames := slices.Concat([]string{token.SecretName(s.Cluster.Name)}, certs.SecretNames(s.Cluster.Name), s.ControlPlane.ExtraSecrets(s.Cluster.Name))
	for _, name := range secretNames {
		secret := &corev1.Secret{}
		err := s.Client.Get(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: name}, secret)
		switch {
		case apierrors.IsNotFound(err):
			all = append(all, secretStatus{Secret: name})
			continue
		case apierrors.IsForbidden(err):
			all = append(all, secretStatus{Secret: name, Unknown: true})
			continue
		case err != nil:
			return nil, fmt.Errorf("reading Secret %s/%s: %w", s.Cluster.Namespace, name, err)
		}
		k := secretStatus{Secret: name, Exists: true, Controlled: metav1.IsControlledBy(secret, s.Fields().Object)}
		if controller := metav1.GetControllerOf(secret); controller != nil {
			k.Controller = controller.Kind + "/" + controller.Name
		}
		expiry := certs.BundleExpiry(secret.Data[corev1.TLSCertKey])
		if name == certs.KubeconfigSecretName(s.Cluster.Name) {
			expiry = certs.KubeconfigSecretExpiry(secret)
		}
		if !expiry.IsZero() {
			expiry = expiry.UTC()
			k.Expires = &expiry
		}
		all = append(all, k)
	}
	return all, nil
}
