package integration

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// withSharedRoot starts a cluster with one server whose five CAs have one root: the operator's, or a user's.
func withSharedRoot(t *testing.T, usersOwn bool) *operator {
	t.Helper()
	o := newOperator(newFixture(t), &schedule{})
	created := time.Now().Add(-time.Hour)
	for _, secret := range authority.SharedRootSecrets(t, o.name, o.name, created, created) {
		if usersOwn {
			delete(secret.Labels, controlplanev1.ManagedLabel)
		}
		o.env.Create(t, secret)
	}
	o.settle("one server", 1)
	o.remember()
	require.Equal(t, controlplanev1.CertificatesShareRootReason, conditions.GetReason(o.fixture.controlPlane(), controlplanev1.CertificatesIsolatedCondition))
	return o
}

func (o *operator) awaitCondition(conditionType, reason string) {
	o.Helper()
	o.await(conditionType+" with reason "+reason, o.step, func() error {
		if cp := o.fixture.controlPlane(); conditions.GetReason(cp, conditionType) != reason {
			return fmt.Errorf("conditions: %s", summary(cp))
		}
		return nil
	})
}

// requireIsolatedOnServers checks that no certificate is in two of the servers' trust files.
func (o *operator) requireIsolatedOnServers() {
	o.Helper()
	seen := map[string]string{}
	for _, file := range caFiles {
		for block, rest := pem.Decode(o.servers.k3s.Files()[file+".crt"]); block != nil; block, rest = pem.Decode(rest) {
			require.Emptyf(o, seen[string(block.Bytes)], "a certificate of %s is in a second file", file)
			seen[string(block.Bytes)] = file
		}
	}
}

func TestRotateCAs_SeparatesASharedRootAndAgainAfterARestore(t *testing.T) {
	t.Parallel()
	o := withSharedRoot(t, false)
	o.servers.save()
	o.rotateCAs()
	o.settle("one new server", 1)
	o.awaitCondition(controlplanev1.CertificatesIsolatedCondition, controlplanev1.CertificatesIsolatedReason)
	o.requireIsolatedOnServers()

	o.remember()
	lost := o.machineNames()
	o.loseServers()
	o.schedule.begin(1, apart)
	o.requestRestore(false)
	o.await("the restore", o.step, o.restored)
	o.await("the CAs in the Secrets", o.step, o.usesStoredCAs)
	o.settle("one new server", 1)
	o.requireRestoredOnce(lost)
	o.requireIsolatedOnServers()
}

// This is the documented procedure for CAs that a user supplied.
func TestUsersCAs_AreSeparatedByRemovingTheRootFromTheirBundles(t *testing.T) {
	t.Parallel()
	o := withSharedRoot(t, true)
	alone := map[string]*authority.CA{}
	for _, suffix := range []string{"-cca", "-etcd", "-etcd-peer", "-proxy"} {
		data := o.secrets[o.name+suffix]
		first, _ := pem.Decode(data["tls.crt"])
		alone[suffix] = &authority.CA{Cert: pem.EncodeToMemory(first), Key: data["tls.key"]}
	}
	require.NoError(t, o.servers.rotateCAs(alone))
	for suffix, ca := range alone {
		o.setCA(suffix, ca.Cert, ca.Key)
	}
	o.awaitCondition(controlplanev1.CertificatesIsolatedCondition, controlplanev1.CertificatesIsolatedReason)
	o.scale(3)
	o.settle("three servers", 3)
	o.requireIsolatedOnServers()
	o.remember()
	o.requireSecretsKept()
}

// The hash in a machine's token covers the bytes of a bundle with one certificate, so the same key is not enough.
func TestServerCA_InDifferentBytesIsGivenToNoMachine(t *testing.T) {
	t.Parallel()
	o := newOperator(newFixture(t), &schedule{})
	own := authority.New(t, nil, authority.ECDSA(t), time.Now().AddDate(1, 0, 0))
	for _, secret := range authority.SharedRootSecrets(t, o.name, o.name, time.Now(), time.Now()) {
		if delete(secret.Labels, controlplanev1.ManagedLabel); secret.Name == o.name+"-ca" {
			secret.Data = map[string][]byte{"tls.crt": own.Cert, "tls.key": own.Key}
		}
		o.env.Create(t, secret)
	}
	o.settle("one server", 1)
	o.remember()
	changed := bytes.ReplaceAll(own.Cert, []byte("\n"), []byte("\r\n"))

	o.setCA("-ca", changed, own.Key)
	o.addWorker(o.name + "-w")
	o.awaitCondition(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesMismatchReason)
	o.await("the join with the previous CA", o.step, func() error { return o.joinedWithPreviousKeys(o.name + "-w") })
	o.setCA("-ca", own.Cert, own.Key)
	o.await("the worker", o.step, func() error { return o.settled(1, 1) })
	o.requireSecretsKept()

	// An earlier release recorded no hash, and the Secret was changed before the upgrade.
	o.change(func(cp *controlplanev1.KThreesControlPlane) {
		record, err := initialization.RecordOf(cp)
		require.NoError(t, err)
		require.Contains(t, record.Certificates, "ca-hash")
		delete(record.Certificates, "ca-hash")
		value, err := record.Annotation()
		require.NoError(t, err)
		metav1.SetMetaDataAnnotation(&cp.ObjectMeta, controlplanev1.InitializedAnnotation, value)
	})
	o.setCA("-ca", changed, own.Key)
	o.awaitCondition(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesMismatchReason)
}
