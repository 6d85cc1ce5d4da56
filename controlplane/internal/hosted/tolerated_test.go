package hosted

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReadConfig_ToleratesAProblemAfterScalingToZero(t *testing.T) {
	for readyVersion, problems := range map[string]int{"": 1, "v1.36.3+k3s1": 0} {
		s := running(t, 1)
		s.pods = nil
		s.controlPlane.Status.Version = readyVersion
		s.spec().ServerConfig.ClusterCidr = []string{"10.0.0.0/8"} // It contains the default Service range.
		require.NoError(t, (&Reconciler{}).readConfig(t.Context(), s, map[string][]byte{"config.yaml": []byte("cluster-cidr: [10.0.0.0/8]")}))
		assert.Len(t, s.config.problems, problems)
	}
}
