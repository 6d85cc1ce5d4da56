package validate

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
)

// checkHost checks that a KThreesSSHHost's Secret has a usable key, and can vouch for the host.
func (o *object) checkHost(ctx context.Context) error {
	host := &infrav1.KThreesSSHHost{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.content.Object, host); err != nil {
		return err
	}
	secret := &corev1.Secret{}
	if err := (&secretReader{object: o}).Get(ctx, client.ObjectKey{Name: host.Spec.SecretName}, secret); err != nil {
		return client.IgnoreNotFound(err)
	}
	if _, problem := sshclient.NewTarget(&host.Spec, secret); problem != nil {
		o.report(invalid, "spec", problem.Message)
	}
	return nil
}
