package manifests

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The documented policy must reject only kubeconfig Secrets, and only from tenants.
func TestDocs_PolicyRejectsKubeconfigsFromTenants(t *testing.T) {
	env.Require(t)
	ctx := context.Background()
	for _, b := range blocksOf(t, "../../docs/SECURITY.md") {
		if strings.Contains(b.text, "ValidatingAdmissionPolicy") {
			for _, obj := range decode(t, []byte(b.text)) {
				require.NoError(t, env.Client.Create(ctx, obj))
				t.Cleanup(func() { require.NoError(t, env.Client.Delete(ctx, obj)) })
			}
		}
	}
	namespace := env.Namespace(t)
	secrets := []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: []string{"create", "patch", "update"}}}
	user := func(name string) []rbacv1.Subject { return []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: name}} }
	env.Create(t,
		&rbacv1.Role{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "tenant"}, Rules: secrets},
		&rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "tenant"}, Subjects: user("tenant"),
			RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "tenant"},
		},
		&rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "provider"}, Rules: secrets},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: metav1.ObjectMeta{Name: "provider"}, Subjects: user("provider"),
			RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "provider"},
		},
	)
	create := func(user, name string) error {
		config := rest.CopyConfig(env.Config)
		config.Impersonate.UserName = user
		c, err := client.New(config, client.Options{Scheme: env.Scheme, Mapper: env.Client.RESTMapper()})
		require.NoError(t, err)
		return c.Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}, client.DryRunAll)
	}
	require.Eventually(t, func() bool {
		err := create("tenant", "c-kubeconfig")
		return apierrors.IsInvalid(err) && strings.Contains(err.Error(), "only administrators and providers")
	}, time.Minute, 100*time.Millisecond, "the policy did not take effect")
	require.NoError(t, create("tenant", "mine"))
	require.NoError(t, create("provider", "c-kubeconfig"))
}
