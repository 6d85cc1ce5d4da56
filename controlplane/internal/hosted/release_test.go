package hosted

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/releases"
)

func TestDecide_KeepsThePodOfTheLatestRelease(t *testing.T) {
	const name = releases.FixtureHostedCluster
	fixtures, err := releases.Latest().Fixtures()
	require.NoError(t, err)
	load := func(kind, name string, into runtime.Object) {
		i := slices.IndexFunc(fixtures.Hosted, func(o unstructured.Unstructured) bool { return o.GetKind() == kind && o.GetName() == name })
		require.GreaterOrEqual(t, i, 0, kind)
		require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(fixtures.Hosted[i].Object, into))
	}
	s, config, tokens := running(t, 1), &corev1.Secret{}, &corev1.Secret{}
	s.services = map[string]*corev1.Service{name: {}}
	load("Cluster", name, s.cluster)
	load(controlplanev1.KThreesHostedControlPlaneKind, name, s.controlPlane)
	load("StatefulSet", name, s.statefulSet)
	load("Service", name, s.services[name])
	load("Secret", hostedserver.ConfigSecretName(name), config)
	load("Secret", token.SecretName(name), tokens)
	s.decodeRecord()
	s.pods = []server{s.newPod(0)}
	require.NoError(t, (&Reconciler{}).readConfig(t.Context(), s, config.Data))
	s.config.token = &token.Token{Server: string(tokens.Data["value"]), Agent: string(tokens.Data["agent-token"])}

	p := decide(s)

	require.Nil(t, p.blocked)
	assert.Empty(t, p.outdated)
}
