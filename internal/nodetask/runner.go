package nodetask

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

const (
	// callTimeout limits each call of a Runner. The first call to a host opens two streams, each with about ten round trips of up to
	// 700 ms, and the host waits three seconds for its task.
	callTimeout   = 20 * time.Second
	deleteTimeout = 2 * time.Second
	// podWait is the part of callTimeout in which a call waits for its Pod to start.
	podWait      = 5 * time.Second
	pollInterval = 100 * time.Millisecond
)

// NewRunner returns a Runner for the cluster of config and c, which must be an uncached client. It performs no I/O, and the Runner
// is safe for concurrent use.
func NewRunner(config *rest.Config, c client.Client) Runner {
	return &podRunner{client: c, shell: func(pod *corev1.Pod) Shell { return podShell(config, pod) }, podWait: podWait}
}

type podRunner struct {
	client  client.Client
	shell   func(*corev1.Pod) Shell
	podWait time.Duration
}

// Run implements [Runner].
func (r *podRunner) Run(ctx context.Context, host Host, task Task) (Status, error) {
	request, err := runRequest(host.DataDir, task)
	if err != nil {
		return Status{}, err
	}
	response, pod, err := r.send(ctx, host, request)
	if err == nil && response.Reason == UnsupportedHostReason {
		err = r.deletePod(ctx, pod)
	}
	if err != nil {
		return Status{}, fmt.Errorf("running a task on Node %s: %w", host.Node, err)
	}
	return response.Status, nil
}

// Status implements [Runner].
func (r *podRunner) Status(ctx context.Context, host Host, id string) (Status, error) {
	request, err := statusRequest(host.DataDir, id)
	if err != nil {
		return Status{}, err
	}
	response, _, err := r.send(ctx, host, request)
	if err != nil {
		return Status{}, fmt.Errorf("reading the status of a task on Node %s: %w", host.Node, err)
	}
	return response.Status, nil
}

// Read implements [Runner].
func (r *podRunner) Read(ctx context.Context, host Host, paths ...string) (map[string][]byte, bool, error) {
	request, err := readRequest(paths)
	if err != nil {
		return nil, false, err
	}
	response, _, err := r.send(ctx, host, request)
	if err != nil {
		return nil, false, fmt.Errorf("reading files on Node %s: %w", host.Node, err)
	}
	if response.State != Succeeded {
		return nil, false, nil
	}
	files, err := response.files(paths)
	if err != nil {
		return nil, false, fmt.Errorf("reading files on Node %s: %w", host.Node, err)
	}
	return files, true, nil
}

// Clean implements [Runner].
func (r *podRunner) Clean(ctx context.Context, host Host) (bool, error) {
	request, err := newRequest(host.DataDir, "clean")
	if err != nil {
		return false, err
	}
	response, pod, err := r.send(ctx, host, request)
	if err == nil && response.State == Succeeded {
		err = r.deletePod(ctx, pod)
	}
	if err != nil {
		return false, fmt.Errorf("removing the task files from Node %s: %w", host.Node, err)
	}
	return response.State == Succeeded, nil
}

// DeletePods implements [Runner].
func (r *podRunner) DeletePods(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	err := r.client.DeleteAllOf(ctx, &corev1.Pod{}, client.InNamespace(metav1.NamespaceSystem), client.HasLabels{podLabel}, client.GracePeriodSeconds(0))
	if err != nil {
		return fmt.Errorf("deleting the task Pods: %w", err)
	}
	return nil
}

// send delivers a request through the host's Pod, and returns that Pod. It deletes the Pod if the request cannot succeed.
func (r *podRunner) send(ctx context.Context, host Host, request request) (response, *corev1.Pod, error) {
	if !host.Worker && len(host.Keys) == 0 {
		return response{}, nil, errNoKey
	}
	defer isolation.Wait(ctx)()
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	pod, err := r.ensurePod(ctx, host)
	connected := false
	if pod != nil {
		connected, err = r.connect(ctx, host, pod)
	}
	if err != nil {
		return response{}, nil, err
	}
	if !connected {
		return pending("Waiting for Pod %s to start", podKey(host.Node)), nil, nil
	}
	result, err := r.shell(pod).sendTo(ctx, host, request, enterHost...)
	switch {
	case errors.Is(err, errNoStatus):
		return pending("Waiting for the kubelet of Node %s: %v", host.Node, err), pod, nil
	case err != nil:
		return response{}, nil, r.abandon(ctx, pod, err)
	}
	return result, pod, nil
}

func pending(format string, args ...any) response {
	return response{State: Pending, Message: fmt.Sprintf(format, args...)}
}

// readPod returns the host's Pod, or nil if there is none. It returns an error for a Pod that only has the same name, which any Node
// can create as a mirror Pod.
func (r *podRunner) readPod(ctx context.Context, host Host) (*corev1.Pod, error) {
	pod := &corev1.Pod{}
	switch err := r.client.Get(ctx, podKey(host.Node), pod); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("reading the task Pod: %w", err)
	case !metav1.HasLabel(pod.ObjectMeta, podLabel) || pod.Spec.NodeName != host.Node || metav1.HasAnnotation(pod.ObjectMeta, corev1.MirrorPodAnnotationKey):
		return nil, fmt.Errorf("the operator did not create Pod %s, which is on Node %.253q. Delete or rename it", podKey(host.Node), pod.Spec.NodeName)
	}
	return pod, nil
}

// ensurePod returns the host's Pod. It creates the Pod if it is missing, and replaces it if it can no longer be used. It returns nil
// if the caller should try again later.
func (r *podRunner) ensurePod(ctx context.Context, host Host) (*corev1.Pod, error) {
	pod, err := r.readPod(ctx, host)
	switch {
	case err != nil:
		return nil, err
	case pod == nil:
		return r.createPod(ctx, host)
	case !isUsedUp(pod, host.Image, time.Now()):
		return pod, nil
	}
	if err := r.deletePod(ctx, pod); err != nil {
		return nil, err
	}
	return r.createPod(ctx, host)
}

func (r *podRunner) createPod(ctx context.Context, host Host) (*corev1.Pod, error) {
	node := &corev1.Node{}
	if err := r.client.Get(ctx, client.ObjectKey{Name: host.Node}, node); err != nil {
		return nil, fmt.Errorf("reading the Node: %w", err)
	}
	if err := r.ensureServiceAccount(ctx); err != nil {
		return nil, fmt.Errorf("ensuring that the Pod's ServiceAccount exists: %w", err)
	}
	pod := newPod(node, host.Image)
	err := r.client.Create(ctx, pod)
	switch {
	case apierrors.IsAlreadyExists(err):
		// A concurrent call created the Pod, or a finalizer keeps the previous one.
		return nil, nil
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return nil, fmt.Errorf("the cluster rejected the task Pod (%w). Allow privileged Pods with the label %s in kube-system", err, podLabel)
	case err != nil:
		return nil, fmt.Errorf("creating the task Pod: %w", err)
	}
	return pod, nil
}

// ensureServiceAccount creates the default ServiceAccount unless kube-controller-manager has done so. The API server rejects a Pod
// whose ServiceAccount is missing, even if the Pod mounts no token.
func (r *podRunner) ensureServiceAccount(ctx context.Context) error {
	account := &corev1.ServiceAccount{Namespace: metav1.NamespaceSystem, Name: serviceAccount}
	err := r.client.Get(ctx, client.ObjectKeyFromObject(account), account)
	if apierrors.IsNotFound(err) {
		return client.IgnoreAlreadyExists(r.client.Create(ctx, account))
	}
	return err
}

// connect waits for the Pod to start and tests exec, once for each Pod. It returns false if the caller should try again later.
// The test is separate from the first request, because that request may stop K3s before the Pod could be annotated.
func (r *podRunner) connect(ctx context.Context, host Host, pod *corev1.Pod) (bool, error) {
	if isConnected(pod) {
		return true, nil
	}
	wasRunning := pod.Status.Phase == corev1.PodRunning
	if running, err := r.awaitRunning(ctx, host, pod); !running {
		return false, err
	}
	probe, err := newRequest(host.DataDir, "probe")
	if err != nil {
		return false, err
	}
	if _, err := r.shell(pod).sendTo(ctx, host, probe, enterHost...); err != nil {
		if ctx.Err() != nil && !wasRunning {
			// The Pod's start used up most of this call's time.
			return false, nil
		}
		if !errors.Is(err, errNotAServer) {
			err = fmt.Errorf("%w. Make sure that kubectl exec works for Pods on this Node", err)
		}
		return false, r.abandon(ctx, pod, err)
	}
	patch := client.MergeFrom(pod.DeepCopy())
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, connectedAnnotation, "true")
	if err := r.client.Patch(ctx, pod, patch); err != nil {
		return false, fmt.Errorf("annotating the task Pod: %w", err)
	}
	return true, nil
}

// awaitRunning reads the Pod again until it is running, for at most podWait.
func (r *podRunner) awaitRunning(ctx context.Context, host Host, pod *corev1.Pod) (bool, error) {
	for deadline := time.Now().Add(r.podWait); ; {
		if err := startError(pod, host.Image, time.Now()); err != nil {
			return false, r.abandon(ctx, pod, err)
		}
		if pod.Status.Phase == corev1.PodRunning {
			return true, nil
		}
		if time.Now().After(deadline) {
			return false, nil
		}
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-time.After(pollInterval):
		}
		current, err := r.readPod(ctx, host)
		if current == nil {
			return false, err
		}
		*pod = *current
	}
}

// abandon deletes a Pod through which no task can start, and returns the cause.
func (r *podRunner) abandon(ctx context.Context, pod *corev1.Pod, cause error) error {
	if err := r.deletePod(ctx, pod); err != nil {
		return fmt.Errorf("%w; %w", cause, err)
	}
	return cause
}

// deletePod deletes a Pod without waiting for its kubelet, which may be down. It has its own timeout, so that it also works after
// the call has timed out.
func (r *podRunner) deletePod(ctx context.Context, pod *corev1.Pod) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), deleteTimeout)
	defer cancel()
	err := r.client.Delete(ctx, pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &pod.UID})
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
		return fmt.Errorf("deleting the task Pod: %w", err)
	}
	return nil
}
