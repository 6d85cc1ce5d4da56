package status

import (
	"fmt"
	"io"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// hostedStatus is the part of the result of "status" that only a hosted control plane has.
type hostedStatus struct {
	// Claim is the name of the PersistentVolumeClaim with the SQLite database. It is omitted with an external datastore.
	Claim string `json:"claim,omitempty"`

	// DataLost is the message of the Available condition if its reason is DataLost. It is omitted otherwise.
	DataLost string `json:"dataLost,omitempty"`

	// NotReconciled says why the control plane has no status. It is omitted if there is a status.
	NotReconciled string `json:"notReconciled,omitempty"`

	// Pods is empty if the user lacks permission to list Pods.
	Pods []hostedPod `json:"pods"`
}

// hostedPod summarizes the Pod of a hosted server.
type hostedPod struct {
	Name string `json:"name"`

	// Node is a Node of the management cluster, or empty if the Pod is not scheduled.
	Node     string                 `json:"node,omitempty"`
	Ready    metav1.ConditionStatus `json:"ready"`
	Restarts int32                  `json:"restarts"`
	Created  metav1.Time            `json:"created"`
	Deleting bool                   `json:"deleting"`
}

// hostedStatusOf returns nil unless the control plane is hosted.
func hostedStatusOf(cp target.Fields, pods []corev1.Pod) *hostedStatus {
	if !cp.RunsPods {
		return nil
	}
	result := &hostedStatus{Claim: cp.Claim, NotReconciled: cp.Unreconciled, Pods: make([]hostedPod, 0, len(pods))}
	if c := conditions.Get(cp.Object, controlplanev1.AvailableCondition); c != nil && c.Reason == controlplanev1.DataLostReason {
		result.DataLost = output.OneLine(c.Message)
	}
	for i := range pods {
		result.Pods = append(result.Pods, hostedPodOf(&pods[i]))
	}
	return result
}

func hostedPodOf(pod *corev1.Pod) hostedPod {
	p := hostedPod{
		Name: pod.Name, Node: pod.Spec.NodeName, Ready: metav1.ConditionUnknown, Created: pod.CreationTimestamp, Deleting: !pod.DeletionTimestamp.IsZero(),
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady {
			p.Ready = metav1.ConditionStatus(c.Status)
		}
	}
	for _, container := range pod.Status.ContainerStatuses {
		p.Restarts += container.RestartCount
	}
	return p
}

func (h *hostedStatus) summaryText(w io.Writer) {
	datastore := "external"
	if h.Claim != "" {
		datastore = "SQLite in PersistentVolumeClaim " + h.Claim
	}
	fmt.Fprintf(w, "Hosted:\tyes\nDatastore:\t%s\n", datastore)
	if h.DataLost != "" {
		fmt.Fprintf(w, "Data lost:\t%s\n", h.DataLost)
	}
	if h.NotReconciled != "" {
		fmt.Fprintf(w, "No status:\t%s\n", h.NotReconciled)
	}
}

// podsText prints the table of Pods. It prints nothing without Pods, because the user may only lack permission to list them.
func (h *hostedStatus) podsText(w io.Writer, palette output.Palette, now time.Time) {
	if len(h.Pods) > 0 {
		fmt.Fprintln(w)
		palette.Line(w, "POD", "NODE", "READY", "RESTARTS", "AGE")
	}
	for _, p := range h.Pods {
		name := p.Name
		if p.Deleting {
			name += " (being deleted)"
		}
		palette.Row(w, output.Cell{Text: name}, output.Cell{Text: p.Node}, healthCell(p.Ready),
			output.Cell{Text: strconv.Itoa(int(p.Restarts))}, output.Cell{Text: duration.HumanDuration(now.Sub(p.Created.Time))})
	}
}
