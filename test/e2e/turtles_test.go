//go:build e2e

package e2e

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/environment"
)

func TestTurtles_ProvidersWorkInOtherNamespacesWithoutCertManager(t *testing.T) {
	parallel(t, 2)
	at := startManagement(t, 22, "turtles", withInPlaceGates, func(o *environment.ManagementOptions) { o.Turtles = true })
	c := &cluster{t: t, at: at, namespace: "default", name: "k3s-in-place-updates"}

	// Storing an older version needs the conversion webhook.
	c.eventually("both conversion webhooks", func(ctx context.Context) error {
		return at.Apply(ctx, []byte(`
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfigTemplate
metadata: {name: old, namespace: default}
spec: {template: {}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlaneTemplate
metadata: {name: old, namespace: default}
spec: {template: {spec: {machineTemplate: {infrastructureRef: {kind: SandboxMachineTemplate, name: old}}}}}
`))
	})
	c.eventually("the role for hosted control planes", func(ctx context.Context) error {
		_, err := at.Kubectl(ctx, "auth", "can-i", "list", "statefulsets", "--as="+at.ControlPlane.User)
		return err
	})

	c.createExtensionConfig()
	_, err := at.Shell(t.Context(), readSection(t, "installation.md", "Install with Rancher Turtles").sh[0])
	require.NoError(t, err)
	c.awaitHooksDiscovered()
}
