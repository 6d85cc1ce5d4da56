package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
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
