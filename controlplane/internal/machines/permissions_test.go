package machines

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestWithRoleAdvice_AdvisesARoleOnlyIfItHelps(t *testing.T) {
	resource := schema.GroupResource{Group: "vmware.infrastructure.cluster.x-k8s.io", Resource: "vspheremachines"}
	for cause, want := range map[string]bool{
		`User "a" cannot create resource "vspheremachines" in API group "vmware.infrastructure.cluster.x-k8s.io"`: true,
		`User "a" cannot get resource "customresourcedefinitions" in API group "apiextensions.k8s.io"`:            false,
		"exceeded quota: machines": false,
	} {
		err := WithRoleAdvice(apierrors.NewForbidden(resource, "m", errors.New(cause)), resource.Group)
		assert.Equal(t, want, LacksRole(err), cause)
		assert.True(t, apierrors.IsForbidden(err), cause)
		assert.ErrorContains(t, err, cause)
	}
}
