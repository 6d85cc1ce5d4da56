package operation

import (
	"fmt"
	"time"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// RotationStage returns the stage of a token rotation in a phase. No machine can join while it is critical.
func RotationStage(phase controlplanev1.TokenRotationPhase) Stage {
	switch phase {
	case controlplanev1.TokenRotationPending:
		return Due
	case controlplanev1.TokenRotationCleaningUp:
		return Running
	case controlplanev1.TokenRotationPreparing, controlplanev1.TokenRotationStaging, controlplanev1.TokenRotationReencrypting,
		controlplanev1.TokenRotationRestarting, controlplanev1.TokenRotationCommitting, controlplanev1.TokenRotationCanceling:
		return Critical
	}
	return Idle
}

// RotationDue reports whether a value of spec.rollout.rotateTokensAfter requests newer tokens than those from createdAt.
func RotationDue(after, createdAt, now time.Time) bool {
	return after.After(createdAt) && !after.After(now)
}

// ReachesEachServer reports whether the endpoint lets the operator open a tunnel to every server with these settings.
func ReachesEachServer(replicas int, config k3s.Config) bool {
	return replicas <= 1 || config.Effective("egress-selector-mode") != "pod"
}

// ServersUnreachable says why the tokens cannot be rotated unless [ReachesEachServer].
const ServersUnreachable = "The tokens cannot be rotated, because the K3s setting egress-selector-mode is pod. In that mode, the operator " +
	"cannot reach each server through the control plane endpoint. Rotate the tokens manually; " +
	"see https://github.com/capk3s/capk3s/blob/main/docs/join-token.md#rotate-the-token-manually"

// UserSuppliedToken says why the tokens in a Secret that a user supplied cannot be rotated.
func UserSuppliedToken(secret string) string {
	return fmt.Sprintf("The tokens cannot be rotated, because the operator does not change Secret %s, which a user supplied. "+
		"To hand the Secret over, stop any tool that writes it and add the label %s. The Secret is then deleted with the cluster",
		secret, controlplanev1.ManagedLabel)
}
