package access_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

func TestHostObject_DropsTheNodeIPOfAPreviousAddress(t *testing.T) {
	t.Parallel()
	b := uptest.FlavorBlueprint(t, nil)
	existing := &infrav1.KThreesSSHHost{Spec: infrav1.KThreesSSHHostSpec{Address: "10.0.0.1:22", NodeIPs: []string{"10.0.0.1"}, FlannelIface: "eth1"}}
	for address, want := range map[string][]string{"10.0.0.1:22": {"10.0.0.1"}, "10.0.0.2:22": nil} {
		object, err := (&access.Host{Name: "pi1", Server: true, Spec: infrav1.KThreesSSHHostSpec{Address: address}}).ObjectIn(b, existing)
		require.NoError(t, err)
		assert.Equal(t, want, object.Spec.NodeIPs)
	}
}
