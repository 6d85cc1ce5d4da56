package node

import (
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

func TestFlags_DescribeTheNodeToTheRealKubelet(t *testing.T) {
	cfg := &config.Config{
		NodeName:    "one",
		NodeIPs:     []net.IP{net.ParseIP("10.0.0.1"), net.ParseIP("fd00::1")},
		NodeLabels:  []string{"pool=a"},
		NodeTaints:  []string{"a=b:NoSchedule", "c:NoExecute"},
		KubeletArgs: []string{"provider-id=test://one"},
	}
	for disableCCM, want := range map[bool][]string{
		false: {"--hostname-override=one", "--node-ip=10.0.0.1,fd00::1", "--node-labels=pool=a", "--cloud-provider=external"},
		true:  {"--hostname-override=one", "--node-ip=10.0.0.1", "--node-labels=pool=a"},
	} {
		spec, err := NewSpec(cfg, disableCCM)
		require.NoError(t, err)
		assert.Equal(t, append(want, "--register-with-taints=a=b:NoSchedule,c:NoExecute", "--provider-id=test://one"), spec.flags())
	}
}
