package integration

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// losses are what is deleted from a cluster that lives, by the suffixes of the Secrets. Bootstrap data, which are made
// only once, are missing from then on. The root has no key on a
// server, and isn't needed once the cluster is initialized.
var losses = [][]string{
	{"-ca"},
	{"-cca"},
	{"-etcd"},
	{"-etcd-peer"},
	{"-proxy"},
	{"-sa"},
	{"-ca", "-cca", "-etcd", "-etcd-peer", "-proxy", "-sa"},
	{caCopy, "-ca"},
	{caCopy, "-cca"},
	{caCopy, "-ca", "-cca", "-etcd", "-etcd-peer", "-proxy", "-sa"},
	{"-token"},
	{caCopy, "-token", "-ca", "-cca", "-etcd", "-etcd-peer", "-proxy", "-sa"},
	{"-token", bootstrapData},
	{caCopy, "-token", "-ca", "-etcd", "-etcd-peer", "-proxy", "-sa"},
}

const caCopy = "-ca-copy"

// bootstrapData stands for the bootstrap data of all machines.
const bootstrapData = "bootstrap data"

// putsBackWhatIsLost loses this and that; the same bytes come back from bootstrap data or from a server. What nobody
// has any more isn't made anew.
func putsBackWhatIsLost(s *fixture) {
	s.Helper()
	s.setTokenKey("agent-token", "mistyped")
	s.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenDriftedReason)
	s.setTokenKey("agent-token", string(s.secrets[s.name+"-token"]["agent-token"]))
	s.awaitSettled(1, 1)
	s.requireSecretsKept()

	for _, suffixes := range losses {
		s.Logf("lost: %s", strings.Join(suffixes, " "))
		// The operator would restore the copy before the other Secrets are deleted.
		s.pause(true)
		s.lose(suffixes)
		s.pause(false)
		s.awaitAgain(1, 1)
	}

	s.setToken("")
	s.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenInvalidReason)
	require.Empty(s, s.readSecrets()[s.name+"-token"]["value"], "what the user wrote stays")
	s.setToken(string(s.secrets[s.name+"-token"]["value"]))
	s.awaitSettled(1, 1)
	s.requireSecretsKept()

	start := s.servers.stop()
	s.lose([]string{"-token"})
	s.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenUnverifiedReason)
	s.lose([]string{"-snapshot-tokens"})
	s.awaitReason(controlplanev1.TokenAvailableCondition, controlplanev1.TokenLostReason)
	require.NotContains(s, s.readSecrets(), s.name+"-token", "no server can be asked")
	start()
	s.awaitAgain(1, 1)

	// Without any copy of the token and without the client CA, the operator has no credentials for a server. Each would
	// restore the other, so they are deleted together.
	s.await("the copy of the token", func() {}, func() error {
		return s.env.Client.Get(background, client.ObjectKey{Namespace: s.name, Name: s.name + "-snapshot-tokens"}, &corev1.Secret{})
	})
	s.pause(true)
	s.lose([]string{"-token", "-snapshot-tokens", "-cca", caCopy})
	s.pause(false)
	s.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesLostReason)
	s.scale(3)
	s.awaitReason(controlplanev1.CertificatesAvailableCondition, controlplanev1.CertificatesLostReason)
	require.Len(s, s.readSecrets(), len(keptSuffixes)-2, "nothing is made")

	// The user puts the token back, which is on the servers' disks, and the rest follows.
	s.env.Create(s, &corev1.Secret{
		ObjectMeta: s.metaOf(s.name + "-token"), Type: clusterv1.ClusterSecretType, Data: s.secrets[s.name+"-token"],
	})
	s.awaitSettled(3, 1)
	s.requireSecretsKept()
}

// awaitAgain waits until all Secrets are there again and the cluster is healthy with them.
func (s *fixture) awaitAgain(servers, workers int) {
	s.Helper()
	s.await("what was lost", func() {}, func() error {
		if found := s.readSecrets(); len(found) != len(s.secrets) {
			return fmt.Errorf("%d Secrets of %d", len(found), len(s.secrets))
		}
		return errors.Join(s.env.Client.Get(background, client.ObjectKey{Namespace: s.name, Name: s.name + caCopy}, &corev1.Secret{}), s.settled(servers, workers))
	})
	s.requireSecretsKept()
}

// lose deletes Secrets as the user does.
func (s *fixture) lose(suffixes []string) {
	s.Helper()
	for _, suffix := range suffixes {
		name := s.name + suffix
		if suffix == bootstrapData {
			s.loseBootstrapData()
			continue
		}
		require.NoError(s, s.env.Client.Delete(background, &corev1.Secret{ObjectMeta: s.metaOf(name)}))
	}
}

func (s *fixture) loseBootstrapData() {
	s.Helper()
	kept := slices.Collect(maps.Keys(s.secrets))
	for _, secret := range list(s, &corev1.SecretList{}).Items {
		if !slices.Contains(kept, secret.Name) && secret.Name != s.name+"-kubeconfig" {
			require.NoError(s, client.IgnoreNotFound(s.env.Client.Delete(background, &secret)))
		}
	}
}
