//go:build e2e

package e2e

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The Service range in the tests' Clusters, and the address of the Service kubernetes in it and in K3s' default range.
const (
	serviceRange       = "10.96.0.0/12"
	inheritedServiceIP = "10.96.0.1"
	defaultServiceIP   = "10.43.0.1"
)

// requireServiceIP checks the Service range that the workload cluster uses. All servers have the same, or they could not join.
func (c *cluster) requireServiceIP(want string) {
	c.t.Helper()
	c.eventually("the Service kubernetes at "+want, func(ctx context.Context) error {
		service := &corev1.Service{}
		if err := c.workload.Client.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceDefault, Name: "kubernetes"}, service); err != nil {
			return err
		}
		if service.Spec.ClusterIP != want {
			return fmt.Errorf("it has the address %s", service.Spec.ClusterIP)
		}
		return nil
	})
}
