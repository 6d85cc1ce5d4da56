package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/uuid"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/fakek3s"
)

const (
	controlPlaneLabel = "node-role.kubernetes.io/control-plane"

	// imagesPerNode is half of the number of images that a kubelet reports at most.
	imagesPerNode = 25

	// heartbeatInterval is how often a kubelet writes an unchanged Node status.
	heartbeatInterval = 5 * time.Minute
)

var nodeKind = corev1.SchemeGroupVersion.WithKind("Node")

func providerID(machine *clusterv1.Machine) string { return "simulated:///" + machine.Name }

// newNode returns a Node with the fields that the kubelet, a cloud provider and Flannel set. Cluster API adds more
// annotations.
func newNode(machine *clusterv1.Machine) *corev1.Node {
	address := fakek3s.Address(machine.Name)
	resources := corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse("4"), corev1.ResourceMemory: resource.MustParse("16374584Ki"),
		corev1.ResourceEphemeralStorage: resource.MustParse("81106868Ki"), corev1.ResourcePods: resource.MustParse("110"),
		"hugepages-1Gi": resource.MustParse("0"), "hugepages-2Mi": resource.MustParse("0"),
	}
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{
			Name: machine.Name,
			Labels: map[string]string{
				corev1.LabelHostname: machine.Name, corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64",
				"beta.kubernetes.io/os": "linux", "beta.kubernetes.io/arch": "amd64",
				corev1.LabelInstanceTypeStable: "standard-4", corev1.LabelInstanceType: "standard-4",
				corev1.LabelTopologyRegion: "region-1", corev1.LabelTopologyZone: "region-1a",
			},
			Annotations: map[string]string{
				"alpha.kubernetes.io/provided-node-ip":                   address,
				"flannel.alpha.coreos.com/backend-data":                  `{"VNI":1,"VtepMAC":"6e:1f:0c:52:9a:d4"}`,
				"flannel.alpha.coreos.com/backend-type":                  "vxlan",
				"flannel.alpha.coreos.com/kube-subnet-manager":           "true",
				"flannel.alpha.coreos.com/public-ip":                     address,
				"node.alpha.kubernetes.io/ttl":                           "0",
				"volumes.kubernetes.io/controller-managed-attach-detach": "true",
			},
		},
		Spec: corev1.NodeSpec{ProviderID: providerID(machine), PodCIDR: "10.42.0.0/24", PodCIDRs: []string{"10.42.0.0/24"}},
		Status: corev1.NodeStatus{
			Capacity: resources, Allocatable: resources,
			Addresses:       []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: address}, {Type: corev1.NodeHostName, Address: machine.Name}},
			DaemonEndpoints: corev1.NodeDaemonEndpoints{KubeletEndpoint: corev1.DaemonEndpoint{Port: 10250}},
			NodeInfo: corev1.NodeSystemInfo{
				MachineID: randomHex(16), SystemUUID: string(uuid.NewUUID()), BootID: string(uuid.NewUUID()),
				KernelVersion: "6.8.0-79-generic", OSImage: "Ubuntu 24.04.3 LTS", OperatingSystem: "linux", Architecture: "amd64",
				ContainerRuntimeVersion: "containerd://2.1.4", KubeletVersion: machine.Spec.Version,
			},
			Conditions: []corev1.NodeCondition{
				{Type: corev1.NodeMemoryPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasSufficientMemory", Message: "kubelet has sufficient memory available"},
				{Type: corev1.NodeDiskPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasNoDiskPressure", Message: "kubelet has no disk pressure"},
				{Type: corev1.NodePIDPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasSufficientPID", Message: "kubelet has sufficient PID available"},
				{Type: corev1.NodeReady, Status: corev1.ConditionTrue, Reason: "KubeletReady", Message: "kubelet is posting ready status"},
			},
		},
	}
	for i := range node.Status.Conditions {
		node.Status.Conditions[i].LastTransitionTime, node.Status.Conditions[i].LastHeartbeatTime = metav1.Now(), metav1.Now()
	}
	for i := range imagesPerNode {
		repository := fmt.Sprintf("registry.example.com/platform/component-%02d", i)
		node.Status.Images = append(node.Status.Images, corev1.ContainerImage{
			Names: []string{repository + "@sha256:" + randomHex(32), repository + ":v1.12.3"}, SizeBytes: 50_000_000,
		})
	}
	return node
}

// withManagedFields makes a manager the owner of all fields of an object. A real object splits these fields among a few
// managers, with about the same total size.
func withManagedFields(object client.Object, manager string) client.Object {
	// Neither conversion can fail for the benchmark's own objects.
	content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	owned, _ := json.Marshal(fieldSet(content))
	object.SetManagedFields([]metav1.ManagedFieldsEntry{{
		Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "v1", Time: new(metav1.Now()),
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(string(owned)),
	}})
	return object
}

// fieldSet returns the FieldsV1 form of a JSON value. Lists are atomic unless their items have a type, like conditions.
func fieldSet(value any) map[string]any {
	set := map[string]any{}
	switch value := value.(type) {
	case map[string]any:
		for name, field := range value {
			set["f:"+name] = fieldSet(field)
		}
	case []any:
		for _, item := range value {
			if fields, ok := item.(map[string]any); ok && fields["type"] != nil {
				set[fmt.Sprintf(`k:{"type":%q}`, fields["type"])] = fieldSet(item)
			}
		}
	}
	return set
}

// routine is a periodic update of every Node, or of every server's Node.
type routine struct {
	interval    time.Duration
	onlyServers bool
	change      func(*corev1.Node)
}

var kubeletHeartbeat = routine{interval: heartbeatInterval, change: func(node *corev1.Node) { renewConditions(node, false) }}

// renewConditions renews the heartbeat of either K3s' etcd condition or the kubelet's conditions.
func renewConditions(node *corev1.Node, etcd bool) {
	for i, condition := range node.Status.Conditions {
		if (condition.Type == "EtcdIsVoter") == etcd {
			node.Status.Conditions[i].LastHeartbeatTime = metav1.Now()
		}
	}
}

// run updates each Node once in every interval, until ctx ends. The updates are evenly spaced, and those of one cluster are
// as far apart as possible, so a provider cannot handle several of them in one reconcile.
func (r routine) run(ctx context.Context, clusters []*workload) {
	perCluster, start := len(r.nodes(clusters[0])), time.Now()
	step := r.interval / time.Duration(len(clusters)*perCluster)
	for n := 0; sleep(ctx, time.Until(start.Add(time.Duration(n)*step))) == nil; n++ {
		cluster := clusters[n%len(clusters)]
		// During a rollout, a cluster has an additional Node.
		for i, nodes := n/len(clusters)%perCluster, r.nodes(cluster); i < len(nodes); i += perCluster {
			cluster.changeNode(nodes[i].GetName(), r.change)
		}
	}
}

func (r routine) nodes(cluster *workload) []client.Object {
	nodes, _ := cluster.store.list(everything(nodeKind))
	return slices.DeleteFunc(nodes, func(node client.Object) bool { return r.onlyServers && !isServer(node) })
}

// changeNode does nothing if the Node was deleted.
func (w *workload) changeNode(name string, change func(*corev1.Node)) {
	_, _ = w.store.update(objectID{kind: nodeKind, name: name}, func(node client.Object) (client.Object, error) {
		change(node.(*corev1.Node))
		return node, nil
	})
}

func isServer(node client.Object) bool {
	_, found := node.GetLabels()[controlPlaneLabel]
	return found
}
