//go:build e2e && docker

package e2e

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/secretscan"
)

// keyForms returns the unencoded forms of the cluster's tokens and private keys, by the name SECRET/KEY.
func (c *upCluster) keyForms() map[string][]string {
	c.t.Helper()
	forms, tokens := map[string][]string{}, c.tokenSecret()
	for _, key := range []string{"value", "agent-token"} {
		_, _, password, err := k3s.ParseToken(string(tokens.Data[key]))
		require.NoError(c.t, err, key)
		forms[tokens.Name+"/"+key] = []string{password}
	}
	for _, name := range append(certs.SecretNames(c.name), c.name+"-ssh-key") {
		if name == certs.KubeconfigSecretName(c.name) {
			continue
		}
		known := len(forms)
		for key, value := range getNamed(c.cluster, name, &corev1.Secret{}).Data {
			if found := privateKeyForms(value); len(found) > 0 {
				forms[name+"/"+key] = found
			}
		}
		require.Greater(c.t, len(forms), known, "Secret %s has no private key", name)
	}
	return forms
}

// privateKeyForms returns the DER of each private key in a PEM text, and its PEM body, also as JSON escapes it.
func privateKeyForms(text []byte) (forms []string) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if !strings.HasSuffix(block.Type, "PRIVATE KEY") {
			continue
		}
		// Take the body from the text, because the length of its lines depends on the encoder.
		read := string(text[:len(text)-len(rest)])
		_, body, _ := strings.Cut(read[strings.LastIndex(read, "-----BEGIN"):], "\n")
		body, _, _ = strings.Cut(body, "\n-----END")
		forms = append(forms, string(block.Bytes), body, strings.ReplaceAll(body, "\n", `\n`))
	}
	return forms
}

// keysIn returns the sorted names, as SECRET/KEY, of the cluster's tokens and private keys that an uncompressed snapshot contains, raw
// or in base64.
func (c *upCluster) keysIn(snapshot []byte) (names []string) {
	c.t.Helper()
	require.False(c.t, bytes.HasPrefix(snapshot, []byte("PK\x03\x04")), "a compressed snapshot cannot be searched")
	contains := func(text string) bool { return bytes.Contains(snapshot, []byte(text)) }
	reveals := func(form string) bool {
		return contains(form) || slices.ContainsFunc(secretscan.InBase64(form), contains)
	}
	for name, forms := range c.keyForms() {
		if slices.ContainsFunc(forms, reveals) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// snapshotOf saves a snapshot on a server, and returns its content.
func (c *upCluster) snapshotOf(host string) []byte {
	c.t.Helper()
	c.runOn(host, "k3s etcd-snapshot save --name=searched")
	snapshot, err := base64.StdEncoding.DecodeString(c.runOn(host, `base64 "$(ls -t /var/lib/rancher/k3s/server/db/snapshots/searched-* | head -n 1)"`))
	require.NoError(c.t, err)
	require.True(c.t, bytes.Contains(snapshot, []byte("/registry/secrets/"+c.namespace+"/"+c.name+"-token")), "the snapshot of %s lacks the token Secret", host)
	return snapshot
}

// encryptSecrets runs the manual's procedure that enables secrets encryption, on the container of the only server.
func (c *upCluster) encryptSecrets(host string) {
	c.t.Helper()
	steps := readSection(c.t, "SECURITY.md", "Encrypt the Secrets of an existing cluster").sh
	require.Len(c.t, steps, 10)
	asUser := func(step int) { c.run(strings.ReplaceAll(steps[step-1], "my-cluster", c.name)) }
	countKeys := strings.TrimSpace(steps[7]) + " || true"
	assert.Regexp(c.t, "^[1-9]", c.runOn(host, countKeys), "private keys in the database before the procedure")
	asUser(1)
	for _, step := range steps[1:7] {
		// kubectl's cache would remain on the host after its cleanup.
		c.runOn(host, "export KUBECACHEDIR=/dev/shm/kubectl\n"+step)
	}
	assert.Equal(c.t, "0", c.runOn(host, countKeys), "private keys in the database")
	runs := c.k3sRunsOn(host)
	asUser(9)
	asUser(10)
	assert.Equal(c.t, runs, c.k3sRunsOn(host), "the change of the spec restarts no server")
	c.reconnect()
}

// testEncryption enables secrets encryption in a cluster that manages itself, and then runs the operations that depend on the setting.
func (s *dockerSuite) testEncryption(t *testing.T) {
	c, want := s.prepareUp(t, 3), clusterSpec{Servers: 3, Version: s.previous}
	hosts := []string{"host-1", "host-2", "host-3"}
	const warning = "SECURITY.md#encrypt-the-secrets-of-an-existing-cluster"
	const up = "clusterctl k3s up lab --servers pi1,pi2,pi3"
	c.scenario(t, "snapshots without encryption contain the keys", func() {
		c.writeManifest(up+" --endpoint 192.0.2.10", ", secretsEncryption: false", "")
		c.run(up + " -f lab.yaml")
		c.attach()
		c.awaitSpec(want)
		assert.Equal(c.t, slices.Sorted(maps.Keys(c.keyForms())), c.keysIn(c.snapshotOf("host-1")))
		assert.Contains(c.t, c.run("clusterctl k3s status lab"), warning)
	})
	machines := c.machineUIDs()
	c.scenario(t, "up needs a confirmation and an unset field", func() {
		runs := c.k3sRunsOn(hosts...)
		assert.Contains(c.t, c.run("! "+up+" --yes 2>&1"), "the control plane's spec turns that off")
		c.run("kubectl patch kthreescontrolplane lab-control-plane --namespace " + c.namespace +
			` --type=merge --patch='{"spec":{"kthreesConfigSpec":{"serverConfig":{"secretsEncryption":null}}}}'`)
		assert.Contains(c.t, c.run(up), "add --yes")
		assert.Equal(c.t, runs, c.k3sRunsOn(hosts...))
	})
	c.scenario(t, "up encrypts the Secrets, and is killed in each step", func() {
		c.interrupt(up+" --yes", "Pausing the control plane", "step 3 of 10", "Restarting K3s on host pi2", "Creating the key", "step 5 of 10")
		assert.Contains(c.t, c.run("! clusterctl k3s up lab 2>&1"), "the encryption of the Secrets is unfinished")

		// The last server has no key yet, so it stores this Secret in clear text.
		const lateValue = "stored-between-the-restarts"
		c.runOn("host-3", "k3s kubectl --cache-dir=/dev/shm/kubectl create secret generic late --from-literal=key="+lateValue)
		require.True(c.t, bytes.Contains(c.snapshotOf("host-3"), []byte(lateValue)), "the Secret that needs step 6")

		c.interrupt(up, "Encrypting the remaining Secrets", "from etcd on host pi2", "step 8 of 10", "Setting secretsEncryption")
		assert.NotContains(c.t, c.run(up), "does not encrypt its Secrets")
		c.reconnect()
		c.awaitSpec(want)
		for _, host := range hosts {
			snapshot := c.snapshotOf(host)
			assert.Empty(c.t, c.keysIn(snapshot), host)
			assert.False(c.t, bytes.Contains(snapshot, []byte(lateValue)), "the late Secret in the snapshot of %s", host)
			assert.Regexp(c.t, "(?s)Status: Enabled.*All hashes match", c.runOn(host, "k3s secrets-encrypt status"), host)
		}
		assert.NotContains(c.t, c.run("clusterctl k3s status lab"), warning)
		controlPlane := c.controlPlane()
		assert.Equal(c.t, new(true), controlPlane.Spec.KThreesConfigSpec.ServerConfig.SecretsEncryption)
		assert.True(c.t, conditions.IsTrue(controlPlane, controlplanev1.SpecValidCondition), summary(controlPlane))
		assert.Equal(c.t, controlPlane.Generation, conditions.Get(controlPlane, controlplanev1.SpecValidCondition).ObservedGeneration)
		assert.Equal(c.t, new(int32(3)), controlPlane.Status.UpToDateReplicas)
		assert.Equal(c.t, machines, c.machineUIDs())
	})
	rollOut := func(command string) {
		runs := c.k3sRunsOn(hosts...)
		c.run(command + "\nclusterctl rollout status lab --timeout " + patience.String())
		c.reconnect()
		c.awaitSpec(want)
		for i, run := range c.k3sRunsOn(hosts...) {
			assert.NotEqual(c.t, runs[i], run, "K3s on %s", hosts[i])
		}
		assert.Equal(c.t, machines, c.machineUIDs())
	}
	c.scenario(t, "rollout restart", func() { rollOut("clusterctl rollout restart lab") })
	c.scenario(t, "a new server joins", func() {
		deleted := c.servers()[0]
		require.NoError(c.t, c.at.Client.Delete(c.t.Context(), &deleted))
		c.eventually("the deletion of Machine "+deleted.Name, func(ctx context.Context) error {
			if err := c.at.Client.Get(ctx, client.ObjectKeyFromObject(&deleted), &deleted); !apierrors.IsNotFound(err) {
				return fmt.Errorf("the Machine exists, or cannot be read: %w", err)
			}
			return nil
		})
		c.reconnect()
		c.awaitSpec(want)
		machines = c.machineUIDs()
		for _, host := range hosts {
			assert.Regexp(c.t, "(?s)Status: Enabled.*All hashes match", c.runOn(host, "k3s secrets-encrypt status"), host)
		}
	})
	c.scenario(t, "an update in place", func() {
		const exposeMetrics = `{"spec":{"kthreesConfigSpec":{"serverConfig":{"etcdExposeMetrics":true}}}}`
		rollOut(`kubectl patch kthreescontrolplane lab-control-plane --namespace ` + c.namespace + ` --type=merge --patch='` + exposeMetrics + `'`)
	})
	c.scenario(t, "token rotation", func() {
		assert.Contains(c.t, c.run("clusterctl k3s token rotate lab --yes"), "clusterctl k3s up lab")
		c.reconnect()
		c.awaitSpec(want)
		assert.Equal(c.t, machines, c.machineUIDs())
		for _, host := range hosts {
			assert.Empty(c.t, c.keysIn(c.snapshotOf(host)), host)
		}
	})
	requireNoRequestForbidden(t, s.engine)
}
