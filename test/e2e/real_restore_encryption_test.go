//go:build e2e && docker

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// probeSecret is a Secret of the workload cluster, in the namespace default, and probeValue is its value.
const probeSecret, probeValue = "probe", "the-value-of-the-probe"

func (c *dockerCluster) createSecretValue() {
	c.t.Helper()
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), &corev1.Secret{
		Namespace: metav1.NamespaceDefault, Name: probeSecret, StringData: map[string]string{"key": probeValue},
	}))
}

func (c *dockerCluster) requireSecretValue() {
	c.t.Helper()
	secret := &corev1.Secret{}
	require.NoError(c.t, c.workload.Client.Get(c.t.Context(), client.ObjectKey{Namespace: metav1.NamespaceDefault, Name: probeSecret}, secret))
	require.Equal(c.t, probeValue, string(secret.Data["key"]))
}

func (c *dockerCluster) awaitEncryption(want bool) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("status.secretsEncryption: %t", want), func(context.Context) error {
		if controlPlane := c.controlPlane(); ptr.Deref(controlPlane.Status.SecretsEncryption, !want) != want {
			return errors.New(summary(controlPlane))
		}
		return nil
	})
}

// testRestoreAcrossEncryption restores a snapshot from before the cluster's Secrets were encrypted.
func (s *dockerSuite) testRestoreAcrossEncryption(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9001, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.prepare(t, "older"), clusterSpec{Servers: 1, Version: s.current}
	bucket, err := json.Marshal(c.createBucketSecret(t.Context(), store))
	require.NoError(t, err)
	c.applyTemplate("docker", want, edit{
		"KThreesControlPlane", fmt.Sprintf(`{kthreesConfigSpec: {serverConfig: {secretsEncryption: false, etcdSnapshots: {s3: %s}}}}`, bucket),
	})
	c.awaitSpec(want)
	c.awaitMovable()
	setField := func(value string) {
		c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"secretsEncryption":`+value+`}}}}`)
	}
	setField("null")
	c.createSecretValue()
	snapshot, first := c.saveSnapshot(), c.serverNames()[0]
	c.runOn(first, `k3s secrets-encrypt enable
		sed -i '/^secrets-encryption:/d' /etc/rancher/k3s/config.yaml
		echo 'secrets-encryption: true' >>/etc/rancher/k3s/config.yaml
		systemctl restart k3s
		until k3s secrets-encrypt status | grep 'Stage: start'; do sleep 2; done
		k3s secrets-encrypt rotate-keys || true
		until k3s secrets-encrypt status | grep reencrypt_finished; do sleep 2; done`)
	c.patch(getNamed(c.cluster, first, &bootstrapv1.KThreesConfig{}), `{"spec":{"serverConfig":{"secretsEncryption":true}}}`)
	c.awaitEncryption(true)
	c.reconnect()
	c.awaitSpec(want)

	c.scenario(t, "the operator refuses the snapshot", func() {
		c.requestRestore(snapshot, true)
		c.awaitMessage(controlplanev1.RestoredCondition, "has no encryption key")
		assert.Equal(c.t, []string{first}, c.serverNames())
	})
	var restored string
	c.scenario(t, "the server refuses a snapshot whose age proves nothing", func() {
		c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, controlplanev1.SecretsEncryptionAnnotation, `{"enabled":true}`))
		// A request is identified by its time, in seconds.
		c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"restore":{"requestedAt":%q}}}`,
			c.controlPlane().Spec.Restore.RequestedAt.Add(time.Second).UTC().Format(time.RFC3339)))
		c.eventually("the refusal of the restored server", func(ctx context.Context) error {
			others := slices.DeleteFunc(c.serverNames(), func(name string) bool { return name == first })
			if len(others) == 0 {
				return errors.New(summary(c.controlPlane()))
			}
			restored = others[0]
			_, err := c.engine.Docker(ctx, "exec", restored, "sh", "-c", "journalctl -u k3s | grep 'k3s-restore: .* is not encrypted'")
			return err
		})
	})
	c.scenario(t, "the restore follows false", func() {
		setField("false")
		require.NoError(c.t, c.at.Client.Delete(c.t.Context(), getNamed(c.cluster, restored, &clusterv1.Machine{})))
		c.awaitRestored()
		c.awaitSpec(want)
		c.awaitEncryption(false)
		c.requireSecretValue()
	})
}
