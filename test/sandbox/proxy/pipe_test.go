package proxy

import (
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestPipe_EndsAfterTheIdleTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client, front := net.Pipe()
		back, server := net.Pipe()
		defer client.Close()
		defer server.Close()
		go func() { _, _ = io.Copy(io.Discard, server) }()
		time.AfterFunc(30*time.Second, func() { _, _ = client.Write([]byte("x")) })

		start := time.Now()
		pipe(front, back, idleTimeout)
		require.Equal(t, 30*time.Second+idleTimeout, time.Since(start))
	})
}
