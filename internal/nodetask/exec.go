package nodetask

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/gorilla/websocket"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/util/remotecommand"
	"k8s.io/client-go/kubernetes/scheme"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

const (
	// maxStreamBytes limits all bytes that one exec connection receives. It is above the size of the largest Read in base64.
	maxStreamBytes = 2 << 20

	// messageBytes limits a message to the API server. It must fit into the write buffer, because the API server does not join the
	// frames of a fragmented message.
	messageBytes = 32 << 10
)

// enterHost is the command that runs its arguments in the mount namespace of the Pod's host.
var enterHost = []string{"nsenter", "-t", "1", "-m", "--"}

// podShell returns a Shell that runs commands in the Pod's container. It uses the WebSocket protocol directly, because client-go's
// executors read the response header and the error stream without a limit.
func podShell(config *rest.Config, pod *corev1.Pod) Shell {
	return func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
		defer isolation.Wait(ctx)()
		// The end of the context closes the connection.
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		conn, err := dialExec(ctx, config, pod, command)
		if err == nil {
			// A failed write needs no report, because the command then gets an incomplete request.
			go isolation.Recover(ctx, func() error { return sendInput(conn, stdin) }) //nolint:errcheck // See above.
			err = receiveOutput(conn, stdout, stderr)
		}
		if err != nil && ctx.Err() != nil {
			return ctx.Err()
		}
		return err
	}
}

// dialExec starts a command, and returns a connection that is closed when ctx ends.
func dialExec(ctx context.Context, config *rest.Config, pod *corev1.Pod, command []string) (conn *websocket.Conn, err error) {
	dialer := websocket.Dialer{Proxy: config.Proxy, Subprotocols: []string{remotecommand.StreamProtocolV5Name}, WriteBufferSize: 2 * messageBytes}
	if dialer.Proxy == nil {
		dialer.Proxy = utilnet.NewProxierWithNoProxyCIDR(http.ProxyFromEnvironment)
	}
	if dialer.TLSClientConfig, err = rest.TLSConfigFor(config); err != nil {
		return nil, err
	}
	dialer.NetDial = func(network, address string) (net.Conn, error) {
		tcp, err := (&net.Dialer{}).DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { _ = tcp.Close() })
		return limitedConn{Conn: tcp, reader: io.LimitReader(tcp, maxStreamBytes)}, nil
	}
	// The wrappers add the credentials and the user agent to the request.
	transport, err := rest.HTTPWrappersForConfig(config, roundTripper(func(request *http.Request) (response *http.Response, err error) {
		conn, response, err = dialer.DialContext(ctx, "ws"+strings.TrimPrefix(request.URL.String(), "http"), request.Header)
		if errors.Is(err, websocket.ErrBadHandshake) {
			var status metav1.Status
			_ = json.NewDecoder(response.Body).Decode(&status) // The message stays empty if the body is not a Status.
			return nil, fmt.Errorf("the API server refused exec (%s)", detail(response.Status, status.Message))
		}
		return response, err
	}))
	if err != nil {
		return nil, err
	}
	// This client only builds the URL.
	core, err := corev1client.NewForConfigAndClient(config, http.DefaultClient)
	if err != nil {
		return nil, err
	}
	options := &corev1.PodExecOptions{Container: containerName, Command: command, Stdin: true, Stdout: true, Stderr: true}
	url := core.RESTClient().Get().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("exec").
		VersionedParams(options, scheme.ParameterCodec).URL()
	response, err := transport.RoundTrip((&http.Request{Method: http.MethodGet, URL: url, Header: http.Header{}}).WithContext(ctx))
	if err != nil {
		return nil, err
	}
	return conn, response.Body.Close()
}

type roundTripper func(*http.Request) (*http.Response, error)

// RoundTrip implements [http.RoundTripper].
func (f roundTripper) RoundTrip(request *http.Request) (*http.Response, error) { return f(request) }

type limitedConn struct {
	net.Conn
	reader io.Reader
}

func (c limitedConn) Read(p []byte) (int, error) { return c.reader.Read(p) }

// sendInput sends stdin, and then closes the command's standard input. The first byte of each message names its stream.
func sendInput(conn *websocket.Conn, stdin io.Reader) error {
	message := make([]byte, messageBytes)
	message[0] = remotecommand.StreamStdIn
	for {
		n, readErr := stdin.Read(message[1:])
		if n > 0 {
			if err := conn.WriteMessage(websocket.BinaryMessage, message[:1+n]); err != nil {
				return err
			}
		}
		if readErr != nil {
			return conn.WriteMessage(websocket.BinaryMessage, []byte{remotecommand.StreamClose, remotecommand.StreamStdIn})
		}
	}
}

// receiveOutput copies the command's output until the connection ends. It returns nil if the command succeeded.
func receiveOutput(conn *websocket.Conn, stdout, stderr io.Writer) error {
	result := &output{limit: maxOutput}
	streams := map[byte]io.Writer{remotecommand.StreamStdOut: stdout, remotecommand.StreamStdErr: stderr, remotecommand.StreamErr: result}
	for {
		_, message, err := conn.ReadMessage()
		if err != nil {
			var status metav1.Status
			switch {
			case json.Unmarshal([]byte(result.String()), &status) != nil:
				return err
			case status.Status != metav1.StatusSuccess:
				return errors.New(detail(string(status.Reason), status.Message))
			}
			return nil
		}
		if len(message) > 1 && streams[message[0]] != nil {
			if _, err := streams[message[0]].Write(message[1:]); err != nil {
				return err
			}
		}
	}
}
