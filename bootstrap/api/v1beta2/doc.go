// Package v1beta2 contains the bootstrap API version that cluster-api-k3s stores. It is served so that existing manifests keep
// working. Only pkg/conversion uses it. Unchanged types are defined in v1beta1.
//
// +groupName=bootstrap.cluster.x-k8s.io
package v1beta2
