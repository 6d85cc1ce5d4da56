package access

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// Each client of the API follows the [apiRoute]: this process, clusterctl, and the user's kubectl. NAME.kubeconfig never changes for it.

const (
	serverCATimeout = 5 * time.Second
	maxServerCA     = 1 << 20

	// socksAddress is where the tunnel that the result suggests listens.
	socksAddress = "127.0.0.1:1080"
)

// ConnectOnRoute sends no request. Without a jump host, it keeps a proxy that the user has put into the kubeconfig.
func (c *Client) ConnectOnRoute(access target.Access) (*target.Management, error) {
	access.Route = func(config *rest.Config) {
		server, err := url.Parse(config.Host)
		hasOwnProxy := config.Proxy != nil && !c.route.isForwarded()
		if err == nil && !hasOwnProxy && c.needsRoute(server.Host) {
			config.Dial = c.dialAPI
			config.Proxy = func(*http.Request) (*url.URL, error) { return nil, nil }
		}
	}
	return access.Connect()
}

// FetchServerCA returns nil if no K3s server responds at the endpoint. It warns if the route has failed, because callers take nil for a silent endpoint.
func (c *Client) FetchServerCA(ctx context.Context, endpoint k3s.Endpoint) []byte {
	bundle, err := c.requestServerCA(ctx, endpoint)
	if failed, isGateway := errors.AsType[*gatewayError](err); isGateway && ctx.Err() == nil {
		c.route.warnOnce.Do(func() {
			c.Progress.Warn("the endpoint %s is behind a jump host, and no server forwards connections to it: %v", endpoint, failed)
		})
	}
	if err != nil {
		return nil
	}
	return append([]byte{}, bundle...)
}

func (c *Client) requestServerCA(ctx context.Context, endpoint k3s.Endpoint) ([]byte, error) {
	if c.route.isForwarded() {
		if err := c.route.logIn(ctx); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, serverCATimeout)
	defer cancel()
	if !c.needsRoute(endpoint.String()) {
		return k3s.FetchCACerts(ctx, endpoint)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, endpoint.URL()+"/cacerts", nil)
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{
		DialContext: func(_ context.Context, network, address string) (net.Conn, error) {
			return c.dialAPI(ctx, network, address)
		},
		TLSClientConfig:   &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS12}, //nolint:gosec // The caller verifies the bundle.
		DisableKeepAlives: true,
	}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, errors.New(response.Status)
	}
	return io.ReadAll(io.LimitReader(response.Body, maxServerCA))
}

// KubeconfigForClusterctl returns a kubeconfig that works until the function is called. If the endpoint needs the route, that is a
// temporary copy with a loopback address, to which clusterctl applies no proxy. Its downloads still use the environment's proxy.
func (c *Client) KubeconfigForClusterctl(ctx context.Context, endpoint k3s.Endpoint) (file string, closeRoute func(), _ error) {
	if !c.needsRoute(endpoint.String()) {
		return c.Files.KubeconfigFile(), func() {}, nil
	}
	config, err := (&clientcmd.ClientConfigLoadingRules{ExplicitPath: c.Files.KubeconfigFile()}).Load()
	if err != nil {
		return "", nil, err
	}
	current := config.Contexts[config.CurrentContext]
	if current == nil || config.Clusters[current.Cluster] == nil {
		return "", nil, errors.New(c.Files.KubeconfigFile() + " has no current context")
	}
	cluster := config.Clusters[current.Cluster]
	if hasOwnRoute := cluster.ProxyURL != "" || cluster.Server != endpoint.URL(); hasOwnRoute && !c.route.isForwarded() {
		return c.Files.KubeconfigFile(), func() {}, nil
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, err
	}
	cluster.Server = "https://" + listener.Addr().String()
	cluster.TLSServerName = cmp.Or(cluster.TLSServerName, endpoint.Host)
	cluster.ProxyURL = ""
	content, err := clientcmd.Write(*config)
	if err == nil {
		file, err = c.Files.TemporaryFile(func(to io.Writer) error {
			_, err := to.Write(content)
			return err
		})
	}
	if err != nil {
		return "", nil, errors.Join(err, listener.Close())
	}
	go c.relayToEndpoint(ctx, listener, endpoint)
	return file, func() {
		_ = listener.Close()
		_ = os.Remove(file) // The end of the command deletes its directory.
	}, nil
}

// relayToEndpoint serves a listener until it is closed. Other users of this computer can connect too, but reach only the API's TLS.
func (c *Client) relayToEndpoint(ctx context.Context, listener net.Listener, endpoint k3s.Endpoint) {
	for {
		near, err := listener.Accept()
		if err != nil {
			return
		}
		go func() {
			far, err := c.dialAPI(ctx, "tcp", endpoint.String())
			if err != nil {
				_ = near.Close() // clusterctl reports the failure.
				return
			}
			openssh.Relay(near, far)
		}()
	}
}

// DescribeAccess returns nil if kubectl needs only the kubeconfig.
func (c *Client) DescribeAccess() *APIAccess {
	exceptions := cmp.Or(os.Getenv("NO_PROXY"), os.Getenv("no_proxy"))
	if gateway := c.route.preferredGateway(); gateway != nil {
		access := &APIAccess{Tunnel: gateway.sshCommand("-S", "none", "-N", "-D", socksAddress), Environment: "HTTPS_PROXY=socks5://" + socksAddress}
		if exceptions != "" {
			access.Environment += " NO_PROXY= no_proxy="
		}
		return access
	}
	c.route.mutex.Lock()
	defer c.route.mutex.Unlock()
	if c.route.bypassed == "" {
		return nil
	}
	return &APIAccess{Environment: "NO_PROXY=" + output.ShellWords(strings.TrimPrefix(exceptions+","+c.route.bypassed, ","))}
}

// APIAccess is what kubectl needs beside the kubeconfig.
type APIAccess struct {
	// Tunnel is a command that must keep running, or empty.
	Tunnel string `json:"tunnel,omitempty"`

	// Environment has the assignments that precede kubectl in a shell.
	Environment string `json:"environment"`
}
