package preflight

import (
	"context"
	"net"
	"net/netip"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
)

func TestProbeFromHere_RecognizesAClosedPortOnWindowsToo(t *testing.T) {
	t.Parallel()
	for errno, want := range map[syscall.Errno]hostops.PortState{
		syscall.ECONNREFUSED: hostops.PortClosed, 10061: hostops.PortClosed, syscall.EHOSTUNREACH: hostops.PortRejected,
	} {
		s := NetworkChecks{Access: &access.Client{Dial: func(context.Context, string, string) (net.Conn, error) { return nil, &net.OpError{Err: errno} }}}
		state, err := s.probeFromHere(t.Context(), &access.Host{}, netip.MustParseAddrPort("192.0.2.11:6443"))
		require.NoError(t, err)
		assert.Equal(t, want, state)
	}
}

func TestPortPlan_IsLinearInTheWorkers(t *testing.T) {
	t.Parallel()
	count := func(workers int) int {
		var nodes []*node
		for i, address := 0, netip.MustParseAddr("10.0.0.1"); i < 3+workers; i, address = i+1, address.Next() {
			h := &access.Host{Server: i < 3, Spec: infrav1.KThreesSSHHostSpec{Address: address.String() + ":22"}}
			nodes = append(nodes, &node{Host: h, isNew: true, address: address})
		}
		probes, distinct := portPlan{apiPort: 6443, hasEtcd: true}.probes(nodes), sets.New[probe]()
		for _, p := range probes {
			distinct.Insert(*p)
		}
		assert.Len(t, probes, len(distinct))
		return len(probes)
	}
	assert.Equal(t, 3*4*200, count(200)-count(0))
}
