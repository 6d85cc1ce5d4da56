package joinsecret

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestRead_AcceptsOnlyTheMachinesOwnSecret(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*corev1.Secret)
		// before and after are the errors before and after the Machine has its bootstrap data.
		before, after error
	}{
		"unchanged":         {func(*corev1.Secret) {}, nil, nil},
		"no owner":          {func(s *corev1.Secret) { s.OwnerReferences = nil }, nil, nil},
		"no cluster label":  {func(s *corev1.Secret) { delete(s.Labels, clusterv1.ClusterNameLabel) }, nil, nil},
		"stale owner UID":   {func(s *corev1.Secret) { s.OwnerReferences[0].UID = "old" }, errUsed, nil},
		"used":              {func(s *corev1.Secret) { s.Annotations = map[string]string{bootstrapv1.JoinStateAnnotation: "{}"} }, errUsed, nil},
		"unmarked":          {func(s *corev1.Secret) { delete(s.Labels, bootstrapv1.JoinSecretLabel) }, errForeign, errForeign},
		"different cluster": {func(s *corev1.Secret) { s.Labels[clusterv1.ClusterNameLabel] = "d" }, errForeign, errForeign},
		"different owner":   {func(s *corev1.Secret) { s.OwnerReferences[0].Name = "x" }, errForeign, errForeign},
		"malformed token":   {func(s *corev1.Secret) { s.Data[Key] = []byte("a.b") }, errForeign, errForeign},
	} {
		t.Run(name, func(t *testing.T) {
			machine := &clusterv1.Machine{Name: "w", UID: "new", Spec: clusterv1.MachineSpec{ClusterName: "c"}}
			secret, err := Generate(machine)
			require.NoError(t, err)
			generated := secret.DeepCopy()
			tc.change(secret)
			_, err = Read(secret, machine)
			assert.Equal(t, tc.before, err)

			machine.Spec.Bootstrap.DataSecretName = new("w")
			token, err := Read(secret, machine)
			require.Equal(t, tc.after, err)
			if err == nil {
				assert.Equal(t, string(secret.Data[Key]), token.Value())
				Adopt(secret, machine)
				assert.Equal(t, generated.OwnerReferences, secret.OwnerReferences)
				assert.Equal(t, generated.Labels, secret.Labels)
			}
		})
	}
}

func TestToken_FormatsWithoutItsSecret(t *testing.T) {
	assert.Equal(t, "abcdef.[redacted] abcdef.[redacted]", fmt.Sprintf("%v %#[1]v", Token{ID: "abcdef", Secret: "0123456789abcdef"}))
}
