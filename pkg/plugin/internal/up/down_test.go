package up

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"
)

func TestDown_ErasesOnlyTheClustersHostsAfterConfirmation(t *testing.T) {
	t.Parallel()
	s := newSite(t, 4)
	unused := s.hostFiles()
	s.up("-f ./lab.yaml --servers pi1,pi2,pi3 --workers pi4")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.join(3, s.secret("lab-etcd")[corev1.TLSCertKey])
	route, _ := s.routes.LoadAndDelete("192.0.2.14:22")

	before := s.hostFiles()
	output, err := s.down("n\n")
	require.ErrorContains(t, err, "did not confirm")
	assert.Equal(t, before, s.hostFiles())
	for _, line := range []string{"pi1 (192.0.2.11:22): is ERASED", "pi2 (192.0.2.12:22): is ERASED", "pi3 (192.0.2.13:22): keeps the data", "pi4 (192.0.2.14:22): is skipped"} {
		assert.Contains(t, output, line)
	}

	output, err = s.down("y\n")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	s.routes.Store("192.0.2.14:22", route)
	output, err = s.down("y\n")
	require.NoError(t, err, output)
	unused[2] = before[2]
	unused[2][authorizedKeys] = s.userKey.Line
	assert.Equal(t, unused, s.hostFiles())
}
