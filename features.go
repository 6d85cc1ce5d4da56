package main

import (
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/component-base/featuregate"
	"sigs.k8s.io/cluster-api/feature"
)

// tokenRotation is the feature gate that lets the control plane provider act on spec.rollout.rotateTokensAfter. It is off by
// default, because the rotation relies on K3s behavior that has not been verified with a real K3s.
const tokenRotation featuregate.Feature = "TokenRotation"

// hostedControlPlane is the feature gate for KThreesHostedControlPlane. It is off by default, because K3s has not been verified in
// such Pods, and because the controller needs permissions that the provider's components do not grant.
const hostedControlPlane featuregate.Feature = "HostedControlPlane"

// Register this project's feature gates with those of Cluster API, so that one --feature-gates flag sets both. This must happen
// before the flag is defined, because no gate can be added afterwards.
func init() {
	utilruntime.Must(feature.MutableGates.Add(map[featuregate.Feature]featuregate.FeatureSpec{
		tokenRotation:      {Default: false, PreRelease: featuregate.Alpha},
		hostedControlPlane: {Default: false, PreRelease: featuregate.Alpha},
	}))
}
