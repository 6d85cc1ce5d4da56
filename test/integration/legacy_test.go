package integration

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// maxTakeoverWrites is how often the management cluster is written to until a cluster with one server is taken over. With
// a hundred of them that is a burst of some seconds.
const maxTakeoverWrites = 30

// A cluster of cluster-api-k3s goes on: the values that it uses stay, what only its servers have is copied into Secrets, and
// no machine is replaced. Then it grows, and the old server leaves as any other.
func TestOperator_TakesOverTheClustersOfTheExistingProvider(t *testing.T) {
	t.Parallel()
	for version, tc := range map[string]struct {
		servers int
		others  []metav1.OwnerReference

		// damaged means that the token and etcd's CA were lost and made anew.
		damaged bool
	}{
		"v1beta1": {servers: 1, damaged: true},
		"v1beta2": {servers: 3, others: []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: "notes"}}}, // A user's.
	} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			o := newOperator(newFixture(t), &schedule{})
			o.settle("one server", 1)
			o.scale(int32(tc.servers)) //nolint:gosec // a few
			o.settle("the servers", tc.servers)
			before := list(o.fixture, &clusterv1.MachineList{}).Items
			o.asOlderProvider(version, tc.others, tc.damaged)
			found := o.readSecrets()
			require.Len(o, found, 4)
			o.requireHeldBackWhilePaused()

			o.schedule = &schedule{}
			o.restart()
			o.awaitServersKeys(o.step)
			o.settle("the same servers", tc.servers)
			for secret, data := range found {
				if !tc.damaged {
					require.Equalf(o, data, o.readSecrets()[secret], "the values in Secret %s", secret)
					require.Equalf(o, 1, o.schedule.count(http.MethodPatch, secret), "patches of Secret %s", secret)
				}
			}
			require.Equal(o, 1, o.schedule.count(http.MethodPatch, o.name+"-kubeconfig"))
			o.requireOwned(found, tc.others)
			for i, machine := range list(o.fixture, &clusterv1.MachineList{}).Items {
				require.Equal(o, before[i].UID, machine.UID)
			}
			o.Logf("%d writes: %v", o.schedule.writes, o.schedule.calls)
			require.LessOrEqual(o, o.schedule.writes, maxTakeoverWrites)
			o.await("a step without a write", func() { o.schedule.writes = 0; o.step() }, func() error {
				if o.schedule.writes > 0 {
					return fmt.Errorf("%d writes at rest", o.schedule.writes)
				}
				return nil
			})

			o.scale(3)
			o.settle("three servers", 3)
			o.deleteAsOlderProvider(before[0].Name)
			o.settle("three new servers", 3)
			for _, machine := range list(o.fixture, &clusterv1.MachineList{}).Items {
				require.NotEqual(o, before[0].UID, machine.UID)
			}
			_, refused := o.servers.history()
			require.Empty(o, refused)
			require.Empty(o, o.servers.lost, "servers that ended before they had left etcd")
		})
	}
}

// requireHeldBackWhilePaused checks that a paused cluster isn't taken over yet.
func (o *operator) requireHeldBackWhilePaused() {
	o.Helper()
	o.schedule = &schedule{}
	o.restart()
	o.setPaused(true)
	for range 3 {
		o.step()
	}
	for _, call := range o.schedule.calls {
		require.Equal(o, "PATCH status", call, "only the condition Paused is written")
	}
	o.setPaused(false)
}

// awaitServersKeys waits until the Secrets hold what the servers use, and remembers that.
func (s *fixture) awaitServersKeys(step func()) {
	s.Helper()
	s.await("the servers' keys", step, func() error {
		s.secrets = s.readSecrets()
		if string(s.secrets[s.name+"-token"]["value"]) != s.servers.currentToken() {
			return fmt.Errorf("the servers use another token")
		}
		for _, suffix := range []string{"-ca", "-cca", "-etcd", "-etcd-peer", "-proxy", "-sa"} {
			if key := s.secrets[s.name+suffix]["tls.key"]; len(key) == 0 || string(key) != s.servers.key(suffix) {
				return fmt.Errorf("Secret %s%s doesn't hold the key that the servers use", s.name, suffix)
			}
		}
		return nil
	})
}

// deleteAsOlderProvider makes a Machine one that the existing provider was deleting: with its hook, and not with ours.
func (s *fixture) deleteAsOlderProvider(name string) {
	s.Helper()
	machine := &clusterv1.Machine{ObjectMeta: s.metaOf(name)}
	s.env.Refresh(s, machine)
	before := machine.DeepCopy()
	delete(machine.Annotations, controlplanev1.PreTerminateHookAnnotation)
	machine.Annotations[clusterv1.PreTerminateDeleteHookAnnotationPrefix] = "k3s"
	require.NoError(s, s.env.Client.Patch(background, machine, client.MergeFrom(before)))
	require.NoError(s, s.env.Client.Delete(background, machine))
}

// asOlderProvider makes the objects what the existing provider leaves behind.
func (s *fixture) asOlderProvider(version string, others []metav1.OwnerReference, damaged bool) {
	s.Helper()
	first := list(s, &bootstrapv1.KThreesConfigList{}).Items[0]
	config := metav1.OwnerReference{
		APIVersion: "bootstrap.cluster.x-k8s.io/" + version, Kind: "KThreesConfig", Name: first.Name, UID: first.UID, Controller: new(true),
	}
	notes := &corev1.ConfigMap{ObjectMeta: s.metaOf("notes")}
	s.env.Create(s, notes)
	for i := range others {
		others[i].UID = notes.UID
	}
	for _, suffix := range keptSuffixes {
		secret := &corev1.Secret{ObjectMeta: s.metaOf(s.name + suffix)}
		s.env.Refresh(s, secret)
		require.NoError(s, s.env.Client.Delete(background, secret))
		switch suffix {
		case "-root", "-etcd-peer", "-proxy", "-sa":
			continue
		}
		delete(secret.Data, "agent-token")
		switch {
		case damaged && suffix == "-token":
			secret.Data["value"] = []byte("00112233445566778899aabbccddeeff")
		case damaged && suffix == "-etcd":
			ca := authority.New(s, nil, authority.RSA(s), time.Now().AddDate(10, 0, 0))
			secret.Data = map[string][]byte{"tls.crt": ca.Cert, "tls.key": ca.Key}
		}
		s.recreate(secret, clusterv1.ClusterSecretType, append([]metav1.OwnerReference{config}, others...))
	}
	kubeconfig := &corev1.Secret{ObjectMeta: s.metaOf(s.name + "-kubeconfig")}
	s.env.Refresh(s, kubeconfig)
	require.NoError(s, s.env.Client.Delete(background, kubeconfig))
	s.recreate(kubeconfig, corev1.SecretTypeOpaque, []metav1.OwnerReference{{
		APIVersion: "controlplane.cluster.x-k8s.io/" + version, Kind: "KThreesControlPlane", Name: s.name,
		UID: s.controlPlane().UID, Controller: new(true),
	}})
	s.servers.dropWorkersToken()
	s.change(func(cp *controlplanev1.KThreesControlPlane) {
		delete(cp.Annotations, controlplanev1.InitializedAnnotation)
		delete(cp.Annotations, controlplanev1.RecordsRevisionAnnotation)
	})
	for _, name := range []string{clustersecret.RecordsSecretName(s.name), token.SnapshotSecretName(s.name)} {
		require.NoError(s, client.IgnoreNotFound(s.env.Client.Delete(background, &corev1.Secret{ObjectMeta: s.metaOf(name)})))
	}
	var objects []client.Object
	for _, config := range list(s, &bootstrapv1.KThreesConfigList{}).Items {
		objects = append(objects, &config)
	}
	for _, machine := range list(s, &clusterv1.MachineList{}).Items {
		objects = append(objects, &machine)
	}
	for _, object := range objects {
		before := object.DeepCopyObject().(client.Object)
		annotations := object.GetAnnotations()
		delete(annotations, bootstrapv1.BootstrapRoleAnnotation)
		delete(annotations, controlplanev1.PreTerminateHookAnnotation)
		object.SetAnnotations(annotations)
		object.GetLabels()[clusterv1.MachineControlPlaneNameLabel] = ""
		require.NoError(s, s.env.Client.Patch(background, object, client.MergeFrom(before)))
	}
}

func (s *fixture) recreate(secret *corev1.Secret, kind corev1.SecretType, owners []metav1.OwnerReference) {
	s.Helper()
	require.NoError(s, s.env.Client.Create(background, &corev1.Secret{
		Namespace: s.name, Name: secret.Name, OwnerReferences: owners, Labels: map[string]string{clusterv1.ClusterNameLabel: s.name},
		Type: kind, Data: secret.Data,
	}, client.FieldOwner("manager")))
}

// requireOwned checks that ours is the only controller and that no KThreesConfig is left among the owners.
func (s *fixture) requireOwned(secrets map[string]map[string][]byte, others []metav1.OwnerReference) {
	s.Helper()
	cp := s.controlPlane()
	for name := range secrets {
		secret := &corev1.Secret{}
		require.NoError(s, s.env.Client.Get(background, client.ObjectKey{Namespace: s.name, Name: name}, secret))
		require.True(s, metav1.IsControlledBy(secret, cp))
		require.Lenf(s, secret.OwnerReferences, 2+len(others), "owners of Secret %s", name)
		for _, other := range others {
			require.Contains(s, secret.OwnerReferences, other)
		}
	}
}
