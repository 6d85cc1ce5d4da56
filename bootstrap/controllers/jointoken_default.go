package controllers

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// +kubebuilder:rbac:groups=controlplane.cluster.x-k8s.io,resources=kthreescontrolplanes;kthreeshostedcontrolplanes,verbs=get

// recordDefaultJoinToken records on the KThreesConfig whether the worker gets its own token by default, so that the control plane
// provider creates that token. The spec is not changed, because it belongs to the template. Call it only while the bootstrap data
// is not final.
func (r *Reconciler) recordDefaultJoinToken(ctx context.Context, s *scope) error {
	wanted := ""
	// An existing host gets its bootstrap data over SSH, so it has no user data that others could read.
	hasUserData := !existinghosts.IsMachineKind(s.owner.infrastructure)
	if s.config.Spec.JoinToken == "" && hasUserData && whyNoOwnToken(s) == "" {
		servers, err := r.readServerSpec(ctx, s)
		if err != nil {
			return err
		}
		if k3s.AcceptsBootstrapTokens(servers) {
			wanted = string(bootstrapv1.PerMachineJoinToken)
		}
	}
	if s.config.Annotations[bootstrapv1.DefaultJoinTokenAnnotation] == wanted {
		return nil
	}
	base := s.config.DeepCopy()
	metav1.SetMetaDataAnnotation(&s.config.ObjectMeta, bootstrapv1.DefaultJoinTokenAnnotation, wanted)
	if wanted == "" {
		delete(s.config.Annotations, bootstrapv1.DefaultJoinTokenAnnotation)
	}
	return r.patchMetadata(ctx, s.config, base)
}

// readServerSpec returns the spec of the cluster's servers, which is empty while the control plane object is missing. It reads
// from the API server, because only a new worker needs the object.
func (r *Reconciler) readServerSpec(ctx context.Context, s *scope) (*bootstrapv1.KThreesConfigSpec, error) {
	ref := s.cluster.Spec.ControlPlaneRef
	onMachines, hosted := &controlplanev1.KThreesControlPlane{}, &controlplanev1.KThreesHostedControlPlane{}
	isHosted := controlplanev1.IsKThreesHostedControlPlane(ref)
	var controlPlane client.Object = onMachines
	if isHosted {
		controlPlane = hosted
	}
	key := client.ObjectKey{Namespace: s.cluster.Namespace, Name: ref.Name}
	if err := r.APIReader.Get(ctx, key, controlPlane); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading %s %s: %w", ref.Kind, ref.Name, err)
	}
	if isHosted {
		return &bootstrapv1.KThreesConfigSpec{ServerConfig: hosted.Spec.ServerConfig}, nil
	}
	return &onMachines.Spec.KThreesConfigSpec, nil
}
