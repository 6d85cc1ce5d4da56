// Package cloud has the stand-ins that a management cluster needs to run pods: a scheduler, a volume provisioner and a load
// balancer.
package cloud

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
)

// The messages of kube-scheduler in a cluster with one node.
const (
	unschedulableMessage = "0/1 nodes are available: %s. preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling."
	unboundClaims        = "pod has unbound immediate PersistentVolumeClaims"
	nodeCordoned         = "1 node(s) were unschedulable"
	nodeNotSelected      = "1 node(s) didn't match Pod's node affinity/selector"
)

// bindCompletedAnnotation is set on a claim by the persistent volume controller. kube-scheduler reads it instead of the phase.
const bindCompletedAnnotation = "pv.kubernetes.io/bind-completed"

// Scheduler binds pods to the only node. It checks claims, spec.nodeSelector and whether the node is cordoned, as kube-scheduler
// does. It ignores affinities, taints and resources.
type Scheduler struct {
	Client   client.Client
	NodeName string
}

// SetupWithManager registers the controller.
func (s *Scheduler) SetupWithManager(mgr ctrl.Manager) error {
	pending := handler.EnqueueRequestsFromMapFunc(s.pendingPods)
	return ctrl.NewControllerManagedBy(mgr).Named("scheduler").For(&corev1.Pod{}).
		Watches(&corev1.PersistentVolumeClaim{}, pending).
		Watches(&corev1.Node{}, pending).
		Complete(s)
}

// pendingPods returns the pods without a node in the object's namespace, or in all namespaces for a Node.
func (s *Scheduler) pendingPods(ctx context.Context, object client.Object) []ctrl.Request {
	pods := &corev1.PodList{}
	if err := s.Client.List(ctx, pods, client.InNamespace(object.GetNamespace())); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list pods")
	}
	var requests []ctrl.Request
	for i := range pods.Items {
		if pod := &pods.Items[i]; pod.Spec.NodeName == "" {
			requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(pod)})
		}
	}
	return requests
}

// Reconcile binds a pod, or reports why it is unschedulable.
func (s *Scheduler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	pod := &corev1.Pod{}
	if err := s.Client.Get(ctx, req.NamespacedName, pod); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if pod.Spec.NodeName != "" || !pod.DeletionTimestamp.IsZero() {
		return ctrl.Result{}, nil
	}
	obstacle, err := s.claimObstacle(ctx, pod)
	if err == nil && obstacle == "" {
		obstacle, err = s.nodeObstacle(ctx, pod)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	if obstacle != "" {
		return ctrl.Result{}, s.reportUnschedulable(ctx, pod, fmt.Sprintf(unschedulableMessage, obstacle))
	}
	return ctrl.Result{}, s.Client.SubResource("binding").Create(ctx, pod, &corev1.Binding{
		Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID,
		Target: corev1.ObjectReference{Kind: "Node", Name: s.NodeName},
	})
}

// claimObstacle returns why the pod's claims keep it from running, or "". It follows PreFilter of the plugin VolumeBinding.
func (s *Scheduler) claimObstacle(ctx context.Context, pod *corev1.Pod) (string, error) {
	obstacle := ""
	for _, volume := range pod.Spec.Volumes {
		if volume.PersistentVolumeClaim == nil {
			continue
		}
		name, claim := volume.PersistentVolumeClaim.ClaimName, &corev1.PersistentVolumeClaim{}
		switch err := s.Client.Get(ctx, client.ObjectKey{Namespace: pod.Namespace, Name: name}, claim); {
		case apierrors.IsNotFound(err):
			return fmt.Sprintf("persistentvolumeclaim %q not found", name), nil
		case err != nil:
			return "", err
		case claim.Status.Phase == corev1.ClaimLost:
			return fmt.Sprintf("persistentvolumeclaim %q bound to non-existent persistentvolume %q", name, claim.Spec.VolumeName), nil
		case !claim.DeletionTimestamp.IsZero():
			return fmt.Sprintf("persistentvolumeclaim %q is being deleted", name), nil
		case claim.Spec.VolumeName == "" || !metav1.HasAnnotation(claim.ObjectMeta, bindCompletedAnnotation):
			obstacle = unboundClaims
		}
	}
	return obstacle, nil
}

// nodeObstacle returns why the node does not accept the pod, or "".
func (s *Scheduler) nodeObstacle(ctx context.Context, pod *corev1.Pod) (string, error) {
	node := &corev1.Node{}
	switch err := s.Client.Get(ctx, client.ObjectKey{Name: s.NodeName}, node); {
	case err != nil:
		return "", err
	case node.Spec.Unschedulable:
		return nodeCordoned, nil
	case !labels.SelectorFromSet(pod.Spec.NodeSelector).Matches(labels.Set(node.Labels)):
		return nodeNotSelected, nil
	}
	return "", nil
}

func (s *Scheduler) reportUnschedulable(ctx context.Context, pod *corev1.Pod, message string) error {
	condition := corev1.PodCondition{
		Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable,
		Message: message, LastTransitionTime: metav1.Now(),
	}
	var conditions []corev1.PodCondition
	for _, previous := range pod.Status.Conditions {
		switch {
		case previous.Type != corev1.PodScheduled:
			conditions = append(conditions, previous)
		case previous.Message == message:
			return nil
		default:
			condition.LastTransitionTime = previous.LastTransitionTime
		}
	}
	pod.Status.Conditions = append(conditions, condition)
	return s.Client.Status().Update(ctx, pod)
}
