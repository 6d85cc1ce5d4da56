//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

const (
	patchRelease = "v1.36.4+k3s1"
	minorRelease = "v1.37.1+k3s1"
)

// updateInPlace selects the strategy InPlace. The time limit is short, because some rollbacks wait for it.
func (c *cluster) updateInPlace() {
	c.t.Helper()
	c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"type":"InPlace","inPlace":{"timeoutSeconds":120}}}}}`)
}

func (c *cluster) setVersion(version string) {
	c.t.Helper()
	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"version":%q}}`, version))
}

// requestRelease publishes a release, and sets it as the control plane's version.
func (c *cluster) requestRelease(version string, defect release.Defect) {
	c.t.Helper()
	c.publish(version, defect)
	c.setVersion(version)
}

// checkUpdate returns nil if the UpdatingInPlace condition is current, has the given reason, and contains all texts.
func (c *cluster) checkUpdate(reason string, texts ...string) error {
	cp := c.controlPlane()
	got := conditions.Get(cp, controlplanev1.UpdatingInPlaceCondition)
	if got == nil || got.ObservedGeneration != cp.Generation {
		return errors.New("the operator has not seen the spec")
	}
	matches := got.Reason == reason
	for _, text := range texts {
		matches = matches && strings.Contains(got.Message, text)
	}
	if !matches {
		return fmt.Errorf("%s: %s", got.Reason, got.Message)
	}
	return nil
}

func (c *cluster) awaitUpdate(reason string, texts ...string) {
	c.t.Helper()
	c.await(fmt.Sprint(reason, " ", texts), 200*time.Millisecond, func(context.Context) error { return c.checkUpdate(reason, texts...) })
}

// awaitUpdated waits until no update is left to do, and checks that every part of the cluster reports the version.
func (c *cluster) awaitUpdated(version string) {
	c.t.Helper()
	c.awaitUpdate(controlplanev1.NotUpdatingReason)
	c.requireServersRun(version)
	c.eventually("Machines that are up to date", func(context.Context) error {
		if cp := c.controlPlane(); !conditions.IsTrue(cp, controlplanev1.MachinesUpToDateCondition) || conditions.IsTrue(cp, controlplanev1.RollingOutCondition) {
			return errors.New(summary(cp))
		}
		return nil
	})
	c.requireNoTraceOfUpdate()
}

// requireServersRun checks the version in the binaries, the Nodes, the Machines and the control plane's status.
func (c *cluster) requireServersRun(version string) {
	c.t.Helper()
	for _, server := range c.servers() {
		require.Equal(c.t, version, c.binaryVersion(&server))
		require.Equal(c.t, version, server.Spec.Version)
		c.eventually("Node "+server.Name+" with "+version, func(ctx context.Context) error {
			node := &corev1.Node{}
			err := c.workload.Client.Get(ctx, client.ObjectKey{Name: server.Status.NodeRef.Name}, node)
			if cp := c.controlPlane(); err == nil && (node.Status.NodeInfo.KubeletVersion != version || cp.Status.Version != version) {
				return fmt.Errorf("the Node has %s, and status.versions is %v", node.Status.NodeInfo.KubeletVersion, cp.Status.Versions)
			}
			return err
		})
	}
}

// requireNoTraceOfUpdate checks that no record, annotation, Pod or file of an update is left. A rewound database may be.
func (c *cluster) requireNoTraceOfUpdate() {
	c.t.Helper()
	assert.NotContains(c.t, c.controlPlane().Annotations, controlplanev1.InPlaceUpdateAnnotation)
	pods, err := c.taskPods(c.t.Context())
	require.NoError(c.t, err)
	for _, server := range c.servers() {
		assert.NotContains(c.t, server.Annotations, clusterv1.MachineSkipRemediationAnnotation)
		for _, pod := range pods {
			assert.NotEqual(c.t, server.Status.NodeRef.Name, pod.Spec.NodeName, "Pod %s", pod.Name)
		}
		host := c.hostOf(&server)
		for _, directory := range []string{"/etc/rancher", "/etc/systemd/system", filepath.Dir(k3sBinary)} {
			require.NoError(c.t, filepath.WalkDir(host.Path(directory), func(path string, entry fs.DirEntry, err error) error {
				if err == nil && !isBootstrapFile(host, path) {
					assert.NotRegexp(c.t, "capk3s|update", entry.Name(), "in %s of %s", directory, host.Name())
				}
				return err
			}))
		}
		left, err := filepath.Glob(host.Path("/var/lib/rancher/k3s") + "/capk3s*")
		require.NoError(c.t, err)
		assert.Empty(c.t, left)
	}
}

// machineUIDs returns the UID of each Machine by name.
func (c *cluster) machineUIDs() map[string]types.UID {
	c.t.Helper()
	uids := map[string]types.UID{}
	for _, m := range c.machines() {
		uids[m.Name] = m.UID
	}
	return uids
}

// k3sProcess returns the ID of a server's K3s process, which shows whether K3s was restarted.
func (c *cluster) k3sProcess(m *clusterv1.Machine) string {
	c.t.Helper()
	return c.onHost(m, "systemctl", "show", "--value", "--property=MainPID", "k3s.service")
}

// undisturbed runs do while a client writes and every machine serves HTTP. It checks that no request failed, that no container
// or Machine was replaced, and that no acknowledged write was lost.
func (c *cluster) undisturbed(do func()) {
	c.t.Helper()
	before := c.machineUIDs()
	ctx, cancel := context.WithCancel(c.t.Context())
	var clients sync.WaitGroup
	defer clients.Wait()
	defer cancel()
	for _, m := range c.machines() {
		service := c.serveHTTP(&m)
		clients.Go(func() {
			for ticks := time.Tick(500 * time.Millisecond); ctx.Err() == nil; <-ticks {
				if err := service.check(context.WithoutCancel(ctx)); !assert.NoError(c.t, err, "the service on %s", m.Name) {
					return
				}
			}
		})
	}
	stop := sync.OnceValue(c.startWriter())
	defer stop()

	do()

	c.requireWritten(stop())
	assert.Equal(c.t, before, c.machineUIDs())
	pods := &corev1.PodList{}
	require.NoError(c.t, c.workload.Client.List(ctx, pods, client.InNamespace(metav1.NamespaceDefault)))
	require.Len(c.t, pods.Items, len(before))
	for _, pod := range pods.Items {
		assert.Zero(c.t, pod.Status.ContainerStatuses[0].RestartCount, pod.Name)
	}
}

// requireOneSnapshot checks that the operator has saved exactly one snapshot before in-place updates.
func (c *cluster) requireOneSnapshot() {
	c.t.Helper()
	saved := 0
	for _, server := range c.servers() {
		files, err := filepath.Glob(c.hostOf(&server).Path("/var/lib/rancher/k3s/server/db/snapshots") + "/before-update-*")
		require.NoError(c.t, err)
		saved += len(files)
	}
	assert.Equal(c.t, 1, saved, "snapshots before updates")
}
