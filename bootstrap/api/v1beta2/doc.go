// Package v1beta2 contains the v1beta2 bootstrap API, which is the storage version of the cluster-api-k3s provider. The CRDs
// still serve this version so that existing manifests keep working. Only internal/conversion uses these types. Types that did not
// change between the two versions are defined in package v1beta1.
//
// +groupName=bootstrap.cluster.x-k8s.io
package v1beta2
