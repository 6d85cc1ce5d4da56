package cachetrim

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// apply transforms a copy of the object. It also checks that a second pass changes nothing, because an informer may repeat it.
func apply[T runtime.Object](t *testing.T, transform toolscache.TransformFunc, object T) T {
	t.Helper()
	once, err := transform(object.DeepCopyObject())
	require.NoError(t, err)
	twice, err := transform(once.(T).DeepCopyObject())
	require.NoError(t, err)
	require.Equal(t, once, twice)
	return once.(T)
}

func metadata(labels ...string) metav1.ObjectMeta {
	meta := metav1.ObjectMeta{
		Namespace: "default", Name: "m", UID: "uid", ResourceVersion: "7", Labels: map[string]string{clusterv1.ClusterNameLabel: "c"},
		Annotations:     map[string]string{corev1.LastAppliedConfigAnnotation: "content"},
		OwnerReferences: []metav1.OwnerReference{{Kind: "Machine", Name: "m", Controller: new(true)}},
		ManagedFields:   []metav1.ManagedFieldsEntry{{Manager: "manager", Operation: metav1.ManagedFieldsOperationApply}},
	}
	for _, label := range labels {
		meta.Labels[label] = ""
	}
	return meta
}

func secretWith(keys []string, labels ...string) *corev1.Secret {
	secret := &corev1.Secret{ObjectMeta: metadata(labels...), Type: clusterv1.ClusterSecretType, Data: map[string][]byte{}}
	for _, key := range keys {
		secret.Data[key] = []byte("content")
	}
	return secret
}

func machineWith(labels ...string) *clusterv1.Machine {
	return &clusterv1.Machine{ObjectMeta: metadata(labels...), Spec: clusterv1.MachineSpec{ClusterName: "c", ProviderID: "id"}, Status: clusterv1.MachineStatus{
		NodeRef: clusterv1.MachineNodeReference{Name: "n"}, Conditions: []metav1.Condition{{Type: "Ready"}, {Type: "NodeReady"}},
		Addresses: clusterv1.MachineAddresses{{Address: "10.0.0.1"}}, NodeInfo: &corev1.NodeSystemInfo{}, Deprecated: &clusterv1.MachineDeprecatedStatus{},
	}}
}

func TestForBootstrap_OmitsTheContentOfEverySecret(t *testing.T) {
	for _, secret := range []*corev1.Secret{secretWith([]string{valueKey}), secretWith([]string{corev1.TLSPrivateKeyKey}), secretWith(nil)} {
		require.False(t, ContentOmitted(secret))
		trimmed := apply(t, ForBootstrap, secret)
		assert.True(t, ContentOmitted(trimmed))
		assert.Equal(t, len(secret.Data[valueKey]), ValueSize(trimmed))
		secret.Data, secret.Annotations, secret.ManagedFields, secret.StringData = nil, nil, nil, trimmed.StringData
		assert.Equal(t, secret, trimmed)
	}
}

// The tests of bootstrap/controllers read through ForBootstrap, and fail if it removes too much.
func TestForBootstrap_RemovesUnreadFields(t *testing.T) {
	worker := apply(t, ForBootstrap, machineWith())
	assert.Equal(t, clusterv1.MachineStatus{NodeRef: clusterv1.MachineNodeReference{Name: "n"}}, worker.Status)
	assert.Equal(t, metav1.ObjectMeta{Namespace: "default", Name: "m", UID: "uid", ResourceVersion: "7"}, worker.ObjectMeta)

	initialized := metav1.Condition{Type: clusterv1.ClusterControlPlaneInitializedCondition}
	cluster := &clusterv1.Cluster{Status: clusterv1.ClusterStatus{Phase: "Provisioned", Conditions: []metav1.Condition{{Type: "Available"}, initialized}}}
	assert.Equal(t, clusterv1.ClusterStatus{Conditions: []metav1.Condition{initialized}}, apply(t, ForBootstrap, cluster).Status)

	assert.Empty(t, apply(t, ForBootstrap, &bootstrapv1.KThreesConfig{ObjectMeta: metadata()}).ManagedFields)
}

func TestForControlPlane_OmitsOnlyBootstrapDataAndUnreadManagedFields(t *testing.T) {
	assert.True(t, ContentOmitted(apply(t, ForControlPlane, secretWith([]string{valueKey, formatKey}, bootstrapv1.DataSecretLabel))))
	for name, secret := range map[string]*corev1.Secret{
		"token of cluster-api-k3s":            secretWith([]string{valueKey}),
		"token with the bootstrap data label": secretWith([]string{valueKey}, bootstrapv1.DataSecretLabel),
	} {
		assert.Equal(t, secret, apply(t, ForControlPlane, secret), name)
	}
	marked := secretWith([]string{valueKey}, controlplanev1.ManagedLabel)
	trimmed := apply(t, ForControlPlane, marked)
	marked.ManagedFields = nil
	assert.Equal(t, marked, trimmed)
}

func TestForControlPlane_TrimsOnlyTheObjectsOfWorkers(t *testing.T) {
	server, worker := machineWith(clusterv1.MachineControlPlaneLabel), machineWith()
	assert.Equal(t, server, apply(t, ForControlPlane, server))
	trimmed := apply(t, ForControlPlane, worker)
	worker.ManagedFields, worker.Status.Addresses, worker.Status.NodeInfo, worker.Status.Deprecated = nil, nil, nil, nil
	assert.Equal(t, worker, trimmed, "the conditions stay complete, because they are written back")

	for name, tt := range map[string]struct {
		labels []string
		worker bool
	}{
		"worker":                       {labels: []string{clusterv1.MachineSetNameLabel}, worker: true},
		"server":                       {labels: []string{clusterv1.MachineControlPlaneLabel}},
		"server that is not yet owned": {},
		"server with a worker's label": {labels: []string{clusterv1.MachineControlPlaneLabel, clusterv1.MachineSetNameLabel}},
	} {
		config := apply(t, ForControlPlane, &bootstrapv1.KThreesConfig{ObjectMeta: metadata(tt.labels...)})
		assert.Equal(t, tt.worker, config.ManagedFields == nil, name)

		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(machineWith(tt.labels...))
		require.NoError(t, err)
		infrastructure := apply(t, ForControlPlane, &unstructured.Unstructured{Object: fields})
		assert.Equal(t, tt.worker, infrastructure.Object["spec"] == nil, name)
		assert.Equal(t, tt.worker, infrastructure.GetManagedFields() == nil, name)
	}
}

// The files are those that get worker Machines from the cache. The worker update controller reads its Machine again from the API
// server, so only the file that decides whether to do so is listed.
func TestForControlPlane_CodeForWorkersReadsNoRemovedField(t *testing.T) {
	removed := regexp.MustCompile(`Status\.(Addresses|NodeInfo|Deprecated)\b|ManagedFields|V1Beta1Conditions|deprecated/v1beta1`)
	for _, pattern := range []string{
		"controlplane/internal/workertoken/*.go", "controlplane/internal/workerupdate/machine.go", "controlplane/internal/machines/workers.go",
		"controlplane/internal/machines/update.go", "controlplane/internal/hosted/initialization.go", "internal/initialization/*.go",
	} {
		files, err := filepath.Glob(filepath.Join("..", "..", "..", pattern))
		require.NoError(t, err)
		require.NotEmpty(t, files, pattern)
		for _, file := range files {
			source, err := os.ReadFile(file)
			require.NoError(t, err)
			if !strings.HasSuffix(file, "_test.go") {
				assert.Empty(t, removed.FindString(string(source)), "%s reads a field that ForControlPlane removes from workers", file)
			}
		}
	}
}
