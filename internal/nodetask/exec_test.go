package nodetask

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"k8s.io/client-go/rest"
)

// execAt runs a command through an API server with the given handler. The end-to-end tests use a real one.
func execAt(ctx context.Context, t *testing.T, handler http.HandlerFunc) error {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	pod := newPod(&corev1.Node{Name: host.Node}, host.Image)
	return podShell(&rest.Config{Host: server.URL, BearerToken: "token"}, pod)(ctx, []string{"true"}, strings.NewReader(""), io.Discard, io.Discard)
}

func TestPodShell_ReturnsIfTheAPIServerHangs(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	err := execAt(ctx, t, func(_ http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "/api/v1/namespaces/kube-system/pods/capk3s-task-server/exec", r.URL.Path)
		assert.Equal(t, []string{"true"}, r.URL.Query()["command"])
		assert.Equal(t, "Bearer token", r.Header.Get("Authorization"))
		cancel()
		<-r.Context().Done()
	})
	assert.ErrorIs(t, err, context.Canceled)
}

func TestPodShell_ReportsWhyExecWasRefused(t *testing.T) {
	t.Parallel()
	err := execAt(t.Context(), t, func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"kind":"Status","message":"error dialing backend"}`, http.StatusBadGateway)
	})
	assert.EqualError(t, err, "the API server refused exec (502 Bad Gateway: error dialing backend)")
}

func TestPodShell_EndsAnEndlessResponse(t *testing.T) {
	t.Parallel()
	filler := bytes.Repeat([]byte{'x'}, 32<<10)
	stream := func(number byte) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			conn, err := (&websocket.Upgrader{}).Upgrade(w, r, nil)
			for err == nil {
				err = conn.WriteMessage(websocket.BinaryMessage, append([]byte{number}, filler...))
			}
		}
	}
	for name, handler := range map[string]http.HandlerFunc{
		"output":       stream(remotecommand.StreamStdOut),
		"error stream": stream(remotecommand.StreamErr),
		"header": func(w http.ResponseWriter, _ *http.Request) {
			conn, _, err := http.NewResponseController(w).Hijack()
			for next := []byte("HTTP/1.1 101 Switching Protocols\r\nA: "); err == nil; next = filler {
				_, err = conn.Write(next)
			}
		},
	} {
		require.ErrorContains(t, execAt(t.Context(), t, handler), "EOF", name)
	}
}
