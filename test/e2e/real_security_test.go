//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/internal/hosted/servicelb"
	"github.com/capk3s/capk3s/internal/nodetask"
)

// requireOnlyServerAuthenticates reads a file from the worker as if it were a server, and then from the server. It returns the digest
// of the task image.
func (c *dockerCluster) requireOnlyServerAuthenticates(version string) (digest string) {
	runner := nodetask.NewRunner(c.workload.Config, c.workload.Client)
	key := nodetask.NewKey(getNamed(c.cluster, c.name+"-ca", &corev1.Secret{}).Data[corev1.TLSPrivateKeyKey])
	read := func(node string) (err error) {
		host := nodetask.Host{Node: node, Image: nodetask.Image(controlplanev1.NodeTasksSpec{}, nil, version), Keys: []nodetask.Key{key}}
		c.eventually("a response of "+node, func(ctx context.Context) error {
			var done bool
			if _, done, err = runner.Read(ctx, host, "/etc/hostname"); !done && err == nil {
				return errors.New("the Pod is starting")
			}
			return nil
		})
		return err
	}
	require.ErrorContains(c.t, read(c.onlyWorker().Status.NodeRef.Name), "did not prove that it has the key")
	require.NoError(c.t, read(c.servers()[0].Status.NodeRef.Name))
	pod := "capk3s-task-" + c.servers()[0].Status.NodeRef.Name
	_, digest, _ = strings.Cut(c.inWorkload("get pod "+pod+" --namespace=kube-system --output=jsonpath={.status.containerStatuses[0].imageID}"), "@")
	require.NoError(c.t, runner.DeletePods(c.t.Context()))
	return digest
}

// pinTaskImage sets the digest of the task image for a version.
func (c *dockerCluster) pinTaskImage(version, digest string) {
	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"nodeTasks":{"imageDigests":[{"version":%q,"digest":%q}]}}}`, version, digest))
}

// requireRestoreScriptWaits runs restore.sh on the worker, with an endpoint that does not respond and the address of the server.
func (c *dockerCluster) requireRestoreScriptWaits() {
	script, err := os.ReadFile(filepath.Join(checkout.Root(), "bootstrap", "internal", "bootdata", "restore.sh"))
	require.NoError(c.t, err)
	server := "https://" + c.inWorkload("get node "+c.servers()[0].Name+" --output=jsonpath={.status.addresses[0].address}") + ":6443"
	out := c.onHost(c.onlyWorker(), "sh", "-c", `sh -c "$0" /run/restore.sh /run/unused /run/unused https://127.0.0.1:1 "$1" 2>&1 || true`, string(script), server)
	assert.Contains(c.t, out, "a server answers at "+server)
}

// requireSnapshotsPruned checks that K3s deletes older snapshots with the name that all in-place updates use.
func (c *dockerCluster) requireSnapshotsPruned() {
	pattern := c.serverHosts()[0].Path("/var/lib/rancher/k3s/server/db/snapshots") + "/before-update-"
	for i := range 5 {
		require.NoError(c.t, os.WriteFile(fmt.Sprintf("%s%s-170000000%d", pattern, c.servers()[0].Name, i), nil, 0o600))
	}
	c.patch(c.controlPlane(), `{"spec":{"kthreesConfigSpec":{"serverConfig":{"tlsSan":["edge.test","pruned.test"]}}}}`)
	c.awaitUpdated(c.controlPlane().Spec.Version)
	files, err := filepath.Glob(pattern + "*")
	require.NoError(c.t, err)
	assert.Len(c.t, files, 5)
}

// requireServiceLBRecognized treats the workload cluster as a management cluster for hosted control planes.
func (c *dockerCluster) requireServiceLBRecognized() {
	version, err := discovery.NewDiscoveryClientForConfigOrDie(c.workload.Config).ServerVersion()
	require.NoError(c.t, err)
	for name, spec := range map[string]string{"classed": `"loadBalancerClass":"example.com/a","ports":[{"port":7444}]`, "plain": `"ports":[{"port":7443}]`} {
		file := filepath.Join(c.t.TempDir(), "service.json")
		service := fmt.Sprintf(`{"apiVersion":"v1","kind":"Service","metadata":{"name":%q},"spec":{"type":"LoadBalancer",%s}}`, name, spec)
		require.NoError(c.t, os.WriteFile(file, []byte(service), 0o600))
		c.inWorkload("apply --filename=" + file)
	}
	pods := &corev1.PodList{}
	c.eventually("a Pod of ServiceLB", func(ctx context.Context) error {
		if err := c.workload.Client.List(ctx, pods, client.MatchingLabels{servicelb.PodLabel: "plain"}); err != nil || len(pods.Items) > 0 {
			return err
		}
		return errors.New("there is none")
	})
	assert.EqualValues(c.t, 7443, pods.Items[0].Spec.Containers[0].Ports[0].HostPort)

	ports, err := servicelb.Read(c.t.Context(), c.workload.Client, version.GitVersion)
	require.NoError(c.t, err)
	assert.False(c.t, ports.Assumed)
	assert.Equal(c.t, []string{"the Nodes themselves", "a different Service", ""}, []string{ports.User(6443), ports.User(7443), ports.User(7444)})
	assert.NotContains(c.t, c.inWorkload("get daemonsets --all-namespaces --output=name"), "classed")
	c.inWorkload("delete service plain classed")
}
