package integration

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/secretscan"
)

// spoken is everything that the operators of this test run said: log lines, events and errors.
var spoken = &transcript{}

type transcript struct {
	mu   sync.Mutex
	text strings.Builder
}

func (t *transcript) add(text string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text.WriteString(text)
	t.text.WriteByte('\n')
}

func (t *transcript) read() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.text.String()
}

// logger writes at every level below the one from which client-go prints the bodies of requests.
func (t *transcript) logger() logr.Logger {
	return funcr.New(func(prefix, args string) { t.add(prefix + " " + args) }, funcr.Options{Verbosity: 5, RenderArgsHook: omitQueueItems})
}

// omitQueueItems drops the items that controller-runtime's priority queue logs. The queue logs them without its lock, so reading
// them is a data race. They hold only the names of objects.
func omitQueueItems(keysAndValues []any) []any {
	if len(keysAndValues) == 2 && strings.HasPrefix(fmt.Sprintf("%T", keysAndValues[1]), "[]*priorityqueue.item[") {
		return nil
	}
	return keysAndValues
}

// recorder takes events.
type recorder struct{ sink *transcript }

// Eventf notes an event.
func (r *recorder) Eventf(_, _ runtime.Object, kind, reason, action, note string, args ...any) {
	r.sink.add(fmt.Sprintf(kind+" "+reason+" "+action+" "+note, args...))
}

// requireNoSecretsLeaked checks that no token and no key is in a log line, an event, an error or an object that isn't a Secret.
func (s *fixture) requireNoSecretsLeaked() {
	s.Helper()
	said := spoken.read()
	for _, objects := range []client.ObjectList{
		&controlplanev1.KThreesControlPlaneList{}, &bootstrapv1.KThreesConfigList{}, &clusterv1.MachineList{},
		&clusterv1.ClusterList{}, &corev1.EventList{}, &corev1.ConfigMapList{},
		&controlplanev1.KThreesHostedControlPlaneList{}, &appsv1.StatefulSetList{},
	} {
		text, err := json.Marshal(list(s, objects))
		require.NoError(s, err)
		said += string(text)
	}
	serverToken, agentToken := s.servers.k3s.Tokens()
	guard := secretscan.New()
	for _, secret := range []string{serverToken, agentToken, string(s.secrets[s.name+"-token"]["value"])} {
		guard.LearnToken(s.name, secret)
	}
	require.Empty(s, guard.Find(said))
}
