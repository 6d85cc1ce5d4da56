package controllers

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// operationCase describes one operation to the tests of the pairs.
type operationCase struct {
	// request makes the operation due, and starts reports whether the controller begins it.
	request func(*scope)
	starts  func(*scope) bool

	// stages puts the operation into each of its stages.
	stages map[operation.Stage]func(*scope)
}

func operationCases() map[operation.Kind]operationCase {
	scaleUp := func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(len(s.Machines) + 2)) }
	outdate := func(s *scope) { s.Configs["m0"].Spec.PreK3sCommands = []string{"previous"} }
	upgrade := func(s *scope) { s.ControlPlane.Spec.Version = nextPatch }
	// The retry limit keeps the remediation from beginning.
	fail := func(s *scope) { markUnhealthy(s, "m0"); s.ControlPlane.Spec.Remediation.MaxRetry = new(int32(-1)) }
	remediate := func(s *scope) { kill(s, machines.Names(s.Machines)[len(s.Machines)-1]) }
	rotating := func(phase controlplanev1.TokenRotationPhase) func(*scope) {
		return func(s *scope) { s.rotation.record.Phase = phase }
	}
	updated := func(phase inplace.Phase, age time.Duration) func(*scope) {
		return func(s *scope) { updating(s, phase).Since = metav1.NewTime(s.now.Add(-age)) }
	}
	creates := func(s *scope) bool { return decide(s).create != nil }
	type stages = map[operation.Stage]func(*scope)
	return map[operation.Kind]operationCase{
		operation.Scaling: {scaleUp, creates, stages{operation.Due: scaleUp}},
		operation.Rollout: {outdate, creates, stages{operation.Due: outdate}},
		operation.Remediation: {
			remediate, func(s *scope) bool { return decide(s).remediate != nil }, stages{operation.Due: fail, operation.Critical: remediate},
		},
		operation.Restore: {
			func(s *scope) { loseAPI(s); s.unreachableSince = testTime.Add(-time.Hour); requestRestore(s, s.now) },
			func(s *scope) bool { p := decide(s); return p.record != nil && p.record.Restores() },
			stages{operation.Critical: func(s *scope) { s.record.Restore = &initialization.Restore{Snapshot: "s"} }},
		},
		operation.CARotation: {
			func(s *scope) { s.ControlPlane.Spec.Rollout.RotateCAsAfter = metav1.NewTime(s.now) },
			func(s *scope) bool { return !certificatesInput(&Reconciler{}, s).RotateBefore.IsZero() },
			stages{operation.Running: func(s *scope) { s.record.FormerCAs, s.workload.PreviousCAs = []string{"gone"}, true }},
		},
		operation.TokenRotation: {
			func(s *scope) { s.ControlPlane.Spec.Rollout.RotateTokensAfter = metav1.NewTime(s.now) },
			func(s *scope) bool { return decide(s).rotation.Record != nil },
			stages{operation.Running: rotating(controlplanev1.TokenRotationCleaningUp), operation.Critical: rotating(controlplanev1.TokenRotationRestarting)},
		},
		operation.ServerUpdate: {
			upgrade, func(s *scope) bool { return decide(s).update.Action == inplace.Stage },
			stages{
				operation.Due: upgrade, operation.Running: updated(inplace.Staging, 0),
				operation.Overdue: updated(inplace.Switching, time.Hour), operation.Critical: updated(inplace.Switching, 0),
			},
		},
		// A different controller starts the updates of workers. Its own tests cover their waits.
		operation.WorkerUpdate: {stages: stages{operation.Critical: func(s *scope) {
			s.inPlace.workerRestarting = refusal.Wait(operation.WaitReason, "Waiting for a worker")
		}}},
	}
}

// settledScope returns a control plane on which every operation can start.
func settledScope(servers int) *scope {
	s := inPlaceScope(servers)
	s.ControlPlane.Spec.Version, s.ControlPlane.Spec.Rollout.SnapshotPolicy = testVersion, controlplanev1.SnapshotNever
	s.ControlPlane.Spec.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackReplace
	s.record.Certificates = s.activeFingerprints()
	s.rotation.enabled, s.rotation.servers = true, []rotation.Server{{Name: "m0", UsesPrevious: true}}
	s.credentials.TokenSecrets.Current = s.credentials.Token
	return s
}

func TestOperations_WaitExactlyAsTheTableSays(t *testing.T) {
	cases := operationCases()
	require.ElementsMatch(t, operation.Kinds(), slices.Collect(maps.Keys(cases)))
	for kind, wanted := range cases {
		for otherKind, other := range cases {
			if kind == otherKind || wanted.starts == nil {
				continue
			}
			for stage, enter := range other.stages {
				rule := operation.RuleFor(kind, otherKind)
				for servers, lowest := range map[int]operation.Stage{1: rule.OneServer, 3: rule.Stage} {
					if servers == 1 && (kind == operation.Remediation || otherKind == operation.Remediation) {
						continue // A sole server is never remediated.
					}
					s := settledScope(servers)
					wanted.request(s)
					enter(s)
					assert.Equal(t, lowest == operation.Idle || stage < lowest, wanted.starts(s),
						"the start of a %s, with %d servers and a %s in stage %d", kind, servers, otherKind, stage)
				}
			}
		}
	}
}

// The staged update waits for the CA rotation, so they would otherwise wait for each other.
func TestDecide_UploadsNewCAsUnlessADifferentOperationIsCritical(t *testing.T) {
	for _, kind := range []operation.Kind{operation.TokenRotation, operation.ServerUpdate} {
		for stage, enter := range operationCases()[kind].stages {
			s := newRotation(t)
			enter(s)
			assert.Equal(t, stage != operation.Critical, decide(s).uploadCAs, "%s in stage %d", kind, stage)
		}
	}
}
