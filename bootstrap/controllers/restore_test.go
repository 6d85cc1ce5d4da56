package controllers

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// restores configures a server to restore from a snapshot.
func restores(snapshot string) func(*clusterv1.Machine, *bootstrapv1.KThreesConfig) {
	return func(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
		config.Annotations = map[string]string{
			bootstrapv1.BootstrapRoleAnnotation: bootstrapv1.RoleRestore, bootstrapv1.RestoreSnapshotAnnotation: snapshot,
		}
	}
}

func bucket(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
	config.Spec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
}

// The cluster was initialized, and the Machines of its lost servers are still there.
func TestReconcile_ARestoredServerStartsFromItsSnapshot(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	f.mustReconcile(f.machine("lost", bootstrapv1.RoleJoin))
	config := f.machine("m", bootstrapv1.RoleRestore, restores("snapshot-1"), bucket)
	f.mustReconcile(config)
	data := f.requireData(config)

	require.Contains(t, data.files["/etc/systemd/system/k3s.service.d/20-restore.conf"], "'snapshot-1' https://10.0.0.1:6443")
	require.NotEmpty(t, data.files["/etc/cluster-api/k3s/restore.sh"])
	require.NotContains(t, data.files, "/var/lib/rancher/k3s/server/tls/server-ca.key", "the snapshot has the CAs")
	require.Equal(t, f.fullToken(k3s.ServerUser, serverToken), data.config["token"])
	require.Equal(t, "b", data.config["etcd-s3-bucket"])
	require.NotContains(t, data.config, "cluster-init")
	require.Equal(t, "https://10.0.0.1:6443", data.config["server"], "with an empty disk it joins, and never begins a new cluster")
}

func TestReconcile_ARestoredServerChecksPreviousServersUnlessItDiscardsThem(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	for i, name := range []string{"active", "held"} {
		address := fmt.Sprint("192.0.2.", i+1)
		f.machine(name, bootstrapv1.RoleJoin, func(m *clusterv1.Machine, _ *bootstrapv1.KThreesConfig) { m.Finalizers = []string{"example.com/hold"} })
		machine := &clusterv1.Machine{Namespace: f.cluster.Namespace, Name: name}
		env.Refresh(t, machine)
		machine.Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineInternalIP, Address: address}}
		require.NoError(t, env.Client.Status().Update(t.Context(), machine))
		if name == "held" {
			require.NoError(t, env.Client.Delete(t.Context(), machine))
		}
	}
	argumentsByDiscards := map[string]string{
		"false": ` https://10.0.0.1:6443 'https://192.0.2.1:6443' 'https://192.0.2.2:6443'"`,
		"true":  ` https://10.0.0.1:6443"`,
	}
	for discards, arguments := range argumentsByDiscards {
		config := f.machine("discards-"+discards, bootstrapv1.RoleRestore, restores("/snapshot"), func(_ *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
			config.Annotations[bootstrapv1.RestoreDiscardsAnnotation] = discards
		})
		f.mustReconcile(config)
		require.Contains(t, f.requireData(config).files["/etc/systemd/system/k3s.service.d/20-restore.conf"], arguments)
	}
}

func TestReconcile_RefusesASnapshotThatTheMachineCouldNotRead(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	for name, tc := range map[string]struct {
		snapshot string
		message  string
	}{
		"nowhere": {"snapshot-1", "spec.serverConfig.etcdSnapshots.s3"},
		"missing": {"", "the annotation " + bootstrapv1.RestoreSnapshotAnnotation + " is missing"},
	} {
		config := f.machine(name, bootstrapv1.RoleRestore, restores(tc.snapshot))
		f.mustReconcile(config)
		f.requireWaiting(config, bootstrapv1.InvalidConfigReason, tc.message)
	}
	config := f.machine("file", bootstrapv1.RoleRestore, restores("/srv/snapshot"))
	f.mustReconcile(config)
	require.Contains(t, f.requireData(config).files["/etc/systemd/system/k3s.service.d/20-restore.conf"], "'/srv/snapshot'")
}
