//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/environment"
)

// TestTakeover_AClusterOfClusterAPIK3sLivesOn takes a cluster from cluster-api-k3s to the operator, back and there again, with
// the commands of the documentation. It keeps its machines, token and CAs, and grows on.
func TestTakeover_AClusterOfClusterAPIK3sLivesOn(t *testing.T) {
	parallel(t, 4)
	at := startManagement(t, 7, "takeover", func(o *environment.ManagementOptions) { o.ClusterAPIK3s = true })
	c := newOlderCluster(t, at, "older")
	before, specs := c.keepsakesWith("token", "ca", "cca", "etcd"), c.olderSpecs()
	c.loseSecrets()
	commands := documentedCommands(t, "coming-from-cluster-api-k3s.md")
	require.Len(t, commands, 5, "the upgrade, the removal of a setting, the pause, the way back, and the one from their v1beta3")
	upgrade, wayBack := commands[0], commands[3]

	var plan, problems bytes.Buffer
	require.Equal(t, 1, plugin.Run(t.Context(), []string{"takeover", "plan", "-A", "--kubeconfig", at.Kubeconfig}, &plan, &problems), problems.String())
	const wantPlan = `(?s)^CLUSTER .+\ne2e-older/older +v1.33.5\+k3s1 +1 +1 +0 +no\n\n.+ Secret older-token: [^\n]+\n\n.+ Secret older-etcd: [^\n]+\n$`
	assert.Regexp(t, wantPlan, plan.String())

	c.takeOver(upgrade, before)
	_, err := at.Shell(t.Context(), wayBack)
	require.NoError(t, err)
	assert.Equal(t, specs, c.olderSpecs())
	for _, machine := range c.machines() {
		assert.NotContains(t, machine.Annotations, controlplanev1.DiskHookAnnotation, machine.Name)
	}
	for _, pod := range at.Operator() {
		pod.Stop()
	}
	c.takeOver(upgrade, before)

	c.scale(3, 2)
	c.awaitSpec(clusterSpec{Servers: 3, Workers: 2, Version: olderVersion})
	c.requireGrown(before)
	c.scale(1, 0)
	c.awaitSpec(clusterSpec{Servers: 1, Version: olderVersion})
	const newer = "v1.33.7+k3s3" // which a way to 1.34 leads through
	c.patch(c.controlPlane(), `{"spec":{"version":"`+newer+`"}}`)
	c.awaitSpec(clusterSpec{Servers: 1, Version: newer})

	c.awaitMovable()
	require.NoError(t, management.Client.Create(t.Context(), &corev1.Namespace{Name: c.namespace}))
	c.move(management)
	c.awaitOwned(before)
	c.remove()
	c.requireNothingLeft()
}

// takeOver does what the documentation asks of a user, and waits until the operator has put right what was wrong. Nothing
// of the old provider may be left that reads Secrets.
func (c *cluster) takeOver(commands string, before keepsakes) {
	c.t.Helper()
	_, err := c.at.Shell(c.t.Context(), commands)
	require.NoError(c.t, err)
	require.NoError(c.t, c.at.StartOperator(c.t.Context()))
	for _, provider := range []string{"bootstrap", "control-plane"} {
		account := "system:serviceaccount:capi-k3s-" + provider + "-system:default"
		answer, _ := c.at.Kubectl(c.t.Context(), "auth", "can-i", "get", "secrets", "--all-namespaces", "--as="+account)
		assert.Equal(c.t, "no\n", answer, "the rights that cluster-api-k3s had")
	}
	c.eventually("the token and the CAs that the servers use", func(context.Context) error {
		for name, data := range before.secrets {
			if !maps.EqualFunc(data, c.secret(name).Data, bytes.Equal) {
				return fmt.Errorf("Secret %s holds another value", name)
			}
		}
		return nil
	})
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: c.version})
	c.awaitOwned(before)
	after := c.keepsakesWith("etcd-peer", "proxy", "sa") // which only the servers had
	assert.Equal(c.t, before.machines, after.machines)
	assert.Equal(c.t, before.nodes, after.nodes)
}

// documentedCommands are the blocks of commands on a page of the documentation.
func documentedCommands(t testing.TB, page string) []string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(checkout.Root(), "docs", page))
	require.NoError(t, err)
	var commands []string
	for _, block := range regexp.MustCompile("(?s)```sh\n(.+?)```").FindAllStringSubmatch(string(text), -1) {
		commands = append(commands, block[1])
	}
	return commands
}

// olderSpecs reads the specs of the objects in the version that cluster-api-k3s uses.
func (o *olderCluster) olderSpecs() map[string]any {
	o.t.Helper()
	specs := map[string]any{}
	for kind, group := range map[string]string{"KThreesControlPlane": "controlplane", "KThreesConfig": "bootstrap", "KThreesConfigTemplate": "bootstrap"} {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(o.older(group, kind+"List", "").GroupVersionKind())
		require.NoError(o.t, o.at.Client.List(context.Background(), list, client.InNamespace(o.namespace)))
		for _, object := range list.Items {
			specs[kind+"/"+object.GetName()] = object.Object["spec"]
		}
	}
	return specs
}
