package diff

import (
	"fmt"
	"time"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// tokenRotationEffect describes the effect of a change to spec.rollout.rotateTokensAfter. It returns "" if the field is unchanged,
// or if removing the field has no effect.
func tokenRotationEffect(before, after *controlplanev1.KThreesControlPlane, now time.Time) string {
	const restart = "K3s would restart on one server at a time, and the rotation would replace no machine"
	tokens, request := before.Status.Token, after.Spec.Rollout.RotateTokensAfter
	switch {
	case request.Equal(&before.Spec.Rollout.RotateTokensAfter):
		return ""
	case target.IsCancelable(tokens.Rotation.Phase) && !operation.RotationDue(request.Time, tokens.CreatedAt.Time, now):
		return fmt.Sprintf("The change to %s would cancel the token rotation, which is in the phase %s", target.RotateTokensField, tokens.Rotation.Phase)
	case request.IsZero():
		return ""
	case operation.RotationDue(request.Time, tokens.CreatedAt.Time, now):
		return fmt.Sprintf("%s requests a token rotation. %s", target.RotateTokensField, restart)
	case request.After(now):
		return fmt.Sprintf("%s schedules a token rotation for %s. %s", target.RotateTokensField, output.TimeText(request), restart)
	}
	return fmt.Sprintf("%s requests no token rotation, because it is not later than the creation of the tokens at %s",
		target.RotateTokensField, output.TimeText(tokens.CreatedAt))
}
