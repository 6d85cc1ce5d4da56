package target

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/token"
)

// RotateTokensField is the field that requests a token rotation.
const RotateTokensField = "spec.rollout.rotateTokensAfter"

// RotationStep is a phase that every completed token rotation has passed through.
type RotationStep struct {
	Phase       controlplanev1.TokenRotationPhase `json:"phase"`
	Description string                            `json:"description"`
}

// RotationSteps lists the steps of a token rotation in order.
var RotationSteps = []RotationStep{
	{controlplanev1.TokenRotationPending, "Wait for a stable control plane, and save an etcd snapshot if required"},
	{controlplanev1.TokenRotationPreparing, "Generate the new tokens and store them in the management cluster"},
	{controlplanev1.TokenRotationStaging, "Let every server start with either the previous or the new tokens"},
	{controlplanev1.TokenRotationReencrypting, "Encrypt the cluster's keys with the new server token; canceling is no longer possible"},
	{controlplanev1.TokenRotationRestarting, "Restart K3s on one server at a time"},
	{controlplanev1.TokenRotationCommitting, "Store the new agent token in the datastore"},
	{controlplanev1.TokenRotationCleaningUp, "Remove the previous tokens from the servers"},
}

// StepOf returns the index of a phase in rotationSteps, or -1 if the phase is not a step.
func StepOf(phase controlplanev1.TokenRotationPhase) int {
	return slices.IndexFunc(RotationSteps, func(step RotationStep) bool { return step.Phase == phase })
}

// IsRunning reports whether a rotation in this phase is progressing toward new tokens.
func IsRunning(phase controlplanev1.TokenRotationPhase) bool { return StepOf(phase) >= 0 }

// IsCancelable reports whether removing the request ends a rotation in this phase.
func IsCancelable(phase controlplanev1.TokenRotationPhase) bool {
	return IsRunning(phase) && StepOf(phase) < StepOf(controlplanev1.TokenRotationReencrypting)
}

// RotationPhase returns the phase of the running or most recent token rotation, or "" if the status reports none.
func (s *Scope) RotationPhase() controlplanev1.TokenRotationPhase {
	return s.Fields().Token.Rotation.Phase
}

// TokenSecret reads the cluster's token Secret. Unlike the control plane's status, its next token survives a move and a backup.
func (s *Scope) TokenSecret(ctx context.Context) (*token.Secret, error) {
	return token.ReadSecret(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster))
}
