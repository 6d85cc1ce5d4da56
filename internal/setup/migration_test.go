package setup

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	toolscache "k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/tier"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env) }

// cluster-api-k3s stored its objects in v1beta2.
func TestManager_ConvertsAndMigratesObjectsOfOlderVersions(t *testing.T) {
	tier.Extended(t)
	env.Require(t)
	ctx, port := context.Background(), freePort(t)
	storeIn(t, "v1beta2", nil)
	objects := readObjects(t, "../../internal/conversion/testdata/v1beta2.yaml", env.Namespace(t))
	for _, object := range objects {
		require.NoError(t, env.Client.Create(ctx, object), object.GetName())
	}
	storeIn(t, bootstrapv1.GroupVersion.Version, new(fmt.Sprintf("https://127.0.0.1:%d/convert", port)))
	current := func(object *unstructured.Unstructured) error {
		read := &unstructured.Unstructured{}
		read.SetGroupVersionKind(object.GroupVersionKind().GroupKind().WithVersion(bootstrapv1.GroupVersion.Version))
		return env.Client.Get(ctx, client.ObjectKeyFromObject(object), read)
	}
	require.Eventually(t, func() bool { return current(objects[0]) != nil }, time.Minute, 100*time.Millisecond, "nothing converts it yet")

	stop := startManager(t, env, port, func(context.Context, ctrl.Manager, *options) error { return nil })

	requireMigrated(t, env)
	stop()
	for _, object := range objects {
		assert.NoError(t, current(object), "needs no conversion any more")
		assert.Error(t, env.Client.Get(ctx, client.ObjectKeyFromObject(object), object), "does need it, in the older version")
	}
}

func requireMigrated(t *testing.T, env *envtest.Env) {
	t.Helper()
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		for _, crd := range ourCRDs(t, env) {
			assert.Equal(c, []string{bootstrapv1.GroupVersion.Version}, crd.Status.StoredVersions, crd.Name)
		}
	}, 2*time.Minute, 250*time.Millisecond)
}

// startManager starts the manager with the webhook, the migration and the given controllers, and returns a function that stops it.
func startManager(t *testing.T, env *envtest.Env, port int, addOthers addFunc) (stop func()) {
	t.Helper()
	dir := t.TempDir()
	kubeconfig := filepath.Join(dir, "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	t.Setenv("KUBECONFIG", kubeconfig)
	// Use the certificate that the test's CRDs trust.
	server := httptest.NewTLSServer(nil)
	server.Close()
	key, err := x509.MarshalPKCS8PrivateKey(server.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)
	for name, block := range map[string]*pem.Block{
		"tls.crt": {Type: "CERTIFICATE", Bytes: server.Certificate().Raw}, "tls.key": {Type: "PRIVATE KEY", Bytes: key},
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), pem.EncodeToMemory(block), 0o600))
	}
	o, err := parseFlags([]string{
		"--webhook-port=" + strconv.Itoa(port), "--webhook-cert-dir=" + dir, "--health-addr=0",
		"--diagnostics-address=127.0.0.1:0", "--insecure-diagnostics",
	})
	require.NoError(t, err)
	mgr, err := newManager(o)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	require.NoError(t, addVersions(ctx, repeatable{mgr}, o, addOthers))
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	return func() {
		cancel()
		require.NoError(t, <-ended)
		toolscache.ResetInformerNamesForTesting()
	}
}

// storeIn changes the storage version of this project's CRDs. If a URL is given, it becomes the URL of the conversion webhook.
func storeIn(t *testing.T, version string, url *string) {
	t.Helper()
	for _, crd := range ourCRDs(t, env) {
		for i := range crd.Spec.Versions {
			crd.Spec.Versions[i].Storage = crd.Spec.Versions[i].Name == version
		}
		if url != nil {
			crd.Spec.Conversion.Webhook.ClientConfig.URL = url
		}
		require.NoError(t, env.Client.Update(context.Background(), &crd))
	}
}

// ourCRDs returns this project's CRDs that have older API versions. The hosted kinds have only the current version.
func ourCRDs(t *testing.T, env *envtest.Env) []apiextensionsv1.CustomResourceDefinition {
	t.Helper()
	all := &apiextensionsv1.CustomResourceDefinitionList{}
	require.NoError(t, env.Client.List(context.Background(), all))
	var ours []apiextensionsv1.CustomResourceDefinition
	for _, crd := range all.Items {
		if strings.HasPrefix(crd.Spec.Names.Kind, "KThreesCon") {
			ours = append(ours, crd)
		}
	}
	require.Len(t, ours, 4)
	return ours
}

// readObjects returns the objects of a YAML file, in the namespace.
func readObjects(t *testing.T, path, namespace string) []*unstructured.Unstructured {
	t.Helper()
	file, err := os.Open(path)
	require.NoError(t, err)
	defer file.Close()
	decoder := yaml.NewYAMLOrJSONDecoder(file, 4096)
	var objects []*unstructured.Unstructured
	for {
		object := &unstructured.Unstructured{}
		if err := decoder.Decode(object); err == io.EOF {
			return objects
		}
		require.NoError(t, err)
		object.SetNamespace(namespace)
		objects = append(objects, object)
	}
}

func freePort(t *testing.T) int {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port
}
