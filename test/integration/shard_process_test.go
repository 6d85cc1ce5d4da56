//go:build linux

package integration

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/programs"
)

// installProviders creates the namespaces, permissions and Deployments of both providers, with the label that clusterctl adds. No
// controller creates Pods for the Deployments.
func installProviders(t testing.TB) {
	t.Helper()
	files, err := release.Repository(release.Options{Version: "v0.6.0", Image: "image"})
	require.NoError(t, err)
	kinds := []string{"Namespace", "ServiceAccount", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding", "Deployment"}
	for _, name := range []string{release.BootstrapComponents, release.ControlPlaneComponents} {
		processed, err := yamlprocessor.NewSimpleProcessor().Process(files[name], func(string) (string, error) { return "", io.EOF })
		require.NoError(t, err)
		decoder := yaml.NewYAMLOrJSONDecoder(bytes.NewReader(processed), 4096)
		for {
			object := &unstructured.Unstructured{}
			err := decoder.Decode(object)
			if err == io.EOF {
				break
			}
			require.NoError(t, err)
			if slices.Contains(kinds, object.GetKind()) {
				require.NoError(t, unstructured.SetNestedField(object.Object, "", "metadata", "labels", clusterctlv1.ClusterctlLabel))
				require.NoError(t, client.IgnoreAlreadyExists(env.Client.Create(background, object)))
			}
		}
	}
}

// shardProcess is the operator's binary, running with the arguments and permissions of a Deployment.
type shardProcess struct {
	t   testing.TB
	pid int
	// namespace is the Deployment's.
	namespace string
	// leaseRead is true once the process has read a Lease.
	leaseRead atomic.Bool

	mu sync.Mutex
	// writes are the method and path of each request that is not a read. forbidden are those of each request that RBAC denied.
	writes, forbidden []string
}

// inPod runs a command where the operator finds the namespace of its Lease, which it reads from the mounted service account.
const inPod = `account=/var/run/secrets/kubernetes.io/serviceaccount
mount -t tmpfs tmpfs /var/run && mkdir -p $account && printf %s "$0" >$account/namespace && exec "$@"`

// startShardProcess runs the Pod of a Deployment as a process without listeners, until the test ends.
func startShardProcess(t testing.TB, deployment *appsv1.Deployment) *shardProcess {
	t.Helper()
	programs.Skip(t, programs.Installed("unshare", "mount"))
	pod, dir := deployment.Spec.Template.Spec, t.TempDir()
	p := &shardProcess{t: t, namespace: deployment.Namespace}
	kubeconfig := filepath.Join(dir, "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"management": {Server: p.serveAPI(pod.ServiceAccountName)}},
		Contexts:       map[string]*clientcmdapi.Context{"management": {Cluster: "management"}},
		CurrentContext: "management",
	}, kubeconfig))
	log, err := os.Create(filepath.Join(dir, "log"))
	require.NoError(t, err)

	cmd := exec.Command("unshare", slices.Concat(
		[]string{"--map-root-user", "--mount", "sh", "-c", inPod, p.namespace, programs.Require(t, "capk3s-manager")},
		pod.Containers[0].Args,
		[]string{"--kubeconfig=" + kubeconfig, "--webhook-port=0", "--health-addr=0", "--diagnostics-address=0"},
	)...)
	cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = log, log, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(t, cmd.Start())
	p.pid = cmd.Process.Pid
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		_ = log.Close()
		if output, err := os.ReadFile(log.Name()); err == nil && t.Failed() {
			t.Logf("Log of %s:\n%s", deployment.Name, output)
		}
	})
	return p
}

// serveAPI returns the URL of a proxy that records requests, and forwards them to the API server as the service account.
func (p *shardProcess) serveAPI(serviceAccount string) string {
	p.t.Helper()
	config := rest.CopyConfig(env.Config)
	config.Impersonate.UserName = "system:serviceaccount:" + p.namespace + ":" + serviceAccount
	transport, err := rest.TransportFor(config)
	require.NoError(p.t, err)
	api, err := url.Parse(config.Host)
	require.NoError(p.t, err)
	record := func(to *[]string, r *http.Request) {
		p.mu.Lock()
		defer p.mu.Unlock()
		*to = append(*to, r.Method+" "+r.URL.Path)
	}
	server := httptest.NewServer(&httputil.ReverseProxy{
		Transport:     transport,
		FlushInterval: -1,
		ErrorLog:      discardLog,
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(api)
			if r.In.Method != http.MethodGet {
				record(&p.writes, r.In)
			}
		},
		ModifyResponse: func(response *http.Response) error {
			if response.StatusCode == http.StatusForbidden {
				record(&p.forbidden, response.Request)
			}
			if strings.Contains(response.Request.URL.Path, "/leases/") {
				p.leaseRead.Store(true)
			}
			return nil
		},
	})
	p.t.Cleanup(server.Close)
	return server.URL
}

var namespaceInPath = regexp.MustCompile(`/namespaces/([^/]+)/`)

// takeWrittenNamespaces returns the namespaces that the process has written to since the last call, except its own. It ignores
// events, which are sent with a delay. It fails the test if a request was forbidden.
func (p *shardProcess) takeWrittenNamespaces() []string {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	require.Empty(p.t, p.forbidden, "requests that the installed roles do not allow")
	var namespaces []string
	for _, write := range p.writes {
		match := namespaceInPath.FindStringSubmatch(write)
		require.NotNil(p.t, match, "%s is not in a namespace", write)
		if match[1] != p.namespace && !strings.Contains(write, "/events") {
			namespaces = append(namespaces, match[1])
		}
	}
	p.writes = nil
	slices.Sort(namespaces)
	return slices.Compact(namespaces)
}

// isConnectedTo reports whether the process has an open TCP connection to a cluster's endpoint. It fails the test if the process
// has exited.
func (p *shardProcess) isConnectedTo(s *fixture) bool {
	p.t.Helper()
	table, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/tcp", p.pid))
	require.NoError(p.t, err, "the operator has exited")
	descriptors, err := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", p.pid))
	require.NoError(p.t, err)
	open := map[string]bool{}
	for _, descriptor := range descriptors {
		target, _ := os.Readlink(descriptor) // Empty if the file has been closed.
		open[target] = true
	}
	// The table lists the sockets of all processes in the network namespace.
	const remoteAddress, inode = 2, 9
	for line := range strings.Lines(string(table)) {
		fields := strings.Fields(line)
		if strings.HasSuffix(fields[remoteAddress], fmt.Sprintf(":%04X", s.servers.port)) && open["socket:["+fields[inode]+"]"] {
			return true
		}
	}
	return false
}
