package setup

import (
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/component-base/featuregate"
	"sigs.k8s.io/cluster-api/feature"
)

// tokenRotation is the feature gate that lets the control plane provider act on spec.rollout.rotateTokensAfter.
const tokenRotation featuregate.Feature = "TokenRotation"

// hostedControlPlane is the feature gate for KThreesHostedControlPlane. Its controller needs permissions that the provider's
// components do not grant.
const hostedControlPlane featuregate.Feature = "HostedControlPlane"

// Register this project's feature gates with those of Cluster API, so that one --feature-gates flag sets both. This must happen
// before the flag is defined, because no gate can be added afterwards.
func init() {
	utilruntime.Must(feature.MutableGates.Add(map[featuregate.Feature]featuregate.FeatureSpec{
		tokenRotation:      {Default: false, PreRelease: featuregate.Alpha},
		hostedControlPlane: {Default: false, PreRelease: featuregate.Alpha},
	}))
}
