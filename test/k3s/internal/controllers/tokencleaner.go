package controllers

import (
	"context"
	"time"

	"github.com/sirupsen/logrus"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
)

const tokenInterval = 5 * time.Second

// cleanTokens deletes expired bootstrap tokens until the context ends. It stands in for the token cleaner, which K3s enables in
// kube-controller-manager.
func (c *Controllers) cleanTokens(ctx context.Context) {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if err := c.deleteExpiredTokens(ctx); err != nil && ctx.Err() == nil {
			logrus.Errorf("Failed to delete expired bootstrap tokens: %v", err)
		}
	}, tokenInterval)
}

func (c *Controllers) deleteExpiredTokens(ctx context.Context) error {
	client := c.kube.CoreV1().Secrets(metav1.NamespaceSystem)
	secrets, err := client.List(ctx, metav1.ListOptions{FieldSelector: "type=" + string(corev1.SecretTypeBootstrapToken), ResourceVersion: "0"})
	if err != nil {
		return err
	}
	for _, secret := range secrets.Items {
		if !hasExpired(string(secret.Data["expiration"])) {
			continue
		}
		// As in Kubernetes, only the UID is a precondition, so a token that was extended just now can still be deleted.
		err := client.Delete(ctx, secret.Name, *metav1.NewPreconditionDeleteOptions(string(secret.UID)))
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
			return err
		}
	}
	return nil
}

// hasExpired follows Kubernetes: a token without an expiration never expires, and one with a malformed expiration has expired.
func hasExpired(expiration string) bool {
	expires, err := time.Parse(time.RFC3339, expiration)
	return expiration != "" && (err != nil || !time.Now().Before(expires))
}
