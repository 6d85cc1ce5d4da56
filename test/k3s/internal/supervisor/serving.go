package supervisor

import (
	"context"
	"crypto/tls"
	"time"

	"github.com/sirupsen/logrus"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"

	"github.com/capk3s/capk3s/test/k3s/internal/pki"
)

// servingName is the name of the listener's certificate, on disk and as a Secret in kube-system.
const servingName = "k3s-serving"

// loadCertificate makes the listener use the certificate that is on disk.
func (s *Supervisor) loadCertificate() error {
	cert, err := tls.LoadX509KeyPair(s.files.Leaf(servingName))
	if err != nil {
		return err
	}
	s.certificate.Store(&cert)
	return nil
}

// shareCertificate merges the listener's certificate with the Secret, and retries until the context ends. K3s also watches
// the Secret; the emulator merges only at startup.
func (s *Supervisor) shareCertificate(ctx context.Context, kube kubernetes.Interface) {
	_ = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		err := s.mergeCertificate(ctx, kube)
		if err != nil {
			logrus.Errorf("Failed to update Secret %s/%s: %v", metav1.NamespaceSystem, servingName, err)
		}
		return err == nil, nil
	})
}

func (s *Supervisor) mergeCertificate(ctx context.Context, kube kubernetes.Interface) error {
	secrets := kube.CoreV1().Secrets(metav1.NamespaceSystem)
	secret, err := secrets.Get(ctx, servingName, metav1.GetOptions{})
	missing := apierrors.IsNotFound(err)
	if missing {
		secret = &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: servingName}, Type: corev1.SecretTypeTLS}
	} else if err != nil {
		return err
	}
	cert, key, err := pki.MergeListener(s.files, secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey])
	if err != nil {
		return err
	}
	if err := s.loadCertificate(); err != nil {
		return err
	}
	secret.Data = map[string][]byte{corev1.TLSCertKey: cert, corev1.TLSPrivateKeyKey: key}
	if missing {
		_, err = secrets.Create(ctx, secret, metav1.CreateOptions{})
	} else {
		_, err = secrets.Update(ctx, secret, metav1.UpdateOptions{})
	}
	return err
}
