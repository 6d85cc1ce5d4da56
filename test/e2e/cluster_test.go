//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

const (
	version = "v1.36.3+k3s1"

	// patience is how long a step may take on a busy machine with two cores.
	patience = 15 * time.Minute
)

// cluster is a workload cluster under test.
type cluster struct {
	t testing.TB
	// at is the management cluster that it belongs to.
	at        *environment.Management
	namespace string
	name      string
	// controlPlaneName and workersName are the names of the KThreesControlPlane and the MachineDeployment, if they differ
	// from the cluster's.
	controlPlaneName, workersName string
	// version that the cluster is created with.
	version string
	// image is the version of K3s in the machines' image; empty for machines that download it.
	image string
	// external says that the servers have a datastore outside, and no etcd members.
	external bool
	// hosted says that the control plane is a KThreesHostedControlPlane.
	hosted bool
	// pods gives every machine a real kubelet and container runtime. It must be set before the Cluster is created.
	pods     bool
	workload *environment.Workload
	// existingHosts is true if the Machines run on the hosts of an [environment.Site].
	existingHosts bool
	// linkDelay is the time that a slow link may add to a step.
	linkDelay time.Duration
	// history is that of etcd, where the servers are real K3s.
	history *environment.EtcdHistory
	// writeOutage is the longest time for which the last writer failed.
	writeOutage time.Duration
	// outages are when the test took a server away, for good or for a while.
	outages []time.Time
}

// newCluster creates the objects of a cluster in a namespace of its own. What is left of it ends with the test.
func newCluster(t testing.TB, name string, servers, workers int32, before ...func(*cluster)) *cluster {
	t.Helper()
	return newClusterAt(t, management, name, version, servers, workers, before...)
}

// newClusterAt creates them in the given management cluster, and for the given version of K3s. Something else can be
// done in the namespace before.
func newClusterAt(t testing.TB, at *environment.Management, name, version string, servers, workers int32, before ...func(*cluster)) *cluster {
	t.Helper()
	// The management cluster was started in TestMain, where Go's test cache does not record the use of binaries.
	programs.Require(t, "capk3s-manager")
	ctx := context.Background()
	c := &cluster{t: t, at: at, namespace: "e2e-" + name, name: name, version: version}
	c.create(ctx, &corev1.Namespace{Name: c.namespace})
	for _, do := range before {
		do(c)
	}
	for _, object := range c.objects(servers, workers) {
		c.create(ctx, object)
	}
	t.Cleanup(c.remove)
	if realK3s() {
		c.history = at.FollowEtcd(t.Context(), c.namespace, c.name)
	}
	return c
}

func (c *cluster) create(ctx context.Context, object client.Object) {
	c.t.Helper()
	if c.pods {
		c.requirePodBinaries()
		if cluster, ok := object.(*clusterv1.Cluster); ok {
			metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, infrav1.PodsAnnotation, "true")
		}
	}
	require.NoErrorf(c.t, c.at.Client.Create(ctx, object), "creating %T %s", object, object.GetName())
}

// objects are the manifests of the cluster.
func (c *cluster) objects(servers, workers int32) []client.Object {
	meta := metav1.ObjectMeta{Namespace: c.namespace, Name: c.name}
	agent := bootstrapv1.AgentConfig{KubeletArgs: []string{"provider-id={{ ds.meta_data.provider_id }}"}}
	config := bootstrapv1.KThreesConfigSpec{AgentConfig: agent}
	if !c.external {
		// Not at noon, when a test may watch that nothing is written.
		config.ServerConfig.EtcdSnapshots.Schedule = "0 0 29 2 *"
	}
	if c.allowsAnonymous() {
		config.ServerConfig.KubeAPIServerArg = []string{"anonymous-auth=true"}
	}
	if c.image != "" {
		config.Install.AirGapped = new(true)
	}
	selector := map[string]string{clusterv1.ClusterNameLabel: c.name, clusterv1.MachineDeploymentNameLabel: c.name}
	return []client.Object{
		&infrav1.SandboxCluster{ObjectMeta: meta},
		c.machineTemplate(c.name, c.image),
		&bootstrapv1.KThreesConfigTemplate{ObjectMeta: meta, Spec: bootstrapv1.KThreesConfigTemplateSpec{
			Template: bootstrapv1.KThreesConfigTemplateResource{Spec: config},
		}},
		&controlplanev1.KThreesControlPlane{ObjectMeta: meta, Spec: controlplanev1.KThreesControlPlaneSpec{
			Replicas: new(servers),
			Version:  c.version,
			MachineTemplate: controlplanev1.KThreesControlPlaneMachineTemplate{
				Spec: controlplanev1.KThreesControlPlaneMachineTemplateSpec{InfrastructureRef: c.ref(infrav1.GroupVersion.Group, "SandboxMachineTemplate")},
			},
			KThreesConfigSpec: config,
		}},
		&clusterv1.Cluster{ObjectMeta: meta, Spec: clusterv1.ClusterSpec{
			ControlPlaneRef:   c.ref(controlplanev1.GroupVersion.Group, "KThreesControlPlane"),
			InfrastructureRef: c.ref(infrav1.GroupVersion.Group, "SandboxCluster"),
			ClusterNetwork:    clusterv1.ClusterNetwork{Services: clusterv1.NetworkRanges{CIDRBlocks: []string{serviceRange}}},
		}},
		&clusterv1.MachineDeployment{ObjectMeta: meta, Spec: clusterv1.MachineDeploymentSpec{
			ClusterName: c.name,
			Replicas:    new(workers),
			Selector:    metav1.LabelSelector{MatchLabels: selector},
			Template: clusterv1.MachineTemplateSpec{
				ObjectMeta: clusterv1.ObjectMeta{Labels: selector},
				Spec: clusterv1.MachineSpec{
					ClusterName:       c.name,
					Version:           c.version,
					Bootstrap:         clusterv1.Bootstrap{ConfigRef: c.ref(bootstrapv1.GroupVersion.Group, "KThreesConfigTemplate")},
					InfrastructureRef: c.ref(infrav1.GroupVersion.Group, "SandboxMachineTemplate"),
				},
			},
		}},
	}
}

// allowsAnonymous reports whether the servers run with anonymous-auth=true, as in the docker, Azure and GCP templates. The exceptions
// cover K3s' default, which the other templates use, for a token rotation, a failed join and an in-place update.
func (c *cluster) allowsAnonymous() bool {
	return !c.external && c.name != "join" && c.name != "in-place-faults"
}

// machineTemplate is that of machines whose image has a version of K3s, or none.
func (c *cluster) machineTemplate(name, image string) *infrav1.SandboxMachineTemplate {
	template := &infrav1.SandboxMachineTemplate{Namespace: c.namespace, Name: name}
	template.Spec.Template.Spec.PreinstalledVersion = image
	return template
}

func (c *cluster) ref(group, kind string) clusterv1.ContractVersionedObjectReference {
	return clusterv1.ContractVersionedObjectReference{APIGroup: group, Kind: kind, Name: c.name}
}

// get reads an object of the cluster's name; it must exist.
func get[T client.Object](c *cluster, object T) T {
	c.t.Helper()
	return getNamed(c, c.name, object)
}

func getNamed[T client.Object](c *cluster, name string, object T) T {
	c.t.Helper()
	require.NoError(c.t, c.at.Client.Get(context.Background(), client.ObjectKey{Namespace: c.namespace, Name: name}, object))
	return object
}

// ownerName returns the name of the control plane.
func (c *cluster) ownerName() string { return cmp.Or(c.controlPlaneName, c.name) }

func (c *cluster) machineDeployment() *clusterv1.MachineDeployment {
	c.t.Helper()
	return getNamed(c, cmp.Or(c.workersName, c.name), &clusterv1.MachineDeployment{})
}

func (c *cluster) controlPlane() *controlplanev1.KThreesControlPlane {
	c.t.Helper()
	return getNamed(c, c.ownerName(), &controlplanev1.KThreesControlPlane{})
}

// scale changes the number of servers and workers; it waits for nothing.
func (c *cluster) scale(servers, workers int32) {
	c.t.Helper()
	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"replicas":%d}}`, servers))
	c.patch(c.machineDeployment(), fmt.Sprintf(`{"spec":{"replicas":%d}}`, workers))
}

func (c *cluster) patch(object client.Object, merge string) {
	c.t.Helper()
	require.NoError(c.t, c.at.Client.Patch(context.Background(), object, client.RawPatch("application/merge-patch+json", []byte(merge))))
}

// awaitSettled waits until the cluster has so many servers and workers, as the workload and the status say.
func (c *cluster) awaitSettled(servers, workers int) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("%d servers and %d workers", servers, workers), func(ctx context.Context) error {
		cp := c.controlPlane()
		if int(ptr.Deref(cp.Status.Replicas, 0)) != servers || int(ptr.Deref(cp.Status.ReadyReplicas, 0)) != servers {
			return fmt.Errorf("status: %d replicas, %d ready: %s", ptr.Deref(cp.Status.Replicas, 0), ptr.Deref(cp.Status.ReadyReplicas, 0), summary(cp))
		}
		if err := checkConditions(cp); err != nil {
			return err
		}
		return c.checkWorkload(ctx, servers, workers)
	})
}

// awaitMessage waits until the message of a control plane's condition contains part.
func (c *cluster) awaitMessage(conditionType, part string) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("%q in %s", part, conditionType), func(context.Context) error {
		if controlPlane := c.controlPlane(); !strings.Contains(conditions.GetMessage(controlPlane, conditionType), part) {
			return errors.New(summary(controlPlane))
		}
		return nil
	})
}

// checkConditions looks for what a control plane in good order says.
func checkConditions(cp *controlplanev1.KThreesControlPlane) error {
	if !conditions.IsTrue(cp, controlplanev1.AvailableCondition) || !conditions.IsTrue(cp, controlplanev1.EtcdClusterHealthyCondition) {
		return fmt.Errorf("conditions: %s", summary(cp))
	}
	return nil
}

// awaitGrown waits until the workload has so many servers and workers, whatever the status says.
func (c *cluster) awaitGrown(servers, workers int) {
	c.t.Helper()
	c.eventually(fmt.Sprintf("a workload of %d servers and %d workers", servers, workers), func(ctx context.Context) error {
		return c.checkWorkload(ctx, servers, workers)
	})
}

func (c *cluster) checkWorkload(ctx context.Context, servers, workers int) error {
	nodes, members, err := c.nodesAndMembers(ctx)
	if err != nil {
		return err
	}
	gotServers, gotWorkers := 0, 0
	for i := range nodes {
		if !nodes[i].DeletionTimestamp.IsZero() {
			return fmt.Errorf("node %s is being deleted", nodes[i].Name)
		}
		if k3s.NodeReady(&nodes[i]) != metav1.ConditionTrue {
			return fmt.Errorf("node %s is not ready", nodes[i].Name)
		}
		if k3s.IsControlPlaneNode(&nodes[i]) {
			gotServers++
		} else {
			gotWorkers++
		}
	}
	voters := 0
	for _, m := range members {
		if !m.IsLearner {
			voters++
		}
	}
	wantMembers := servers
	if c.external {
		wantMembers = 0
	}
	if gotServers != servers || gotWorkers != workers || voters != wantMembers || len(members) != wantMembers {
		return fmt.Errorf("workload: %d servers, %d workers, %d voters of %d members", gotServers, gotWorkers, voters, len(members))
	}
	return nil
}

// nodesAndMembers reads the workload's Nodes and etcd's members, which a datastore outside doesn't have.
func (c *cluster) nodesAndMembers(ctx context.Context) ([]corev1.Node, []k3s.Member, error) {
	w, err := c.connect(ctx)
	if err != nil {
		return nil, nil, err
	}
	nodes, err := w.Nodes(ctx)
	if err != nil || c.external {
		return nodes, nil, err
	}
	members, err := w.Members(ctx)
	return nodes, members, err
}

func (c *cluster) connect(ctx context.Context) (*environment.Workload, error) {
	if c.workload == nil {
		w, err := c.at.Workload(ctx, c.namespace, c.name)
		if err != nil {
			return nil, err
		}
		c.workload = w
	}
	return c.workload, nil
}

// eventually waits until check returns nil, and fails with what it returned last.
func (c *cluster) eventually(what string, check func(context.Context) error) {
	c.t.Helper()
	c.await(what, time.Second, check)
}

// await is eventually for what needs to be looked at more often.
func (c *cluster) await(what string, interval time.Duration, check func(context.Context) error) {
	c.t.Helper()
	deadline := time.Now().Add(patience + c.linkDelay)
	start := time.Now()
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 15*time.Second)
		err := check(ctx)
		cancel()
		if err == nil {
			c.t.Logf("%s: %s after %s", c.name, what, time.Since(start).Round(time.Second))
			return
		}
		if time.Now().After(deadline) {
			c.t.Errorf("%s: waiting for %s: %v", c.name, what, err)
			c.dump()
			c.t.FailNow()
		}
		time.Sleep(interval)
	}
}

// remove deletes the cluster at the end of a test, whatever state it is in.
func (c *cluster) remove() {
	if c.workload != nil {
		c.workload.Close()
	}
	object := &clusterv1.Cluster{Namespace: c.namespace, Name: c.name}
	if err := c.at.Client.Delete(context.Background(), object); apierrors.IsNotFound(err) {
		return
	}
	c.awaitGone()
}

// awaitGone waits until the Cluster is gone.
func (c *cluster) awaitGone() {
	c.t.Helper()
	c.eventually("deletion", func(ctx context.Context) error {
		err := c.at.Client.Get(ctx, client.ObjectKey{Namespace: c.namespace, Name: c.name}, &clusterv1.Cluster{})
		if apierrors.IsNotFound(err) {
			return nil
		}
		return errors.Join(errors.New("the Cluster is still there"), err)
	})
}

// servers lists the Machines of the control plane that aren't being deleted, in the order of their names.
func (c *cluster) servers() []clusterv1.Machine {
	c.t.Helper()
	return slices.DeleteFunc(c.machines(), func(m clusterv1.Machine) bool { return !isServer(&m) || !m.DeletionTimestamp.IsZero() })
}

// machines lists all Machines in the order of their names.
func (c *cluster) machines() []clusterv1.Machine {
	c.t.Helper()
	list := &clusterv1.MachineList{}
	require.NoError(c.t, c.at.Client.List(context.Background(), list, client.InNamespace(c.namespace)))
	slices.SortFunc(list.Items, func(a, b clusterv1.Machine) int { return strings.Compare(a.Name, b.Name) })
	return list.Items
}

// tokenSecret reads the token Secret.
func (c *cluster) tokenSecret() *corev1.Secret {
	c.t.Helper()
	secret := &corev1.Secret{}
	require.NoError(c.t, c.at.Client.Get(context.Background(), client.ObjectKey{Namespace: c.namespace, Name: c.name + "-token"}, secret))
	return secret
}

// requireSecretsKept checks that the token is the one given, with one controller reference, to the control plane.
func (c *cluster) requireSecretsKept(token []byte) {
	c.t.Helper()
	secret := c.tokenSecret()
	// The values stay out of the log.
	require.True(c.t, string(token) == string(secret.Data["value"]), "the token is the same bytes")
	require.Len(c.t, secret.OwnerReferences, 2, "the control plane and the Cluster")
	require.True(c.t, metav1.IsControlledBy(secret, c.controlPlane()))
	require.Equal(c.t, "KThreesControlPlane", metav1.GetControllerOf(secret).Kind)
}

// dump logs the objects of the cluster for whoever reads a failure, and the consoles of the machines that have no Node.
func (c *cluster) dump() {
	if c.hosted {
		(&hostedCluster{cluster: c}).dump()
		return
	}
	kinds := "cluster,kthreescontrolplane,machine,kthreesconfig,events," + c.infrastructureKinds()
	out, err := c.at.Kubectl(context.Background(), "get", "-n", c.namespace, kinds, "-o", "wide")
	c.t.Logf("%s\n%v", out, err)
	for _, m := range c.machines() {
		// A real kubelet's log shows why a Pod does not start.
		if machine, err := c.at.Host.Open(c.namespace, m.Spec.InfrastructureRef.Name); err == nil && (c.pods || !m.Status.NodeRef.IsDefined()) {
			console, err := os.ReadFile(machine.ConsoleLog())
			c.t.Logf("end of the console of %s:\n%s\n%v", machine, console[max(0, len(console)-2000):], err)
		}
	}
	c.t.Log(summary(c.controlPlane()))
}

// infrastructureKinds lists the resources of the cluster's infrastructure provider, for kubectl.
func (c *cluster) infrastructureKinds() string {
	if c.existingHosts {
		return "kthreessshmachines,kthreessshmachinetemplates"
	}
	if c.at.DockerProvider != nil {
		return "devclusters,devmachines,devmachinetemplates"
	}
	return "sandboxclusters,sandboxmachines,sandboxmachinetemplates"
}

func summary(cp *controlplanev1.KThreesControlPlane) string {
	text := ""
	for _, condition := range cp.Status.Conditions {
		text += fmt.Sprintf("\n  %s=%s %s %s", condition.Type, condition.Status, condition.Reason, condition.Message)
	}
	return text
}
