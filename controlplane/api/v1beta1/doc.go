// Package v1beta1 contains the oldest control plane API version of cluster-api-k3s. It is served so that existing manifests keep
// working. Only pkg/conversion uses it.
//
// +groupName=controlplane.cluster.x-k8s.io
package v1beta1
