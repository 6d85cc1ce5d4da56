// Package v1beta1 contains the oldest bootstrap API version of cluster-api-k3s. It is served so that existing manifests keep
// working. Only pkg/conversion uses it.
//
// +groupName=bootstrap.cluster.x-k8s.io
package v1beta1
