//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/chaos"
)

// silentSeconds is how long a server's Node may be known to be silent before its Machine counts as unhealthy.
const silentSeconds = 10

// noVersion is one that no K3s release has.
const noVersion = "v1.36.3+k3s99"

// TestControlPlane_OutlivesABadVersionAndTheLossOfAllServers has a user's mistake befall the only server, then its death.
func TestControlPlane_OutlivesABadVersionAndTheLossOfAllServers(t *testing.T) {
	parallel(t, 3)
	c := newCluster(t, "lost", 1, 0)
	c.awaitSettled(1, 0)
	token, lost := c.tokenSecret().Data["value"], c.servers()[0]

	t.Run("a version that doesn't exist costs no server and can be taken back", func(t *testing.T) {
		c.t = t
		c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"version":%q}}`, noVersion))
		c.eventually("a server that can't come up", func(context.Context) error {
			if versions := c.controlPlane().Status.Versions; len(versions) != 1 || ptr.Deref(c.controlPlane().Status.Replicas, 0) != 2 {
				return fmt.Errorf("versions: %v", versions)
			}
			return nil
		})
		c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"version":%q}}`, c.version))
		c.releaseBootingServer()
		c.awaitSettled(1, 0)
		assert.Equal(t, []string{lost.Name}, c.serverNames())
	})
	t.Run("after all servers are lost the user lets the cluster be initialized again", func(t *testing.T) {
		c.t = t // See "Delete all servers" in docs/deletion.md.
		c.killServer(lost.Name)
		require.NoError(t, c.at.Client.Delete(t.Context(), &lost))
		c.eventually("a replacement", func(context.Context) error {
			if message := conditions.GetMessage(c.controlPlane(), controlplanev1.ScalingDownCondition); !strings.Contains(message, "to join etcd") {
				return fmt.Errorf("none yet: %q", message)
			}
			return nil
		})
		c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:"true"}}}`, controlplanev1.AllowInitAnnotation))
		c.awaitMachineGone(lost.Name)
		c.awaitSettled(1, 0)
		c.requireSecretsKept(token)
		assert.NotContains(t, c.controlPlane().Annotations, controlplanev1.AllowInitAnnotation, "it counts once")
	})
	t.Run("a server that lost its disk and began anew isn't taken for the same cluster", func(t *testing.T) {
		c.t = t
		server, err := c.at.Host.Open(c.namespace, c.serverNames()[0])
		require.NoError(t, err)
		c.killServer(server.Name())
		for _, path := range []string{"/var/lib/rancher/k3s/server/db", "/etc/rancher/k3s/config.yaml.d/90-join.yaml"} {
			require.NoError(t, os.RemoveAll(server.Path(path)))
		}
		require.NoError(t, server.Start(t.Context()))
		c.eventually("a warning", func(context.Context) error {
			if message := conditions.GetMessage(c.controlPlane(), controlplanev1.AvailableCondition); !strings.Contains(message, "another cluster answers") {
				return fmt.Errorf("none yet: %q", message)
			}
			return nil
		})
		c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:"true"}}}`, controlplanev1.AllowInitAnnotation))
		c.awaitSettled(1, 0)
	})
	c.t = t
}

// releaseBootingServer is a user who knows that K3s can't start on the server that has no Node. Once it is being deleted, it
// is released as docs/deletion.md describes.
func (c *cluster) releaseBootingServer() {
	c.t.Helper()
	machines := c.machines()
	i := slices.IndexFunc(machines, func(m clusterv1.Machine) bool { return isServer(&m) && !m.Status.NodeRef.IsDefined() })
	require.GreaterOrEqual(c.t, i, 0, "no server is booting")
	booting := &machines[i]
	c.eventually("the end of Machine "+booting.Name, func(ctx context.Context) error {
		if err := c.at.Client.Get(ctx, client.ObjectKeyFromObject(booting), booting); err != nil {
			return client.IgnoreNotFound(err)
		}
		if booting.DeletionTimestamp.IsZero() {
			return errors.New("it isn't being deleted yet")
		}
		released := booting.DeepCopy()
		delete(released.Annotations, controlplanev1.PreTerminateHookAnnotation)
		return errors.Join(errors.New("it is still there"), client.IgnoreNotFound(c.at.Client.Patch(ctx, released, client.MergeFrom(booting))))
	})
}

// checkHealth has Cluster API watch the health of the servers and leave the unhealthy ones to their control plane.
func (c *cluster) checkHealth(ctx context.Context) {
	c.t.Helper()
	c.create(ctx, &clusterv1.MachineHealthCheck{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: c.name},
		Spec: clusterv1.MachineHealthCheckSpec{
			ClusterName: c.name,
			Selector:    metav1.LabelSelector{MatchLabels: map[string]string{clusterv1.MachineControlPlaneLabel: ""}},
			Checks: clusterv1.MachineHealthCheckChecks{
				NodeStartupTimeoutSeconds: ptr.To[int32](0),
				UnhealthyNodeConditions: []clusterv1.UnhealthyNodeCondition{
					{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, TimeoutSeconds: ptr.To[int32](silentSeconds)},
				},
			},
		},
	})
}

// killServer pulls the plug of a server for good.
func (c *cluster) killServer(name string) {
	c.t.Helper()
	machine, err := c.at.Host.Open(c.namespace, name)
	require.NoError(c.t, err)
	c.outages = append(c.outages, time.Now())
	require.NoError(c.t, machine.Kill(context.Background()))
}

// replaceDeadServer kills one of so many servers, whose health is watched, and waits until it is replaced. Its member
// must be gone before another one joins.
func (c *cluster) replaceDeadServer(token []byte, servers int) {
	c.t.Helper()
	dead, version := c.servers()[0].Name, c.controlPlane().Spec.Version
	most, _ := c.throughout(token, func() {
		c.killServer(dead)
		c.awaitMachineGone(dead)
		c.awaitServers(chaos.Cluster{Servers: servers, Version: version})
	})
	assert.Equal(c.t, servers, most, "servers at most")
	last := c.controlPlane().Status.LastRemediation
	assert.Equal(c.t, dead, last.Machine)
	assert.False(c.t, last.Time.IsZero())
}

// awaitMachineGone waits until a Machine is deleted.
func (c *cluster) awaitMachineGone(name string) {
	c.t.Helper()
	c.eventually("the end of Machine "+name, func(ctx context.Context) error {
		err := c.at.Client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: name}, &clusterv1.Machine{})
		if apierrors.IsNotFound(err) {
			return nil
		}
		return errors.Join(errors.New("it is still there"), err)
	})
}
