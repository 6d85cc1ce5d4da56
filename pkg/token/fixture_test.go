package token_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env) }

// All test tokens contain secretPart, which must not appear in any message.
const (
	oldToken   = "5ec2e7-old"
	newToken   = "5ec2e7-new"
	agentToken = "5ec2e7-agent"
	secretPart = "5ec2e7"
)

// serverCA has a fake key, which is only used to sign tokens.
var serverCA = certs.KeyPair{Key: []byte("key of the server CA")}

// fixture is a cluster named c, with fakes for the callbacks of Reconcile.
type fixture struct {
	token.Input
	cached, live *envtest.Counter
	recorder     *events.FakeRecorder

	copies    []token.Token
	accepted  *token.Token // The token that the servers accept, or nil if no server is reachable.
	asked     []string     // The checked tokens, as user:token.
	onServer  *token.Token
	recovered int
}

func newFixture(t *testing.T) *fixture {
	cluster := envtest.Cluster(env.Namespace(t), "c")
	env.Create(t, cluster)
	controlPlane := envtest.ControlPlane(cluster)
	env.Create(t, controlPlane)
	f := &fixture{recorder: events.NewFakeRecorder(100)}
	f.Input = token.Input{
		Recorder: f.recorder, Cluster: cluster, ControlPlane: controlPlane, Now: time.Now(),
		ServerCA: serverCA,
		CheckToken: func(_ context.Context, user, value string) (bool, error) {
			f.asked = append(f.asked, user+":"+value)
			if f.accepted == nil {
				return false, errors.New("no server answers")
			}
			return f.accepted.Of(user) == value, nil
		},
		Checks: &token.Checks{},
		Copies: func(context.Context) ([]token.Token, error) { return f.copies, nil },
		Recover: func(context.Context) (*token.Token, error) {
			f.recovered++
			return f.onServer, nil
		},
	}
	f.Client, f.cached = envtest.Count(env.Client)
	var live client.WithWatch
	live, f.live = envtest.Count(env.Client)
	f.APIReader = live
	return f
}

// lookup returns the token that machines get.
func (f *fixture) lookup() (*token.Token, error) {
	return token.Lookup(context.Background(), env.Client, client.ObjectKeyFromObject(f.Cluster), serverCA)
}

func (f *fixture) reconcile() (*token.Token, error) {
	return token.Reconcile(context.Background(), f.Input)
}

// create creates the token Secret as a user would.
func (f *fixture) create(t *testing.T, data map[string]string, change ...func(*corev1.Secret)) *corev1.Secret {
	secret := envtest.Secret(f.Cluster, "c-token", data, change...)
	env.Create(t, secret)
	return secret
}

func (f *fixture) read(t *testing.T) *corev1.Secret {
	secret := &corev1.Secret{Namespace: f.Cluster.Namespace, Name: "c-token"}
	env.Refresh(t, secret)
	return secret
}

func (f *fixture) requireAbsent(t *testing.T) {
	t.Helper()
	err := env.Client.Get(context.Background(), client.ObjectKey{Namespace: f.Cluster.Namespace, Name: "c-token"}, &corev1.Secret{})
	require.True(t, apierrors.IsNotFound(err), "the Secret exists: %v", err)
}

// requireReason checks an error's reason, and that the error contains no token.
func (f *fixture) requireReason(t *testing.T, err error, reason string) {
	t.Helper()
	var typed *refusal.Error
	require.ErrorAs(t, err, &typed)
	require.Equal(t, reason, typed.Reason)
	require.NotEmpty(t, typed.Message)
	f.requireNoSecretsLeaked(t, err)
}

// requireNoSecretsLeaked checks that neither an error nor an event so far contains a token.
func (f *fixture) requireNoSecretsLeaked(t *testing.T, err error) {
	t.Helper()
	require.NotContains(t, fmt.Sprintf("%+v %#v", err, err), secretPart)
	for _, event := range f.events() {
		require.NotContains(t, event, secretPart)
	}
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

func controllerRef(apiVersion, kind, name string) metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: apiVersion, Kind: kind, Name: name, UID: "7e57", Controller: new(true)}
}

func ownerRef(apiVersion, kind, name, uid string) metav1.OwnerReference {
	return metav1.OwnerReference{APIVersion: apiVersion, Kind: kind, Name: name, UID: types.UID(uid)}
}

func ownedBy(refs ...metav1.OwnerReference) func(*corev1.Secret) {
	return func(secret *corev1.Secret) { secret.OwnerReferences = refs }
}
