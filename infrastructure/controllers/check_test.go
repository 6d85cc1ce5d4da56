package controllers

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/kstatus"
	"github.com/capk3s/capk3s/test/sshserver"
)

func TestProvider_ReportsAnUnusableSecretAtRestWithoutConnecting(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*fixture, *corev1.Secret){
		"deleted": func(f *fixture, secret *corev1.Secret) { f.delete(secret) },
		"without the host's key": func(f *fixture, secret *corev1.Secret) {
			f.patch(secret, func() { secret.StringData[infrav1.KnownHostsKey] = "b " + sshserver.NewKey(t).Line })
		},
	} {
		f := newFixture(t).start()
		f.addDisk(t, "a")
		host, machine := f.provision("a")
		connections := f.connections.Load()
		change(f, f.secret())
		f.await(host, infrav1.SecretInvalidReason)
		assert.Equal(t, infrav1.HostClaimed, host.Status.State, name)
		assert.Equal(t, connections, f.connections.Load(), name)
		f.await(machine, clusterv1.ReadyReason)
	}
}

func TestProvider_LogsInOnceForEachRequest(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	f.addDisk(t, "a")
	host, _ := f.provision("a")
	check := func(request string) string {
		f.patch(host, func() { metav1.SetMetaDataAnnotation(&host.ObjectMeta, infrav1.CheckAnnotation, request) })
		f.until(host, func() bool { return host.Annotations[infrav1.CheckedAnnotation] == request })
		return conditions.GetReason(host, clusterv1.ReadyCondition)
	}
	connections := f.connections.Load()
	assert.Equal(t, clusterv1.ReadyReason, check("1"))
	assert.Equal(t, clusterv1.ReadyReason, check("2"))
	assert.Equal(t, connections+2, f.connections.Load())

	f.routes.Delete("a")
	assert.Equal(t, infrav1.UnreachableReason, check("3"))
	assert.Equal(t, infrav1.HostClaimed, host.Status.State)
}

func TestProvider_ReportsThePendingDeletionOfAClaimedHost(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	f.addDisk(t, "a")
	host, machine := f.provision("a")
	f.delete(host)
	assert.Contains(t, f.await(host, clusterv1.DeletingReason), "#keep-a-deleted-host")

	f.patch(host, func() { host.Finalizers = nil })
	host = f.addHost("a")
	f.await(host, clusterv1.ReadyReason)
	assert.Equal(t, machine.Name, host.Status.Machine)
}

func TestProvider_RefusesAHostWhoseClockIsAhead(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	d.Write("/test/bin/date", fmt.Sprintf("#!/bin/sh\necho %d", time.Now().Add(2*time.Hour).Unix()))
	require.NoError(t, os.Chmod(d.Path("/test/bin/date"), 0o755))
	assert.Contains(t, f.await(f.addHost("a"), infrav1.UnfitReason), "an hour ahead")
}

func TestProvider_ReportsTheAddressOfAHostsOwnBridge(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	f.addDisk(t, "a").Write("/test/addresses", "2: br-lan inet 192.0.2.11/24\n3: br-0123456789ab inet 172.18.0.1/16\n4: cilium_host inet 10.42.0.77/32\n")
	host, _ := f.provision("a")
	assert.Equal(t, []clusterv1.MachineAddress{{Type: clusterv1.MachineInternalIP, Address: "192.0.2.11"}}, host.Status.Addresses[1:])
}

func TestFindEndpointHost_NamesADifferentHostOfThePool(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	first, second := f.addHost("192.0.2.11"), f.addHost("192.0.2.12")
	s := &machineScope{machine: &infrav1.KThreesSSHMachine{ObjectMeta: f.meta("m")}, cluster: &clusterv1.Cluster{}, host: first}
	for endpoint, want := range map[string]string{"192.0.2.10": "", first.Spec.Address: "", second.Spec.Address: second.Name, "example.test": ""} {
		s.cluster.Spec.ControlPlaneEndpoint.Host = endpoint
		name, err := (&Provider{Client: env.Client}).findEndpointHost(t.Context(), s)
		require.NoError(t, err)
		assert.Equal(t, want, name, endpoint)
	}
}

func TestProvider_DelaysKStatusOnlyUntilAHostIsChecked(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.addDisk(t, "spare")
	spare, paused := f.addHost("spare"), f.addHost("paused")
	f.patch(paused, func() { metav1.SetMetaDataAnnotation(&paused.ObjectMeta, clusterv1.PausedAnnotation, "") })
	kstatus.Require(t, spare, kstatus.InProgress, "")
	f.start()
	for _, host := range []*infrav1.KThreesSSHHost{spare, paused} {
		f.until(host, func() bool {
			status, _ := kstatus.Of(t, host)
			return status == kstatus.Current
		})
	}
	assert.Equal(t, infrav1.HostAvailable, spare.Status.State)

	f.patch(spare, func() { spare.Spec.Address = "missing" })
	kstatus.Require(t, spare, kstatus.InProgress, "")
	message := f.await(spare, infrav1.UnreachableReason)
	kstatus.Require(t, spare, kstatus.InProgress, message)
}
