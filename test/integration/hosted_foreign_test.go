package integration

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// foreignObjects returns objects of a different application that have names that the control plane needs.
func (h *hostedCluster) foreignObjects() []client.Object {
	app := map[string]string{"app": "different"}
	return []client.Object{
		&corev1.Service{ObjectMeta: h.metaOf(hostedName), Spec: corev1.ServiceSpec{Selector: app, Ports: []corev1.ServicePort{{Port: 80}}}},
		&networkingv1.NetworkPolicy{ObjectMeta: h.metaOf(hostedName)},
		&corev1.PersistentVolumeClaim{ObjectMeta: h.metaOf(hostedClaim), Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		}},
		&appsv1.StatefulSet{ObjectMeta: h.metaOf(hostedName), Spec: appsv1.StatefulSetSpec{
			Replicas: new(int32(0)), Selector: &metav1.LabelSelector{MatchLabels: app},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: app}, Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "app"}}},
			},
		}},
	}
}

// requireUntouched checks that an object was not deleted, adopted or given a different spec.
func (h *hostedCluster) requireUntouched(object client.Object) {
	h.Helper()
	uid := object.GetUID()
	h.env.Refresh(h, object)
	require.Equal(h, uid, object.GetUID())
	require.Nil(h, object.GetDeletionTimestamp())
	require.Empty(h, object.GetOwnerReferences())
	require.NotContains(h, object.GetLabels(), controlplanev1.HostedLabel)
	require.LessOrEqual(h, object.GetGeneration(), int64(1))
}

func TestHosted_NeverUsesObjectsOfOtherApplications(t *testing.T) {
	t.Parallel()
	h := newHostedCluster(t)
	for _, object := range h.foreignObjects() {
		h.env.Create(t, object)
		h.stepFor(2, h.step)
		h.awaitReason(controlplanev1.ResourcesReadyCondition, controlplanev1.ForeignObjectReason)
		h.requireUntouched(object)
		require.Empty(t, list(h.fixture, &corev1.PodList{}).Items)
		h.delete(object)
		h.await("the deletion", func() {}, func() error { return errorUnlessGone(object) })
	}

	objects := h.foreignObjects()
	h.env.Create(t, objects...)
	h.delete(h.cluster())
	h.awaitRemaining(h.step, "StatefulSet "+hostedName, "PersistentVolumeClaim "+hostedClaim, "Service "+hostedName, "NetworkPolicy "+hostedName)
	for _, object := range objects {
		h.requireUntouched(object)
	}
}

func errorUnlessGone(object client.Object) error {
	if err := env.Client.Get(background, client.ObjectKeyFromObject(object), object); err != nil {
		return client.IgnoreNotFound(err)
	}
	return errors.New("the object still exists")
}

func TestHosted_NeverChangesOrMountsForeignSecrets(t *testing.T) {
	t.Parallel()
	h := newHostedCluster(t)
	for _, tc := range []struct{ suffix, cluster, condition string }{
		{"-ca", "different", controlplanev1.CertificatesAvailableCondition},
		{"-ca", "", controlplanev1.CertificatesAvailableCondition},
		{"-hosted-seed", "", controlplanev1.ResourcesReadyCondition},
		{"-hosted-config", "", controlplanev1.ResourcesReadyCondition},
	} {
		secret := &corev1.Secret{ObjectMeta: h.metaOf(h.name + tc.suffix), StringData: map[string]string{"password": "of a different application"}}
		if tc.cluster != "" {
			secret.Labels = map[string]string{clusterv1.ClusterNameLabel: tc.cluster}
		}
		h.env.Create(t, secret)
		version := secret.ResourceVersion
		h.stepFor(3, h.step)
		assert.Contains(t, h.awaitReason(tc.condition, controlplanev1.ForeignSecretReason), secret.Name)
		h.env.Refresh(t, secret)
		require.Equal(t, version, secret.ResourceVersion, "Secret %s was changed", secret.Name)
		require.Empty(t, list(h.fixture, &appsv1.StatefulSetList{}).Items)
		h.delete(secret)
		delete(h.secrets, secret.Name)
	}
	h.settle("the initialization")

	secrets := h.allSecrets()
	assert.Empty(t, h.restartsDuring(func() {
		keyBySuffix := map[string]string{"-token": "value", "-root": "tls.key", "-hosted-config": "config.yaml", "-hosted-seed": "server_tls_server-ca.key"}
		for suffix, key := range keyBySuffix {
			require.Contains(t, secrets[h.name+suffix], key)
			h.change(func(cp *controlplanev1.KThreesHostedControlPlane) {
				cp.Spec.Files = []controlplanev1.HostedFile{fileFrom("copy", h.name+suffix, key)}
			})
			assert.Contains(t, h.awaitReason(controlplanev1.SpecValidCondition, controlplanev1.SpecInvalidReason), h.name+suffix)
			assert.NotContains(t, h.allSecrets()[h.name+"-hosted-config"], "file.copy")
		}
	}))
}

func TestHostedRestore_LeavesAForeignSecretWithTheNameOfTheCA(t *testing.T) {
	skipUnlessThorough(t, true)
	t.Parallel()
	h := runningHostedCluster(t)
	name := h.name + "-ca"
	ca := h.secrets[name]
	delete(h.secrets, name)
	h.restoreAfterLoss(mapped(h.veleroBackup(veleroOrder), func(object *unstructured.Unstructured) *unstructured.Unstructured {
		if object.GetName() == name {
			object.Object["type"], object.Object["data"] = "Opaque", map[string]any{"password": "b3RoZXI="}
			object.SetLabels(map[string]string{clusterv1.ClusterNameLabel: "different"})
		}
		return object
	}))
	h.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.ForeignSecretReason)
	foreign := &corev1.Secret{ObjectMeta: h.metaOf(name)}
	h.env.Refresh(t, foreign)
	require.Empty(t, foreign.OwnerReferences)
	require.Equal(t, map[string]string{clusterv1.ClusterNameLabel: "different"}, foreign.Labels)

	h.delete(foreign)
	h.secrets[name] = ca
	h.requireRestored()
}
