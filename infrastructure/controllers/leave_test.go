package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/test/sshserver"
)

const (
	authorizedKeys = "/test/home/.ssh/authorized_keys"
	usersKey       = "ssh-ed25519 AAAA user\n"
	providersImage = "/var/lib/cluster-api-k3s-up/image.tar.gz"
)

// upFixture has the host "a", to which "up" has copied the cluster's key and the image. Its provider is not running yet.
type upFixture struct {
	*fixture
	disk *disk
}

func newUpFixture(t *testing.T, annotated bool) upFixture {
	f := upFixture{fixture: newFixture(t)}
	f.events.Events = make(chan string, 100)
	f.disk = f.addDisk(t, "a", "alias")
	f.disk.Mounts = []string{"--setenv", "HOME", "/test/home"}
	f.disk.Write(authorizedKeys, usersKey+"no-pty "+hostops.KeyText(f.key.PublicKey())+" capk3s:c\n")
	f.disk.Write(providersImage, "")
	if secret := f.secret(); annotated {
		f.patch(secret, func() { secret.Annotations = map[string]string{existinghosts.AuthorizedAnnotation: ""} })
	}
	return f
}

func (f upFixture) addSpare(name string) *infrav1.KThreesSSHHost {
	host := f.addHost(name)
	f.awaitState(host, infrav1.HostAvailable)
	return host
}

// retire deletes a host, and returns the events since the last call.
func (f upFixture) retire(host *infrav1.KThreesSSHHost) string {
	f.delete(host)
	f.awaitGone(host)
	return f.readEvents()
}

func (f upFixture) readEvents() string {
	var events []string
	for len(f.events.Events) > 0 {
		events = append(events, <-f.events.Events)
	}
	return strings.Join(events, "\n")
}

func (f upFixture) assertLeft(left bool) {
	f.t.Helper()
	assert.Equal(f.t, left, f.disk.Read(authorizedKeys) == usersKey, "the key is revoked")
}

func TestProvider_RevokesTheKeyWithTheHostButNotWithItsMachine(t *testing.T) {
	t.Parallel()
	f := newUpFixture(t, true)
	host, machine := f.start().provision("a")
	f.deleteMachine(machine)
	f.awaitState(host, infrav1.HostAvailable)
	f.assertLeft(false)

	f.disk.untilLoss.Store(1)
	assert.Contains(t, f.retire(host), "Normal "+leftEvent)
	f.assertLeft(true)
	assert.NoFileExists(t, f.disk.Path(providersImage))
}

func TestProvider_RevokesAKeyWithoutAnnotationOnlyIfItIsTheClusters(t *testing.T) {
	t.Parallel()
	for _, isClusters := range []bool{true, false} {
		f := newUpFixture(t, false)
		own := f.secret()
		own.Name = existinghosts.KeySecretName(f.cluster.Name)
		if !isClusters {
			own.StringData[infrav1.PrivateKeyKey] = sshserver.NewKey(t).PEM
		}
		env.Create(t, own)
		f.start()
		host := f.addSpare("a")
		before := f.connections.Load()
		f.retire(host)
		f.assertLeft(isClusters)
		assert.Equal(t, isClusters, f.connections.Load() > before)
	}
}

func TestProvider_RevokesTheKeyAfterTheCleanupIfEverythingIsDeletedAtOnce(t *testing.T) {
	t.Parallel()
	f := newUpFixture(t, true)
	host, machine := f.start().provision("a")
	f.awaitSecretHeld(true)
	f.delete(f.secret())
	f.delete(host)
	f.await(host, infrav1.SecretInvalidReason)
	f.assertLeft(false)

	f.deleteMachine(machine)
	f.awaitGone(host)
	f.awaitGone(f.secret())
	f.assertLeft(true)
	assert.NoFileExists(t, f.disk.Path(tokenFile))
}

func TestProvider_FinishesADueCleanupBeforeItRevokesTheKey(t *testing.T) {
	t.Parallel()
	for _, fails := range []bool{false, true} {
		f := newUpFixture(t, true)
		stop := f.startIn(f.cluster.Namespace, func() error { return nil })
		host, machine := f.provision("a")
		f.routes.Delete("a")
		f.deleteMachine(machine)
		f.awaitGone(machine)
		stop()

		f.routes.Store("a", f.disk.server.Address)
		if fails {
			f.disk.Write("/etc/systemd/system/k3s.service", "")
		}
		f.delete(host)
		f.start().awaitGone(host)
		f.assertLeft(true)
		assert.Equal(t, fails, len(f.disk.Files("/var/lib")) > 0)
		assert.Equal(t, fails, strings.Contains(f.readEvents(), "Warning "+dataKeptEvent))
	}
}

func TestProvider_EndsTheDeletionOfAnUnreachableHostWithAWarning(t *testing.T) {
	t.Parallel()
	f := newUpFixture(t, true)
	f.start()
	host := f.addSpare("a")
	f.routes.Delete("a")
	assert.Regexp(t, "Warning "+keyKeptEvent+" Host a keeps the cluster's SSH key.*Failed to connect.*clusterctl k3s up", f.retire(host))
}

func TestProvider_KeepsTheKeyOfAHostThatIsStillNeeded(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(upFixture) *infrav1.KThreesSSHHost{
		"a move": func(f upFixture) *infrav1.KThreesSSHHost {
			host := f.addSpare("a")
			f.patch(host, func() { host.Annotations = map[string]string{clusterctlv1.DeleteForMoveAnnotation: ""} })
			return host
		},
		"a paused Cluster": func(f upFixture) *infrav1.KThreesSSHHost {
			f.patch(f.cluster, func() { f.cluster.Spec.Paused = new(true) })
			return f.addSpare("a")
		},
		"a deleted namespace": func(f upFixture) *infrav1.KThreesSSHHost {
			host := f.addSpare("a")
			f.delete(&corev1.Namespace{Name: host.Namespace})
			return host
		},
		"an object with the same address": func(f upFixture) *infrav1.KThreesSSHHost {
			other := f.addHost("b")
			f.patch(other, func() { other.Spec.Address = "A:22" })
			return f.addSpare("a")
		},
		"a machine on an object with a different address": func(f upFixture) *infrav1.KThreesSSHHost {
			f.provision("alias")
			host := f.addHost("a")
			f.await(host, infrav1.UnknownClaimReason)
			return host
		},
		"a machine whose object was removed": func(f upFixture) *infrav1.KThreesSSHHost {
			removed, _ := f.provision("alias")
			f.delete(removed)
			f.await(removed, clusterv1.DeletingReason)
			f.patch(removed, func() { removed.Finalizers = nil })
			host := f.addHost("a")
			f.await(host, infrav1.UnknownClaimReason)
			return host
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newUpFixture(t, true)
			f.start()
			require.NotContains(t, f.retire(prepare(f)), "Normal "+leftEvent)
			f.assertLeft(false)
			assert.FileExists(t, f.disk.Path(providersImage))
		})
	}
}
