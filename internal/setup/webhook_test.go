package setup

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	toolscache "k8s.io/client-go/tools/cache"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/capk3s/capk3s/internal/conversion"
)

// firstReleasesArgs are the arguments of v0.1.0's control plane Deployment, with the highest log level that it documented.
var firstReleasesArgs = []string{
	"--leader-elect", "--health-addr=:9440", "--diagnostics-address=:8443", "--insecure-diagnostics=false", "--concurrency=10", "--v=10",
	"--feature-gates=MachinePool=true,MachineTaintPropagation=false", "--controllers=controlplane", "--leader-election-id=capk3s-control-plane",
}

func TestManager_RunsWithoutAWebhookCertificateUntilItAppears(t *testing.T) {
	env.Require(t)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	t.Setenv("KUBECONFIG", kubeconfig)
	logged := captureLog(t)
	o, err := parseFlags(firstReleasesArgs)
	require.NoError(t, err)
	// The test has no Pod, and uses neither a fixed port nor a fixed directory.
	o.leaderElect, o.healthAddr, o.manager.DiagnosticsAddress, o.manager.InsecureDiagnostics = false, "0", "0", true
	o.webhookPort, o.webhookCertDir = freePort(t), filepath.Join(t.TempDir(), "absent")
	t.Cleanup(toolscache.ResetInformerNamesForTesting)
	mgr, err := newManager(o)
	require.NoError(t, err)
	server := mgr.GetWebhookServer().(*webhookServer)
	ready := func(check func(*http.Request) error) error {
		return check(httptest.NewRequest(http.MethodGet, "/readyz", nil))
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	t.Cleanup(cancel)

	select {
	case <-mgr.Elected():
	case err := <-ended:
		require.FailNow(t, "the manager ended", "%v", err)
	}
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		assert.Contains(c, logged(), "Waiting for the webhook's certificate in "+o.webhookCertDir)
	}, time.Minute, 10*time.Millisecond)
	require.NoError(t, ready(server.StartedChecker()))

	certificate, key, err := certutil.GenerateSelfSignedCertKey("localhost", nil, nil)
	require.NoError(t, err)
	volume := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(volume, "tls.crt"), certificate, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(volume, "tls.key"), key, 0o600))
	require.NoError(t, os.Symlink(volume, o.webhookCertDir))
	require.Eventually(t, func() bool { return ready(server.Server.StartedChecker()) == nil }, time.Minute, 50*time.Millisecond)
	require.NoError(t, ready(server.StartedChecker()))
	cancel()
	require.NoError(t, <-ended)
}

func TestWebhookServer_IsUnreadyWithoutACertificateThatItNeeds(t *testing.T) {
	for name, tc := range map[string]struct {
		args           []string
		volume         bool
		storedVersions []string
		ready          bool
	}{
		"nothing needs it":          {storedVersions: []string{"v1beta4"}, ready: true},
		"a volume is mounted":       {storedVersions: []string{"v1beta4"}, volume: true},
		"a flag asks for it":        {storedVersions: []string{"v1beta4"}, args: []string{"--webhook-port=9443"}},
		"objects need a conversion": {storedVersions: []string{"v1beta3", "v1beta4"}},
	} {
		t.Run(name, func(t *testing.T) {
			o, err := parseFlags(append(tc.args, "--controllers=bootstrap"))
			require.NoError(t, err)
			if o.webhookCertDir = t.TempDir(); !tc.volume {
				o.webhookCertDir += "/absent"
			}
			scheme, err := newScheme()
			require.NoError(t, err)
			crds := fake.NewClientBuilder().WithScheme(scheme)
			for _, plural := range []string{"kthreesconfigs", "kthreesconfigtemplates"} {
				crds.WithObjects(&apiextensionsv1.CustomResourceDefinition{
					Name: plural + ".bootstrap.cluster.x-k8s.io",
					Spec: apiextensionsv1.CustomResourceDefinitionSpec{
						Conversion: &apiextensionsv1.CustomResourceConversion{Strategy: apiextensionsv1.WebhookConverter},
					},
					Status: apiextensionsv1.CustomResourceDefinitionStatus{StoredVersions: tc.storedVersions},
				})
			}
			server := newWebhookServer(o, nil)
			server.crds = crds.Build()
			err = server.StartedChecker()(httptest.NewRequest(http.MethodGet, "/readyz", nil))
			if tc.ready {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, "waiting for the webhook's certificate")
		})
	}
}

// captureLog returns a function that returns what klog has logged during the test.
func captureLog(t *testing.T) func() string {
	var mutex sync.Mutex
	var log bytes.Buffer
	t.Cleanup(klog.CaptureState().Restore)
	klog.SetLogger(funcr.New(func(_, line string) {
		mutex.Lock()
		defer mutex.Unlock()
		log.WriteString(line)
	}, funcr.Options{}))
	return func() string {
		mutex.Lock()
		defer mutex.Unlock()
		return log.String()
	}
}

func TestWebhookServer_LimitsTheBodyOfAConversion(t *testing.T) {
	server := newWebhookServer(&options{}, nil)
	server.Register(conversion.Path, conversion.Webhook())
	// White space is valid at the start of any JSON document.
	spaces := strings.NewReader(strings.Repeat(" ", 129<<20))
	server.WebhookMux().ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, conversion.Path, io.MultiReader(spaces)))
	assert.Positive(t, spaces.Len(), "the handler buffered the whole request")
}
