package providers

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// A kubelet gets a token for the service account of each Pod on its Node, even of a finished Pod. Three of K3s' add-ons would thereby give
// a worker the cluster's keys:
//
//   - Traefik reads all Secrets.
//   - local-path-provisioner creates Pods in any namespace, and these can mount any Secret.
//   - The Jobs of the Helm controller are cluster-admin.
//
// The policies in add_ons_policy.go keep their new Pods on servers. On a K3s without mutating policies, the two Deployments get a
// nodeSelector instead, which Helm and K3s keep. Neither way changes a HelmChartConfig, or a placement that the user has chosen.

const (
	traefikAccount   = "traefik"
	localPathAccount = "local-path-provisioner-service-account"
	helmJobLabel     = "helmcharts.helm.cattle.io/chart"

	// placedAnnotation is on a Pod template whose serverLabel is from "up", and not from the user.
	placedAnnotation = "infrastructure.cluster.x-k8s.io/k3s-placed-by-up"

	restartedAnnotation = "kubectl.kubernetes.io/restartedAt"

	addOnsHelp = "https://github.com/capk3s/capk3s/blob/main/docs/self-managed-providers.md#add-ons-of-k3s"
)

// addOnAccounts are service accounts in kube-system.
var addOnAccounts = []string{traefikAccount, localPathAccount}

// hasOwnPlacement reports whether a Pod selects its Nodes, or has a setting with which it may not run on the servers.
// [ownPlacementExpression] is the same in CEL.
func hasOwnPlacement(pod *corev1.PodSpec) bool {
	selector := maps.Clone(pod.NodeSelector)
	delete(selector, corev1.LabelOSStable)
	usesHostPort := func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(port corev1.ContainerPort) bool { return port.HostPort != 0 })
	}
	hasData := func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil || v.HostPath != nil }
	selectsNodes := pod.NodeName != "" || len(selector) > 0 || requiresAffinity(pod.Affinity)
	return selectsNodes || pod.HostNetwork || slices.ContainsFunc(pod.Containers, usesHostPort) || slices.ContainsFunc(pod.Volumes, hasData)
}

func requiresAffinity(a *corev1.Affinity) bool {
	switch {
	case a == nil:
		return false
	case a.NodeAffinity != nil && a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution != nil:
		return true
	case a.PodAffinity != nil && len(a.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0:
		return true
	}
	return a.PodAntiAffinity != nil && len(a.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution) > 0
}

// addOns is the state of the add-ons that can read all Secrets.
type addOns struct {
	servers     []corev1.Node
	deployments []appsv1.Deployment

	// pods omits those that are being deleted.
	pods []corev1.Pod

	// hasPolicies is true if the API server has mutating policies.
	hasPolicies bool

	// configSelectsServers is true if the user's HelmChartConfig for Traefik mentions serverLabel.
	configSelectsServers bool
}

func (in Installer) readAddOns(ctx context.Context) (found addOns, err error) {
	servers, deployments, pods, jobPods := &corev1.NodeList{}, &appsv1.DeploymentList{}, &corev1.PodList{}, &corev1.PodList{}
	system := client.InNamespace(metav1.NamespaceSystem)
	for list, selection := range map[client.ObjectList]client.ListOption{
		servers: client.MatchingLabels{serverLabel: "true"}, deployments: system, pods: system, jobPods: client.HasLabels{helmJobLabel},
	} {
		if err := in.Client.List(ctx, list, selection); err != nil {
			return found, err
		}
	}
	isOther := func(pod *corev1.PodSpec) bool { return !slices.Contains(addOnAccounts, pod.ServiceAccountName) }
	found.servers = servers.Items
	found.deployments = slices.DeleteFunc(deployments.Items, func(d appsv1.Deployment) bool { return isOther(&d.Spec.Template.Spec) })
	found.pods = slices.Concat(slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return isOther(&pod.Spec) }), jobPods.Items)
	found.pods = slices.DeleteFunc(found.pods, func(pod corev1.Pod) bool { return !pod.DeletionTimestamp.IsZero() })
	config := &unstructured.Unstructured{}
	config.SetGroupVersionKind(schema.GroupVersionKind{Group: "helm.cattle.io", Version: "v1", Kind: "HelmChartConfig"})
	if err := in.Client.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "traefik"}, config); livecluster.IgnoreAbsent(err) != nil {
		return found, err
	}
	found.configSelectsServers = strings.Contains(fmt.Sprint(config.Object["spec"]), serverLabel)
	found.hasPolicies, err = in.hasMutatingPolicies(ctx)
	return found, err
}

func (a addOns) isOnWorker(pod *corev1.Pod) bool {
	return pod.Spec.NodeName != "" && !slices.ContainsFunc(a.servers, func(node corev1.Node) bool { return node.Name == pod.Spec.NodeName })
}

// fitsAServer reports whether a Pod tolerates the lasting taints of any server. K3s and Helm would remove an added toleration.
func (a addOns) fitsAServer(pod *corev1.PodSpec) bool {
	repels := func(taint corev1.Taint) bool {
		tolerates := func(t corev1.Toleration) bool { return t.ToleratesTaint(klog.Logger{}, &taint, false) }
		return isLastingTaint(taint.Key) && taint.Effect != corev1.TaintEffectPreferNoSchedule && !slices.ContainsFunc(pod.Tolerations, tolerates)
	}
	return slices.ContainsFunc(a.servers, func(node corev1.Node) bool { return !slices.ContainsFunc(node.Spec.Taints, repels) })
}

// templateFor returns the Pod template that a Deployment needs, and whether its new Pods then run on servers. Each change rolls the
// Deployment, so the previous Pod serves until its successor is ready, as far as the Deployment's strategy allows.
func (a addOns) templateFor(d *appsv1.Deployment) (_ *corev1.PodTemplateSpec, isPlaced bool) {
	template := d.Spec.Template.DeepCopy()
	userSelectsServers := a.configSelectsServers && template.Spec.ServiceAccountName == traefikAccount
	if metav1.HasAnnotation(template.ObjectMeta, placedAnnotation) && !userSelectsServers {
		delete(template.Annotations, placedAnnotation)
		delete(template.Spec.NodeSelector, serverLabel)
	}
	switch {
	case hasOwnPlacement(&template.Spec):
		return template, false
	case a.hasPolicies:
		if a.needsRestart(d) {
			metav1.SetMetaDataAnnotation(&template.ObjectMeta, restartedAnnotation, time.Now().Format(time.RFC3339Nano))
		}
		return template, true
	case !a.fitsAServer(&template.Spec):
		return template, false
	}
	metav1.SetMetaDataAnnotation(&template.ObjectMeta, placedAnnotation, "true")
	if template.Spec.NodeSelector == nil {
		template.Spec.NodeSelector = map[string]string{}
	}
	template.Spec.NodeSelector[serverLabel] = "true"
	return template, true
}

// needsRestart reports whether a Deployment has a Pod on a worker, and no restart that replaces it.
func (a addOns) needsRestart(d *appsv1.Deployment) bool {
	return slices.ContainsFunc(a.pods, func(pod corev1.Pod) bool {
		isCurrent := pod.Annotations[restartedAnnotation] == d.Spec.Template.Annotations[restartedAnnotation]
		return belongsTo(&pod, d) && isCurrent && a.isOnWorker(&pod) && !hasFinished(&pod)
	})
}

func belongsTo(pod *corev1.Pod, d *appsv1.Deployment) bool {
	return pod.Namespace == d.Namespace && strings.HasPrefix(pod.Name, d.Name+"-") && pod.Spec.ServiceAccountName == d.Spec.Template.Spec.ServiceAccountName
}

func hasFinished(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// addOnPlan is what keeps the add-ons off the workers.
type addOnPlan struct {
	// templates maps the name of each Deployment that must change to its new Pod template.
	templates map[string]*corev1.PodTemplateSpec

	// These Pods are on workers. The finished ones are deleted, which revokes their tokens. A rollout replaces those that are leaving.
	finished, leaving, staying []*corev1.Pod
}

func (a addOns) plan() addOnPlan {
	p := addOnPlan{templates: map[string]*corev1.PodTemplateSpec{}}
	var placed []*appsv1.Deployment
	for i := range a.deployments {
		d := &a.deployments[i]
		template, isPlaced := a.templateFor(d)
		if !equality.Semantic.DeepEqual(template, &d.Spec.Template) {
			p.templates[d.Name] = template
		}
		if isPlaced {
			placed = append(placed, d)
		}
	}
	for i := range a.pods {
		switch pod := &a.pods[i]; {
		case !a.isOnWorker(pod):
		case hasFinished(pod):
			p.finished = append(p.finished, pod)
		case slices.ContainsFunc(placed, func(d *appsv1.Deployment) bool { return belongsTo(pod, d) }):
			p.leaving = append(p.leaving, pod)
		default:
			p.staying = append(p.staying, pod)
		}
	}
	return p
}

// PlaceAddOns moves the add-ons off the workers. It does not wait for their new Pods, whose images a cluster may lack.
func (in Installer) PlaceAddOns(ctx context.Context) error {
	var p addOnPlan
	err := in.Progress.Await(ctx, in.Name, "Keeping K3s' add-ons on the servers", func() error {
		found, err := in.readAddOns(ctx)
		if err != nil {
			return err
		}
		p = found.plan()
		return in.applyAddOnPlan(ctx, found, p)
	})
	if err == nil {
		in.warnOfPodsOnWorkers(p.staying)
	}
	return err
}

func (in Installer) applyAddOnPlan(ctx context.Context, found addOns, p addOnPlan) error {
	if found.hasPolicies && len(p.templates) > 0 {
		if err := in.checkAddOnPolicy(ctx); err != nil {
			return err
		}
	}
	for i := range found.deployments {
		before := &found.deployments[i]
		if template := p.templates[before.Name]; template != nil {
			d := before.DeepCopy()
			d.Spec.Template = *template
			if err := in.Client.Patch(ctx, d, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
				return err
			}
		}
	}
	for _, pod := range p.finished {
		if err := in.Client.Delete(ctx, pod); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return nil
}

func (in Installer) warnOfPodsOnWorkers(pods []*corev1.Pod) {
	for _, pod := range pods {
		in.Progress.Warn("the Pod %s can read the cluster's keys, and runs on the worker %s, which thereby controls all hosts. See %s",
			client.ObjectKeyFromObject(pod), pod.Spec.NodeName, addOnsHelp)
	}
}

// warnOfAddOns reports what PlaceAddOns would correct, or else each Pod that is still on a worker. It changes nothing.
func (in Installer) warnOfAddOns(ctx context.Context, b *files.Blueprint) {
	found, err := in.readAddOns(ctx)
	switch p := found.plan(); {
	case err != nil:
		in.Progress.Warn("the placement of K3s' add-ons could not be checked: %v", err)
	case len(p.templates) > 0, len(p.finished) > 0:
		in.Progress.Warn("the placement of K3s' add-ons is outdated, and a worker that runs them controls all hosts. To correct that, run: %s", b.CommandWithHosts())
	default:
		in.warnOfPodsOnWorkers(slices.Concat(p.leaving, p.staying))
	}
}
