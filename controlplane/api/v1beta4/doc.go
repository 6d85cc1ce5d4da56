// Package v1beta4 contains the API of the K3s control plane provider: KThreesControlPlane, KThreesHostedControlPlane and their
// template kinds.
//
// +kubebuilder:object:generate=true
// +groupName=controlplane.cluster.x-k8s.io
package v1beta4
