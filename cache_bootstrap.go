package main

import (
	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/capk3s/capk3s/internal/cachetrim"
)

// managementTransform returns the transform of the management cluster cache. A process that runs only the bootstrap provider
// needs far fewer fields than one that runs the control plane provider.
func managementTransform(o *options) toolscache.TransformFunc {
	if !o.runs(controlPlaneControllers) {
		return cachetrim.ForBootstrap
	}
	return func(object any) (any, error) {
		trimmed, err := cachetrim.ForControlPlane(object)
		// The managed fields that remain on a Secret show whether cluster-api-k3s wrote its data, so all entries are needed.
		if _, isSecret := trimmed.(*corev1.Secret); isSecret || err != nil {
			return trimmed, err
		}
		return keepAppliedFields(trimmed)
	}
}
