// Package v1alpha1 contains the API of the infrastructure provider for existing hosts.
//
// +kubebuilder:object:generate=true
// +groupName=infrastructure.cluster.x-k8s.io
package v1alpha1
