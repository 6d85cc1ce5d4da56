package up

import (
	"context"
	"errors"
	"io"
	"log"
	"maps"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/snapshotfile"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

const volumeFile = taskhost.DataDir + "/storage/pvc-1/file"

// hasContent reports whether a host has a file's content, at any path.
func (s *site) hasContent(n int, content string) bool {
	return slices.Contains(slices.Collect(maps.Values(s.hosts[n-1].Files("/var"))), content)
}

// addNode registers the Node of a host's claim. A recovery deletes all other Nodes, so only one parallel test may call it.
func (s *site) addNode(name string, h *taskhost.Host, taints ...corev1.Taint) *corev1.Node {
	id := strings.TrimSpace(h.Read(claimFile))
	node := &corev1.Node{Name: claim.NodeName(name, id), Spec: corev1.NodeSpec{ProviderID: id, Taints: taints}}
	env.Create(s.t, node)
	return node
}

// The objects that stay in the test's API server stand for those in the snapshot.
func TestUp_RecoversOnlyWithConsentAndErasesNothingFirst(t *testing.T) {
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
	s.hosts[0].Write(volumeFile, "the only copy")
	s.hosts[0].Write(databaseFile, "the newest data")
	snapshot := s.snapshot()
	s.write("snapshot", snapshot)
	s.write("foreign", snapshotfile.Save(t, false, s.bootstrapData("different", true)))
	s.write("truncated", snapshot[1:])

	const hosts, recovery = "--servers pi1,pi2,pi3 ", "--servers pi1,pi2,pi3 --snapshot ./snapshot --erase-hosts"
	assert.Contains(t, s.refuse(recovery), "a server responds")
	s.running.Store(false)
	assert.Regexp(t, "(?s)systemctl enable --now k3s.*may be newer than the snapshot: pi1, pi2, pi3.", s.refuse(hosts+"--snapshot ./snapshot"))
	assert.Contains(t, s.refuse(hosts+"--snapshot ./foreign --erase-hosts"), "not saved with the token")
	assert.Contains(t, s.refuse(hosts+"--snapshot ./truncated --erase-hosts"), "checksum is wrong")
	assert.Contains(t, s.refuse(hosts+"--snapshot mistyped --erase-hosts"), "has no bucket")

	for _, step := range []string{
		"Wrote the cluster's keys", "Copying the snapshot", "Stopping K3s", "Setting the previous", "Removing the previous", "Installing K3s", "Bypassing",
		"Deleting the stale objects",
	} {
		s.interrupt(recovery, step)
		require.Equal(t, "the only copy", s.hosts[0].Read(volumeFile), step)
		require.True(t, s.hasContent(1, "the newest data"), step)
	}
	assert.Contains(t, s.refuse(hosts), "unfinished recovery")
	assert.NotEqual(t, previousClaim, s.hosts[0].Read(claimFile))
	assert.Contains(t, s.hosts[0].Read(files.RecoveryDropIn), files.RecoveryTaint)
	assert.Contains(t, s.hosts[1].Read("/test/systemctl"), "stop k3s")
	assert.Equal(t, string(serverCA), s.hosts[1].Read(serverCAFile), "the provider cleans the other hosts")

	node := s.addNode("pi1", s.hosts[0], corev1.Taint{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule})
	s.interrupt(recovery, "Handing")
	assert.Contains(t, s.refuse("--cancel-recovery"), "can no longer be canceled")
	s.interrupt(recovery, "Erasing the previous server's data")
	require.True(t, s.hasContent(1, "the newest data"))
	s.up(recovery)
	assert.False(t, s.hasContent(1, "the newest data"))
	assert.Equal(t, "the only copy", s.hosts[0].Read(volumeFile))
	for _, stale := range []client.Object{staleNode, staleMachine} {
		assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), client.ObjectKeyFromObject(stale), stale)), stale.GetName())
	}
	env.Refresh(t, node)
	assert.NotContains(t, node.Spec.String(), files.RecoveryTaint)
	env.Refresh(t, cluster)
	assert.Nil(t, cluster.Spec.Paused)
	assert.Equal(t, token, s.secret("lab-token")["value"])
	second := &infrav1.KThreesSSHHost{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("pi2"), second))
	assert.Equal(t, claim.Released, claim.Of(second).Phase)

	withoutSnapshots := func() []map[string]string {
		all := s.hostFiles()
		maps.DeleteFunc(all[0], func(path, _ string) bool { return strings.Contains(path, copiedSnapshot) })
		return all
	}
	onHosts := withoutSnapshots()
	assert.NotContains(t, onHosts[0], files.RecoveryDropIn)
	assert.Contains(t, s.up(recovery), "already recovered")
	assert.Equal(t, onHosts, withoutSnapshots())
}

func TestUp_RepeatsARecoveryOnTheHostOfTheEarlierAttempt(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 3)
	s.up("-f ./lab.yaml --servers pi1")
	previousClaim := s.hosts[0].Read(claimFile)
	s.writeTwoSnapshots()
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

func TestUp_ChecksHostsWithAClaimBeforeARecovery(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.up("-f ./lab.yaml --servers pi1")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	h := s.hosts[0]
	const recovery = "--snapshot ./snapshot --erase-hosts"

	h.Write("/test/bin/date", "#!/bin/sh\necho 0\n")
	require.NoError(t, os.Chmod(h.Path("/test/bin/date"), 0o755))
	assert.Contains(t, s.refuse(recovery), "its clock is behind")
	h.Remove("/test/bin/date")

	disk := h.Read("/test/disk")
	h.Write("/test/disk", "/dev/sda 2000000 951423 1048577 48% /\n")
	assert.Contains(t, s.refuse(recovery), "MiB free")
	h.Write("/test/disk", disk)

	systems := s.systems()
	systems.clusterctl = func(context.Context, ...string) error { return errors.New("clusterctl is missing") }
	before := s.hostFiles()
	_, err := s.execute((&run{systems: systems}).command, recovery, "", "")
	require.ErrorContains(t, err, "nothing was changed: clusterctl is missing")
	assert.Equal(t, before, s.hostFiles())
}

// The snapshot has the webhook of a policy engine, whose Pod cannot run, and a host is lost after the hand-over. The test changes all
// webhooks, so it is not parallel.
func TestUp_BypassesAdmissionWebhooksUntilARecoveryEnds(t *testing.T) {
	tier.Extended(t)
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.hosts[0].Write(databaseFile, "the only copy")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	const recovery = "--erase-hosts --snapshot ./snapshot"

	// The API server does not trust this server's certificate, so each call fails as it does without a Pod.
	unusable := httptest.NewUnstartedServer(nil)
	unusable.Config.ErrorLog = log.New(io.Discard, "", 0)
	unusable.StartTLS()
	defer unusable.Close()
	webhook := &admissionv1.ValidatingWebhookConfiguration{Name: s.namespace, Webhooks: []admissionv1.ValidatingWebhook{{
		Name: "policy.example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionv1.SideEffectClassNone),
		ClientConfig: admissionv1.WebhookClientConfig{URL: &unusable.URL},
		Rules: []admissionv1.RuleWithOperations{{
			Operations: []admissionv1.OperationType{admissionv1.OperationAll},
			APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods", "secrets", "nodes"},
		}},
	}}}
	require.NoError(t, env.Client.Create(t.Context(), webhook))
	rejects := func(c client.Client, object client.Object) func() bool {
		return func() bool {
			err := c.Create(t.Context(), object.DeepCopyObject().(client.Object), client.DryRunAll)
			return err != nil && strings.Contains(err.Error(), "policy.example.com")
		}
	}
	secret := &corev1.Secret{Namespace: s.namespace, Name: "probe"}
	accepts := func() bool { return !rejects(env.Client, secret)() }
	defer func() {
		require.NoError(t, env.Client.Delete(t.Context(), webhook))
		require.Eventually(t, accepts, time.Minute, 20*time.Millisecond)
	}()
	require.Eventually(t, rejects(env.Client, secret), time.Minute, 20*time.Millisecond)

	cni, labels := env.Namespace(t), map[string]string{"app": "cni"}
	env.Create(t, &appsv1.DaemonSet{Namespace: cni, Name: "cni", Spec: appsv1.DaemonSetSpec{
		Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: corev1.PodSpec{HostNetwork: true, Containers: []corev1.Container{{Name: "a", Image: "a"}}},
		},
	}})

	s.interrupt(recovery, "Deleting the stale objects")
	require.Eventually(t, accepts, time.Minute, 20*time.Millisecond)
	s.addNode("pi1", s.hosts[0], corev1.Taint{Key: files.RecoveryTaint, Effect: corev1.TaintEffectNoSchedule})
	pod := func(namespace string) *corev1.Pod {
		spec := corev1.PodSpec{Containers: []corev1.Container{{Name: "a", Image: "a"}}}
		return &corev1.Pod{Namespace: namespace, Name: "a", Spec: spec}
	}
	assert.True(t, rejects(env.Client, pod(s.namespace))(), "the user's Pods stay subject to the webhook")
	assert.NoError(t, env.Client.Create(t.Context(), pod(metav1.NamespaceSystem), client.DryRunAll))
	assert.NoError(t, env.Client.Create(t.Context(), pod(cni), client.DryRunAll))
	for namespace, isSubject := range map[string]bool{"shop": true, cni: false, "capi-system": false, "kube-system": false} {
		config := rest.CopyConfig(env.Config)
		config.Impersonate = rest.ImpersonationConfig{UserName: "system:serviceaccount:" + namespace + ":a", Groups: []string{"system:masters"}}
		account, err := client.New(config, client.Options{})
		require.NoError(t, err)
		assert.Equal(t, isSubject, rejects(account, secret)(), namespace)
	}

	// Before the hand-over, the objects in the API are those of the snapshot.
	assert.Contains(t, s.refuse(""), "unfinished recovery")
	s.interrupt(recovery, "Enabling the admission")
	s.routes.Delete("192.0.2.12:22")
	require.True(t, s.hasContent(1, "the only copy"))
	output, err := s.upUntil("", "")
	require.ErrorIs(t, err, cli.ErrNegativeResult, output)
	assert.Regexp(t, "(?s)Host pi2 is away.*enough to recover it", output)
	assert.False(t, s.hasContent(1, "the only copy"))
	env.Refresh(t, webhook)
	assert.Empty(t, webhook.Webhooks[0].MatchConditions)
}

func TestUp_RecoveryWarnsOnlyOfHostsThatItDoesNotName(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 3)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2,pi3")
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	route, _ := s.routes.LoadAndDelete("192.0.2.12:22")
	s.routes.Store("192.0.2.22:22", route)

	output := s.interrupt("--servers pi1 --workers pi2=192.0.2.22 --snapshot ./snapshot --erase-hosts", "Wrote the cluster's keys")
	assert.Contains(t, output, "host pi3 leaves the cluster")
	assert.NotContains(t, output, "host pi2 leaves the cluster")
}
