package integration

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// Whichever of the operator's writes fails during a rotation: all servers are replaced by ones with the new CAs, which are
// those in the Secrets, and meanwhile nobody is refused.
func TestRotateCAs_SurvivesAFaultAtEveryWrite(t *testing.T) {
	t.Parallel()
	atEveryWrite(t, "crash points of rotations tried", func(o *operator, beginFaults func()) {
		o.settle("one server", 1)
		o.scale(3)
		o.settle("three servers", 3)
		o.remember()
		before := o.machineNames()

		beginFaults()
		o.rotateCAs()
		o.settle("three new servers", 3)
		o.requireRotated(before)
	})
}

// A snapshot from before the rotation brings the former CAs back, which the Secrets don't have any more.
func TestRotateCAs_GivesThemAgainAfterARestore(t *testing.T) {
	t.Parallel()
	o := newOperator(newFixture(t), &schedule{})
	o.settle("one server", 1)
	o.remember()
	before := o.machineNames()
	o.servers.save()
	o.rotateCAs()
	o.settle("one new server", 1)
	o.requireRotated(before)

	lost := o.machineNames()
	o.loseServers()
	o.schedule.begin(1, apart)
	o.requestRestore(false)
	o.await("the restore", o.step, o.restored)
	o.await("the CAs in the Secrets", o.step, o.usesStoredCAs)
	o.settle("one new server", 1)
	o.requireRestoredOnce(lost)
}

// rotateCAs asks for new CAs, and waits for the end of the former ones.
func (o *operator) rotateCAs() {
	o.Helper()
	o.change(func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.Rollout.RotateCAsAfter = metav1.NewTime(time.Now().Truncate(time.Second))
	})
	o.await("the rotation", o.step, func() error {
		for suffix := range caFiles {
			if string(o.readSecrets()[o.name+suffix]["tls.key"]) == string(o.secrets[o.name+suffix]["tls.key"]) {
				return fmt.Errorf("Secret %s%s has the former CA", o.name, suffix)
			}
		}
		return o.usesStoredCAs()
	})
}

// usesStoredCAs returns nil when all servers use the CAs in the Secrets, and the operator keeps no others.
func (s *fixture) usesStoredCAs() error {
	s.Helper()
	cp, secrets := s.controlPlane(), s.readSecrets()
	if conditions.GetReason(cp, controlplanev1.CertificatesAvailableCondition) != clusterv1.AvailableReason {
		return fmt.Errorf("conditions: %s", summary(cp))
	}
	if previous := s.servers.k3s.WithPreviousCAs(); len(previous) > 0 {
		return fmt.Errorf("%v were started with other CAs", previous)
	}
	for suffix := range caFiles {
		if secret := secrets[s.name+suffix]; len(secret) != 2 || string(secret["tls.key"]) != s.servers.key(suffix) {
			return fmt.Errorf("Secret %s%s has the keys %v, or another CA than the servers", s.name, suffix, slices.Sorted(maps.Keys(secret)))
		}
	}
	return nil
}

// requireRotated checks that all servers are new, and that only the CAs have changed.
func (s *fixture) requireRotated(before []string) {
	s.Helper()
	for _, name := range s.machineNames() {
		require.NotContains(s, before, name)
	}
	former := s.secrets
	s.remember()
	s.requireSecretsKept()
	for _, suffix := range []string{"-token", "-root", "-sa"} {
		for key, value := range former[s.name+suffix] {
			require.Truef(s, string(value) == string(s.secrets[s.name+suffix][key]), "%s of Secret %s%s has changed", key, s.name, suffix)
		}
	}
}

// caFiles are the servers' files of the CAs, without suffix, by the suffixes of their Secrets.
var caFiles = map[string]string{
	"-ca": "server-ca", "-cca": "client-ca", "-etcd": "etcd/server-ca", "-etcd-peer": "etcd/peer-ca", "-proxy": "request-header-ca",
}

// awaitJoinedWithPreviousKeys waits until a Machine has joined and the control plane is available, although a Secret is wrong.
func (s *fixture) awaitJoinedWithPreviousKeys(machine string) {
	s.Helper()
	s.await("the join of Machine "+machine, func() {}, func() error { return s.joinedWithPreviousKeys(machine) })
}

func (s *fixture) joinedWithPreviousKeys(name string) error {
	machine := &clusterv1.Machine{ObjectMeta: s.metaOf(name)}
	s.env.Refresh(s, machine)
	if !machine.Status.NodeRef.IsDefined() || !conditions.IsTrue(s.controlPlane(), clusterv1.AvailableCondition) {
		return fmt.Errorf("the Machine is %s, and Available says: %s", machine.Status.Phase, conditions.GetMessage(s.controlPlane(), clusterv1.AvailableCondition))
	}
	return nil
}

// usesOnlyTheServersCAs changes the CAs in the Secrets: by mistake, and after a rotation.
func usesOnlyTheServersCAs(s *fixture) {
	s.Helper()
	expiry := time.Now().Add(24 * time.Hour)
	root := authority.New(s, nil, authority.RSA(s), expiry)
	rotated := map[string]*authority.CA{}
	for suffix := range caFiles {
		rotated[suffix] = authority.New(s, root, authority.RSA(s), expiry)
	}
	kubeconfig := &corev1.Secret{ObjectMeta: s.metaOf(s.name + "-kubeconfig")}
	s.env.Refresh(s, kubeconfig)
	before := kubeconfig.Data

	s.setCA("-ca", rotated["-ca"].Cert, rotated["-ca"].Key)
	s.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesMismatchReason)
	s.addWorker(s.name + "-w1")
	s.awaitJoinedWithPreviousKeys(s.name + "-w1")
	s.env.Refresh(s, kubeconfig)
	require.Equal(s, before, kubeconfig.Data)

	// The way out that the message gives.
	s.lose([]string{"-ca"})
	s.awaitAgain(1, 2)

	require.NoError(s, s.servers.rotateCAs(rotated))
	for suffix, ca := range rotated {
		s.setCA(suffix, ca.Cert, ca.Key)
	}
	s.scale(3)
	s.awaitSettled(3, 2)
	s.remember()
	s.requireSecretsKept()
}

// setCA changes a CA's Secret as the user does.
func (s *fixture) setCA(suffix string, cert, key []byte) {
	s.Helper()
	secret := &corev1.Secret{ObjectMeta: s.metaOf(s.name + suffix)}
	s.env.Refresh(s, secret)
	before := secret.DeepCopy()
	secret.Data = map[string][]byte{"tls.crt": cert, "tls.key": key}
	require.NoError(s, s.env.Client.Patch(background, secret, client.MergeFrom(before)))
}
