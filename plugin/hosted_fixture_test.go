package plugin_test

import (
	"os"
	"path/filepath"
	"testing"

	"filippo.io/age"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/test/envtest"
)

// initializedRecord is the record of a hosted control plane whose first server has been ready.
const initializedRecord = `{"served":true,"clusterUID":"uid-of-kube-system"}`

// hostedFixture is a Cluster with an initialized and available hosted control plane.
type hostedFixture struct {
	*fixture
	hosted *controlplanev1.KThreesHostedControlPlane
}

// newHostedFixture returns a hosted Cluster c with its Secrets.
func newHostedFixture(t *testing.T, change ...func(*clusterv1.Cluster)) *hostedFixture {
	t.Helper()
	f := newFixture(t, change...)
	f.createSecrets(t)
	return f.makeHosted(t)
}

// makeHosted replaces the fixture's control plane with a hosted control plane of the same name and version, and keeps the Secrets.
func (f *fixture) makeHosted(t *testing.T) *hostedFixture {
	t.Helper()
	h := &hostedFixture{fixture: f, hosted: &controlplanev1.KThreesHostedControlPlane{ObjectMeta: envtest.ControlPlane(f.cluster).ObjectMeta}}
	h.hosted.Annotations = map[string]string{controlplanev1.InitializedAnnotation: initializedRecord}
	h.hosted.Spec.Version, h.hosted.Spec.ControlPlaneEndpoint = f.controlPlane.Spec.Version, f.cluster.Spec.ControlPlaneEndpoint
	require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))
	env.Refresh(t, f.cluster)
	f.controlPlane, f.cluster.Spec.ControlPlaneRef.Kind = nil, controlplanev1.KThreesHostedControlPlaneKind
	require.NoError(t, env.Client.Update(t.Context(), f.cluster))
	env.Create(t, h.hosted)
	for _, name := range append(hostedserver.SecretNames(f.cluster.Name), clustersecret.RecordsSecretName(f.cluster.Name)) {
		env.Create(t, envtest.Secret(f.cluster, name, map[string]string{"content": "the confidential content of Secret " + name}))
	}
	h.reportRolledOut(t)
	return h
}

// addHosted adds a hosted cluster to the fleet's namespace. The fleet's simulated controllers ignore it.
func (f *fleet) addHosted(t *testing.T, name string) *hostedFixture {
	t.Helper()
	m := f.add(t, name, older)
	delete(f.members, name)
	require.NoError(t, env.Client.Delete(t.Context(), m.workers))
	return (&fixture{kubeconfig: f.kubeconfig, cluster: m.cluster, controlPlane: m.controlPlane}).makeHosted(t)
}

// reportRolledOut reports that one available server runs the current spec.
func (h *hostedFixture) reportRolledOut(t *testing.T) {
	t.Helper()
	h.changeStatus(t, func(status *controlplanev1.KThreesHostedControlPlaneStatus) {
		one, version := new(int32(1)), h.hosted.Spec.Version
		status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas = one, one, one, one
		status.Version, status.Versions = version, []clusterv1.StatusVersion{{Version: version, Replicas: 1}}
		status.ObservedGeneration, status.Initialization.ControlPlaneInitialized = h.hosted.Generation, new(true)
		conditions.Set(h.hosted, metav1.Condition{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionTrue, Reason: clusterv1.AvailableReason})
	})
}

// reportFalse sets a condition to False.
func (h *hostedFixture) reportFalse(t *testing.T, conditionType, reason, message string) {
	t.Helper()
	h.changeStatus(t, func(*controlplanev1.KThreesHostedControlPlaneStatus) {
		conditions.Set(h.hosted, metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: reason, Message: message})
	})
}

func (h *hostedFixture) changeStatus(t *testing.T, mutate func(*controlplanev1.KThreesHostedControlPlaneStatus)) {
	t.Helper()
	env.Refresh(t, h.hosted)
	mutate(&h.hosted.Status)
	require.NoError(t, env.Client.Status().Update(t.Context(), h.hosted))
}

func (h *hostedFixture) changeHosted(t *testing.T, mutate func(*controlplanev1.KThreesHostedControlPlane)) {
	t.Helper()
	env.Refresh(t, h.hosted)
	mutate(h.hosted)
	require.NoError(t, env.Client.Update(t.Context(), h.hosted))
}

// recreate replaces the control plane with one that has no annotations, endpoint or status, as a GitOps tool would create it.
func (h *hostedFixture) recreate(t *testing.T) {
	t.Helper()
	require.NoError(t, client.IgnoreNotFound(env.Client.Delete(t.Context(), h.hosted)))
	h.hosted = &controlplanev1.KThreesHostedControlPlane{
		ObjectMeta: envtest.ControlPlane(h.cluster).ObjectMeta, Spec: controlplanev1.KThreesHostedControlPlaneSpec{Version: h.hosted.Spec.Version},
	}
	env.Create(t, h.hosted)
}

// pod creates a Pod with the labels of the named hosted control plane.
func (h *hostedFixture) pod(t *testing.T, name, controlPlane string) *corev1.Pod {
	t.Helper()
	pod := &corev1.Pod{
		Namespace: h.cluster.Namespace, Name: name, Labels: map[string]string{
			controlplanev1.HostedLabel: controlPlane, clusterv1.ClusterNameLabel: h.cluster.Name,
		},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "k3s", Image: "k3s"}}},
	}
	env.Create(t, pod)
	return pod
}

// withBackupKey returns a backup fixture with a new key, and without a backup file yet.
func (f *fixture) withBackupKey(t *testing.T) *backupFixture {
	t.Helper()
	identity, err := age.GenerateHybridIdentity()
	require.NoError(t, err)
	directory := t.TempDir()
	b := &backupFixture{
		fixture:   f,
		file:      filepath.Join(directory, "c.age"),
		identity:  filepath.Join(directory, "key.txt"),
		recipient: identity.Recipient().String(),
	}
	require.NoError(t, os.WriteFile(b.identity, []byte(identity.String()), 0o600))
	return b
}

// withoutHostedKinds returns a copy of the fixture whose user has the permissions that a release without the hosted kinds needed.
func (f *fixture) withoutHostedKinds(t *testing.T) *fixture {
	t.Helper()
	all := []string{"*"}
	named := metav1.ObjectMeta{Name: f.cluster.Namespace}
	env.Create(t, &rbacv1.ClusterRole{ObjectMeta: named, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{"apiextensions.k8s.io"}, Resources: []string{"customresourcedefinitions"}, Verbs: []string{"list"}},
	}}, &rbacv1.ClusterRoleBinding{
		ObjectMeta: named, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: named.Name},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "limited"}},
	})
	return f.limited(t,
		rbacv1.PolicyRule{
			APIGroups: []string{"", "cluster.x-k8s.io", "bootstrap.cluster.x-k8s.io", "infrastructure.cluster.x-k8s.io", "ipam.cluster.x-k8s.io", "metal3.io"},
			Resources: all,
			Verbs:     all,
		},
		rbacv1.PolicyRule{
			APIGroups: []string{controlplanev1.GroupVersion.Group},
			Resources: []string{"kthreescontrolplanes", "kthreescontrolplanetemplates"},
			Verbs:     all,
		})
}
