package legacy

import bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"

// orderAnnotation is the key that v0.1.0 used for [bootstrapv1.BootstrapRoleAnnotation].
const orderAnnotation = "bootstrap.cluster.x-k8s.io/k3s-order"

var roleOfOrder = map[string]string{
	"init":      bootstrapv1.RoleInit,
	"init-anew": bootstrapv1.RoleReinit,
	"join":      bootstrapv1.RoleJoin,
}

// BootstrapRole returns a KThreesConfig's role from [bootstrapv1.BootstrapRoleAnnotation]. If that annotation is missing, it
// translates the equivalent annotation of operator v0.1.0. The result is empty if no role was assigned.
func BootstrapRole(config *bootstrapv1.KThreesConfig) string {
	if role := config.Annotations[bootstrapv1.BootstrapRoleAnnotation]; role != "" {
		return role
	}
	return roleOfOrder[config.Annotations[orderAnnotation]]
}
