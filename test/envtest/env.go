// Package envtest gives tests a real Kubernetes API: etcd and kube-apiserver as processes, with the custom resources
// of this project and of Cluster API core. A package that needs it writes
//
//	var env *envtest.Env
//
//	func TestMain(m *testing.M) { envtest.Main(m, &env) }
//
// The API server starts when a test first calls [Env.Namespace] or [Env.Require], so the other tests of the package run
// without it. Package programs finds the binaries.
package envtest

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apiruntime "k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/programs"
)

// startTimeout is generous: several packages start their servers at once on few cores.
const startTimeout = 3 * time.Minute

// Env is a kube-apiserver. Its fields, except Scheme, are nil until it has started.
type Env struct {
	// Config is an administrator's access to the API server.
	Config *rest.Config

	// Client reads and writes without a cache.
	Client client.WithWatch

	// Scheme knows the types of Kubernetes, Cluster API core and this project.
	Scheme *apiruntime.Scheme

	// KubeConfig is Config as a kubeconfig file's content.
	KubeConfig []byte

	envtest    *envtest.Environment
	conversion *httptest.Server
	guard      *guard

	controllerManager controllerManager

	options  options
	once     sync.Once
	startErr error
}

// Option changes how the environment starts.
type Option func(*options)

type options struct {
	crdDirs []string
	// capiDirs are relative to Cluster API's module.
	capiDirs []string
	crds     []*apiextensionsv1.CustomResourceDefinition

	onlyStorageVersions, shared bool
	apiServerFlags, etcdFlags   [][2]string
}

// WithCRDDirectory also installs the CRDs in a directory, given relative to the top of the repository.
func WithCRDDirectory(dir string) Option {
	return func(o *options) { o.crdDirs = append(o.crdDirs, filepath.Join(checkout.Root(), dir)) }
}

// WithClusterAPICRDs also installs the CRDs of one of Cluster API's own providers, given by its directory in their module.
func WithClusterAPICRDs(provider string) Option {
	return func(o *options) { o.capiDirs = append(o.capiDirs, filepath.Join(provider, "config", "crd", "bases")) }
}

// WithCRDs also installs these CRDs, in place of others with the same name.
func WithCRDs(crds ...*apiextensionsv1.CustomResourceDefinition) Option {
	return func(o *options) { o.crds = append(o.crds, crds...) }
}

// WithOnlyStorageVersions removes all versions except the storage version from the CRDs. For each version, the API server
// compiles the validation rules and keeps a converted copy of every object.
func WithOnlyStorageVersions() Option {
	return func(o *options) { o.onlyStorageVersions = true }
}

// WithAPIServerFlag sets a flag of kube-apiserver. The name has no leading dashes.
func WithAPIServerFlag(name, value string) Option {
	return func(o *options) { o.apiServerFlags = append(o.apiServerFlags, [2]string{name, value}) }
}

// WithEtcdFlag sets a flag of etcd. The name has no leading dashes.
func WithEtcdFlag(name, value string) Option {
	return func(o *options) { o.etcdFlags = append(o.etcdFlags, [2]string{name, value}) }
}

// Main stores an environment in env, runs the tests and ends the process with their exit code. Nothing that the
// environment started outlives the process.
func Main(m *testing.M, env **Env, opts ...Option) {
	e := newEnv(opts)
	*env = e

	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt, syscall.SIGTERM)
	go func() {
		<-interrupts
		_ = e.Stop()
		os.Exit(130)
	}()

	code := m.Run()
	if err := e.Stop(); err != nil {
		fmt.Fprintf(os.Stderr, "stopping the test environment: %v\n", err)
	}
	os.Exit(code)
}

// Start starts an environment; the caller stops it. Tests use Main.
func Start(opts ...Option) (*Env, error) {
	e := newEnv(opts)
	if err := e.ensureStarted(); err != nil {
		return nil, err
	}
	return e, nil
}

func newEnv(opts []Option) *Env {
	e := &Env{Scheme: scheme()}
	for _, opt := range opts {
		opt(&e.options)
	}
	return e
}

// Require starts the API server unless it is running. With -short, it skips the test. Without the binaries it skips
// or fails the test; see [programs.Skip].
func (e *Env) Require(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip(`needs an API server: "make test" runs it`)
	}
	programs.Require(t, "etcd")
	programs.Require(t, "kube-apiserver")
	require.NoError(t, e.ensureStarted(), "starting the test environment")
}

func (e *Env) ensureStarted() error {
	e.once.Do(func() {
		if err := e.start(); err != nil {
			e.startErr = errors.Join(err, e.stop())
		}
	})
	return e.startErr
}

func (e *Env) start() error {
	if socket := sharedSocket(); e.options.shared && socket != "" {
		return e.connect(socket)
	}
	etcd, err := programs.Find("etcd")
	if err != nil {
		return err
	}
	apiServer, err := programs.Find("kube-apiserver")
	if err != nil {
		return err
	}
	crds, err := customResources(e.options)
	if err != nil {
		return err
	}
	environment := &envtest.Environment{BinaryAssetsDirectory: filepath.Dir(apiServer), ControlPlaneStartTimeout: startTimeout}
	environment.ControlPlane.APIServer = &envtest.APIServer{Path: apiServer}
	// Otherwise a watch that is still open delays the shutdown until the process is killed.
	environment.ControlPlane.APIServer.Configure().Append("shutdown-watch-termination-grace-period", "1s")
	// Before Kubernetes 1.36, mutating policies are a beta feature.
	environment.ControlPlane.APIServer.Configure().Append("feature-gates", "MutatingAdmissionPolicy=true").
		Append("runtime-config", "admissionregistration.k8s.io/v1beta1=true")
	// An etcd that doesn't wait for the disk is faster, and the data ends with the test anyway.
	environment.ControlPlane.Etcd = &envtest.Etcd{Path: etcd}
	environment.ControlPlane.Etcd.Configure().Append("unsafe-no-fsync", "true")
	for _, flag := range e.options.apiServerFlags {
		environment.ControlPlane.APIServer.Configure().Set(flag[0], flag[1])
	}
	for _, flag := range e.options.etcdFlags {
		environment.ControlPlane.Etcd.Configure().Set(flag[0], flag[1])
	}
	e.envtest, e.conversion = environment, serveConversion(crds)
	if e.Config, err = startOnOneProcessor(environment); err != nil {
		return fmt.Errorf("starting kube-apiserver: %w", err)
	}
	e.Config.QPS, e.KubeConfig = -1, environment.KubeConfig
	pids, err := childrenRunning(etcd, apiServer)
	if err != nil {
		return err
	}
	if e.guard, err = newGuard(pids...); err != nil {
		return err
	}
	// Left to the environment, it would take the conversion away, since the older versions' types aren't in the scheme.
	if _, err := envtest.InstallCRDs(e.Config, envtest.CRDInstallOptions{CRDs: crds, MaxTime: startTimeout}); err != nil {
		return fmt.Errorf("installing the custom resource definitions: %w", err)
	}
	if e.Client, err = client.NewWithWatch(e.Config, client.Options{Scheme: e.Scheme}); err != nil {
		return fmt.Errorf("creating a client: %w", err)
	}
	return nil
}

// startOnOneProcessor starts the programs such that they use one processor each: they need less time for that, and
// several packages are tested at once.
func startOnOneProcessor(environment *envtest.Environment) (*rest.Config, error) {
	const processors = "GOMAXPROCS" // which a program reads when it starts
	before, set := os.LookupEnv(processors)
	if err := os.Setenv(processors, "1"); err != nil {
		return nil, err
	}
	defer func() {
		if set {
			_ = os.Setenv(processors, before)
			return
		}
		_ = os.Unsetenv(processors)
	}()
	return environment.Start()
}

// Stop ends the processes of the environment, if it has started. It cannot be started afterwards.
func (e *Env) Stop() error {
	e.once.Do(func() { e.startErr = errors.New("the test environment was stopped") })
	if e.startErr != nil {
		return nil
	}
	return e.stop()
}

func (e *Env) stop() error {
	if e.envtest == nil {
		return nil
	}
	err := e.envtest.Stop()
	e.conversion.Close()
	e.guard.release()
	return err
}

// EtcdURL returns the client URL of etcd. The environment must have started.
func (e *Env) EtcdURL() string { return e.envtest.ControlPlane.Etcd.URL.String() }

// Namespace calls [Env.Require], creates a namespace for one test and returns its name. Without a controller manager
// nothing would ever remove its content, so it is left.
func (e *Env) Namespace(t testing.TB) string {
	t.Helper()
	e.Require(t)
	namespace := &corev1.Namespace{GenerateName: "test-"}
	require.NoError(t, e.Client.Create(context.Background(), namespace))
	return namespace.Name
}

// Create creates objects. Afterwards they hold what the API server returned, with an empty TypeMeta as typed objects
// from a client have it.
func (e *Env) Create(t testing.TB, objs ...client.Object) {
	t.Helper()
	for _, obj := range objs {
		require.NoErrorf(t, e.Client.Create(context.Background(), obj), "creating %T %s", obj, obj.GetName())
	}
}

// Refresh reads obj again.
func (e *Env) Refresh(t testing.TB, obj client.Object) {
	t.Helper()
	require.NoErrorf(t, e.Client.Get(context.Background(), client.ObjectKeyFromObject(obj), obj), "reading %T %s", obj, obj.GetName())
}

func scheme() *apiruntime.Scheme {
	s := apiruntime.NewScheme()
	for _, add := range []func(*apiruntime.Scheme) error{
		clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, clusterv1.AddToScheme,
		bootstrapv1.AddToScheme, controlplanev1.AddToScheme, infrav1.AddToScheme,
	} {
		utilruntime.Must(add(s))
	}
	return s
}

// moduleDir returns where the source of a module of the build list lies.
func moduleDir(module string) (string, error) {
	cmd := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", module)
	cmd.Dir = checkout.Root()
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("finding the source of module %s: %w", module, err)
	}
	return strings.TrimSpace(string(out)), nil
}
