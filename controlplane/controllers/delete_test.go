package controllers

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_WarnsOnceWhenTokenOfSurvivingDataIsDeleted(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		datastore, bucket string
		kind              corev1.SecretType
		want              int
	}{
		"external datastore":                       {datastore: "postgres://db/k3s", kind: clusterv1.ClusterSecretType, want: 1},
		"external datastore, user-supplied Secret": {datastore: "postgres://db/k3s", kind: corev1.SecretTypeOpaque},
		"embedded etcd":                            {kind: clusterv1.ClusterSecretType},
		"snapshots in a bucket":                    {bucket: "b", kind: clusterv1.ClusterSecretType, want: 1},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = tc.datastore
				cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = tc.bucket
			})
			env.Create(t, envtest.Secret(f.cluster, "c1-token", map[string]string{"value": "secret"}, func(s *corev1.Secret) { s.Type = tc.kind }))
			f.run(t, 3)
			env.Create(t, envtest.Machine(f.cluster, "worker"))
			recorder := events.NewFakeRecorder(100)
			f.Recorder = recorder
			require.NoError(t, env.Client.Delete(context.Background(), f.controlPlane))

			f.run(t, 3)
			close(recorder.Events)
			warnings := 0
			for event := range recorder.Events {
				if strings.Contains(event, "c1-token") {
					warnings++
				}
			}
			assert.Equal(t, tc.want, warnings)
		})
	}
}

func TestReconcile_DeletedControlPlaneWaitsForTheWorkersOfItsCluster(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		served           bool
		serversLost      bool
		clusterRecreated bool
		gone             bool
	}{
		"the Cluster references a different control plane":     {served: true},
		"the reference changed after all servers were lost":    {served: true, serversLost: true},
		"the reference changed before initialization":          {gone: true},
		"the Cluster was recreated with a different reference": {served: true, clusterRecreated: true, gone: true},
	} {
		t.Run(name, func(t *testing.T) {
			ctx := context.Background()
			f := newFixture(t)
			f.run(t, 3)
			f.controlPlane.Status.Initialization.ControlPlaneInitialized = new(tc.served)
			require.NoError(t, env.Client.Status().Update(ctx, f.controlPlane))
			if tc.serversLost {
				require.NoError(t, env.Client.DeleteAllOf(ctx, &clusterv1.Machine{}, client.InNamespace(f.cluster.Namespace)))
			}
			if tc.clusterRecreated {
				require.NoError(t, env.Client.Delete(ctx, f.cluster))
				f.cluster.ObjectMeta = metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: f.cluster.Name}
				env.Create(t, f.cluster)
			}
			env.Create(t, envtest.Machine(f.cluster, "worker"))
			f.cluster.Spec.ControlPlaneRef.Name = "another"
			require.NoError(t, env.Client.Update(ctx, f.cluster))
			require.NoError(t, env.Client.Delete(ctx, f.controlPlane))
			f.run(t, 3)
			err := env.Client.Get(ctx, client.ObjectKeyFromObject(f.controlPlane), f.controlPlane)
			require.Equal(t, tc.gone, apierrors.IsNotFound(err), err)
			if !tc.gone {
				deleting := conditions.Get(f.controlPlane, controlplanev1.DeletingCondition)
				require.Contains(t, deleting.Message, "Do not remove the finalizer")
			}
		})
	}
}

// A deleted control plane waits for its Machines, so it must be reconciled even if the Cluster no longer references it.
func TestLabelledToControlPlane_EnqueuesOwnerAndReferencedControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	machine := &f.listMachines(t)[0]
	f.cluster.Spec.ControlPlaneRef.Name = "another"
	require.NoError(t, env.Client.Update(context.Background(), f.cluster))
	require.ElementsMatch(t, []ctrl.Request{
		{NamespacedName: client.ObjectKey{Namespace: f.cluster.Namespace, Name: "another"}},
		{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)},
	}, f.labelledToControlPlane(context.Background(), machine))
}
