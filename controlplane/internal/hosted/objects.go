package hosted

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	policyv1ac "k8s.io/client-go/applyconfigurations/policy/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hosted/hostedserver"
)

func (f *facts) ownerReference() *metav1ac.OwnerReferenceApplyConfiguration {
	return metav1ac.OwnerReference().WithAPIVersion(kind.GroupVersion().String()).WithKind(kind.Kind).WithName(f.name()).
		WithUID(f.controlPlane.UID).WithController(true).WithBlockOwnerDeletion(true)
}

func (f *facts) selector() *metav1ac.LabelSelectorApplyConfiguration {
	return metav1ac.LabelSelector().WithMatchLabels(f.labels())
}

// desiredPolicy returns the NetworkPolicy. It limits egress, because K3s lets an administrator of the workload cluster open
// connections from the Pods to any address. It has no owner, so that it outlives the Pods in a foreground deletion.
func (f *facts) desiredPolicy(options *PodOptions) *networkingv1ac.NetworkPolicyApplyConfiguration {
	port := func(protocol corev1.Protocol, number int32) *networkingv1ac.NetworkPolicyPortApplyConfiguration {
		return networkingv1ac.NetworkPolicyPort().WithProtocol(protocol).WithPort(intstr.FromInt32(number))
	}
	const dnsPort = 53
	return networkingv1ac.NetworkPolicy(f.name(), f.cluster.Namespace).WithLabels(f.labels()).
		WithSpec(networkingv1ac.NetworkPolicySpec().WithPodSelector(f.selector()).
			WithPolicyTypes(networkingv1.PolicyTypeIngress, networkingv1.PolicyTypeEgress).
			WithIngress(networkingv1ac.NetworkPolicyIngressRule().WithPorts(port(corev1.ProtocolTCP, serverPort))).
			WithEgress(
				networkingv1ac.NetworkPolicyEgressRule().WithPorts(port(corev1.ProtocolUDP, dnsPort), port(corev1.ProtocolTCP, dnsPort)).WithTo(options.DNSPeers...),
				networkingv1ac.NetworkPolicyEgressRule().WithPorts(port(corev1.ProtocolTCP, serverPort)).
					WithTo(networkingv1ac.NetworkPolicyPeer().WithPodSelector(f.selector()))))
}

// desiredBudget returns the PodDisruptionBudget. It lets a drain evict one server at a time, and therefore also a single server.
func (f *facts) desiredBudget() *policyv1ac.PodDisruptionBudgetApplyConfiguration {
	return policyv1ac.PodDisruptionBudget(f.name(), f.cluster.Namespace).WithLabels(f.labels()).WithOwnerReferences(f.ownerReference()).
		WithSpec(policyv1ac.PodDisruptionBudgetSpec().WithSelector(f.selector()).WithMaxUnavailable(intstr.FromInt32(1)).
			WithUnhealthyPodEvictionPolicy(policyv1.AlwaysAllow))
}

// claimSize returns spec.storage.size, whose format the CRD has checked.
func (f *facts) claimSize() resource.Quantity {
	size, _ := resource.ParseQuantity(cmp.Or(f.spec().Storage.Size, controlplanev1.DefaultHostedStorageSize))
	return size
}

// newClaim returns the claim for the SQLite database. It has no owner, because clusterctl move deletes the control plane in the
// source cluster, and the garbage collector would then delete the only copy of the data.
func (f *facts) newClaim() *corev1.PersistentVolumeClaim {
	claim := &corev1.PersistentVolumeClaim{
		Namespace: f.cluster.Namespace, Name: hostedserver.ClaimName(f.name()), Labels: f.labels(),
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: f.claimSize()}},
		},
	}
	if class := f.spec().Storage.StorageClassName; class != "" {
		claim.Spec.StorageClassName = &class
	}
	return claim
}
