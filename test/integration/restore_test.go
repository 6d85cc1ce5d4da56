package integration

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/totals"
)

// restores are what is tried with each cluster.
var restores = []struct {
	paused bool
	// late is the suffix of a Secret that comes late for sure.
	late string
}{
	{late: "-token"},
	{paused: true},
	{late: "-ca"},
}

// TestRestore restores the objects of the management cluster, completely or in part, while the servers keep running.
func TestRestore(t *testing.T) {
	t.Parallel()
	var orders atomic.Int64
	clusters := 3 * thoroughness(t)
	t.Run("cases", func(t *testing.T) {
		for seed := range uint64(clusters) {
			t.Run(fmt.Sprintf("keeps the cluster in any order, seed %d", seed), func(t *testing.T) {
				t.Parallel()
				orders.Add(int64(keepsTheCluster(runningCluster(t), rand.New(rand.NewPCG(seed, 0)))))
			})
		}
		for name, test := range map[string]func(*fixture){
			"restores manually deleted Secrets with the same values":     putsBackWhatIsLost,
			"restores garbage-collected Secrets":                         restoresGarbageCollectedSecrets,
			"without Machines initializes nothing":                       initializesNothingWithoutMachines,
			"keeps the keys if Git was applied first":                    generatesNoKeysIfGitIsAppliedFirst,
			"withholds an older token from new machines":                 withholdsAnOlderToken,
			"withholds a different CA from new machines":                 usesOnlyTheServersCAs,
			"does not change a foreign Secret with a CA's name":          func(s *fixture) { leavesAForeignSecret(s, corev1.SecretTypeOpaque) },
			"does not change a foreign Secret with a CA's name and type": func(s *fixture) { leavesAForeignSecret(s, clusterv1.ClusterSecretType) },
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				test(runningCluster(t))
			})
		}
	})
	totals.Print("restore orders tried", "%d, with %d clusters", orders.Load(), clusters)
}

// keepsTheCluster checks that no restore order or delay causes a new token, a new CA or a second initialization, and that the
// cluster can scale up afterwards.
func keepsTheCluster(s *fixture, random *rand.Rand) (orders int) {
	s.Helper()
	for _, restore := range restores {
		s.restoreShuffled(random, restore.paused, restore.late)
	}
	s.grow()
	return len(restores)
}

// runningCluster is a cluster with a server and a worker.
func runningCluster(t *testing.T) *fixture {
	t.Helper()
	s := newManagedFixture(t)
	s.addWorker(s.name + "-w0")
	s.awaitSettled(1, 1)
	s.remember()
	s.requireSecretsKept()
	return s
}

func (s *fixture) awaitSettled(servers, workers int) {
	s.Helper()
	s.await(fmt.Sprintf("%d servers and %d workers", servers, workers), func() {}, func() error { return s.settled(servers, workers) })
}

// restoreShuffled deletes all objects and restores them in a random order, some of them with a delay.
func (s *fixture) restoreShuffled(random *rand.Rand, paused bool, late string) {
	s.Helper()
	objects := mapped(s.backup(), velero)
	random.Shuffle(len(objects), func(i, j int) { objects[i], objects[j] = objects[j], objects[i] })
	tardy := map[*unstructured.Unstructured]bool{}
	for _, object := range objects {
		tardy[object] = late != "" && object.GetName() == s.name+late
	}
	for range random.IntN(4) {
		tardy[objects[random.IntN(len(objects))]] = true
	}
	var names []string
	for object := range tardy {
		if tardy[object] {
			names = append(names, object.GetKind()+" "+object.GetName())
		}
	}
	s.Logf("paused %t, late: %s", paused, strings.Join(names, ", "))
	for _, object := range objects {
		if object.GetKind() == "Cluster" {
			require.NoError(s, unstructured.SetNestedField(object.Object, paused, "spec", "paused"))
		}
	}
	before := list(s, &clusterv1.MachineList{}).Items
	s.wipe()
	s.restore(objects, random, func(object *unstructured.Unstructured) bool { return tardy[object] })
	if paused {
		s.pause(false)
	}
	s.awaitSettled(1, 1)
	s.requireSecretsKept()
	require.Len(s, list(s, &clusterv1.MachineList{}).Items, len(before))
	for _, machine := range before {
		s.env.Refresh(s, &clusterv1.Machine{ObjectMeta: s.metaOf(machine.Name)})
	}
}

// grow adds a worker and two servers, because etcd needs an odd number.
func (s *fixture) grow() {
	s.Helper()
	s.scale(3)
	s.addWorker(s.name + "-w1")
	s.awaitSettled(3, 2)
	s.requireSecretsKept()
}

// The restored Secrets have stale owner UIDs, so the real garbage collector deletes the token and the CAs. The operator
// restores them with the same values.
func restoresGarbageCollectedSecrets(s *fixture) {
	s.Helper()
	stale := mapped(s.backup(), func(object *unstructured.Unstructured) *unstructured.Unstructured {
		restored := velero(object)
		if object.GetKind() == "Secret" && s.isKept(object.GetName()) {
			restored.SetOwnerReferences(object.GetOwnerReferences())
		}
		return restored
	})
	only := func(controlPlane bool) []*unstructured.Unstructured {
		return mapped(stale, func(object *unstructured.Unstructured) *unstructured.Unstructured {
			if controlPlane != (object.GetKind() == "KThreesControlPlane") {
				return nil
			}
			return object
		})
	}
	s.wipe()
	s.restore(only(false), rand.New(rand.NewPCG(0, 0)), never)
	s.await("the garbage collector", func() {}, func() error {
		if left := s.readSecrets(); len(left) > 0 {
			return fmt.Errorf("%d Secrets are left", len(left))
		}
		return nil
	})
	s.restore(only(true), rand.New(rand.NewPCG(0, 0)), never)
	s.awaitSettled(1, 1)
	require.NotContains(s, s.readSecrets(), s.name+"-root", "the root key cannot be restored, because no server has it")
	delete(s.secrets, s.name+"-root")
	s.requireSecretsKept()
	s.grow()
}

// The backup has no Machines, but their servers still run. The operator must not initialize a second cluster.
func initializesNothingWithoutMachines(s *fixture) {
	s.Helper()
	without := mapped(s.backup(), func(object *unstructured.Unstructured) *unstructured.Unstructured {
		switch object.GetKind() {
		case "Machine", "KThreesConfig", "GenericInfrastructureMachine":
			return nil
		}
		return velero(object)
	})
	s.wipe()
	s.restore(without, rand.New(rand.NewPCG(0, 0)), never)
	s.await("a message about the lost Machines", func() {}, func() error {
		message := conditions.GetMessage(s.controlPlane(), controlplanev1.ScalingUpCondition)
		if !strings.Contains(message, controlplanev1.AllowInitAnnotation) {
			return fmt.Errorf("it says %q", message)
		}
		return nil
	})
	require.Empty(s, list(s, &clusterv1.MachineList{}).Items)
	s.requireSecretsKept()
}

// In a new management cluster, Git is applied before the backup is restored. The running servers are the only evidence that
// the cluster exists.
func generatesNoKeysIfGitIsAppliedFirst(s *fixture) {
	s.Helper()
	backup := mapped(s.backup(), velero)
	s.wipe()
	s.create()
	s.await("a message about the running server", func() {}, func() error {
		message := conditions.GetMessage(s.controlPlane(), controlplanev1.ScalingUpCondition)
		if !strings.Contains(message, "K3s server responds at the control plane endpoint") {
			return fmt.Errorf("it says %q", message)
		}
		return nil
	})
	require.Empty(s, s.readSecrets(), "no key is generated")
	require.Empty(s, list(s, &clusterv1.MachineList{}).Items)

	s.restore(backup, rand.New(rand.NewPCG(0, 0)), never)
	s.awaitSettled(1, 1)
	s.requireSecretsKept()
	s.grow()
}

// A Secret of a different application has the name of the server CA's Secret.
func leavesAForeignSecret(s *fixture, kind corev1.SecretType) {
	s.Helper()
	name := s.name + "-ca"
	objects := mapped(s.backup(), func(object *unstructured.Unstructured) *unstructured.Unstructured {
		if object.GetName() == name {
			return nil
		}
		return velero(object)
	})
	s.wipe()
	foreign := &corev1.Secret{
		ObjectMeta: s.metaOf(name), Type: kind,
		Data: map[string][]byte{"ca.crt": []byte("theirs"), "ca.key": []byte("theirs too")},
	}
	s.env.Create(s, foreign)
	s.restore(objects, rand.New(rand.NewPCG(0, 0)), never)
	s.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.ForeignSecretReason)
	require.Contains(s, conditions.GetMessage(s.controlPlane(), controlplanev1.CertificatesAvailableCondition), name)

	s.scale(3)
	s.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.ForeignSecretReason)
	after := &corev1.Secret{ObjectMeta: s.metaOf(name)}
	s.env.Refresh(s, after)
	require.Equal(s, foreign, after, "not even its metadata changed")
	require.Len(s, list(s, &clusterv1.MachineList{}).Items, 2, "no Machine is created meanwhile")

	// Once the foreign Secret is deleted, the CA is restored from a server.
	require.NoError(s, s.env.Client.Delete(background, after))
	s.awaitSettled(3, 1)
	s.requireSecretsKept()
}

func (s *fixture) awaitReason(condition, reason string) {
	s.Helper()
	s.await(condition+" with reason "+reason, func() {}, func() error {
		cp := s.controlPlane()
		if got := conditions.GetReason(cp, condition); got != reason || cp.Status.ObservedGeneration != cp.Generation {
			return fmt.Errorf("the reason is %q", got)
		}
		return nil
	})
}

// A restore overwrites the rotated token with an older one.
func withholdsAnOlderToken(s *fixture) {
	s.Helper()
	const rotated = "0123456789abcdef0123456789abcdef"
	old := string(s.secrets[s.name+"-token"]["value"])
	restart := s.servers.rotate(rotated)
	s.setToken(rotated)
	s.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenDriftedReason)
	restart()
	s.scale(3)
	s.awaitSettled(3, 1)

	s.setToken(old)
	s.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenDriftedReason)
	s.addWorker(s.name + "-w1")
	s.awaitJoinedWithPreviousKeys(s.name + "-w1")

	// Without the history, only the rejected token is left.
	s.lose([]string{"-snapshot-tokens"})
	s.await("the withdrawal of the history's token", func() {}, func() error {
		if conditions.IsTrue(s.controlPlane(), clusterv1.AvailableCondition) {
			return errors.New("the control plane is available")
		}
		return nil
	})
	s.scale(5)
	s.addWorker(s.name + "-w2")
	s.await("the worker's TokenAvailable condition", func() {}, func() error {
		config := &bootstrapv1.KThreesConfig{ObjectMeta: s.metaOf(s.name + "-w2")}
		s.env.Refresh(s, config)
		if got := conditions.GetReason(config, bootstrapv1.TokenAvailableCondition); got != controlplanev1.TokenUnverifiedReason {
			return fmt.Errorf("the reason is %q", got)
		}
		return nil
	})
	require.Len(s, list(s, &clusterv1.MachineList{}).Items, 6, "three servers and three workers: no server is created")

	s.setToken(rotated)
	s.awaitSettled(5, 3)
	_, refused := s.servers.history()
	require.Empty(s, refused)
}

// setToken changes the servers' token in the Secret as the user does.
func (s *fixture) setToken(value string) { s.setTokenKey("value", value) }

func (s *fixture) setTokenKey(key, value string) {
	s.Helper()
	secret := &corev1.Secret{ObjectMeta: s.metaOf(s.name + "-token")}
	s.env.Refresh(s, secret)
	before := secret.DeepCopy()
	secret.Data[key] = []byte(value)
	require.NoError(s, s.env.Client.Patch(background, secret, client.MergeFrom(before)))
}
