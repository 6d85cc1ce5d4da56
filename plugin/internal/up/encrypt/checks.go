package encrypt

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// oldestReleases has the first release of each minor version that keeps the key if it is interrupted. All later minor versions do.
var oldestReleases = []string{"v1.33.10+k3s1", "v1.34.6+k3s1", "v1.35.3+k3s1"}

// IsWanted reports whether servers with embedded etcd store Secrets in clear text, although their spec does not ask for that.
func IsWanted(spec *bootstrapv1.KThreesConfigSpec) bool {
	if spec.ServerConfig.SecretsEncryption != nil || encryption.Enabled(spec) || k3s.UsesDatastore(spec) {
		return false
	}
	// A drop-in file that turns the setting off overrides the field.
	withField := spec.DeepCopy()
	withField.ServerConfig.SecretsEncryption = new(true)
	return encryption.Enabled(withField)
}

// Check returns the reason why the procedure cannot begin, or nil. It changes nothing.
func (p *Procedure) Check(ctx context.Context) error {
	controlPlane, err := p.read(ctx)
	switch {
	case err != nil:
		return err
	case !IsWanted(encryption.ApplyRecord(controlPlane, &controlPlane.Spec.KThreesConfigSpec)):
		return errors.New("the control plane's spec decides the setting")
	case annotations.HasPaused(controlPlane):
		return errors.New("the control plane is paused")
	}
	if err := checkIdle(controlPlane, len(p.Servers)); err != nil {
		return err
	}
	for _, server := range p.Servers {
		state, err := server.State(ctx)
		if err == nil {
			err = checkServer(state)
		}
		if err != nil {
			return fmt.Errorf("host %s cannot be changed: %w", server.Name, err)
		}
	}
	// A refused update would stop K3s' encryption while only one server can read the encrypted Secrets.
	return p.rewriteSecrets(ctx, client.DryRunAll)
}

// checkIdle returns an error if the control plane has work to do, or a different number of servers.
func checkIdle(controlPlane *controlplanev1.KThreesControlPlane, servers int) error {
	for _, condition := range []string{
		controlplanev1.RollingOutCondition, controlplanev1.UpdatingInPlaceCondition, controlplanev1.ScalingUpCondition,
		controlplanev1.ScalingDownCondition, controlplanev1.RemediatingCondition, controlplanev1.DeletingCondition,
	} {
		if conditions.IsTrue(controlPlane, condition) {
			return fmt.Errorf("the control plane has the condition %s", condition)
		}
	}
	record, err := initialization.RecordOf(controlPlane)
	switch {
	case err != nil:
		return err
	case record == nil || record.Restores():
		return errors.New("the cluster is being created or restored")
	case len(record.FormerCAs) > 0:
		return errors.New("a CA rotation is running")
	case operation.RotationStage(controlPlane.Status.Token.Rotation.Phase) != operation.Idle:
		return errors.New("a token rotation is running")
	case int(ptr.Deref(controlPlane.Status.Replicas, 0)) != servers:
		return errors.New("the number of servers has changed")
	}
	return nil
}

func checkServer(state hostops.EncryptionState) error {
	switch {
	case !isSafeRelease(state.Version):
		return fmt.Errorf("its K3s %s cannot enable encryption safely, and needs an upgrade first", state.Version)
	case state.Run == "" || !state.IsReady:
		return errors.New("it has no K3s that is ready and runs under systemd")
	case !state.HasCurl:
		return errors.New("it has no curl")
	case state.HasDropIn:
		return errors.New("a file in " + k3s.DropInDir + " mentions secrets-encryption")
	case state.Checksum != "":
		return errors.New("it already has an encryption configuration, so finish the manual procedure")
	}
	return nil
}

func isSafeRelease(version string) bool {
	for _, oldest := range oldestReleases {
		if k3s.SameMinor(version, oldest) {
			return k3s.Compare(version, oldest) >= 0
		}
	}
	return k3s.Compare(version, oldestReleases[len(oldestReleases)-1]) > 0
}
