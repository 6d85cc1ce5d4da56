package v1beta3

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestAddToScheme_MapsEachTypeToItsOwnVersion(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, AddToScheme(scheme))
	for _, kind := range []string{"KThreesControlPlane", "KThreesControlPlaneList", "KThreesControlPlaneTemplate", "KThreesControlPlaneTemplateList"} {
		for _, version := range []string{"v1beta3", "v1beta4"} {
			want := schema.GroupVersionKind{Group: "controlplane.cluster.x-k8s.io", Version: version, Kind: kind}
			object, err := scheme.New(want)
			require.NoError(t, err)
			got, _, err := scheme.ObjectKinds(object.DeepCopyObject())
			require.NoError(t, err)
			assert.Equal(t, []schema.GroupVersionKind{want}, got)
		}
	}
	assert.NoError(t, v1beta4.AddToScheme(scheme), "a program may register both versions")
}

func TestDeepCopy_SharesNothingWithTheOriginal(t *testing.T) {
	labelled := func() metav1.ObjectMeta { return metav1.ObjectMeta{Labels: map[string]string{"a": "b"}} }
	objects := &KThreesControlPlaneList{Items: []KThreesControlPlane{{ObjectMeta: labelled()}}}
	templates := &KThreesControlPlaneTemplateList{Items: []KThreesControlPlaneTemplate{{ObjectMeta: labelled()}}}
	objectsCopy, templatesCopy := objects.DeepCopy(), templates.DeepCopy()
	clear(objects.Items[0].Labels)
	clear(templates.Items[0].Labels)
	assert.Equal(t, labelled(), objectsCopy.Items[0].ObjectMeta)
	assert.Equal(t, labelled(), templatesCopy.Items[0].ObjectMeta)
}

func TestConditions_WorkWithClusterAPIHelpers(t *testing.T) {
	object := &KThreesControlPlane{}
	conditions.Set(object, metav1.Condition{Type: "Ready", Status: metav1.ConditionTrue, Reason: "Ready"})
	assert.Len(t, object.Status.Conditions, 1)
	assert.True(t, conditions.IsTrue(object, "Ready"))
}
