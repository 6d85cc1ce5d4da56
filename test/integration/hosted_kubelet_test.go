package integration

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/fakek3s"
)

// errDataLost is the termination message of the Pods' start script and liveness probe.
var errDataLost = errors.New("DataLost")

// sandbox is the state that a kubelet keeps for one Pod.
type sandbox struct {
	pod *corev1.Pod

	// files holds the content of the Secret volumes by path. It is nil until the volumes are mounted.
	files map[string][]byte

	// server is nil while the container is not running. exit is why it last ended, or nil.
	server *agentlessServer
	exit   error

	ready, terminated bool
}

// variable returns the value of one of the container's environment variables.
func (b *sandbox) variable(name string) string {
	for _, variable := range b.pod.Spec.Containers[0].Env {
		if variable.Name == name {
			return variable.Value
		}
	}
	return ""
}

// advertised returns the address that the start script selects for the server.
func (b *sandbox) advertised() string {
	_, suffix, _ := strings.CutLast(b.pod.Name, "-")
	ordinal, _ := strconv.Atoi(suffix)
	if addresses := strings.Fields(b.variable("ADDRESSES")); ordinal < len(addresses) {
		return addresses[ordinal]
	}
	return ""
}

func (b *sandbox) stop(cause error) {
	if b.server != nil {
		b.server.stop()
	}
	b.server, b.exit, b.ready = nil, cause, false
}

// syncPods advances each Pod by one stage: scheduled and running, ready, terminated, deleted.
func (n *hostingNode) syncPods(claims map[string]*corev1.PersistentVolumeClaim, secrets map[string]map[string][]byte) {
	previous := n.sandboxes
	n.sandboxes = map[types.UID]*sandbox{}
	for _, pod := range list(n.fixture, &corev1.PodList{}).Items {
		b := previous[pod.UID]
		delete(previous, pod.UID)
		if pod.Spec.NodeName == "" && !n.schedule(&pod, claims) {
			continue
		}
		if b == nil {
			b = &sandbox{}
			n.started = append(n.started, pod.Name)
		}
		n.sandboxes[pod.UID], b.pod = b, &pod
		n.syncPod(b, claims, secrets)
	}
	for _, deleted := range previous {
		deleted.stop(nil)
	}
}

// schedule binds a Pod to the node, unless one of its claims is missing or is being deleted.
func (n *hostingNode) schedule(pod *corev1.Pod, claims map[string]*corev1.PersistentVolumeClaim) bool {
	if n.cordoned || slices.ContainsFunc(pod.Spec.Volumes, func(volume corev1.Volume) bool {
		source := volume.PersistentVolumeClaim
		return source != nil && (claims[source.ClaimName] == nil || !claims[source.ClaimName].DeletionTimestamp.IsZero())
	}) {
		return false
	}
	err := n.env.Client.SubResource("binding").Create(background, pod, &corev1.Binding{
		Name: pod.Name, UID: pod.UID, Target: corev1.ObjectReference{Kind: "Node", Name: "hosting"},
	})
	n.requireWritten(err)
	return err == nil
}

func (n *hostingNode) syncPod(b *sandbox, claims map[string]*corev1.PersistentVolumeClaim, secrets map[string]map[string][]byte) {
	switch expected := types.UID(b.variable("CLUSTER_UID")); {
	case b.terminated:
		n.requireWritten(n.env.Client.Delete(background, b.pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &b.pod.UID}))
		return
	case !b.pod.DeletionTimestamp.IsZero():
		b.stop(nil)
		b.terminated = true
	case b.server == nil:
		// A mounted volume keeps its content if its Secret is deleted.
		if files, complete := mountedSecrets(b.pod, secrets); complete {
			b.files = files
		}
		if b.files != nil {
			if err := n.startContainer(b, claims); err != nil {
				b.stop(err)
			}
		}
	case expected != "" && b.server.store.read().uid != expected:
		b.stop(errDataLost)
	default:
		b.ready = !n.probesTimeOut
	}
	n.reportPod(b)
}

// startContainer does what the container's command does, and starts K3s.
func (n *hostingNode) startContainer(b *sandbox, claims map[string]*corev1.PersistentVolumeClaim) (err error) {
	var store *datastore
	if volume := volumeAt(b.pod, "/data"); volume != nil {
		store = n.datastore(claims[volume.PersistentVolumeClaim.ClaimName].Spec.VolumeName)
	}
	tls := fakek3s.Files{}
	switch seeds := b.variable("SEED") == "true"; {
	case seeds && volumeAt(b.pod, "/seed") == nil:
		return errors.New("cannot copy /seed")
	case seeds:
		for at, content := range b.files {
			if file, found := strings.CutPrefix(at, "/seed/server/tls/"); found {
				tls[file] = content
			}
		}
	case store != nil && store.read().uid == "":
		return errDataLost
	}
	if b.advertised() == "" {
		return errors.New("the Pod has no address")
	}
	var settings serverSettings
	require.NoError(n, yaml.Unmarshal(b.files["/config/config.yaml"], &settings))
	switch {
	case settings.Datastore != "":
		store = n.datastore(settings.Datastore)
	case store == nil:
		store = &datastore{} // The start script removes a database that is not on the volume.
	}
	b.server, err = startAgentlessServer(b.pod.Name, settings, tls, store, n.api)
	return err
}

// volumeAt returns the volume that the container mounts at a path, or nil.
func volumeAt(pod *corev1.Pod, at string) *corev1.Volume {
	for _, mount := range pod.Spec.Containers[0].VolumeMounts {
		if mount.MountPath == at {
			return &pod.Spec.Volumes[slices.IndexFunc(pod.Spec.Volumes, func(volume corev1.Volume) bool { return volume.Name == mount.Name })]
		}
	}
	return nil
}

// mountedSecrets returns the files of a Pod's Secret volumes, and false if a required Secret or key is missing.
func mountedSecrets(pod *corev1.Pod, secrets map[string]map[string][]byte) (files map[string][]byte, complete bool) {
	files, complete = map[string][]byte{}, true
	project := func(at, name string, items []corev1.KeyToPath, optional *bool) {
		data, found := secrets[name]
		if len(items) == 0 {
			for key := range maps.Keys(data) {
				items = append(items, corev1.KeyToPath{Key: key, Path: key})
			}
		}
		for _, item := range items {
			if content, hasKey := data[item.Key]; hasKey {
				files[path.Join(at, item.Path)] = content
			} else {
				found = false
			}
		}
		complete = complete && (found || ptr.Deref(optional, false))
	}
	for _, mount := range pod.Spec.Containers[0].VolumeMounts {
		switch volume := volumeAt(pod, mount.MountPath); {
		case volume.Secret != nil:
			project(mount.MountPath, volume.Secret.SecretName, volume.Secret.Items, volume.Secret.Optional)
		case volume.Projected != nil:
			for _, source := range volume.Projected.Sources {
				project(mount.MountPath, source.Secret.Name, source.Secret.Items, source.Secret.Optional)
			}
		}
	}
	return files, complete
}

// reportPod writes a Pod's status if it has changed.
func (n *hostingNode) reportPod(b *sandbox) {
	container := corev1.ContainerStatus{Name: b.pod.Spec.Containers[0].Name, Ready: b.ready}
	if b.exit != nil {
		container.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1}
		if errors.Is(b.exit, errDataLost) {
			container.LastTerminationState.Terminated.Message = fmt.Sprintln(errDataLost)
		}
	}
	phase := corev1.PodRunning
	switch {
	case b.server != nil:
		container.State.Running = &corev1.ContainerStateRunning{}
	case b.files == nil:
		phase, container.State.Waiting = corev1.PodPending, &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
	default:
		container.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	}
	if equality.Semantic.DeepEqual(b.pod.Status.ContainerStatuses, []corev1.ContainerStatus{container}) {
		return
	}
	ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now()}
	if b.ready {
		ready.Status = corev1.ConditionTrue
	}
	pod := b.pod.DeepCopy()
	pod.ResourceVersion = "" // The UID still keeps the status from reaching a replacement.
	pod.Status.Phase, pod.Status.ContainerStatuses = phase, []corev1.ContainerStatus{container}
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionTrue}, ready}
	n.requireWritten(n.env.Client.Status().Update(background, pod))
}

// requireWritten fails the test unless a write succeeded or its object has changed, in which case the next sync repeats it.
func (n *hostingNode) requireWritten(err error) {
	n.Helper()
	if !apierrors.IsConflict(err) {
		require.NoError(n, client.IgnoreNotFound(err))
	}
}
