//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// roleForKubeadm is how an infrastructure provider grants Cluster API and the kubeadm provider access to its API group.
const roleForKubeadm = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: supervisor-machines
  labels:
    cluster.x-k8s.io/aggregate-to-manager: "true"
    kubeadm.controlplane.cluster.x-k8s.io/aggregate-to-manager: "true"
rules:
- apiGroups: [vmware.infrastructure.cluster.x-k8s.io]
  resources: ["*"]
  verbs: [get, list, watch, create, update, patch, delete]
`

// The test removes its roles again, because checkPermissions would report them as unused.
func TestAggregatedRole_GrantsAccessToADifferentAPIGroup(t *testing.T) {
	parallel(t, 1)
	c := &cluster{t: t, at: management}
	awaitAccess := func(want string) {
		c.eventually("access to the API group: "+want, func(ctx context.Context) error {
			out, err := management.Shell(ctx, `kubectl create --output='jsonpath={.status.allowed}' --filename=- <<EOF
apiVersion: authorization.k8s.io/v1
kind: SubjectAccessReview
spec:
  user: `+management.ControlPlane.User+`
  resourceAttributes: {verb: create, group: vmware.infrastructure.cluster.x-k8s.io, resource: vspheremachines}
EOF`)
			if err == nil && strings.TrimSpace(out) != want {
				return fmt.Errorf("allowed is %q", out)
			}
			return err
		})
	}
	awaitAccess("false")
	for _, role := range []string{roleForKubeadm, readBlocks(t, "installation.md", "Grant access to infrastructure kinds").yaml[0]} {
		require.NoError(t, management.Apply(t.Context(), []byte(role)))
		awaitAccess("true")
		_, err := management.Shell(t.Context(), "kubectl delete --filename=- <<'EOF'\n"+role+"EOF")
		require.NoError(t, err)
		awaitAccess("false")
	}
}
