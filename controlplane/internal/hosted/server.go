package hosted

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// maxReplicas is the CRD's limit for spec.replicas.
const maxReplicas = 9

// server is the Pod of one server.
type server struct {
	*corev1.Pod
	ordinal int
}

// env returns the value of one of the environment variables that the controller sets, or "".
func env(pod *corev1.PodSpec, name string) string {
	for _, container := range pod.Containers {
		for _, variable := range container.Env {
			if container.Name == containerName && variable.Name == name {
				return variable.Value
			}
		}
	}
	return ""
}

func (s server) version() string { return env(&s.Spec, versionVariable) }
func (s server) seeds() bool     { return env(&s.Spec, seedVariable) == "true" }
func (s server) deleting() bool  { return !s.DeletionTimestamp.IsZero() }

// address returns the IP address that the server advertises.
func (s server) address() string {
	if addresses := strings.Fields(env(&s.Spec, addressesVariable)); s.ordinal < len(addresses) {
		return addresses[s.ordinal]
	}
	return ""
}

func (s server) condition(conditionType corev1.PodConditionType) corev1.PodCondition {
	if i := slices.IndexFunc(s.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == conditionType }); i >= 0 {
		return s.Status.Conditions[i]
	}
	return corev1.PodCondition{}
}

func (s server) ready() bool {
	return !s.deleting() && s.condition(corev1.PodReady).Status == corev1.ConditionTrue
}

func (f *facts) anyReady() bool { return slices.ContainsFunc(f.pods, server.ready) }

// container returns the K3s container's current state, and how it last terminated, which is nil if it never did.
func (s server) container() (corev1.ContainerState, *corev1.ContainerStateTerminated) {
	for _, status := range s.Status.ContainerStatuses {
		switch {
		case status.Name != containerName:
		case status.State.Terminated != nil:
			return status.State, status.State.Terminated
		default:
			return status.State, status.LastTerminationState.Terminated
		}
	}
	return corev1.ContainerState{}, nil
}

// refusedDatastore reports whether start.sh or live.sh ended the container because the cluster's data is missing.
func (s server) refusedDatastore() bool {
	_, last := s.container()
	return last != nil && strings.TrimSpace(last.Message) == controlplanev1.DataLostReason
}

// waitMessage says why a Pod is not ready.
func (s server) waitMessage() string {
	state, last := s.container()
	switch scheduled := s.condition(corev1.PodScheduled); {
	case s.deleting():
		return fmt.Sprintf("Waiting for Pod %s to be deleted", s.Name)
	case scheduled.Status == corev1.ConditionFalse:
		return fmt.Sprintf("Waiting for Pod %s to be scheduled: %s", s.Name, strings.TrimSuffix(scheduled.Message, "."))
	case last != nil:
		return fmt.Sprintf("Waiting for Pod %s to become ready. K3s exited with code %d. To see why, run kubectl logs %[1]s -n %[3]s --previous",
			s.Name, last.ExitCode, s.Namespace)
	case state.Waiting != nil && strings.Contains(state.Waiting.Reason, "Image"):
		return fmt.Sprintf("Waiting for Pod %s to pull its image. Check that K3s %s exists in the image repository", s.Name, s.version())
	}
	return fmt.Sprintf("Waiting for Pod %s to become ready", s.Name)
}
