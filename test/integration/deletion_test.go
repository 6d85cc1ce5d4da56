package integration

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// The second control plane has a different name, and the third has the first name again.
func TestDelete_SuccessorAdoptsServersKeysAndRecords(t *testing.T) {
	t.Parallel()
	for _, propagation := range []metav1.DeletionPropagation{
		metav1.DeletePropagationForeground, metav1.DeletePropagationBackground, metav1.DeletePropagationOrphan,
	} {
		t.Run(string(propagation), func(t *testing.T) {
			t.Parallel()
			s := newManagedFixture(t)
			s.awaitSettled(1, 0)
			s.remember()
			servers, first := s.machineNames(), s.controlPlane()

			s.deleteControlPlane(first, propagation)
			second := s.succeed(first, "second")
			require.NoError(t, s.env.Client.Delete(background, second, client.PropagationPolicy(propagation)))
			s.succeed(second, s.name)

			s.awaitSettled(1, 0)
			s.requireSecretsKept()
			assert.Equal(t, servers, s.machineNames())
			assert.Equal(t, s.recordOf(first), s.recordOf(s.controlPlane()))
			s.scale(3)
			s.awaitSettled(3, 0)
			require.NoError(t, s.env.Client.Delete(background, &clusterv1.Cluster{ObjectMeta: s.meta()}, client.PropagationPolicy(metav1.DeletePropagationBackground)))
			s.awaitOnlyLeft()
		})
	}
}

// This is the procedure in docs/deletion.md, after a restore has given all objects new UIDs.
func TestDelete_ControlPlaneWithTheSameNameAdoptsAfterARestore(t *testing.T) {
	t.Parallel()
	s := runningCluster(t)
	s.restoreShuffled(rand.New(rand.NewPCG(0, 0)), false, "")
	machines, previous := s.machineNames(), s.controlPlane()
	s.deleteControlPlane(previous, metav1.DeletePropagationBackground)

	removeFinalizers := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`))
	require.NoError(t, s.env.Client.Patch(background, previous.DeepCopy(), removeFinalizers))
	s.awaitNoControllers()
	s.env.Create(t, &controlplanev1.KThreesControlPlane{ObjectMeta: s.meta(), Spec: previous.Spec})
	s.awaitSettled(1, 1)
	s.requireSecretsKept()
	assert.Equal(t, machines, s.machineNames())
	assert.Equal(t, s.recordOf(previous), s.recordOf(s.controlPlane()))
}

func TestDelete_ClusterTakesEverythingButTheKeysOfItsBucket(t *testing.T) {
	t.Parallel()
	cluster := func(s *fixture, propagation metav1.DeletionPropagation) {
		require.NoError(s, s.env.Client.Delete(background, &clusterv1.Cluster{ObjectMeta: s.meta()}, client.PropagationPolicy(propagation)))
	}
	for name, remove := range map[string]func(*fixture){
		"in the foreground": func(s *fixture) { cluster(s, metav1.DeletePropagationForeground) },
		"after its control plane": func(s *fixture) {
			s.deleteControlPlane(s.controlPlane(), metav1.DeletePropagationOrphan)
			cluster(s, metav1.DeletePropagationBackground)
		},
		"with all objects of its manifest": func(s *fixture) {
			objects := onlyKinds(s.backup(), "KThreesControlPlane", builder.GenericInfrastructureClusterKind, builder.GenericInfrastructureMachineTemplateKind)
			for _, object := range objects {
				require.NoError(s, s.env.Client.Delete(background, object))
			}
			cluster(s, metav1.DeletePropagationBackground)
		},
		"while a renamed control plane still has the servers": func(s *fixture) {
			next := s.reference(s.controlPlane(), "second")
			s.await("the conflict", func() {}, func() error {
				if s.env.Refresh(s, next); conditions.GetReason(next, controlplanev1.AvailableCondition) != controlplanev1.ForeignMachinesReason {
					return errors.New(summary(next))
				}
				return nil
			})
			cluster(s, metav1.DeletePropagationBackground)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newFixtureWithBucket(t)
			s.addWorker(s.name + "-w0")
			s.awaitSettled(1, 1)
			s.remember()
			kept := s.awaitRecoverySecret(func() {})

			remove(s)
			s.awaitOnlyLeft("Secret " + kept.Name)
			s.recreateSecrets(kept)
			assert.True(t, assert.ObjectsAreEqual(s.secrets, s.readSecrets()), "the token and the CAs")
		})
	}
}

func TestDelete_NamespaceDoesNotWait(t *testing.T) {
	t.Parallel()
	s := newFixtureWithBucket(t)
	s.awaitSettled(1, 0)
	s.awaitRecoverySecret(func() {})
	namespace := &corev1.Namespace{Name: s.name}
	require.NoError(t, s.env.Client.Delete(background, namespace))
	s.await("the end of the namespace", func() {}, func() error { return errorUnlessGone(namespace) })
}

func TestDelete_RecoverySecretRestoresTheClusterAndSurvivesANamesake(t *testing.T) {
	t.Parallel()
	s := newManagedFixture(t)
	s.awaitSettled(1, 0)
	s.remember()
	saved, lost, spec := s.saveSnapshotInBucket(), s.machineNames(), s.controlPlane().Spec
	kept := s.awaitRecoverySecret(func() {})
	s.servers.save()
	s.deleteCluster("Secret " + kept.Name)
	require.Contains(t, spoken.read(), "KeysKept Delete Kept the tokens and the CAs in Secret "+kept.Name)

	s.recreateSecrets(kept)
	s.createWith(spec)
	s.await("the wait for the data", func() {}, func() error {
		if cp := s.controlPlane(); !strings.Contains(summary(cp), "was initialized before") {
			return errors.New(summary(cp))
		}
		return nil
	})
	s.requestRestoreOf(saved, false, func(*controlplanev1.KThreesControlPlane) {})
	s.skipRestoreGracePeriod()
	s.await("the restore", func() {}, s.restored)
	s.awaitSettled(1, 0)
	s.requireRestoredOnce(lost)
	assert.NotEmpty(t, kept.Data["folder"])
	assert.Equal(t, string(kept.Data["folder"]), snapshot.FolderOf(s.controlPlane()))
	s.deleteCluster("Secret " + kept.Name)

	s.env.Refresh(t, kept)
	s.createWith(spec)
	s.awaitSettled(1, 0)
	for name, data := range s.readSecrets() {
		assert.False(t, assert.ObjectsAreEqual(s.secrets[name], data), "the new cluster has taken Secret %s", name)
	}
	s.await("the new cluster's recovery Secret", func() {}, func() error {
		if found := len(s.recoverySecrets()); found != 2 {
			return fmt.Errorf("%d recovery Secrets", found)
		}
		return nil
	})
	version := kept.ResourceVersion
	s.env.Refresh(t, kept)
	assert.Equal(t, version, kept.ResourceVersion)
}

func newFixtureWithBucket(t *testing.T) *fixture {
	t.Helper()
	s := newFixture(t)
	s.change(func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "bucket"
	})
	s.startManager(managerSettings{})
	return s
}

func (s *fixture) recordOf(cp *controlplanev1.KThreesControlPlane) *initialization.Record {
	s.Helper()
	record, err := initialization.RecordOf(cp)
	require.NoError(s, err)
	require.NotNil(s, record)
	return record
}

// deleteControlPlane deletes only a control plane, and waits until the operator and the garbage collector have both reacted.
func (s *fixture) deleteControlPlane(cp *controlplanev1.KThreesControlPlane, propagation metav1.DeletionPropagation) {
	s.Helper()
	cp = cp.DeepCopy()
	require.NoError(s, s.env.Client.Delete(background, cp, client.PropagationPolicy(propagation)))
	s.await("the wait for a successor", func() {}, func() error {
		s.requireNoMachineDeleted()
		s.env.Refresh(s, cp)
		if len(cp.Finalizers) != 1 || conditions.GetReason(cp, controlplanev1.DeletingCondition) != controlplanev1.WaitingForSuccessorReason {
			return fmt.Errorf("finalizers %v, conditions: %s", cp.Finalizers, summary(cp))
		}
		return nil
	})
	require.True(s, assert.ObjectsAreEqual(s.secrets, s.readSecrets()), "the token and the CAs")
}

func (s *fixture) requireNoMachineDeleted() {
	s.Helper()
	for _, machine := range list(s, &clusterv1.MachineList{}).Items {
		require.Nil(s, machine.DeletionTimestamp, machine.Name)
	}
}

// reference creates a control plane with the spec of a previous one, and makes the Cluster reference it.
func (s *fixture) reference(previous *controlplanev1.KThreesControlPlane, name string) *controlplanev1.KThreesControlPlane {
	s.Helper()
	next := &controlplanev1.KThreesControlPlane{ObjectMeta: s.metaOf(name), Spec: previous.Spec}
	s.env.Create(s, next)
	patch := client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"spec":{"controlPlaneRef":{"name":%q}}}`, name))
	require.NoError(s, s.env.Client.Patch(background, &clusterv1.Cluster{ObjectMeta: s.meta()}, patch))
	return next
}

// succeed creates the successor of a deleted control plane, and waits until that deletion has finished.
func (s *fixture) succeed(previous *controlplanev1.KThreesControlPlane, name string) *controlplanev1.KThreesControlPlane {
	s.Helper()
	next := s.reference(previous, name)
	s.await("the end of control plane "+previous.Name, s.requireNoMachineDeleted, func() error { return errorUnlessGone(previous.DeepCopy()) })
	return next
}

// awaitNoControllers waits until the garbage collector has removed a deleted control plane from the owners of all Secrets.
func (s *fixture) awaitNoControllers() {
	s.Helper()
	s.await("the garbage collector", func() {}, func() error {
		for _, secret := range list(s, &corev1.SecretList{}).Items {
			if s.isKept(secret.Name) && metav1.GetControllerOf(&secret) != nil {
				return fmt.Errorf("Secret %s has a controller", secret.Name)
			}
		}
		return nil
	})
}

// awaitOnlyLeft waits until the namespace has only the given objects, such as "Secret NAME".
func (s *fixture) awaitOnlyLeft(wanted ...string) {
	s.Helper()
	s.await("the deletion", func() {}, func() error {
		var left []string
		for _, object := range s.backup() {
			left = append(left, object.GetKind()+" "+object.GetName())
		}
		if !slices.Equal(left, wanted) {
			return fmt.Errorf("these objects are left: %v", left)
		}
		return nil
	})
}

func (s *fixture) deleteCluster(left ...string) {
	s.Helper()
	require.NoError(s, s.env.Client.Delete(background, &clusterv1.Cluster{ObjectMeta: s.meta()}))
	s.awaitOnlyLeft(left...)
	// The Nodes end with their cluster.
	require.NoError(s, s.env.Client.DeleteAllOf(background, &corev1.Node{}, client.MatchingLabels{workloadLabel: s.name}))
}

// createWith creates the cluster again. It is paused until its control plane has the given spec.
func (s *fixture) createWith(spec controlplanev1.KThreesControlPlaneSpec) {
	s.Helper()
	s.create(func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
	s.change(func(cp *controlplanev1.KThreesControlPlane) { cp.Spec = spec })
	s.setPaused(false)
}

func (s *fixture) recoverySecrets() []corev1.Secret {
	return slices.DeleteFunc(list(s, &corev1.SecretList{}).Items, func(secret corev1.Secret) bool {
		return !metav1.HasLabel(secret.ObjectMeta, controlplanev1.RecoveryLabel)
	})
}

func (s *fixture) awaitRecoverySecret(step func()) *corev1.Secret {
	s.Helper()
	s.await("the recovery Secret", step, func() error {
		if found := len(s.recoverySecrets()); found != 1 {
			return fmt.Errorf("%d recovery Secrets", found)
		}
		return nil
	})
	return &s.recoverySecrets()[0]
}

// recreateSecrets creates the Secrets in a recovery Secret, as docs/deletion.md does.
func (s *fixture) recreateSecrets(kept *corev1.Secret) {
	s.Helper()
	s.env.Refresh(s, kept)
	var copies corev1.SecretList
	require.NoError(s, json.Unmarshal(kept.Data["secrets.json"], &copies))
	for _, secret := range copies.Items {
		secret.Namespace = s.name
		s.env.Create(s, &secret)
	}
}
