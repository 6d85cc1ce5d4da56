package plugin_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// A deleted Machine can wait for consent for weeks, and its Pods keep running.
func TestBackup_HasAMachineWhoseDiskIsKept(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	held := envtest.Machine(b.cluster, "held")
	held.Finalizers = []string{clusterv1.MachineFinalizer}
	held.Annotations = map[string]string{controlplanev1.DiskHookAnnotation: "", controlplanev1.LocalVolumesAnnotation: "shop/orders"}
	env.Create(t, held)
	require.NoError(t, env.Client.Delete(t.Context(), held))
	b.file += ".second"
	b.backUp(t)

	require.NoError(t, env.Client.Patch(t.Context(), held, client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`))))
	b.lose(t)
	r := b.restore(t)
	require.Zero(t, r.code, r.err)
	assert.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(held), &clusterv1.Machine{}))
}
