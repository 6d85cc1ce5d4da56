package stall

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// CertManagerNamespace is where clusterctl installs cert-manager.
const CertManagerNamespace = "cert-manager"

var (
	// absentImage matches containerd's errors for an image that the registry lacks, or lacks for the host's architecture.
	// containerd also reports the former if a mirror lacks the image, and the registry is unreachable.
	absentImage = regexp.MustCompile(`(failed to resolve (image|reference "[^"]*"): \S+|no match for platform in manifest( \S+)?): not found$`)

	// excludedByNodes matches the scheduler's message if only taints and labels exclude the Nodes. Free resources can change.
	excludedByNodes = regexp.MustCompile(`^0/\d+ nodes are available: ` +
		`(\d+ node\(s\) (had untolerated taint(\(s\)| \{[^}]*\})|didn't match Pod's node affinity/selector)(, |\.))+( |$)`)

	errorLine = regexp.MustCompile(`(?i)error|fatal|panic|^[EF]\d{4} `)
)

func isKubeVIP(pod corev1.Pod) bool {
	return pod.Namespace == metav1.NamespaceSystem && strings.HasPrefix(pod.Name, "kube-vip")
}

// isComponent reports whether a Pod belongs to a Deployment that "up" installs.
func isComponent(pod corev1.Pod) bool {
	provider := pod.Labels[clusterv1.ProviderNameLabel]
	isCertManager := pod.Namespace == CertManagerNamespace && pod.Labels["app.kubernetes.io/instance"] == "cert-manager"
	return deploymentOf(pod) != "" && (isCertManager || provider == "cluster-api" || strings.HasSuffix(provider, "-k3s"))
}

// deploymentOf returns NAMESPACE/NAME, or "" if the Pod has no Deployment.
func deploymentOf(pod corev1.Pod) string {
	if name, found := strings.CutSuffix(pod.GenerateName, "-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]+"-"); found {
		return pod.Namespace + "/" + name
	}
	return ""
}

func isReady(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue })
}

// Unstarted returns the Pods that the cluster may need, and that are not ready. Those that "up" depends on are first.
func Unstarted(pods []corev1.Pod) []corev1.Pod {
	var needed, others []corev1.Pod
	for _, pod := range pods {
		isOver := pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded
		switch {
		case isOver || isReady(pod) || isSuperseded(pod, pods):
		case isKubeVIP(pod) || isComponent(pod):
			needed = append(needed, pod)
		case pod.Spec.HostNetwork:
			others = slices.Insert(others, 0, pod) // A network plugin is the cause of the other Pods' faults.
		case pod.Namespace == metav1.NamespaceSystem || pod.Namespace == CertManagerNamespace:
			others = append(others, pod)
		}
	}
	all := append(needed, others...)
	return all[:min(len(all), maxPods)]
}

// isSuperseded reports whether the Pod's Deployment has a different Pod that may be its replacement.
func isSuperseded(pod corev1.Pod, pods []corev1.Pod) bool {
	deployment := deploymentOf(pod)
	return deployment != "" && slices.ContainsFunc(pods, func(other corev1.Pod) bool {
		return deploymentOf(other) == deployment && pod.CreationTimestamp.Before(&other.CreationTimestamp)
	})
}

// blockingContainer returns the first container that has neither completed nor become ready. It is empty if there is none.
func blockingContainer(pod corev1.Pod) corev1.ContainerStatus {
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if ended := c.State.Terminated; !c.Ready && (ended == nil || ended.ExitCode != 0) {
			return c
		}
	}
	return corev1.ContainerStatus{}
}

// CrashedContainer returns the name of the container whose log explains a Pod, or "". isRunning is true if it was started again.
func CrashedContainer(pod corev1.Pod) (name string, isRunning bool) {
	if c := blockingContainer(pod); c.State.Terminated != nil || c.LastTerminationState.Terminated != nil {
		return c.Name, c.State.Running != nil
	}
	return "", false
}

// podEvents are the events of one Pod, the newest first.
type podEvents []corev1.Event

// eventsOf ignores the UID, because the events of a static Pod have a different one than its object.
func eventsOf(pod corev1.Pod, all []corev1.Event) podEvents {
	events := slices.DeleteFunc(slices.Clone(all), func(event corev1.Event) bool {
		return event.InvolvedObject.Namespace != pod.Namespace || event.InvolvedObject.Name != pod.Name
	})
	slices.SortStableFunc(events, func(a, b corev1.Event) int { return b.LastTimestamp.Compare(a.LastTimestamp.Time) })
	return events
}

// find returns the newest event whose message has a prefix. It is empty if there is none.
func (events podEvents) find(prefix string) corev1.Event {
	if i := slices.IndexFunc(events, func(event corev1.Event) bool { return strings.HasPrefix(event.Message, prefix) }); i >= 0 {
		return events[i]
	}
	return corev1.Event{}
}

// pulling returns the image that the kubelet pulls for the first time, or "".
func (events podEvents) pulling() string {
	image, found := strings.CutPrefix(events.find("Pulling image ").Message, "Pulling image ")
	if !found || events.find("Successfully pulled image "+image).Message != "" || events.find("Failed to pull image "+image).Message != "" {
		return ""
	}
	return strings.Trim(image, `"`)
}

func (r *Report) judgePods(e Evidence) {
	for _, pod := range Unstarted(e.Pods) {
		events := eventsOf(pod, e.Events)
		f := explainPod(pod, events, e)
		if image := events.pulling(); image != "" {
			r.Activities = append(r.Activities, Activity{Subject: e.Cluster, Text: "Pulling the image " + image})
			f = Finding{State: "waits for its image", Quote: image, Remedy: "If this lasts, check the host's connection to the registry"}
		}
		name := pod.Namespace + "/" + pod.Name
		f.Subject, f.ID, f.State = e.Cluster, "pod "+name, "Pod "+name+" "+f.State
		f.Final = f.Final && isAwaited(pod, e)
		r.add(f)
	}
}

// isAwaited reports whether the stage cannot end without a Pod.
func isAwaited(pod corev1.Pod, e Evidence) bool {
	if isKubeVIP(pod) {
		hasNoEndpoint := e.Route != nil && e.Route.ServerReady && !e.Route.ServesEndpoint
		return e.Stage == API && hasNoEndpoint && len(e.Nodes) == 1
	}
	return e.Stage == Providers && isComponent(pod)
}

// explainPod returns a finding whose state continues the Pod's name.
func explainPod(pod corev1.Pod, events podEvents, e Evidence) Finding {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodScheduled && condition.Status == corev1.ConditionFalse {
			return explainScheduling(condition.Message, e)
		}
	}
	c := blockingContainer(pod)
	waiting := cmp.Or(c.State.Waiting, &corev1.ContainerStateWaiting{})
	ended := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
	switch {
	case waiting.Reason == "InvalidImageName":
		return Finding{State: "has an invalid image name", Quote: waiting.Message, Remedy: "Correct the name", Final: true, InSpec: isKubeVIP(pod)}
	case waiting.Reason == "ErrImagePull" || waiting.Reason == "ImagePullBackOff":
		return explainPull(pod, c, events.find(fmt.Sprintf("Failed to pull image %q", c.Image)))
	case ended != nil:
		return explainCrash(c, ended, e.Logs[pod.Namespace+"/"+pod.Name])
	case waiting.Message != "":
		return Finding{State: "cannot start", Quote: waiting.Message}
	}
	if i := slices.IndexFunc(events, func(event corev1.Event) bool { return event.Type == corev1.EventTypeWarning }); i >= 0 {
		f := Finding{State: "is not ready", Quote: events[i].Message}
		if events[i].Reason == "FailedCreatePodSandBox" {
			f.State, f.Remedy = "cannot start", "Check the network plugin, and that the host can pull the pause image"
		}
		return f
	}
	return Finding{State: "is not ready", Quote: cmp.Or(pod.Status.Message, waiting.Reason, string(pod.Status.Phase))}
}

func explainScheduling(message string, e Evidence) Finding {
	f := Finding{State: "cannot be scheduled"}
	f.Quote, _, _ = strings.Cut(message, ". ") // The rest is about preemption.
	isSettled := len(e.Nodes) > 0 && !slices.ContainsFunc(e.Nodes, func(node corev1.Node) bool { return !isNodeReady(node) || hasTemporaryTaint(node) })
	switch {
	case isSettled && excludedByNodes.MatchString(message):
		f.Remedy = "Compare the Nodes' taints and labels with the Pod's tolerations and node selector, and remove the taint or add the label"
		f.Final, f.InSpec = e.IsAlone, true
	case strings.Contains(message, "Insufficient "):
		f.Remedy = "Free that resource on a server, or use a larger host"
	}
	return f
}

// explainPull prefers the event of the failure, because the container's status alternates between the failure and the back-off.
func explainPull(pod corev1.Pod, c corev1.ContainerStatus, failure corev1.Event) Finding {
	f := Finding{State: "cannot pull its image", Quote: cmp.Or(failure.Message, c.State.Waiting.Message)}
	f.Remedy = "Check the host's DNS, proxy and access to the registry, or configure a mirror"
	switch {
	case strings.HasPrefix(c.Image, "localhost/"):
		f.Remedy = "No registry has this image. K3s imports it from agent/images in its data directory, which can take minutes"
	case absentImage.MatchString(failure.Message):
		f.Remedy = "The registry lacks this image, or lacks it for the host's architecture. Correct its name, or add it to the registry. " +
			"If a mirror lacks it, also check that the host can reach the registry itself"
		f.Final, f.InSpec, f.Attempts = true, isKubeVIP(pod), max(1, int(failure.Count))
	case strings.Contains(f.Quote, "429 Too Many Requests"):
		f.Remedy = "The registry limits the rate of pulls. Wait, or configure credentials or a mirror"
	case strings.Contains(f.Quote, "pull access denied") || strings.Contains(f.Quote, "failed to authorize"):
		f.Remedy = "Check the image's name, and the credentials for its registry"
	}
	return f
}

func explainCrash(c corev1.ContainerStatus, ended *corev1.ContainerStateTerminated, log []string) Finding {
	f := Finding{State: fmt.Sprintf("has exited with status %d, after %d restarts", ended.ExitCode, c.RestartCount)}
	f.Quote = cmp.Or(ended.Message, lastMessage(log))
	switch {
	case ended.Reason == "OOMKilled":
		f.Quote, f.Remedy = "it ran out of memory", "Use a host with more memory, or raise the container's limit"
	case strings.HasSuffix(strings.TrimSpace(f.Quote), "exec format error"):
		f.Remedy = "The image " + c.Image + " is damaged, or is for a different architecture. Provide an image for the host's architecture"
		f.Final, f.Attempts = true, int(c.RestartCount)+1
	}
	return f
}

// lastMessage returns the last line of a log that looks like an error, or else the last line.
func lastMessage(log []string) (last string) {
	for _, line := range slices.Backward(log) {
		if errorLine.MatchString(line) {
			return line
		}
		last = cmp.Or(last, line)
	}
	return last
}
