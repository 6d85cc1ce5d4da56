package agent

import (
	"io"
	"net"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestBalancer_OrdersServersByHealth(t *testing.T) {
	t.Parallel()
	b := &balancer{stateFile: filepath.Join(t.TempDir(), "state"), fallback: "endpoint", open: map[string]map[net.Conn]struct{}{}}
	require.NoError(t, b.setServers("https://endpoint", []string{"b", "a"}))
	b.recordTunnel("a", false)
	assert.Equal(t, []string{"a", "b", "endpoint"}, b.candidates(), "a server that never had a tunnel keeps its place")

	b.recordTunnel("b", true)
	assert.Equal(t, []string{"b", "a", "endpoint"}, b.candidates())

	conn, peer := net.Pipe()
	t.Cleanup(func() { _ = peer.Close() })
	b.track("b", conn, true)
	b.recordTunnel("b", false)
	assert.Equal(t, []string{"a", "endpoint", "b"}, b.candidates())
	assert.ErrorIs(t, conn.SetDeadline(time.Time{}), io.ErrClosedPipe, "a lost tunnel closes the server's connections")

	b.recordDial("a", false)
	require.NoError(t, b.setServers("https://endpoint", []string{"a", "c"}))
	assert.Equal(t, []string{"c", "endpoint", "a"}, b.candidates())
}
