//go:build e2e && upgrade

package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/releases"
)

// The two ways to select the upgrade for "clusterctl upgrade apply".
var (
	byContract = []string{"--contract=v1beta2"}
	byProvider = []string{"--bootstrap=k3s:" + environment.OperatorVersion, "--control-plane=k3s:" + environment.OperatorVersion}
)

// TestUpgradeFromRelease_KeepsAndScalesTheCluster creates a cluster with each release, from that release's sample.
// The releases take turns, because each has a management cluster and five machines.
func TestUpgradeFromRelease_KeepsAndScalesTheCluster(t *testing.T) {
	for _, release := range releases.All() {
		t.Run(release.Version, func(t *testing.T) {
			c := installRelease(t, 2, release, "e2e-upgrade-"+strings.ReplaceAll(release.Version, ".", "-"))
			c.apply(c.sample(1, 1))
			c.awaitAtRest(1, 1)
			c.requireSharedShell()
			before := c.record()

			started := c.upgrade(byContract)
			c.requireUnchanged(before)

			// A GitOps tool keeps applying the manifest that was written for the release.
			specs := c.specs()
			c.apply(c.sample(1, 1))
			c.apply(ownKinds(c.sample(1, 1)), "--server-side")
			assert.Equal(t, specs, c.specs(), "the release's manifest changes no spec")
			c.requireUnchanged(before)

			c.apply(c.sample(3, 2))
			c.awaitSpec(clusterSpec{Servers: 3, Workers: 2, Version: c.version})
			c.requireGrown(before.keepsakes)
			c.requireInvariants(before.secrets)
			if release.AtLeast("v0.6.1") {
				c.requireServiceIP(inheritedServiceIP)
			} else {
				c.requireServiceIP(defaultServiceIP)
			}
			c.requireSharedShell()
			c.requirePluginStatus(3)
			c.requireNoRefusedRequest(started)
		})
	}
}

// ownKinds returns the objects of this project's kinds. Server-side apply of the sample's MachineDeployment conflicts
// with the selector that Cluster API defaults, with or without an upgrade.
func ownKinds(objects []*unstructured.Unstructured) []*unstructured.Unstructured {
	return slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return !strings.HasPrefix(o.GetKind(), "KThrees") })
}

// stored is the part of a cluster at rest that an upgrade of the operator must not change.
type stored struct {
	keepsakes
	// data has the data of every Secret, including the bootstrap data and the kubeconfig.
	data map[string]map[string][]byte
	// machineSets are the names of the MachineSets. A rollout of workers begins with a new one.
	machineSets []string
}

func (c *releasedCluster) record() stored {
	c.t.Helper()
	s := stored{keepsakes: c.keepsakes(), data: map[string]map[string][]byte{}}
	secrets, sets := &corev1.SecretList{}, &clusterv1.MachineSetList{}
	for _, list := range []client.ObjectList{secrets, sets} {
		require.NoError(c.t, c.at.Client.List(c.t.Context(), list, client.InNamespace(c.namespace)))
	}
	for i := range secrets.Items {
		s.data[secrets.Items[i].Name] = secrets.Items[i].Data
	}
	for i := range sets.Items {
		s.machineSets = append(s.machineSets, sets.Items[i].Name)
	}
	return s
}

// specs returns the specs of the control plane and the workers' template, in the current API version.
func (c *releasedCluster) specs() string {
	c.t.Helper()
	out, err := c.at.Kubectl(c.t.Context(), "get", "kthreescontrolplanes,kthreesconfigtemplates", "--namespace", c.namespace,
		"--output=jsonpath={.items[*].spec}")
	require.NoError(c.t, err)
	require.NotEmpty(c.t, out)
	return out
}

// upgrade upgrades the operator to the checkout with clusterctl. It returns the time from which the new operator runs.
func (c *releasedCluster) upgrade(selection []string) time.Time {
	c.t.Helper()
	plan, err := c.at.Clusterctl(c.t.Context(), "upgrade", "plan")
	require.NoError(c.t, err)
	for _, provider := range []string{"bootstrap-k3s", "control-plane-k3s"} {
		assert.Regexp(c.t, provider+` .* `+regexp.QuoteMeta(c.release.Version)+` +`+regexp.QuoteMeta(environment.OperatorVersion), plan)
	}
	assert.Contains(c.t, plan, "clusterctl upgrade apply --contract v1beta2")

	// The suite enables hosted control planes. Their role is not among the components, and must survive the upgrade.
	require.NoError(c.t, c.at.EnableHosted(c.t.Context()))

	// clusterctl begins by scaling the Deployments to zero, and no kubelet is here to stop their pods.
	for _, pod := range c.at.Operator() {
		pod.Stop()
	}
	_, err = c.at.Clusterctl(c.t.Context(), append([]string{"upgrade", "apply"}, selection...)...)
	require.NoError(c.t, err)
	started := time.Now()
	require.NoError(c.t, c.at.StartOperator(c.t.Context()))
	// The secret scan has to watch the API versions that the upgrade added.
	listenTo(c.t, c.at)
	requireImage(c.t, c.at, environment.OperatorVersion)
	c.requireSameAsNewInstallation()
	c.awaitReconciled()
	c.awaitMigrated()
	return started
}

// awaitReconciled waits until both providers have taken over the previous operator's lease and finished a reconcile.
// Before that, the cluster would seem to be at rest whatever the new operator does.
func (c *releasedCluster) awaitReconciled() {
	c.t.Helper()
	c.awaitReconcileOf("kthreesconfig", c.at.Bootstrap)
	c.awaitReconcileOf("kthreescontrolplane", c.at.ControlPlane)
}

func (c *releasedCluster) awaitReconcileOf(controller string, pod *environment.Pod) {
	c.t.Helper()
	finished := regexp.MustCompile(`controller_runtime_reconcile_total\{controller="` + controller + `",result="(success|requeue_after)"\} [1-9]`)
	c.eventually("a reconcile of the new "+controller+" controller", func(ctx context.Context) error {
		metrics, err := c.at.Metrics(ctx, pod)
		if err == nil && !finished.Match(metrics) {
			return errors.New("none has finished")
		}
		return err
	})
}

// requireUnchanged waits until the new operator is at rest, and compares the cluster with its state before the upgrade.
func (c *releasedCluster) requireUnchanged(before stored) {
	c.t.Helper()
	c.awaitAtRest(1, 1)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: c.version})
	c.awaitOwned(before.keepsakes)
	after := c.record()
	assert.Equal(c.t, before.machines, after.machines)
	assert.Equal(c.t, before.nodes, after.nodes)
	assert.Equal(c.t, before.machineSets, after.machineSets)
	// awaitOwned has compared the whole Secrets of the token and the CAs. Others may gain keys, as the token history does.
	for name, data := range before.data {
		gainedRecord := strings.HasSuffix(name, "-k3s-records") && len(after.data[name]) > len(data)
		for key, value := range data {
			if gainedRecord && key == "revision" {
				// The operator records the cluster's encryption, and each new record raises the revision, which is a Unix time.
				assert.Greater(c.t, string(after.data[name][key]), string(value), "the revision of Secret %s", name)
				continue
			}
			// The values stay out of the log.
			assert.True(c.t, bytes.Equal(value, after.data[name][key]), "Secret %s keeps the value of key %s", name, key)
		}
	}
}

// requireSharedShell checks that the preK3sCommands of every machine ran in one shell, if the release did that.
func (c *releasedCluster) requireSharedShell() {
	c.t.Helper()
	if !c.sharesShell() {
		return
	}
	for _, object := range c.machines() {
		machine, err := c.at.Host.Open(c.namespace, object.Spec.InfrastructureRef.Name)
		require.NoError(c.t, err)
		content, err := machine.ReadFile(sharedShellFile)
		require.NoError(c.t, err)
		assert.Equal(c.t, "shared\n", string(content), "Machine %s", object.Name)
	}
}

// requirePluginStatus checks that the release's plugin reports the upgraded cluster correctly.
func (c *releasedCluster) requirePluginStatus(servers int) {
	c.t.Helper()
	c.eventually("healthy servers in the status of the release's plugin", func(context.Context) error {
		var status struct {
			Version  string
			Replicas struct{ Ready, UpToDate int }
			Etcd     struct{ HealthyMembers int }
		}
		require.NoError(c.t, json.Unmarshal([]byte(c.plugin("status", "--output=json")), &status))
		if status.Version != c.version || status.Replicas.Ready != servers || status.Replicas.UpToDate != servers || status.Etcd.HealthyMembers != servers {
			return fmt.Errorf("the status is %+v", status)
		}
		return nil
	})
	assert.Contains(c.t, c.plugin("status"), c.serverNames()[0])
}

// requireNoRefusedRequest checks that the roles were sufficient for the new operator, including its migrations.
func (c *releasedCluster) requireNoRefusedRequest(since time.Time) {
	c.t.Helper()
	log, err := c.at.ReadAuditLog()
	require.NoError(c.t, err)
	log = slices.DeleteFunc(log, func(request environment.Request) bool { return request.Received.Before(since) })
	for _, pod := range c.at.Operator() {
		used, refused := usedBy(pod.User, log)
		assert.NotEmpty(c.t, used, pod.Name)
		assert.Empty(c.t, sorted(refused), "permissions that %s lacks", pod.Name)
	}
}
