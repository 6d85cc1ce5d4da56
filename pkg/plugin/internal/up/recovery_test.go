package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/taskhost"
)

// addNode registers the Node of a host's claim.
func (s *site) addNode(name string, h *taskhost.Host, taints ...corev1.Taint) *corev1.Node {
	id := strings.TrimSpace(h.Read(claimFile))
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: claim.NodeName(name, id)}, Spec: corev1.NodeSpec{ProviderID: id, Taints: taints}}
	env.Create(s.t, node)
	return node
}

// The objects that stay in the test's API server stand for those in the snapshot.
func TestUp_RecoversOnlyWithConsentAndErasesOneHostFirst(t *testing.T) {
	t.Parallel()
	s := newSite(t, 3)
	s.up("-f ./lab.yaml --servers pi1,pi2,pi3")
	serverCA, token := s.secret("lab-ca")[corev1.TLSCertKey], s.secret("lab-token")["value"]
	s.join(2, serverCA)
	s.join(3, serverCA)
	cluster := &clusterv1.Cluster{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("lab"), cluster))
	staleNode, previousClaim := s.addNode("pi1", s.hosts[0]), s.hosts[0].Read(claimFile)
	staleMachine := envtest.Machine(cluster, "stale", func(m *clusterv1.Machine) { m.Finalizers = []string{clusterv1.MachineFinalizer} })
	env.Create(t, staleMachine)
	s.write("snapshot", snapshotOf(token))
	s.write("foreign", snapshotOf([]byte("different")))
	s.write("truncated", snapshotOf(token)[1:])

	const hosts, recovery = "--servers pi1,pi2,pi3 ", "--servers pi1,pi2,pi3 --snapshot ./snapshot --erase-hosts"
	assert.Contains(t, s.refuse(recovery), "a server responds")
	s.running.Store(false)
	assert.Contains(t, s.refuse(hosts+"--snapshot ./snapshot"), "including their volumes: pi1, pi2, pi3.")
	assert.Contains(t, s.refuse(hosts+"--snapshot ./foreign --erase-hosts"), "not saved with the token")
	assert.Contains(t, s.refuse(hosts+"--snapshot ./truncated --erase-hosts"), "checksum is wrong")
	assert.Contains(t, s.refuse(hosts+"--snapshot mistyped --erase-hosts"), "has no bucket")

	for _, step := range []string{"Wrote the cluster's keys", "Copying the snapshot", "Stopping K3s", "Erasing", "Installing K3s", "Deleting the stale objects"} {
		output, err := s.upUntil(recovery, step)
		require.ErrorContains(t, err, "interrupted", "%s\n%s", step, output)
	}
	assert.Contains(t, s.refuse(hosts), "unfinished recovery")
	assert.NotEqual(t, previousClaim, s.hosts[0].Read(claimFile))
	assert.Contains(t, s.hosts[0].Read(recoveryDropIn), recoveryTaint)
	assert.Contains(t, s.hosts[1].Read("/test/systemctl"), "stop k3s")
	assert.Equal(t, string(serverCA), s.hosts[1].Read(serverCAFile), "the provider cleans the other hosts")

	node := s.addNode("pi1", s.hosts[0], corev1.Taint{Key: recoveryTaint, Effect: corev1.TaintEffectNoSchedule})
	_, err := s.upUntil(recovery, "Handing")
	require.ErrorContains(t, err, "interrupted")
	s.up(recovery)
	for _, stale := range []client.Object{staleNode, staleMachine} {
		assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), client.ObjectKeyFromObject(stale), stale)), stale.GetName())
	}
	env.Refresh(t, node)
	assert.NotContains(t, node.Spec.String(), recoveryTaint)
	env.Refresh(t, cluster)
	assert.Nil(t, cluster.Spec.Paused)
	assert.Equal(t, token, s.secret("lab-token")["value"])
	second := &infrav1.KThreesSSHHost{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("pi2"), second))
	assert.Equal(t, claim.Released, claim.Of(second).Phase)

	files := s.hostFiles()
	assert.NotContains(t, files[0], recoveryDropIn)
	assert.Contains(t, s.up(recovery), "already recovered")
	assert.Equal(t, files, s.hostFiles())
}

func TestUp_RepeatsARecoveryOnTheHostOfTheEarlierAttempt(t *testing.T) {
	t.Parallel()
	s := newSite(t, 3)
	s.up("-f ./lab.yaml --servers pi1")
	token, previousClaim := s.secret("lab-token")["value"], s.hosts[0].Read(claimFile)
	s.write("first", snapshotOf(token))
	s.write("second", snapshotOf(token, "different data"))
	s.running.Store(false)
	restore := func(snapshot string) string {
		output, err := s.upUntil("--servers pi1,pi2,pi3 --erase-hosts --snapshot ./"+snapshot, "Deleting the stale objects")
		require.ErrorContains(t, err, "interrupted", output)
		s.running.Store(false)
		return s.hosts[1].Read(claimFile)
	}
	assert.NotEqual(t, restore("first"), restore("second"))
	assert.Equal(t, previousClaim, s.hosts[0].Read(claimFile))
	assert.NoFileExists(t, s.hosts[2].Path(claimFile))
}
