package nodetask

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/capk3s/capk3s/internal/hostreport"
)

var (
	host    = Host{Node: "server", Image: "task:v1", Keys: []Key{NewKey([]byte(keyContent))}}
	running = corev1.PodStatus{Phase: corev1.PodRunning}
)

// cluster is a fake API server, and a host that gives scripted responses.
type cluster struct {
	*podRunner
	t *testing.T
	// store holds the objects, without the admission of Pods.
	store client.WithWatch
	// status is the status of each new Pod, and rejection is the error of creating a Pod.
	status    corev1.PodStatus
	rejection error
	// response is the host's output for requests other than the probe. execErr ends those requests, and probeErr the probe.
	response          string
	execErr, probeErr error
	// command is the last command that ran in the Pod, without the proof.
	command []string
}

// report returns the output of a script that reports the entries.
func report(entries ...string) string {
	return hostreport.Prefix + strings.Join(entries, "\n"+hostreport.Prefix) + "\n"
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{t: t, status: running, response: report("Running", "Succeeded")}
	create := func(ctx context.Context, api client.WithWatch, object client.Object, options ...client.CreateOption) error {
		if pod, ok := object.(*corev1.Pod); ok {
			if c.rejection != nil {
				return c.rejection
			}
			if err := api.Get(ctx, client.ObjectKey{Namespace: pod.Namespace, Name: pod.Spec.ServiceAccountName}, &corev1.ServiceAccount{}); err != nil {
				return err
			}
			pod.UID, pod.CreationTimestamp, pod.Status = uuid.NewUUID(), metav1.Now(), c.status
		}
		return api.Create(ctx, object, options...)
	}
	shell := func(_ context.Context, command []string, stdin io.Reader, stdout, _ io.Writer) error {
		c.command = slices.Clone(command)
		// The arguments of the proof are the shell, its flag, the script, its name, the key file and the challenge.
		at := slices.Index(command, proveScript) - 2
		c.command = slices.Delete(c.command, at, at+6)
		_, _ = stdout.Write(host.Keys[0].proof(command[at+5]))
		request, err := io.ReadAll(stdin)
		require.NoError(t, err)
		response, err := c.response, c.execErr
		if strings.HasSuffix(string(request), "\nprobe") {
			if response, err = report("Succeeded"), c.probeErr; err != nil {
				return err
			}
		}
		_, _ = io.WriteString(stdout, response)
		return err
	}
	node := &corev1.Node{Name: host.Node, UID: "node-uid"}
	c.store = fake.NewClientBuilder().WithObjects(node).Build()
	c.podRunner = &podRunner{
		client: interceptor.NewClient(c.store, interceptor.Funcs{Create: create}),
		shell:  func(*corev1.Pod) Shell { return shell },
	}
	return c
}

func (c *cluster) run() (Status, error) { return c.Run(c.t.Context(), host, copyTask("a")) }

func (c *cluster) mustRun() Status {
	c.t.Helper()
	status, err := c.run()
	require.NoError(c.t, err)
	return status
}

func (c *cluster) pods() []corev1.Pod {
	c.t.Helper()
	var pods corev1.PodList
	require.NoError(c.t, c.client.List(c.t.Context(), &pods))
	return pods.Items
}

// changePod stores a changed copy of the only Pod, including fields that an update cannot change.
func (c *cluster) changePod(change func(*corev1.Pod)) {
	pod := c.pods()[0]
	change(&pod)
	require.NoError(c.t, c.store.Delete(c.t.Context(), &pod))
	pod.ResourceVersion = ""
	require.NoError(c.t, c.store.Create(c.t.Context(), &pod))
}

func waiting(reason, message string) corev1.PodStatus {
	state := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
	return corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{{State: state}}}
}

func TestRunner_OpensTheImageFileBeforeItEntersTheHost(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	onHost := []string{"nsenter", "-t", "1", "-m", "--", "/bin/sh", "-c", loader}
	c.mustRun()
	assert.Equal(t, onHost, c.command)
	_, err := c.Run(t.Context(), host, imageTask)
	require.NoError(t, err)
	assert.Equal(t, append([]string{"sh", "-c", opener, imageTask.ImageFile}, onHost...), c.command)
}

func TestRunner_DistinguishesAnAbsentTaskFromAnUnreachableHost(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	for response, want := range map[string]State{report("Absent"): Absent, hostreport.Prefix + "Abs": Pending, report("Running"): Running} {
		c.response, c.execErr = response, io.EOF
		status, err := c.Status(t.Context(), host, "a")
		require.NoError(t, err)
		assert.Equal(t, want, status.State)
	}
}

func TestRunner_ReadsFilesOnceTheResponseIsComplete(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	const payload = "=dGV4dA==\n-\n"
	c.response, c.execErr = report("file =dGV4dA==", "file -"), io.EOF
	files, done, err := c.Read(t.Context(), host, "/a", "/b")
	require.NoError(t, err)
	assert.False(t, done)
	assert.Empty(t, files)

	c.response += report(fmt.Sprintf("Succeeded %x", sha256.Sum256([]byte(payload))))
	files, done, err = c.Read(t.Context(), host, "/a", "/b")
	require.NoError(t, err)
	assert.True(t, done)
	assert.Equal(t, map[string][]byte{"/a": []byte("text")}, files)

	c.response = strings.Replace(c.response, "dGV4", "", 1)
	_, done, err = c.Read(t.Context(), host, "/a", "/b")
	require.EqualError(t, err, "reading files on Node server: the host's response is incomplete")
	assert.False(t, done)
}

func TestRunner_KeepsOnePodUntilClean(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	assert.Equal(t, Status{State: Succeeded}, c.mustRun())
	pods := c.pods()
	require.Len(t, pods, 1)
	assert.Equal(t, []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: "server", UID: "node-uid"}}, pods[0].OwnerReferences)
	assert.Equal(t, "skip", pods[0].Labels["cluster.x-k8s.io/drain"])
	assert.False(t, *pods[0].Spec.AutomountServiceAccountToken)
	c.mustRun()
	assert.Equal(t, pods, c.pods())

	for _, response := range []string{report("Pending Waiting for task a to finish"), report("Succeeded")} {
		c.response = response
		done, err := c.Clean(t.Context(), host)
		require.NoError(t, err)
		assert.Equal(t, response == report("Succeeded"), done)
		assert.Equal(t, done, len(c.pods()) == 0)
	}
}

func TestRunner_DeletesThePodIfATaskCannotStart(t *testing.T) {
	t.Parallel()
	startFailed := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "StartError", ExitCode: 128}}
	for want, prepare := range map[string]func(*cluster){
		"image task:v1 cannot be pulled (ErrImagePull: not found). Check that the version": func(c *cluster) { c.status = waiting("ErrImagePull", "not found") },
		"container cannot start (CreateContainerError)":                                    func(c *cluster) { c.status = waiting("CreateContainerError", "") },
		"container ended (StartError, exit code 128)": func(c *cluster) {
			c.status = corev1.PodStatus{Phase: corev1.PodFailed, ContainerStatuses: []corev1.ContainerStatus{{State: startFailed}}}
		},
		"the kubelet rejected the Pod (OutOfpods)": func(c *cluster) { c.status = corev1.PodStatus{Phase: corev1.PodFailed, Reason: "OutOfpods"} },
		"violates PodSecurity). Allow privileged Pods": func(c *cluster) {
			c.rejection = apierrors.NewForbidden(corev1.Resource("pods"), "task", errors.New("violates PodSecurity"))
		},
		"did not start within 5 minutes": func(c *cluster) {
			c.status = waiting("ContainerCreating", "")
			assert.Equal(t, Status{State: Pending, Message: "Waiting for Pod kube-system/capk3s-task-server to start"}, c.mustRun())
			c.changePod(func(pod *corev1.Pod) { pod.CreationTimestamp.Time = time.Now().Add(-6 * time.Minute) })
		},
		"bad gateway. Make sure that kubectl exec works": func(c *cluster) { c.probeErr = errors.New("bad gateway") },
		"on Node server: Cannot write /etc.":             func(c *cluster) { c.response = report("Error Cannot write /etc.") },
	} {
		c := newCluster(t)
		prepare(c)
		_, err := c.run()
		assert.ErrorContains(t, err, want)
		assert.Empty(t, c.pods(), want)
	}
}

func TestRunner_DeletesThePodOfAnUnsupportedHost(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	c.response = report("Failed UnsupportedHost No systemd.")
	assert.Equal(t, Status{Failed, UnsupportedHostReason, "No systemd."}, c.mustRun())
	assert.Empty(t, c.pods())
}

func TestRunner_WaitsWhileK3sRestarts(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	c.response, c.execErr = report("Running")+hostreport.Prefix+"Failed Trunca", errors.New("connection reset")
	assert.Equal(t, Status{State: Running}, c.mustRun())
	c.response = ""
	assert.Equal(t, Status{State: Pending, Message: "Waiting for the kubelet of Node server: the host did not respond: connection reset"}, c.mustRun())
	assert.Len(t, c.pods(), 1)
}

func TestRunner_LimitsTheMessageOfAHost(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	c.response = report("Failed Long " + strings.Repeat("x", 1<<20))
	status := c.mustRun()
	assert.Equal(t, "Long", status.Reason)
	assert.Less(t, len(status.Message), maxOutput)
}

func TestRunner_ReplacesAPodThatIsUsedUp(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*corev1.Pod){
		"reboot":          func(pod *corev1.Pod) { pod.Status.Phase = corev1.PodFailed },
		"end of sleep":    func(pod *corev1.Pod) { pod.Status.Phase = corev1.PodSucceeded },
		"past deadline":   func(pod *corev1.Pod) { pod.CreationTimestamp.Time = time.Now().Add(-time.Hour) },
		"different image": func(pod *corev1.Pod) { pod.Annotations[imageAnnotation] = "task:v0" },
	} {
		c := newCluster(t)
		c.mustRun()
		c.changePod(change)
		previous := c.pods()[0].UID
		assert.Equal(t, Status{State: Succeeded}, c.mustRun(), name)
		assert.NotEqual(t, previous, c.pods()[0].UID, name)
	}
}

func TestRunner_LeavesForeignPodsAlone(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	c.mustRun()
	require.NoError(t, c.DeletePods(t.Context()))
	assert.Empty(t, c.pods())

	c.mustRun()
	c.changePod(func(pod *corev1.Pod) { pod.Labels = nil })
	_, err := c.run()
	assert.ErrorContains(t, err, "the operator did not create Pod kube-system/capk3s-task-server")
	require.NoError(t, c.DeletePods(t.Context()))
	assert.Len(t, c.pods(), 1)
}

func TestPodName_IsValidForALongNodeName(t *testing.T) {
	t.Parallel()
	assert.Empty(t, validation.IsDNS1123Subdomain(podName(strings.Repeat("a", 253))))
}

// Any Node can create a mirror Pod with the name of the task Pod, at any time.
func TestRunner_SendsNothingToAPodThatItDidNotCreate(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*corev1.Pod){
		"different Node": func(pod *corev1.Pod) { pod.Spec.NodeName = "worker" },
		"mirror Pod":     func(pod *corev1.Pod) { pod.Annotations[corev1.MirrorPodAnnotationKey] = "" },
	} {
		for _, beforeCreate := range []bool{true, false} {
			c := newCluster(t)
			c.podWait = time.Minute
			c.client = interceptor.NewClient(c.store, interceptor.Funcs{
				Create: func(ctx context.Context, api client.WithWatch, object client.Object, options ...client.CreateOption) error {
					pod, isPod := object.(*corev1.Pod)
					if !isPod {
						return api.Create(ctx, object, options...)
					}
					pod.CreationTimestamp = metav1.Now()
					foreign := pod.DeepCopy()
					foreign.Status = running
					change(foreign)
					if err := api.Create(ctx, foreign); !beforeCreate {
						return err
					}
					return api.Create(ctx, pod)
				},
			})
			status, _ := c.run()
			assert.NotEqual(t, Succeeded, status.State, name)
			_, err := c.run()
			assert.ErrorContains(t, err, "the operator did not create Pod", name)
			assert.Empty(t, c.command, name)
		}
	}
}
