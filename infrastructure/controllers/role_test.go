package controllers

import (
	"os"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"
)

// grantRole binds the generated role to a new user, and returns that user's name once the binding is effective.
func (f *fixture) grantRole() string {
	content, err := os.ReadFile("../../config/rbac/infrastructure/role.yaml")
	require.NoError(f.t, err)
	role := &rbacv1.ClusterRole{}
	require.NoError(f.t, yaml.UnmarshalStrict(content, role))
	role.ObjectMeta = metav1.ObjectMeta{GenerateName: "infrastructure-provider-"}
	env.Create(f.t, role)
	env.Create(f.t, &rbacv1.ClusterRoleBinding{
		Name:     role.Name,
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: role.Name}},
	})
	require.Eventually(f.t, func() bool {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User: role.Name, ResourceAttributes: &authorizationv1.ResourceAttributes{Resource: "secrets", Verb: "list"},
		}}
		return env.Client.Create(f.t.Context(), review) == nil && review.Status.Allowed
	}, time.Minute, 10*time.Millisecond)
	return role.Name
}
