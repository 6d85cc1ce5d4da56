package nodetask

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

const (
	// podLabel marks the task Pods.
	podLabel = "controlplane.cluster.x-k8s.io/k3s-node-task"
	// connectedAnnotation marks a Pod in which exec has worked. If exec fails in such a Pod, K3s is probably restarting.
	connectedAnnotation = "controlplane.cluster.x-k8s.io/k3s-node-task-connected"
	// imageAnnotation holds the requested image. A mutating webhook may change the image in the Pod's spec.
	imageAnnotation = "controlplane.cluster.x-k8s.io/k3s-node-task-image"

	containerName  = "task"
	serviceAccount = "default"

	// podLifetime limits how long a privileged Pod runs if the operator never deletes it.
	podLifetime = 15 * time.Minute
	// podStartTimeout limits how long a Pod may be pending, which includes the image pull.
	podStartTimeout = 5 * time.Minute
)

func podKey(node string) types.NamespacedName {
	return types.NamespacedName{Namespace: metav1.NamespaceSystem, Name: podName(node)}
}

func podName(node string) string {
	name := "capk3s-task-" + node
	if len(name) > validation.DNS1123SubdomainMaxLength {
		return fmt.Sprintf("capk3s-task-%x", sha256.Sum256([]byte(node)))
	}
	return name
}

// newPod returns a Pod that only sleeps. It is in kube-system, which the hardened Pod Security settings exempt.
func newPod(node *corev1.Node, image string) *corev1.Pod {
	seconds := int64(podLifetime.Seconds())
	return &corev1.Pod{
		Namespace: metav1.NamespaceSystem,
		Name:      podName(node.Name),
		Labels: map[string]string{
			podLabel:                "true",
			clusterv1.PodDrainLabel: strings.ToLower(string(clusterv1.MachineDrainRuleDrainBehaviorSkip)),
		},
		Annotations:     map[string]string{imageAnnotation: image},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: node.Name, UID: node.UID}},
		Spec: corev1.PodSpec{
			NodeName: node.Name,
			// nsenter needs the host's process 1. With the host's network, the Pod starts without a CNI plugin.
			HostPID:                       true,
			HostNetwork:                   true,
			Tolerations:                   []corev1.Toleration{{Operator: corev1.TolerationOpExists}},
			PriorityClassName:             "system-node-critical",
			RestartPolicy:                 corev1.RestartPolicyNever,
			ActiveDeadlineSeconds:         &seconds,
			TerminationGracePeriodSeconds: new(int64(1)),
			ServiceAccountName:            serviceAccount,
			AutomountServiceAccountToken:  new(false),
			EnableServiceLinks:            new(false),
			Containers: []corev1.Container{{
				Name:            containerName,
				Image:           image,
				ImagePullPolicy: corev1.PullIfNotPresent,
				Command:         []string{"sleep", strconv.FormatInt(seconds, 10)},
				SecurityContext: &corev1.SecurityContext{Privileged: new(true), RunAsUser: new(int64(0))},
			}},
		},
	}
}

func isConnected(pod *corev1.Pod) bool {
	return metav1.HasAnnotation(pod.ObjectMeta, connectedAnnotation)
}

func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// isUsedUp reports whether a Pod must be replaced although nothing is wrong with the host. The age matters if the kubelet is down,
// because only the kubelet enforces the deadline.
func isUsedUp(pod *corev1.Pod, image string, now time.Time) bool {
	isDeleting := !pod.DeletionTimestamp.IsZero()
	endedAfterUse := isConnected(pod) && hasEnded(pod)
	hasDifferentImage := pod.Annotations[imageAnnotation] != image
	isExpired := now.Sub(pod.CreationTimestamp.Time) > podLifetime
	return isDeleting || endedAfterUse || hasDifferentImage || isExpired
}

// startError returns why a Pod cannot start. It returns nil if the Pod is running or may still start.
func startError(pod *corev1.Pod, image string, now time.Time) error {
	for _, container := range pod.Status.ContainerStatuses {
		if ended := container.State.Terminated; ended != nil {
			return fmt.Errorf("the Pod's container ended (%s, exit code %d). "+
				"Make sure that image %s has sleep and nsenter, and that the host allows privileged containers",
				detail(ended.Reason, ended.Message), ended.ExitCode, image)
		}
		switch waiting := ptr.Deref(container.State.Waiting, corev1.ContainerStateWaiting{}); waiting.Reason {
		case "", "ContainerCreating", "PodInitializing":
		case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "RegistryUnavailable", "SignatureValidationFailed":
			return fmt.Errorf("image %s cannot be pulled (%s). Check that the version in its tag is a K3s release. If it is, mirror or "+
				"preload the image, or set spec.nodeTasks.imageRepository", image, detail(waiting.Reason, waiting.Message))
		default:
			return fmt.Errorf("the Pod's container cannot start (%s). Check the container runtime on the host", detail(waiting.Reason, waiting.Message))
		}
	}
	switch {
	case hasEnded(pod):
		return fmt.Errorf("the kubelet rejected the Pod (%s). Check the Node's conditions", detail(pod.Status.Reason, pod.Status.Message))
	case pod.Status.Phase != corev1.PodRunning && now.Sub(pod.CreationTimestamp.Time) > podStartTimeout:
		return fmt.Errorf("the Pod did not start within %.0f minutes. Make sure that the Node is ready and can pull image %s", podStartTimeout.Minutes(), image)
	}
	return nil
}

// detail joins a reason and a message from a Pod's status, and limits their length.
func detail(reason, message string) string {
	return fmt.Sprintf("%.500s", strings.TrimSuffix(cmp.Or(reason, "Unknown")+": "+message, ": "))
}
