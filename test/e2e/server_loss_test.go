//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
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
)

// silentSeconds is how long the Ready condition of a server's Node may be Unknown before its Machine is unhealthy.
const silentSeconds = 10

// noVersion is a K3s version that does not exist.
const noVersion = "v1.36.3+k3s99"

func TestControlPlane_SurvivesABadVersionAndTheLossOfAllServers(t *testing.T) {
	parallel(t, 3)
	c := newCluster(t, "lost", 1, 0)
	c.awaitSettled(1, 0)
	token, lost := c.tokenSecret().Data["value"], c.servers()[0]

	t.Run("a version that does not exist deletes no server and can be reverted", func(t *testing.T) {
		c.t = t
		c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"version":%q}}`, noVersion))
		c.eventually("a server that cannot start", func(context.Context) error {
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
	t.Run("the annotation initializes the cluster again after all servers are lost", func(t *testing.T) {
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
		assert.NotContains(t, c.controlPlane().Annotations, controlplanev1.AllowInitAnnotation, "the annotation is removed after use")
	})
	t.Run("a server that restarts with an empty disk is reported as a different cluster", func(t *testing.T) {
		c.t = t
		server, err := c.at.Host.Open(c.namespace, c.serverNames()[0])
		require.NoError(t, err)
		c.killServer(server.Name())
		for _, path := range []string{"/var/lib/rancher/k3s/server/db", "/etc/rancher/k3s/config.yaml.d/90-join.yaml"} {
			require.NoError(t, os.RemoveAll(server.Path(path)))
		}
		require.NoError(t, server.Start(t.Context()))
		c.eventually("a warning", func(context.Context) error {
			message := conditions.GetMessage(c.controlPlane(), controlplanev1.AvailableCondition)
			if !strings.Contains(message, "the UID of Namespace kube-system changed") {
				return fmt.Errorf("none yet: %q", message)
			}
			return nil
		})
		c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:"true"}}}`, controlplanev1.AllowInitAnnotation))
		c.awaitSettled(1, 0)
	})
	c.t = t
}

// The new server joins etcd, which then needs both members, before kube-apiserver rejects the flag.
func TestControlPlane_KeepsItsOnlyServerIfANewOneKeepsExiting(t *testing.T) {
	parallelCore(t, 2)
	c := newCluster(t, "exits", 1, 0)
	c.awaitSettled(1, 0)
	working := c.serverNames()
	const flags = `{"spec":{"kthreesConfigSpec":{"serverConfig":{"kubeAPIServerArg":%s}}}}`
	previous, err := json.Marshal(c.controlPlane().Spec.KThreesConfigSpec.ServerConfig.KubeAPIServerArg)
	require.NoError(t, err)

	c.patch(c.controlPlane(), fmt.Sprintf(flags, `["audit-policy-file=/etc/missing.yaml"]`))
	c.awaitMessage(controlplanev1.RollingOutCondition, "which runs only etcd to keep the quorum")

	c.patch(c.controlPlane(), fmt.Sprintf(flags, previous))
	c.awaitSettled(1, 0)
	assert.Equal(t, working, c.serverNames())
}

// releaseBootingServer waits until the Machine of the server without a Node is being deleted, and then removes its
// pre-terminate hook as docs/deletion.md describes.
func (c *cluster) releaseBootingServer() {
	c.t.Helper()
	machines := c.machines()
	i := slices.IndexFunc(machines, func(m clusterv1.Machine) bool { return isServer(&m) && !m.Status.NodeRef.IsDefined() })
	require.GreaterOrEqual(c.t, i, 0, "no server is booting")
	booting := &machines[i]
	c.eventually("the deletion of Machine "+booting.Name, func(ctx context.Context) error {
		if err := c.at.Client.Get(ctx, client.ObjectKeyFromObject(booting), booting); err != nil {
			return client.IgnoreNotFound(err)
		}
		if booting.DeletionTimestamp.IsZero() {
			return errors.New("the Machine is not being deleted yet")
		}
		released := booting.DeepCopy()
		delete(released.Annotations, controlplanev1.PreTerminateHookAnnotation)
		return errors.Join(errors.New("the Machine still exists"), client.IgnoreNotFound(c.at.Client.Patch(ctx, released, client.MergeFrom(booting))))
	})
}

// checkHealth creates a MachineHealthCheck for the servers.
func (c *cluster) checkHealth(ctx context.Context) {
	c.t.Helper()
	c.create(ctx, &clusterv1.MachineHealthCheck{
		Namespace: c.namespace, Name: c.name,
		Spec: clusterv1.MachineHealthCheckSpec{
			ClusterName: c.name,
			Selector:    metav1.LabelSelector{MatchLabels: map[string]string{clusterv1.MachineControlPlaneLabel: ""}},
			Checks: clusterv1.MachineHealthCheckChecks{
				NodeStartupTimeoutSeconds: new(int32(0)),
				UnhealthyNodeConditions: []clusterv1.UnhealthyNodeCondition{
					{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, TimeoutSeconds: new(int32(silentSeconds))},
				},
			},
		},
	})
}

// killServer powers off a server without a shutdown.
func (c *cluster) killServer(name string) {
	c.t.Helper()
	machine, err := c.at.Host.Open(c.namespace, name)
	require.NoError(c.t, err)
	c.outages = append(c.outages, time.Now())
	require.NoError(c.t, machine.Kill(context.Background()))
}

// replaceDeadServer kills a server and waits until remediation has replaced it. The number of servers must never exceed the
// given one, because the dead etcd member has to be removed before a new one joins.
func (c *cluster) replaceDeadServer(token []byte, servers int) {
	c.t.Helper()
	dead, version := c.servers()[0].Name, c.controlPlane().Spec.Version
	most, _ := c.throughout(token, func() {
		c.killServer(dead)
		c.awaitMachineGone(dead)
		c.awaitServers(clusterSpec{Servers: servers, Version: version})
	})
	assert.Equal(c.t, servers, most, "servers at most")
	last := c.controlPlane().Status.LastRemediation
	assert.Equal(c.t, dead, last.Machine)
	assert.False(c.t, last.Time.IsZero())
}

// awaitMachineGone waits until a Machine is deleted.
func (c *cluster) awaitMachineGone(name string) {
	c.t.Helper()
	c.eventually("the deletion of Machine "+name, func(ctx context.Context) error {
		err := c.at.Client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: name}, &clusterv1.Machine{})
		if apierrors.IsNotFound(err) {
			return nil
		}
		return errors.Join(errors.New("the Machine still exists"), err)
	})
}
