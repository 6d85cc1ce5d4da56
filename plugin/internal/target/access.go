// Package target connects to the management cluster, and reads the control planes that a command line names.
package target

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// ControlPlaneProvider is the value of Cluster API's provider label on the control plane provider's Deployment.
const ControlPlaneProvider = "control-plane-k3s"

// Access holds the settings for connecting to the management cluster.
type Access struct {
	Kubeconfig, Context, Namespace string

	// Server replaces the kubeconfig's URL unless it is empty. ServerName is then the name in the server's certificate.
	Server, ServerName string

	// Rollout is the rollout command of the running plugin, which messages suggest.
	Rollout string

	// Timeout limits each request. Zero means no limit.
	Timeout time.Duration

	// DryRun makes the API server validate each write without storing it.
	DryRun bool

	// Route changes the way in which requests reach the server, unless it is nil.
	Route func(*rest.Config)
}

// Management is a client for the management cluster, with the selected namespace. An empty namespace means all namespaces.
type Management struct {
	client.Client
	Host, Namespace string

	// hasImplicitNamespace is true if Namespace is "default", and no flag has selected it. See [OwnNamespace].
	hasImplicitNamespace bool

	// clock follows the API server's time.
	clock *serverClock

	// These fields are used to build the commands that messages suggest to the user. The flags field holds the user's
	// --kubeconfig and --kubeconfig-context arguments, so that those commands target the same management cluster.
	rollout string
	flags   []string
}

// ClientConfig returns the kubeconfig that the flags or $KUBECONFIG select. It returns an error if one of its files is too large.
func (a Access) ClientConfig() (clientcmd.ClientConfig, error) {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = a.Kubeconfig
	for _, file := range rules.GetLoadingPrecedence() {
		// client-go would read a file of any size. A pipe is not checked, because it can be read only once.
		if info, err := os.Stat(file); err == nil && info.Mode()&os.ModeNamedPipe == 0 {
			if _, err := input.Read(file, nil, input.MaxManifests); err != nil {
				return nil, fmt.Errorf("reading the kubeconfig (--kubeconfig, $KUBECONFIG): %w", err)
			}
		}
	}
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{
		CurrentContext: a.Context, Context: clientcmdapi.Context{Namespace: a.Namespace},
		ClusterInfo: clientcmdapi.Cluster{Server: a.Server, TLSServerName: a.ServerName},
	}), nil
}

// Connect returns a client for the management cluster. It sends no request.
func (a Access) Connect() (*Management, error) {
	config, err := a.ClientConfig()
	if err != nil {
		return nil, err
	}
	restConfig, err := config.ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("reading the kubeconfig of the management cluster (--kubeconfig, --kubeconfig-context): %w", err)
	}
	restConfig.QPS = -1 // Disable client-side rate limiting: a backup has hundreds of objects, and the API server throttles clients itself.
	restConfig.Timeout = a.Timeout
	if a.Route != nil {
		a.Route(restConfig)
	}
	clock := &serverClock{}
	restConfig.Wrap(clock.wrap)
	namespace, _, err := config.Namespace()
	if err != nil {
		return nil, fmt.Errorf("reading the namespace of the kubeconfig's context: %w", err)
	}
	c, err := client.New(restConfig, client.Options{Scheme: Scheme(), DryRun: &a.DryRun})
	if err != nil {
		return nil, fmt.Errorf("creating a client for the management cluster %s: %w", restConfig.Host, err)
	}
	m := &Management{Client: c, Host: restConfig.Host, Namespace: namespace, clock: clock, rollout: a.Rollout}
	m.hasImplicitNamespace = a.Namespace == "" && namespace == metav1.NamespaceDefault
	if a.Kubeconfig != "" {
		m.flags = append(m.flags, "--kubeconfig", a.Kubeconfig)
	}
	if a.Context != "" {
		m.flags = append(m.flags, "--kubeconfig-context", a.Context)
	}
	return m, nil
}

// Find reads the control plane that the arguments name, and its Cluster.
func (a Access) Find(ctx context.Context, args ...string) (*Scope, error) {
	wanted, err := ParseTarget(args...)
	if err != nil {
		return nil, err
	}
	m, err := a.Connect()
	if err != nil {
		return nil, err
	}
	return m.Find(ctx, wanted)
}

// Find reads a Cluster and its control plane. The reference may name either of the two.
func (m *Management) Find(ctx context.Context, r Reference) (*Scope, error) {
	s := &Scope{Client: m, Cluster: &clusterv1.Cluster{}}
	namespace, err := m.NamespaceOf(ctx, r)
	if err != nil {
		return s, err
	}
	if r.Kind == KindCluster {
		return s, m.ExplainMissingAPI(s.ByCluster(ctx, client.ObjectKey{Namespace: namespace, Name: r.Name}))
	}
	return s, m.ExplainMissingAPI(s.byControlPlane(ctx, namespace, r))
}

// ExplainMissingAPI adds the remedy to an error about a kind that is not installed. It returns other errors unchanged.
func (m *Management) ExplainMissingAPI(err error) error {
	if !meta.IsNoMatchError(err) {
		return err
	}
	return fmt.Errorf("the cluster at %s is not a management cluster for K3s (%w). To select a different cluster, use --kubeconfig or --kubeconfig-context. "+
		"To install the providers, run: clusterctl init --bootstrap k3s --control-plane k3s. "+
		"To migrate from cluster-api-k3s, run: clusterctl upgrade apply --bootstrap k3s:VERSION --control-plane k3s:VERSION",
		m.Host, err)
}

// Command returns the command line that runs the given "clusterctl k3s" subcommand and flags on this cluster, for use in messages.
func (s *Scope) Command(name string, flags ...string) string {
	return "clusterctl k3s " + name + " " + output.ShellWords(slices.Concat([]string{s.Cluster.Name, "-n", s.Cluster.Namespace}, flags, s.Client.flags)...)
}

// RolloutCommand returns a shell command that runs a rollout verb in the same management cluster.
func (m *Management) RolloutCommand(verb, object, namespace string) string {
	return m.rollout + " " + output.ShellWords(slices.Concat([]string{verb, object, "-n", namespace}, m.flags)...)
}

// Kubectl returns a shell command that runs kubectl in the same management cluster.
func (m *Management) Kubectl(args ...string) string {
	words := slices.Concat([]string{"kubectl"}, args, m.flags)
	if i := slices.Index(words, "--kubeconfig-context"); i >= 0 {
		words[i] = "--context"
	}
	return output.ShellWords(words...)
}

// WaitingForOperator returns the progress message for a request that the operator has not processed yet.
func (m *Management) WaitingForOperator() string {
	return "Waiting for the operator. If there is no progress, check that the operator is running: " +
		m.Kubectl("get", "deployments", "-A", "-l", clusterv1.ProviderNameLabel+"="+ControlPlaneProvider)
}

// Read gets an object. Its errors name the kind, and say what to do about a missing object.
func (m *Management) Read(ctx context.Context, kind string, key client.ObjectKey, obj client.Object) error {
	err := m.Get(ctx, key, obj)
	named, isKind := FindKind(key.Name)
	switch {
	case apierrors.IsUnexpectedServerError(err):
		// The response did not come from the API server. Do not wrap the error, or callers would mistake a 404 from a proxy for a
		// missing object.
		return fmt.Errorf("reading %s %s: %s", kind, key, err.Error())
	case apierrors.IsNotFound(err) && isKind && kind == KindCluster.Name:
		return notFound("there is no Cluster %s in namespace %s. "+
			"If you meant a resource kind, add the object's name, as in %s", key.Name, key.Namespace, Reference{named, "NAME"})
	case apierrors.IsNotFound(err):
		return notFound("there is no %s %s in namespace %s: choose a different namespace with -n, or list the objects with %s",
			kind, key.Name, key.Namespace, m.Kubectl("get", strings.ToLower(kind)+"s", "-A"))
	case err != nil:
		return fmt.Errorf("reading %s %s: %w", kind, key, err)
	}
	return nil
}

// UnlinkedError is returned if a Cluster has no controlPlaneRef, or if a control plane has no owner Cluster. Both states are
// normal shortly after the objects are created.
type UnlinkedError struct{ error }

func notFound(format string, args ...any) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Reason: metav1.StatusReasonNotFound, Message: fmt.Sprintf(format, args...)}}
}

// WithProxy returns a context in which requests to the servers use the proxy-url of the cluster's kubeconfig.
func (s *Scope) WithProxy(ctx context.Context) context.Context {
	return k3s.WithKubeconfigProxy(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster))
}

// Supervisor returns a client for the K3s supervisor API. It authenticates as a K3s server, using a client certificate signed by
// the cluster's client CA.
func (s *Scope) Supervisor(ctx context.Context, now time.Time) (*k3s.Supervisor, error) {
	if !s.Cluster.Spec.ControlPlaneEndpoint.IsValid() {
		return nil, ErrNoEndpoint
	}
	return certs.SupervisorOf(ctx, s.Client, s.Cluster, "clusterctl-k3s", now)
}

// Scheme returns the types that the client of a management cluster can read and write.
func Scheme() *runtime.Scheme {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		corev1.AddToScheme, appsv1.AddToScheme, clusterv1.AddToScheme, runtimev1.AddToScheme, admissionv1.AddToScheme, coordinationv1.AddToScheme,
		apiextensionsv1.AddToScheme, bootstrapv1.AddToScheme, controlplanev1.AddToScheme, infrav1.AddToScheme,
	} {
		if err := add(s); err != nil {
			panic(err) // Registration can fail only through a programming error.
		}
	}
	return s
}

// ErrNoEndpoint is returned if no request to the servers is possible yet.
var ErrNoEndpoint = errors.New("the Cluster has no control plane endpoint yet (spec.controlPlaneEndpoint), so no server can be contacted")
