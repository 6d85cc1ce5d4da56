package workerupdate

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
)

// The webhook's Service sends a request to any shard. If that shard declined, Cluster API would replace the workers, or finish an
// update that has not happened.
func TestHooks_RespondForTheClustersOfOtherShards(t *testing.T) {
	f := newFixture(t)
	f.r.WatchFilterValue, f.hooks.WatchFilterValue = "a", "a"
	f.update(f.cluster, func() { metav1.SetMetaDataLabel(&f.cluster.ObjectMeta, clusterv1.WatchLabel, "b") })

	request := &runtimehooksv1.CanUpdateMachineSetRequest{Current: f.setObjects(oldVersion), Desired: f.setObjects(newVersion)}
	response := &runtimehooksv1.CanUpdateMachineSetResponse{}
	f.post("canupdatemachineset/can-update-machine-set", request, response)
	assert.Contains(t, string(response.MachineSetPatch.Patch), newVersion)

	f.request(newVersion).reconcile()
	assert.False(t, f.finished())
	assert.Empty(t, f.cached.Writes(), "only the Cluster's shard updates the worker")
}
