//go:build tools

// Package kubernetesoldest pins the oldest Kubernetes that Cluster API supports in a management cluster.
package kubernetesoldest

import (
	_ "k8s.io/kubernetes/cmd/kube-apiserver"
	_ "k8s.io/kubernetes/cmd/kube-controller-manager"
)
