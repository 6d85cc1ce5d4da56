package plugin

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/token"
)

// rotateTokensField is the field that requests a token rotation.
const rotateTokensField = "spec.rollout.rotateTokensAfter"

// rotationStep is a phase that every completed token rotation has passed through.
type rotationStep struct {
	Phase       controlplanev1.TokenRotationPhase `json:"phase"`
	Description string                            `json:"description"`
}

// rotationSteps lists the steps of a token rotation in order.
var rotationSteps = []rotationStep{
	{controlplanev1.TokenRotationPending, "Wait for a stable control plane, and save an etcd snapshot if required"},
	{controlplanev1.TokenRotationPreparing, "Generate the new tokens and store them in the management cluster"},
	{controlplanev1.TokenRotationStaging, "Let every server start with either the previous or the new tokens"},
	{controlplanev1.TokenRotationReencrypting, "Encrypt the cluster's keys with the new server token; canceling is no longer possible"},
	{controlplanev1.TokenRotationRestarting, "Restart K3s on one server at a time"},
	{controlplanev1.TokenRotationCommitting, "Store the new agent token in the datastore"},
	{controlplanev1.TokenRotationCleaningUp, "Remove the previous tokens from the servers"},
}

// stepOf returns the index of a phase in rotationSteps, or -1 if the phase is not a step.
func stepOf(phase controlplanev1.TokenRotationPhase) int {
	return slices.IndexFunc(rotationSteps, func(step rotationStep) bool { return step.Phase == phase })
}

// isRunning reports whether a rotation in this phase is progressing toward new tokens.
func isRunning(phase controlplanev1.TokenRotationPhase) bool { return stepOf(phase) >= 0 }

// isCancelable reports whether removing the request ends a rotation in this phase.
func isCancelable(phase controlplanev1.TokenRotationPhase) bool {
	return isRunning(phase) && stepOf(phase) < stepOf(controlplanev1.TokenRotationReencrypting)
}

// rotationPhase returns the phase of the running or most recent token rotation, or "" if the status reports none.
func (s *clusterScope) rotationPhase() controlplanev1.TokenRotationPhase {
	return s.common().token.Rotation.Phase
}

// tokenSecret reads the cluster's token Secret. Unlike the control plane's status, its next token survives a move and a backup.
func (s *clusterScope) tokenSecret(ctx context.Context) (*token.Secret, error) {
	return token.ReadSecret(ctx, s.client, client.ObjectKeyFromObject(s.cluster))
}
