package plugin_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestStatus_WarnsOfUnencryptedSecretsInAClusterThatManagesItself(t *testing.T) {
	t.Parallel()
	const link = "https://github.com/capk3s/capk3s/blob/main/docs/SECURITY.md#encrypt-the-secrets-of-an-existing-cluster"
	for name, c := range map[string]struct {
		uid                       types.UID
		encrypted, limited, warns bool
	}{
		"unencrypted":                {uid: managementUID(t), warns: true},
		"encrypted":                  {uid: managementUID(t), encrypted: true},
		"managed from elsewhere":     {uid: "different"},
		"no recorded UID":            {},
		"no access to the Namespace": {uid: managementUID(t), limited: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			if c.encrypted {
				metav1.SetMetaDataAnnotation(&f.controlPlane.ObjectMeta, controlplanev1.SecretsEncryptionAnnotation, `{"enabled":true}`)
				require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
			}
			recordClusterUID(t, f.controlPlane, c.uid)
			if c.limited {
				f = f.limited(t, rbacv1.PolicyRule{
					APIGroups: []string{clusterv1.GroupVersion.Group, controlplanev1.GroupVersion.Group}, Resources: []string{"*"}, Verbs: []string{"get", "list"},
				})
			}
			text := f.run(t, "status", "c")
			require.Zero(t, text.code, text.err)
			result, r := runJSON[map[string]json.RawMessage](t, f, "status", "c")
			require.Zero(t, r.code, r.err)
			assert.Empty(t, text.err+r.err)
			if !c.warns {
				assert.NotContains(t, text.out, "Warning")
				assert.NotContains(t, result, "warnings")
				return
			}
			assert.Regexp(t, `(?m)^Warning: .*snapshots are as secret as its keys.*`+link+`$`, text.out)
			assert.Contains(t, string(result["warnings"]), link)
		})
	}
}
