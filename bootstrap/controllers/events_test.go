package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/event"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestOwnerPredicate_PassesOnlyUpdatesThatCanChangeTheResult(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		change func(*clusterv1.Machine)
		want   bool
	}{
		"resync":         {func(*clusterv1.Machine) {}, false},
		"condition":      {func(m *clusterv1.Machine) { m.Status.Conditions = []metav1.Condition{{Type: "Ready"}} }, false},
		"phase":          {func(m *clusterv1.Machine) { m.Status.Phase = "Running" }, false},
		"provider ID":    {func(m *clusterv1.Machine) { m.Spec.ProviderID = "id" }, false},
		"Node":           {func(m *clusterv1.Machine) { m.Status.NodeRef.Name = "n" }, true},
		"data Secret":    {func(m *clusterv1.Machine) { m.Spec.Bootstrap.DataSecretName = new("m") }, true},
		"config":         {func(m *clusterv1.Machine) { m.Spec.Bootstrap.ConfigRef.Name = "other" }, true},
		"version":        {func(m *clusterv1.Machine) { m.Spec.Version = "v1.37.0+k3s1" }, true},
		"role":           {func(m *clusterv1.Machine) { m.Labels[clusterv1.MachineControlPlaneLabel] = "" }, true},
		"infrastructure": {func(m *clusterv1.Machine) { m.Spec.InfrastructureRef.Kind = "AWSMachine" }, true},
		"replacement":    {func(m *clusterv1.Machine) { m.UID = "other" }, true},
	} {
		cluster := envtest.Cluster("default", "c")
		update := event.UpdateEvent{ObjectOld: envtest.Machine(cluster, "m"), ObjectNew: envtest.Machine(cluster, "m", tt.change)}
		require.Equal(t, tt.want, ownerPredicate().Update(update), name)
	}
	pool, scaled, upgraded := &clusterv1.MachinePool{}, &clusterv1.MachinePool{}, &clusterv1.MachinePool{}
	scaled.Spec.Replicas, scaled.Status.Replicas = new(int32(2)), new(int32(1))
	upgraded.Spec.Template.Spec.Version = envtest.Version
	require.False(t, ownerPredicate().Update(event.UpdateEvent{ObjectOld: pool, ObjectNew: scaled}))
	require.True(t, ownerPredicate().Update(event.UpdateEvent{ObjectOld: pool, ObjectNew: upgraded}))
}

func TestSecretToConfigs_MapsASecretOnlyToTheConfigsThatReadIt(t *testing.T) {
	f := newFixture(t).complete().initialize()
	f.used("settled", "worker")
	waiting := f.machine("waiting", "worker", withSpec(func(s *bootstrapv1.KThreesConfigSpec) {
		s.JoinToken, s.Files = bootstrapv1.PerMachineJoinToken, []bootstrapv1.File{{Path: "/f", ContentFrom: sourceOf("content", "key")}}
	}))
	r := f.startManager()
	f.eventually(waiting, 20*time.Second, bootstrapv1.WaitingForTokenReason)
	for secret, config := range map[string]string{
		"c-token": "waiting", "c-ca": "waiting", "content": "waiting", joinsecret.Name("waiting"): "waiting",
		"settled": "settled", joinsecret.Name("settled"): "", "unrelated": "",
	} {
		require.Equal(t, requestFor(f.cluster.Namespace, config), r.secretToConfigs(ctx, envtest.Secret(f.cluster, secret, nil)), secret)
	}
}
