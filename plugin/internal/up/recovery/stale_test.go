package recovery

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

func TestReplaces_KeepsASharedSecretInThePreviousNamespace(t *testing.T) {
	t.Parallel()
	b := &files.Blueprint{Objects: make(files.Objects, 1), Cluster: &clusterv1.Cluster{Namespace: "moved", Name: "lab"}}
	b.Objects[0].SetKind("Secret")
	b.Objects[0].SetName("bucket")
	for name, tc := range map[string]struct {
		metadata metav1.ObjectMeta
		want     bool
	}{
		"the cluster's namespace": {metav1.ObjectMeta{Namespace: "moved", Name: "bucket"}, true},
		"the previous namespace":  {metav1.ObjectMeta{Namespace: "default", Name: "bucket"}, false},
		"the cluster's label":     {metav1.ObjectMeta{Namespace: "default", Name: "bucket", Labels: map[string]string{clusterv1.ClusterNameLabel: "lab"}}, true},
		"not in the backup":       {metav1.ObjectMeta{Namespace: "moved", Name: "other"}, false},
	} {
		secret := &metav1.PartialObjectMetadata{APIVersion: "v1", Kind: "Secret", ObjectMeta: tc.metadata}
		assert.Equal(t, tc.want, replaces(b, secret), name)
	}
}
