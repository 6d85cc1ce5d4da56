package controllers

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

// recordDefaultJoinToken records on the KThreesConfig whether the worker gets its own token by default, so that the control plane
// provider creates that token. The spec is not changed, because it belongs to the template. Call it only while the bootstrap data
// is not final.
func (r *Reconciler) recordDefaultJoinToken(ctx context.Context, s *scope) error {
	wanted := ""
	// An existing host gets its bootstrap data over SSH, so it has no user data that others could read.
	hasUserData := !existinghosts.IsMachineKind(s.owner.infrastructure)
	if s.config.Spec.JoinToken == "" && hasUserData && whyNoOwnToken(s) == "" {
		refused, err := r.serversRefuseOwnTokens(ctx, s.cluster)
		if err != nil {
			return err
		}
		if !refused {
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
