// Package v1beta1 contains the v1beta1 bootstrap API of the cluster-api-k3s provider. The CRDs still serve this version so that
// existing manifests keep working. Only internal/conversion uses these types.
//
// +groupName=bootstrap.cluster.x-k8s.io
package v1beta1
