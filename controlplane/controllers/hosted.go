package controllers

import (
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/internal/hosted"
)

// The metrics cover hosted control planes even without their role and feature gate, so that an alert can report both as missing.
// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreeshostedcontrolplanes,verbs=list;watch

// HostedReconciler reconciles KThreesHostedControlPlanes. Its permissions are in a separate role, in config/hosted.
type HostedReconciler = hosted.Reconciler

// HostedPodOptions holds the settings of hosted servers that only the management cluster's administrator may choose.
type HostedPodOptions = hosted.PodOptions

// DefaultHostedImageRepository is the default of [HostedPodOptions.ImageRepository].
const DefaultHostedImageRepository = hosted.DefaultImageRepository

// HostedKinds returns the kinds that a [HostedReconciler] watches and that the manager should cache only if they have the label
// controlplane.cluster.x-k8s.io/k3s-hosted.
func HostedKinds() []client.Object { return hosted.Kinds() }
