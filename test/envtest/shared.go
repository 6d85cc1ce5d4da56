package envtest

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"

	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// sharedVariable names the socket from which a test process reads the kubeconfig of the shared API server.
const sharedVariable = "CAPK3S_SHARED_API_SERVER"

// Shared lets a package use the API server of [Share], if it runs under that. The package must use no other option, keep its objects
// and managers within its own namespaces, and call neither [Env.Store], [Env.EtcdURL] nor [Env.StartControllerManager].
// It implies [WithOnlyStorageVersions].
func Shared() Option {
	return func(o *options) {
		o.shared = true
		o.onlyStorageVersions = true
	}
}

// Share runs a command, such as go test, and offers one API server to all its packages that pass [Shared]. The server starts when
// the first package needs it.
func Share(cmd *exec.Cmd) error {
	dir, err := os.MkdirTemp("", "envtest")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	listener, err := net.Listen("unix", filepath.Join(dir, "socket"))
	if err != nil {
		return err
	}
	defer listener.Close()
	e := newEnv([]Option{WithOnlyStorageVersions()})
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			if err := e.ensureStarted(); err != nil {
				fmt.Fprintln(os.Stderr, "starting the shared API server:", err)
			} else {
				_, _ = conn.Write(e.KubeConfig) // The package reports an incomplete kubeconfig.
			}
			conn.Close()
		}
	}()
	cmd.Env = append(cmd.Environ(), sharedVariable+"="+listener.Addr().String())
	return errors.Join(cmd.Run(), e.Stop())
}

// sharedSocket returns the socket of [Share], or "". Unlike os.Getenv, syscall.Getenv is hidden from Go's test cache, whose results
// would otherwise depend on the temporary path.
func sharedSocket() string {
	socket, _ := syscall.Getenv(sharedVariable)
	return socket
}

func (e *Env) connect(socket string) error {
	conn, err := net.Dial("unix", socket)
	if err != nil {
		return fmt.Errorf("connecting to the shared API server: %w", err)
	}
	defer conn.Close()
	if e.KubeConfig, err = io.ReadAll(conn); err == nil {
		e.Config, err = clientcmd.RESTConfigFromKubeConfig(e.KubeConfig)
	}
	if err != nil {
		return fmt.Errorf("reading the kubeconfig of the shared API server: %w", err)
	}
	e.Config.QPS = -1
	e.Client, err = client.NewWithWatch(e.Config, client.Options{Scheme: e.Scheme})
	return err
}
