package providers

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// The components can read the cluster's keys, so they run only on servers. They must also leave a dead server quickly:
//
//  1. Kubernetes marks its Node as unreachable after 50 seconds, or after 75 if kube-controller-manager needs a new leader.
//  2. The Pods are evicted at once, instead of five minutes later. A Node that is only not ready, as in a restart of K3s, keeps them.
//  3. Each new Pod waits for the Lease of its predecessor to expire.
//
// Second replicas would save only the last step, and would need memory on every host.

// serverLabel is set by each K3s server. NodeRestriction refuses it to a kubelet, and the cluster's policy to a K3s agent.
const serverLabel = "node-role.kubernetes.io/control-plane"

// leaveDeadHost replaces the toleration of five minutes that the API server gives each Pod.
var leaveDeadHost = corev1.Toleration{
	Key: corev1.TaintNodeUnreachable, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute, TolerationSeconds: new(int64(0)),
}

const (
	leaseDurationFlag = "--leader-elect-lease-duration"
	renewDeadlineFlag = "--leader-elect-renew-deadline"
)

// shortLease still outlasts an election of etcd, and the deadline of kube-controller-manager, after which K3s itself exits.
var shortLease = []string{leaseDurationFlag + "=20s", renewDeadlineFlag + "=15s"}

// Placement is the settings that "up" adds to the components' Deployments. It keeps a toleration or a flag that the user has set instead.
type Placement struct {
	tolerations []corev1.Toleration

	// hasSeveralServers selects shortLease. On a single server, the default Lease lets the providers survive a restart of K3s.
	hasSeveralServers bool
}

// readPlacement uses the cluster's spec, or the backup's until the cluster has one. A server keeps its taints when that spec changes, so the
// servers' own KThreesConfigs count too.
func (in Installer) readPlacement(ctx context.Context, b *files.Blueprint, serverHosts int) (Placement, error) {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if err := in.Client.Get(ctx, client.ObjectKeyFromObject(b.ControlPlane), controlPlane); livecluster.IgnoreAbsent(err) != nil {
		return Placement{}, err
	} else if err != nil {
		controlPlane = b.ControlPlane
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind + "List"))
	err := in.Client.List(ctx, list, client.InNamespace(b.Cluster.Namespace),
		client.MatchingLabels{clusterv1.ClusterNameLabel: in.Name, clusterv1.MachineControlPlaneLabel: ""})
	if livecluster.IgnoreAbsent(err) != nil {
		return Placement{}, err
	}
	configs, err := files.DecodeAll[bootstrapv1.KThreesConfig](list.Items)
	keys := taintKeys(&controlPlane.Spec.KThreesConfigSpec)
	for _, taint := range controlPlane.Spec.MachineTemplate.Spec.Taints {
		keys = append(keys, taint.Key)
	}
	for _, config := range configs {
		keys = append(keys, taintKeys(&config.Spec)...)
	}
	return NewPlacement(keys, max(files.ServersFor(serverHosts), int(ptr.Deref(controlPlane.Spec.Replicas, 1)))), err
}

// taintKeys returns the keys of the taints that a server registers with.
func taintKeys(spec *bootstrapv1.KThreesConfigSpec) (keys []string) {
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	if err != nil {
		config = k3s.Config{"node-taint": spec.AgentConfig.NodeTaints}
	}
	config = config.WithDropIns(spec)
	lists := slices.Clone(config.Strings("node-taint"))
	for _, argument := range config.Strings("kubelet-arg") {
		if flag, value, _ := strings.Cut(argument, "="); strings.Trim(flag, "+-") == "register-with-taints" {
			lists = append(lists, value)
		}
	}
	var kubelet struct{ RegisterWithTaints []corev1.Taint }
	_ = json.Unmarshal(spec.AgentConfig.KubeletConfiguration.Raw, &kubelet) // The field is optional, and SpecValid reports an invalid one.
	for _, taint := range kubelet.RegisterWithTaints {
		lists = append(lists, taint.Key)
	}
	for taint := range strings.SplitSeq(strings.Join(lists, ","), ",") {
		key, _, _ := strings.Cut(strings.ReplaceAll(taint, "=", ":"), ":")
		keys = append(keys, strings.TrimSpace(key))
	}
	return keys
}

// NewPlacement returns the settings for a number of servers that have taints with those keys.
func NewPlacement(taintKeys []string, servers int) Placement {
	p := Placement{tolerations: []corev1.Toleration{leaveDeadHost}, hasSeveralServers: servers > 1}
	for _, key := range slices.Compact(slices.Sorted(slices.Values(taintKeys))) {
		// An empty key would tolerate every taint.
		if isValid := len(validation.IsQualifiedName(key)) == 0; isValid && isLastingTaint(key) {
			p.tolerations = append(p.tolerations, corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists})
		}
	}
	return p
}

// isLastingTaint returns false for the taints with which Kubernetes or a recovery says that a Node cannot run a Pod now.
func isLastingTaint(key string) bool {
	return key != files.RecoveryTaint && !strings.HasPrefix(key, "node.kubernetes.io/")
}

// ApplyTo changes a Deployment, and reports whether it lacked a setting. [Placement.mutations] does the same in CEL.
func (p Placement) ApplyTo(d *appsv1.Deployment) (changed bool) {
	pod := &d.Spec.Template.Spec
	before := pod.DeepCopy()
	if pod.NodeSelector == nil {
		pod.NodeSelector = map[string]string{}
	}
	pod.NodeSelector[serverLabel] = "true"
	for _, wanted := range p.tolerations {
		covers := func(t corev1.Toleration) bool {
			return t.Key == wanted.Key && (t.Effect == "" || t.Effect == wanted.Effect)
		}
		if !slices.ContainsFunc(pod.Tolerations, covers) {
			pod.Tolerations = append(pod.Tolerations, wanted)
		}
	}
	manager := &pod.Containers[0]
	setsLease := func(arg string) bool {
		return strings.HasPrefix(arg, leaseDurationFlag) || strings.HasPrefix(arg, renewDeadlineFlag)
	}
	if p.hasSeveralServers && slices.Contains(k3sProviders, componentOf(d)) && !slices.ContainsFunc(manager.Args, setsLease) {
		manager.Args = append(manager.Args, shortLease...)
	}
	return !equality.Semantic.DeepEqual(before, pod)
}

// startPlacement places the existing Deployments, and has the API server place those that clusterctl creates later.
func (in Installer) startPlacement(ctx context.Context, servers serverPool) (p Placement, _ error) {
	err := in.Progress.Await(ctx, in.Name, "Checking the providers", func() (err error) {
		if p, err = in.readPlacement(ctx, in.Blueprint, len(servers.named)+len(servers.unnamed)); err != nil {
			return err
		}
		if err := in.applyPlacementPolicies(ctx, p); err != nil {
			return err
		}
		_, err = in.place(ctx, p)
		return err
	})
	return p, err
}

// keepPlacing places new Deployments until stop is called, for a K3s without mutating policies. clusterctl waits for cert-manager, which
// cannot start on a tainted server otherwise.
func (in Installer) keepPlacing(ctx context.Context, p Placement) (stop func()) {
	// stop cancels no request, because client-go would print that.
	untilStop, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() {
		for progress.Pause(untilStop) == nil {
			_, _ = in.place(ctx, p) // The wait for the providers repeats this until it succeeds.
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// place patches the Deployments that lack a setting, and returns the state after that.
func (in Installer) place(ctx context.Context, p Placement) (installation, error) {
	found, err := in.readInstallation(ctx)
	if err != nil {
		return found, err
	}
	for i := range found.deployments {
		d := &found.deployments[i]
		if before := d.DeepCopy(); p.ApplyTo(d) {
			if err := in.Client.Patch(ctx, d, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
				return found, err
			}
		}
	}
	return found, in.placeDNS(ctx)
}

// dnsLabels selects the Pods of CoreDNS. Cluster API exits unless it can resolve the control plane provider's Service when it starts, so
// they must leave a dead host as quickly. K3s would revert a change of their Deployment.
var dnsLabels = map[string]string{"k8s-app": "kube-dns"}

// defaultTolerationSeconds is what the API server gives a Pod without a toleration of its own.
const defaultTolerationSeconds = 300

// placeDNS changes the running Pods, which does not restart them.
func (in Installer) placeDNS(ctx context.Context) error {
	pods := &corev1.PodList{}
	if err := in.Client.List(ctx, pods, client.InNamespace(metav1.NamespaceSystem), client.MatchingLabels(dnsLabels)); err != nil {
		return err
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		n := slices.IndexFunc(pod.Spec.Tolerations, func(t corev1.Toleration) bool {
			return t.Key == leaveDeadHost.Key && ptr.Deref(t.TolerationSeconds, 0) == defaultTolerationSeconds
		})
		if n < 0 {
			continue
		}
		before := pod.DeepCopy()
		pod.Spec.Tolerations[n].TolerationSeconds = leaveDeadHost.TolerationSeconds
		if err := in.Client.Patch(ctx, pod, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}

func (in Installer) warnOfPlacement(ctx context.Context, b *files.Blueprint, found installation) {
	p, err := in.readPlacement(ctx, b, 1)
	if err != nil {
		in.Progress.Warn("the providers' placement could not be checked: %v", err)
		return
	}
	for i := range found.deployments {
		d := &found.deployments[i]
		problem := "may not leave a dead server in time"
		if d.Spec.Template.Spec.NodeSelector[serverLabel] == "" {
			problem = "can run on a worker, which then controls all hosts"
		}
		if p.ApplyTo(d) {
			in.Progress.Warn("the Deployment %s %s. To correct that, run: %s", d.Name, problem, b.CommandWithHosts())
			return
		}
	}
}
