// Package encrypt enables secrets encryption in a running cluster that manages itself. It runs the ten steps of the manual's procedure.
//
// The control plane is paused meanwhile, and an annotation has the number of the current step. Each step is safe to repeat, so a later
// command resumes the procedure at that step.
package encrypt

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/spec/encryption"
)

// Manual is the procedure's page.
const Manual = "https://github.com/capk3s/capk3s/blob/main/docs/SECURITY.md#encrypt-the-secrets-of-an-existing-cluster"

const (
	firstStep = 1
	specStep  = 9
	lastStep  = 10
)

// Host has the operations on a server. [hostops.Encryption] implements and documents them.
type Host interface {
	State(context.Context) (hostops.EncryptionState, error)
	StoreConfiguration(context.Context) error
	AddSetting(context.Context) error
	Restart(ctx context.Context, run string) error
	CreateKey(context.Context) error
	PurgeHistory(context.Context) error
	HasPrivateKeys(context.Context) (bool, error)
}

// Server is a host and its name.
type Server struct {
	Host
	Name string
}

// Procedure has the inputs of the procedure.
type Procedure struct {
	// Client is a client of the cluster, which also has the control plane.
	Client       client.Client
	ControlPlane client.ObjectKey

	// Servers has all servers of the control plane, in the same order for each command. The first creates the key.
	Servers []Server

	// Await shows a state, and repeats an attempt until it succeeds or ctx ends.
	Await func(ctx context.Context, state string, attempt func() error) error
	Warn  func(format string, args ...any)
}

// IsUnfinished reports whether the procedure has begun and not ended.
func IsUnfinished(controlPlane *controlplanev1.KThreesControlPlane) bool {
	return metav1.HasAnnotation(controlPlane.ObjectMeta, controlplanev1.EncryptionStepAnnotation)
}

// Run begins or resumes the procedure. Before it begins, the caller must call [Procedure.Check] and save a snapshot.
func (p *Procedure) Run(ctx context.Context) error {
	var current int
	err := p.Await(ctx, "Reading the state of the secrets encryption", func() error {
		controlPlane, err := p.read(ctx)
		current = currentStep(controlPlane)
		return err
	})
	if err != nil {
		return err
	}
	steps := map[int]func(context.Context) error{
		1: p.awaitPause,
		2: p.storeConfiguration,
		3: p.enableSetting,
		4: p.createKey,
		5: p.distributeKey,
		6: p.encryptRemainingSecrets,
		7: p.purgeHistory,
		8: p.searchDatabases,
		9: p.updateSpecs,
	}
	for ; current < lastStep; current++ {
		if err := p.record(ctx, current); err != nil {
			return err
		}
		if err := steps[current](ctx); err != nil {
			return err
		}
	}
	return p.endPause(ctx, titleOf(lastStep))
}

func titleOf(step int) string {
	return fmt.Sprintf("Encrypting the Secrets, step %d of %d", step, lastStep)
}

// currentStep returns the step at which the procedure begins or resumes.
func currentStep(controlPlane *controlplanev1.KThreesControlPlane) int {
	if encryption.Enabled(&controlPlane.Spec.KThreesConfigSpec) {
		return specStep // The user may have done the remaining steps by hand.
	}
	recorded, _ := strconv.Atoi(controlPlane.Annotations[controlplanev1.EncryptionStepAnnotation]) // Without the annotation, the procedure begins.
	return min(max(recorded, firstStep), specStep)
}

func (p *Procedure) read(ctx context.Context) (*controlplanev1.KThreesControlPlane, error) {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	return controlPlane, p.Client.Get(ctx, p.ControlPlane, controlPlane)
}

// change patches the control plane, unless it has changed since it was read.
func (p *Procedure) change(ctx context.Context, edit func(*controlplanev1.KThreesControlPlane)) error {
	controlPlane, err := p.read(ctx)
	if err != nil {
		return err
	}
	patch := client.MergeFromWithOptions(controlPlane.DeepCopy(), client.MergeFromWithOptimisticLock{})
	edit(controlPlane)
	return p.Client.Patch(ctx, controlPlane, patch)
}

// record records a step before it begins. It also pauses the control plane, because no server may join until the last step.
func (p *Procedure) record(ctx context.Context, step int) error {
	return p.Await(ctx, titleOf(step), func() error {
		return p.change(ctx, func(controlPlane *controlplanev1.KThreesControlPlane) {
			metav1.SetMetaDataAnnotation(&controlPlane.ObjectMeta, controlplanev1.EncryptionStepAnnotation, strconv.Itoa(step))
			metav1.SetMetaDataAnnotation(&controlPlane.ObjectMeta, clusterv1.PausedAnnotation, "true")
		})
	})
}

// endPause also ends the procedure.
func (p *Procedure) endPause(ctx context.Context, state string) error {
	return p.Await(ctx, state, func() error {
		return p.change(ctx, func(controlPlane *controlplanev1.KThreesControlPlane) {
			delete(controlPlane.Annotations, controlplanev1.EncryptionStepAnnotation)
			delete(controlPlane.Annotations, clusterv1.PausedAnnotation)
		})
	})
}

// awaitPause waits until the operator has seen the pause. It ends the procedure if an operation has begun since the check.
func (p *Procedure) awaitPause(ctx context.Context) error {
	var obstacle error
	err := p.Await(ctx, "Pausing the control plane", func() error {
		controlPlane, err := p.read(ctx)
		if err != nil {
			return err
		}
		if !conditions.IsTrue(controlPlane, clusterv1.PausedCondition) {
			return errors.New("the control plane provider has not reported the pause")
		}
		obstacle = checkIdle(controlPlane, len(p.Servers))
		return nil
	})
	if err != nil || obstacle == nil {
		return err
	}
	if err := p.endPause(ctx, "Resuming the control plane"); err != nil {
		return err
	}
	return fmt.Errorf("the Secrets were not encrypted, because %w. Run the command again afterwards", obstacle)
}
