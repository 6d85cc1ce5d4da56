package machines

import (
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// roleError is the API server's denial of a request for an infrastructure provider's object, with the remedy in its message.
type roleError struct{ *apierrors.StatusError }

// WithRoleAdvice names the role to add if err is RBAC's denial of a request in the API group of an infrastructure provider. It returns
// any other error unchanged, such as the denial by a quota or a webhook.
func WithRoleAdvice(err error, group string) error {
	denied, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok || !apierrors.IsForbidden(denied) || !strings.Contains(denied.ErrStatus.Message, fmt.Sprintf("in API group %q", group)) {
		return err
	}
	status := denied.ErrStatus
	status.Message += fmt.Sprintf(". Create a ClusterRole that allows get, list, watch, create, patch and delete in the API group %s, "+
		`with the label k3s.controlplane.cluster.x-k8s.io/aggregate-to-manager: "true". `+
		"See https://github.com/capk3s/capk3s/blob/main/docs/installation.md#grant-access-to-infrastructure-kinds", group)
	return roleError{&apierrors.StatusError{ErrStatus: status}}
}

// LacksRole reports whether err contains a result of [WithRoleAdvice] that names a role.
func LacksRole(err error) bool {
	_, found := errors.AsType[roleError](err)
	return found
}
