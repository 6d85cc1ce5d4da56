package connections

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/snapshot"
)

const (
	podList = `{"apiVersion":"v1","kind":"PodList","metadata":{"resourceVersion":"1"},"items":[{"metadata":{"name":"a"}}]}`

	// slowQuantity takes minutes to parse.
	slowQuantity = `"1e-999999999"`
	slowNode     = `{"apiVersion":"v1","kind":"Node","metadata":{"name":"a"},"status":{"capacity":{"cpu":` + slowQuantity + `}}}`
	slowPod      = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":{"overhead":{"cpu":` + slowQuantity + `}}}`
)

func nodeList(items ...string) string {
	return `{"apiVersion":"v1","kind":"NodeList","metadata":{"resourceVersion":"1"},"items":[` + strings.Join(items, ",") + `]}`
}

// openTo returns a connection to a server that passes the first probe, and otherwise uses the handler.
func openTo(t testing.TB, handler http.HandlerFunc) *connection {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if w.Header().Set("Content-Type", "application/json"); r.URL.Path != "/" {
			handler(w, r)
		}
	}))
	t.Cleanup(server.Close)
	c := &connector{lifetime: t.Context(), options: &Options{ProbeTimeout: time.Minute}, scheme: scheme.Scheme, mapper: newMapper()}
	conn, err := c.open(t.Context(), client.ObjectKey{Name: "c"}, &rest.Config{Host: server.URL, Timeout: time.Minute, QPS: -1})
	require.NoError(t, err)
	return conn
}

func responds(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

// reads returns each way in which the operator reads a response, by name.
func reads(ctx context.Context, conn *connection) map[string]func() error {
	key := client.ObjectKey{Namespace: "a", Name: "a"}
	return map[string]func() error{
		"server Nodes": func() error {
			_, err := serverNodes(conn.core).(toolscache.ListerWithContext).ListWithContext(ctx, metav1.ListOptions{})
			return err
		},
		"all Nodes": func() error { return conn.client.List(ctx, &corev1.NodeList{}) },
		"Node":      func() error { return conn.client.Get(ctx, key, &corev1.Node{}) },
		"Pod":       func() error { return conn.client.Get(ctx, key, &corev1.Pod{}) },
		"Secret":    func() error { return conn.client.Get(ctx, key, &corev1.Secret{}) },
		"snapshots": func() error { _, err := snapshot.List(ctx, conn.client); return err },
	}
}

func TestConnection_RejectsAResponseOfADifferentKind(t *testing.T) {
	for name, read := range reads(t.Context(), openTo(t, responds(http.StatusOK, podList))) {
		assert.Error(t, read(), name)
	}
}

func TestConnection_EndsAnEndlessResponse(t *testing.T) {
	for _, filler := range []string{"x", `",{},"`} {
		conn := openTo(t, func(w http.ResponseWriter, _ *http.Request) {
			for _, err := io.WriteString(w, `{"items":["`); err == nil; {
				_, err = io.WriteString(w, strings.Repeat(filler, 4096))
			}
		})
		for name, read := range reads(t.Context(), conn) {
			assert.ErrorIs(t, read(), isolation.ErrTooLarge, name)
		}
	}
}

func TestConnection_EndsAListWithEndlessPages(t *testing.T) {
	conn := openTo(t, responds(http.StatusOK, strings.Replace(nodeList(), `"resourceVersion"`, `"continue"`, 1)))
	all := reads(t.Context(), conn)
	assert.ErrorIs(t, all["all Nodes"](), isolation.ErrTooLarge)
	assert.ErrorContains(t, all["server Nodes"](), "not a complete list")
}

func TestConnection_FollowsNoRedirect(t *testing.T) {
	target := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the redirect was followed") }))
	defer target.Close()
	for name, read := range reads(t.Context(), openTo(t, http.RedirectHandler(target.URL, http.StatusFound).ServeHTTP)) {
		assert.ErrorContains(t, read(), "redirect", name)
	}
}

func TestNodeCache_ClosesItsConnectionInsteadOfGrowingOrCrashing(t *testing.T) {
	for name, tc := range map[string]struct {
		node    string
		handler toolscache.ResourceEventHandlerFuncs
	}{
		"too many Nodes":  {node: `{"name":"%d"}`},
		"too large Nodes": {node: `{"name":"%d","labels":{"a":"` + strings.Repeat("x", maxServerBytes/2) + `"}}`},
		"a panic":         {`{"name":"a","resourceVersion":"%d"}`, toolscache.ResourceEventHandlerFuncs{AddFunc: func(any) { panic("a fault") }}},
	} {
		conn := openTo(t, func(w http.ResponseWriter, r *http.Request) {
			if !r.URL.Query().Has("watch") {
				_, _ = io.WriteString(w, nodeList())
				return
			}
			for i := 0; r.Context().Err() == nil; i++ {
				_, _ = fmt.Fprintf(w, `{"type":"ADDED","object":{"kind":"Node","metadata":`+tc.node+`}}`, i)
			}
		})
		conn.nodes.addHandler(tc.handler)
		await(t, name, func() bool { _, err := conn.nodes.read(t.Context()); return err == errClosed }) //nolint:errorlint // It is not wrapped.
		assert.LessOrEqual(t, len(*conn.nodes.nodes.Load()), maxServers, name)
	}
}

// No response may cause a panic or a hang. The seeds with slowQuantity hang unless the quantity is skipped.
func FuzzConnection_Response(f *testing.F) {
	for _, seed := range []string{
		"", "null", "{}", "[]", "k8s\x00", podList, slowNode, slowPod, nodeList("null", "{}", "1"), nodeList(slowNode),
		`{"apiVersion":"v1","kind":"Secret","data":{"a":"!"}}`, `{"apiVersion":"v1","kind":"Status","status":"Failure","details":{"causes":[null]}}`,
		`{"apiVersion":"k3s.cattle.io/v1","kind":"ETCDSnapshotFileList","items":[{"status":{"size":` + slowQuantity + `}},{"status":{"size":null}}]}`,
		`{"type":"ADDED","object":` + slowNode + `}{"type":"DELETED","object":` + slowPod + `}`, `{"type":"ERROR","object":null}`, `{"type":"ADDED"}`,
	} {
		f.Add(seed, true)
		f.Add(seed, false)
	}
	responses := make(chan http.HandlerFunc, 1)
	conn := openTo(f, func(w http.ResponseWriter, r *http.Request) { (<-responses)(w, r) })
	f.Fuzz(func(t *testing.T, body string, succeeds bool) {
		response := responds(map[bool]int{true: http.StatusOK, false: http.StatusForbidden}[succeeds], body)
		for name, read := range reads(t.Context(), conn) {
			responses <- response
			require.True(t, read() != nil || succeeds, name)
		}
		events := nodeEvents{decoder: json.NewDecoder(strings.NewReader(body))}
		for _, object, err := events.decode(); err == nil; _, object, err = events.decode() {
			require.Contains(t, []string{"*v1.Node", "*v1.Status"}, fmt.Sprintf("%T", object))
		}
	})
}
