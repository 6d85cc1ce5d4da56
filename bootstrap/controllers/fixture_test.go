package controllers

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"io"
	"math/big"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.Shared()) }

var ctx = context.Background()

const (
	serverToken = "the-servers-token"
	agentToken  = "the-agents-token"
)

// fixture is a cluster in a namespace of its own, with a reconciler whose requests are counted. The reconciler's Client
// returns objects as the operator's cache holds them, so a test fails if the controller reads a field that the cache omits.
type fixture struct {
	t        testing.TB
	cluster  *clusterv1.Cluster
	r        *Reconciler
	counter  *envtest.Counter
	recorder *events.FakeRecorder

	// root and serverCA are generated with the fixture. createCAs stores them in Secrets.
	root, serverCA *testCA
}

// newFixture has a cluster whose infrastructure is provisioned, and nothing else.
func newFixture(t testing.TB) *fixture {
	t.Helper()
	cluster := envtest.Cluster(env.Namespace(t), "c")
	env.Create(t, cluster)
	counting, counter := envtest.Count(env.Client)
	recorder := events.NewFakeRecorder(100)
	f := &fixture{
		t: t, cluster: cluster, counter: counter, recorder: recorder,
		r: &Reconciler{Client: trimmed(counting, cachetrim.ForBootstrap), APIReader: counting, Recorder: recorder},
	}
	f.root = newCA(t, nil)
	f.serverCA = newCA(t, f.root)
	f.provision()
	return f
}

// complete adds the token and the certificate authorities.
func (f *fixture) complete() *fixture {
	f.t.Helper()
	f.createToken()
	f.createCAs()
	return f
}

func (f *fixture) provision() {
	f.t.Helper()
	f.updateStatus(f.cluster, func() { f.cluster.Status.Initialization.InfrastructureProvisioned = new(true) })
}

func (f *fixture) initialize() *fixture {
	f.t.Helper()
	f.updateStatus(f.cluster, func() {
		f.cluster.Status.Initialization.ControlPlaneInitialized = new(true)
		conditions.Set(f.cluster, metav1.Condition{
			Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: metav1.ConditionTrue, Reason: "Initialized",
		})
	})
	return f
}

func (f *fixture) updateStatus(object client.Object, change func()) {
	f.t.Helper()
	env.Refresh(f.t, object)
	base := object.DeepCopyObject().(client.Object)
	change()
	require.NoError(f.t, env.Client.Status().Patch(ctx, object, client.MergeFrom(base)))
}

func (f *fixture) update(object client.Object, change func()) {
	f.t.Helper()
	env.Refresh(f.t, object)
	base := object.DeepCopyObject().(client.Object)
	change()
	require.NoError(f.t, env.Client.Patch(ctx, object, client.MergeFrom(base)))
}

// opaque gives a Secret the type Opaque, like a Secret that a user created.
func opaque(secret *corev1.Secret) { secret.Type = corev1.SecretTypeOpaque }

func (f *fixture) createToken() {
	f.t.Helper()
	env.Create(f.t, envtest.Secret(f.cluster, "c-token", map[string]string{"value": serverToken, "agent-token": agentToken}, f.verify))
}

// verify annotates the token Secret as verified, as the control plane controller does.
func (f *fixture) verify(secret *corev1.Secret) {
	verified := token.Token{Server: string(secret.Data["value"]), Agent: string(secret.Data["agent-token"])}
	metav1.SetMetaDataAnnotation(&secret.ObjectMeta, controlplanev1.TokenVerifiedAnnotation,
		verified.Signature(certs.KeyPair{Key: []byte(f.serverCA.keyPEM)}))
}

func (f *fixture) createCAs() {
	f.t.Helper()
	for name, leaf := range map[string]*testCA{
		"ca": f.serverCA, "cca": newCA(f.t, f.root), "etcd": newCA(f.t, f.root), "etcd-peer": newCA(f.t, f.root), "proxy": newCA(f.t, f.root),
	} {
		env.Create(f.t, envtest.Secret(f.cluster, "c-"+name, map[string]string{"tls.crt": leaf.cert + f.root.cert, "tls.key": leaf.keyPEM}))
	}
	key := newCA(f.t, nil)
	env.Create(f.t, envtest.Secret(f.cluster, "c-sa", map[string]string{"tls.crt": key.publicPEM, "tls.key": key.keyPEM}))
}

// machine creates a Machine and its config, which the change may alter first. A worker uses the shared token unless the change selects
// one, because no control plane provider runs here.
func (f *fixture) machine(name string, order string, change ...func(*clusterv1.Machine, *bootstrapv1.KThreesConfig)) *bootstrapv1.KThreesConfig {
	f.t.Helper()
	machine := envtest.Machine(f.cluster, name)
	config := &bootstrapv1.KThreesConfig{}
	if order != "worker" {
		machine.Labels[clusterv1.MachineControlPlaneLabel] = ""
	}
	if order == bootstrapv1.RoleInit || order == bootstrapv1.RoleReinit || order == bootstrapv1.RoleJoin {
		config.Annotations = map[string]string{bootstrapv1.BootstrapRoleAnnotation: order}
	}
	for _, apply := range change {
		apply(machine, config)
	}
	if order == "worker" && config.Spec.JoinToken == "" {
		config.Spec.JoinToken = bootstrapv1.SharedJoinToken
	}
	env.Create(f.t, machine)
	made := envtest.Config(machine)
	made.Annotations, made.Spec = config.Annotations, config.Spec
	env.Create(f.t, made)
	return made
}

// reconcile reconciles until the Paused condition is written, and returns the result of the last pass.
func (f *fixture) reconcile(config *bootstrapv1.KThreesConfig) (ctrl.Result, error) {
	f.t.Helper()
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(config)}
	result, err := f.r.Reconcile(ctx, request)
	if err == nil && !conditions.Has(config, clusterv1.PausedCondition) {
		result, err = f.r.Reconcile(ctx, request)
	}
	env.Refresh(f.t, config)
	return result, err
}

func (f *fixture) mustReconcile(config *bootstrapv1.KThreesConfig) ctrl.Result {
	f.t.Helper()
	result, err := f.reconcile(config)
	require.NoError(f.t, err)
	return result
}

// secret returns the bootstrap data Secret of a config, or nil.
func (f *fixture) secret(config *bootstrapv1.KThreesConfig) *corev1.Secret {
	f.t.Helper()
	secret := &corev1.Secret{}
	err := env.Client.Get(ctx, client.ObjectKeyFromObject(config), secret)
	if client.IgnoreNotFound(err) == nil && err != nil {
		return nil
	}
	require.NoError(f.t, err)
	return secret
}

// requireWaiting asserts that no bootstrap data exists, and that the config reports the reason and message.
func (f *fixture) requireWaiting(config *bootstrapv1.KThreesConfig, reason, message string) {
	f.t.Helper()
	require.Equal(f.t, reason, conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition),
		conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition))
	require.Contains(f.t, conditions.GetMessage(config, bootstrapv1.DataSecretAvailableCondition), message)
	require.True(f.t, conditions.IsFalse(config, bootstrapv1.ReadyCondition))
	require.Nil(f.t, config.Status.Initialization.DataSecretCreated)
	require.Nil(f.t, f.secret(config))
}

func (f *fixture) requireData(config *bootstrapv1.KThreesConfig) userData {
	f.t.Helper()
	require.True(f.t, conditions.IsTrue(config, bootstrapv1.ReadyCondition), conditions.GetMessage(config, bootstrapv1.ReadyCondition))
	require.True(f.t, *config.Status.Initialization.DataSecretCreated)
	require.Equal(f.t, config.Name, config.Status.DataSecretName)
	require.Equal(f.t, config.Generation, config.Status.ObservedGeneration)
	secret := f.secret(config)
	require.NotNil(f.t, secret)
	return parseUserData(f.t, secret.Data["value"])
}

func (f *fixture) events() []string {
	var all []string
	for {
		select {
		case event := <-f.recorder.Events:
			all = append(all, event)
		default:
			return all
		}
	}
}

// userData is parsed cloud-config bootstrap data.
type userData struct {
	raw    string
	run    []string
	files  map[string]string
	config map[string]any
}

func parseUserData(t testing.TB, data []byte) userData {
	t.Helper()
	var parsed struct {
		RunCmd     []string                                   `json:"runcmd"`
		WriteFiles []struct{ Path, Encoding, Content string } `json:"write_files"`
	}
	require.NoError(t, yaml.Unmarshal(data, &parsed))
	u := userData{raw: string(data), run: strings.Fields(parsed.RunCmd[0]), files: map[string]string{}}
	for _, file := range parsed.WriteFiles {
		content := []byte(file.Content)
		if file.Encoding != "" {
			var err error
			content, err = base64.StdEncoding.DecodeString(file.Content)
			require.NoError(t, err)
		}
		if file.Encoding == "gz+b64" {
			reader, err := gzip.NewReader(bytes.NewReader(content))
			require.NoError(t, err)
			content, err = io.ReadAll(reader)
			require.NoError(t, err)
		}
		u.files[file.Path] = string(content)
	}
	require.NoError(t, yaml.Unmarshal([]byte(u.files["/etc/rancher/k3s/config.yaml"]), &u.config))
	return u
}

// all returns everything that reaches the machine, decoded.
func (u userData) all() string {
	all := u.raw
	for _, content := range u.files {
		all += content
	}
	return all
}

type testCA struct {
	certificate             *x509.Certificate
	key                     *ecdsa.PrivateKey
	cert, keyPEM, publicPEM string
}

func newCA(t testing.TB, issuer *testCA) *testCA {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	serial, err := rand.Int(rand.Reader, big.NewInt(1<<62))
	require.NoError(t, err)
	template := &x509.Certificate{
		SerialNumber: serial, Subject: pkix.Name{CommonName: "test-" + serial.String()},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
	}
	parent, signer := template, key
	if issuer != nil {
		parent, signer = issuer.certificate, issuer.key
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), signer)
	require.NoError(t, err)
	certificate, err := x509.ParseCertificate(der)
	require.NoError(t, err)
	private, err := x509.MarshalECPrivateKey(key)
	require.NoError(t, err)
	public, err := x509.MarshalPKIXPublicKey(key.Public())
	require.NoError(t, err)
	encode := func(kind string, bytes []byte) string {
		return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: bytes}))
	}
	return &testCA{certificate, key, encode("CERTIFICATE", der), encode("EC PRIVATE KEY", private), encode("PUBLIC KEY", public)}
}
