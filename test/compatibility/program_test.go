package compatibility

import (
	"go/ast"
	"go/parser"
	"go/types"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/compatibility/testdata/v0.1.0/program"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/releases"
)

var env *envtest.Env

func TestMain(m *testing.M) {
	crds := []*crd{builder.GenericInfrastructureMachineCRD.DeepCopy(), builder.GenericInfrastructureMachineTemplateCRD.DeepCopy()}
	for _, c := range crds {
		metav1.SetMetaDataLabel(&c.ObjectMeta, clusterv1.GroupVersion.String(), c.Spec.Versions[0].Name)
	}
	envtest.Main(m, &env, envtest.WithCRDs(crds...))
}

func firstRelease() releases.Release { return releases.All()[0] }

func TestProgram_CompilesAgainstTheFirstRelease(t *testing.T) {
	t.Parallel()
	released := loadRelease(t, firstRelease())
	file, err := parser.ParseFile(released.files, "testdata/v0.1.0/program/program.go", nil, 0)
	require.NoError(t, err)
	_, err = (&types.Config{Importer: released}).Check("program", released.files, []*ast.File{file}, nil)
	assert.NoError(t, err)
}

// The main.go of v0.1.0 is a program that registers only v1beta3 and then runs both reconcilers.
func TestPrograms_OfTheFirstReleaseRunWithTheCurrentPackages(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	startManager(t, filepath.Join(sourceOf(t, firstRelease()), "main.go"))
	cluster, template := createInfrastructure(t, namespace)

	config, requests := rest.CopyConfig(env.Config), map[string]bool{}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			requests[r.Method+" "+r.URL.Path] = true
			return next.RoundTrip(r)
		})
	})
	c, err := program.NewClient(config)
	require.NoError(t, err)
	require.NoError(t, program.CreateControlPlane(t.Context(), c, cluster, template))
	assert.Contains(t, requests, "POST /apis/controlplane.cluster.x-k8s.io/v1beta3/namespaces/"+namespace+"/kthreescontrolplanes")

	require.EventuallyWithT(t, func(collect *assert.CollectT) {
		// Cluster API's Machine controller, which does not run here, makes a Machine the owner of its KThreesConfig.
		machines := &clusterv1.MachineList{}
		require.NoError(collect, env.Client.List(t.Context(), machines, client.InNamespace(namespace)))
		for _, machine := range machines.Items {
			bootstrap := &bootstrapv1.KThreesConfig{}
			require.NoError(collect, env.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: machine.Spec.Bootstrap.ConfigRef.Name}, bootstrap))
			require.NoError(collect, controllerutil.SetControllerReference(&machine, bootstrap, env.Scheme))
			require.NoError(collect, env.Client.Update(t.Context(), bootstrap))
		}
		assert.NoError(collect, program.CheckFirstServer(t.Context(), c, cluster))
	}, time.Minute, 100*time.Millisecond)
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// startManager compiles a main.go with the packages of the working tree, and runs it until the test ends.
func startManager(t *testing.T, source string) {
	t.Helper()
	programs.DependOn(t, root)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	manager := exec.CommandContext(t.Context(), programs.Build(t, "manager", source),
		"--kubeconfig="+kubeconfig, "--health-addr=0", "--diagnostics-address=0", "--insecure-diagnostics")
	manager.Stdout, manager.Stderr = t.Output(), t.Output()
	require.NoError(t, manager.Start())
	t.Cleanup(func() { _ = manager.Wait() }) // The end of the test's context kills it.
}

// createInfrastructure creates a provisioned Cluster whose endpoint has no K3s server, and a machine template.
func createInfrastructure(t *testing.T, namespace string) (*clusterv1.Cluster, clusterv1.ContractVersionedObjectReference) {
	t.Helper()
	endpoint := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(endpoint.Close)
	cluster := envtest.Cluster(namespace, "c", func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: int32(endpoint.Listener.Addr().(*net.TCPAddr).Port)}
	})
	template := builder.InfrastructureMachineTemplate(namespace, "servers").Build()
	env.Create(t, cluster, template)
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	require.NoError(t, env.Client.Status().Update(t.Context(), cluster))
	return cluster, clusterv1.ContractVersionedObjectReference{
		APIGroup: builder.InfrastructureGroupVersion.Group, Kind: template.GetKind(), Name: template.GetName(),
	}
}
