package connections

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// statusScheme has only the kinds of errors and options. client-go decodes a response into any kind of its scheme that the response
// names, even if the request was for a different kind.
var (
	statusScheme = newStatusScheme()
	statusCodecs = serializer.NewCodecFactory(statusScheme)
)

func newStatusScheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, corev1.SchemeGroupVersion)
	return scheme
}

// nodeFields and podFields list the fields that the operator reads. They contain no resource quantity, because parsing one such as
// "1e-999999999" takes minutes and cannot be canceled.
type nodeFields struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     corev1.NodeSpec   `json:"spec"`
	Status   struct {
		Addresses  []corev1.NodeAddress   `json:"addresses"`
		Conditions []corev1.NodeCondition `json:"conditions"`
		NodeInfo   corev1.NodeSystemInfo  `json:"nodeInfo"`
	} `json:"status"`
}

func (f *nodeFields) node() *corev1.Node {
	status := corev1.NodeStatus{Addresses: f.Status.Addresses, Conditions: f.Status.Conditions, NodeInfo: f.Status.NodeInfo}
	return &corev1.Node{ObjectMeta: f.Metadata, Spec: f.Spec, Status: status}
}

type podFields struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     struct {
		NodeName string `json:"nodeName"`
	} `json:"spec"`
	Status struct {
		Phase             corev1.PodPhase `json:"phase"`
		Reason            string          `json:"reason"`
		Message           string          `json:"message"`
		ContainerStatuses []struct {
			State corev1.ContainerState `json:"state"`
		} `json:"containerStatuses"`
	} `json:"status"`
}

func (f *podFields) pod() *corev1.Pod {
	status := corev1.PodStatus{Phase: f.Status.Phase, Reason: f.Status.Reason, Message: f.Status.Message}
	for _, container := range f.Status.ContainerStatuses {
		status.ContainerStatuses = append(status.ContainerStatuses, corev1.ContainerStatus{State: container.State})
	}
	return &corev1.Pod{ObjectMeta: f.Metadata, Spec: corev1.PodSpec{NodeName: f.Spec.NodeName}, Status: status}
}

// decode overwrites an object with a response of the same kind. A Node gets only the [nodeFields], and a Pod only the [podFields].
func decode(response *unstructured.Unstructured, kind string, object client.Object) (err error) {
	if response.GetKind() != kind {
		return fmt.Errorf("the response is not a %s", kind)
	}
	switch into := object.(type) {
	case *corev1.Node:
		fields := &nodeFields{}
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(response.Object, fields)
		*into = *fields.node()
	case *corev1.Pod:
		fields := &podFields{}
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(response.Object, fields)
		*into = *fields.pod()
	default:
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(response.Object, object)
	}
	if err != nil {
		// Do not wrap err: it can quote the data of a Secret.
		return fmt.Errorf("the response is not a valid %s", kind)
	}
	return nil
}

// cachedNodeFields lists the fields that the controllers read from cached Nodes. Each heartbeat sends the whole Node, so the decoder
// skips the others.
type cachedNodeFields struct {
	Kind     string `json:"kind"`
	Metadata struct {
		Name              string            `json:"name"`
		UID               types.UID         `json:"uid"`
		ResourceVersion   string            `json:"resourceVersion"`
		Labels            map[string]string `json:"labels"`
		Annotations       map[string]string `json:"annotations"`
		CreationTimestamp metav1.Time       `json:"creationTimestamp"`
		DeletionTimestamp *metav1.Time      `json:"deletionTimestamp"`
	} `json:"metadata"`
	Spec struct {
		ProviderID string `json:"providerID"`
	} `json:"spec"`
	Status struct {
		Addresses  []corev1.NodeAddress   `json:"addresses"`
		Conditions []corev1.NodeCondition `json:"conditions"`
		NodeInfo   struct {
			KubeletVersion string `json:"kubeletVersion"`
		} `json:"nodeInfo"`
	} `json:"status"`
}

// node returns a Node with only K3s' annotations and the conditions that the controllers read. Never send it in an update, which
// would erase the other fields. A merge patch between two copies is safe.
func (f *cachedNodeFields) node() *corev1.Node {
	trimmed := &corev1.Node{
		Name: f.Metadata.Name, UID: f.Metadata.UID, ResourceVersion: f.Metadata.ResourceVersion, Labels: f.Metadata.Labels,
		CreationTimestamp: f.Metadata.CreationTimestamp, DeletionTimestamp: f.Metadata.DeletionTimestamp,
		Spec: corev1.NodeSpec{ProviderID: f.Spec.ProviderID},
		Status: corev1.NodeStatus{
			Addresses: f.Status.Addresses,
			NodeInfo:  corev1.NodeSystemInfo{KubeletVersion: f.Status.NodeInfo.KubeletVersion},
		},
	}
	for key, value := range f.Metadata.Annotations {
		if strings.Contains(key, "k3s") {
			metav1.SetMetaDataAnnotation(&trimmed.ObjectMeta, key, value)
		}
	}
	for _, condition := range f.Status.Conditions {
		if condition.Type == corev1.NodeReady || condition.Type == k3s.EtcdIsVoterCondition {
			trimmed.Status.Conditions = append(trimmed.Status.Conditions, condition)
		}
	}
	return trimmed
}
