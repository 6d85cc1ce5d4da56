package integration

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// encrypts reports whether the running server has the setting secrets-encryption.
func (h *hostedCluster) encrypts() bool {
	return bytes.Contains(h.node.running()[0].files["/config/config.yaml"], []byte("secrets-encryption: true"))
}

func TestHosted_KeepsItsDefaultEncryption(t *testing.T) {
	t.Parallel()
	h := runningHostedCluster(t)
	assert.True(t, h.encrypts())
	assert.Equal(t, new(true), h.controlPlane().Status.SecretsEncryption)
	for _, field := range []*bool{new(true), nil} {
		assert.Empty(t, h.restartsDuring(func() {
			h.change(func(cp *controlplanev1.KThreesHostedControlPlane) { cp.Spec.ServerConfig.SecretsEncryption = field })
			h.settle("the field")
		}))
	}

	h.restoreAfterLoss(mapped(h.veleroBackup(veleroOrder), func(object *unstructured.Unstructured) *unstructured.Unstructured {
		unstructured.RemoveNestedField(object.Object, "metadata", "annotations", controlplanev1.SecretsEncryptionAnnotation)
		return h.withoutRecord(object)
	}))
	h.requireRestored()
	assert.True(t, h.encrypts(), "the servers' configuration shows the setting if the records are lost")
}

func TestHosted_EncryptsAnExternalDatastoreOnlyWithANewToken(t *testing.T) {
	t.Parallel()
	assert.True(t, runningHostedCluster(t, withDatabase(1)).encrypts())

	h := newHostedCluster(t, withDatabase(1))
	env.Create(t, envtest.Secret(h.cluster(), h.name+"-token", map[string]string{"value": "0123456789abcdef0123456789abcdef"}))
	assert.Contains(t, h.awaitReason(controlplanev1.SpecValidCondition, controlplanev1.SettingsIgnoredReason), "Secrets are not encrypted")
	h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
		cp.Spec.ServerConfig.SecretsEncryption = new(false)
	})
	h.settle("the confirmation")
	assert.False(t, h.encrypts())
}
