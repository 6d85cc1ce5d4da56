package nodetask

import (
	"context"
	"io"
	"net/http"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/streaming/pkg/httpstream"
)

// enterHost is the command that runs its arguments in the mount namespace of the Pod's host.
var enterHost = []string{"nsenter", "-t", "1", "-m", "--"}

// podShell returns a Shell that runs commands in the Pod's container.
func podShell(config *rest.Config, pod *corev1.Pod) Shell {
	return func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
		executor, err := newExecutor(config, pod, command)
		if err != nil {
			return err
		}
		// client-go logs errors when the connection breaks, which is expected if a task restarts K3s.
		ctx = logr.NewContext(ctx, logr.Discard())
		// client-go ignores the context while it waits for the response to an SPDY upgrade.
		done := make(chan error, 1)
		go func() {
			done <- executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdin: stdin, Stdout: stdout, Stderr: stderr})
		}()
		select {
		case err := <-done:
			return err
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// newExecutor returns an executor that tries WebSocket and then SPDY, as kubectl does.
func newExecutor(config *rest.Config, pod *corev1.Pod, command []string) (remotecommand.Executor, error) {
	// This client only builds the URL.
	core, err := corev1client.NewForConfigAndClient(config, http.DefaultClient)
	if err != nil {
		return nil, err
	}
	options := &corev1.PodExecOptions{Container: containerName, Command: command, Stdin: true, Stdout: true, Stderr: true}
	url := core.RESTClient().Post().Namespace(pod.Namespace).Resource("pods").Name(pod.Name).SubResource("exec").
		VersionedParams(options, scheme.ParameterCodec).URL()
	webSocket, err := remotecommand.NewWebSocketExecutor(config, http.MethodGet, url.String())
	if err != nil {
		return nil, err
	}
	spdy, err := remotecommand.NewSPDYExecutor(config, http.MethodPost, url)
	if err != nil {
		return nil, err
	}
	return remotecommand.NewFallbackExecutor(webSocket, spdy, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	})
}
