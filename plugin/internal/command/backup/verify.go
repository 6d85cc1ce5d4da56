package backup

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// verifyKeys returns an error if the token or a CA is known to be wrong, because such a backup could not restore the cluster. Unverified
// keys cause only a warning, so that the keys of an unreachable cluster can still be saved.
func verifyKeys(ctx context.Context, s *target.Scope) (warnings []string, err error) {
	for _, name := range []string{controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition} {
		reason, message := conditions.GetReason(s.Fields().Object, name), output.OneLine(conditions.GetMessage(s.Fields().Object, name))
		switch reason {
		case controlplanev1.TokenDriftedReason, controlplanev1.CertificatesMismatchReason:
			return nil, fmt.Errorf("the control plane's %s condition reports %s: %s", name, reason, message)
		case controlplanev1.TokenUnverifiedReason, controlplanev1.CertificatesUnverifiedReason:
			warnings = append(warnings, fmt.Sprintf("The token or the certificate authorities in this backup may be wrong, because the operator has not verified them. "+
				"Keep your previous backup. Condition %s: %s", name, message))
		}
	}
	// Also check the Secrets directly, because the conditions are out of date while the cluster is paused or the operator is
	// down.
	if _, err := token.Stored(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster)); err != nil {
		return nil, err
	}
	if err := certs.CheckCopyUnused(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster)); err != nil {
		return nil, err
	}
	set, err := certs.Lookup(ctx, s.Client, client.ObjectKeyFromObject(s.Cluster))
	if err != nil {
		return nil, err
	}
	record, err := s.ControlPlane.Record()
	if err != nil || record == nil {
		return warnings, err
	}
	for _, purpose := range slices.Sorted(maps.Keys(set.Fingerprints())) {
		if err := verifyRecorded(ctx, s, certs.Purpose(purpose), record.Certificates[purpose]); err != nil {
			return nil, err
		}
	}
	if hash := record.Certificates[certs.CAHashKey]; hash != "" && hash != set.CAHash() {
		return nil, fmt.Errorf("the certificate in Secret %s has a different hash than the servers' CA, so no machine could join with it. "+
			"Restore the Secret's previous content. For details, run: %s", certs.ServerCA.SecretName(s.Cluster.Name), s.Command("status"))
	}
	if record.Certificates[string(certs.Root)] == "" {
		return warnings, nil
	}
	_, err = secretOf(ctx, s, certs.Root)
	if apierrors.IsNotFound(err) {
		return append(warnings, fmt.Sprintf("Secret %s is missing, so it is not in the backup. Without it, the cluster can be restored, but its certificate "+
			"authorities cannot be rotated. Recover the Secret from an older backup, and do not delete that backup.", certs.Root.SecretName(s.Cluster.Name))), nil
	}
	return warnings, err
}

// verifyRecorded returns an error if a CA Secret does not contain the CA whose fingerprint the operator recorded on the control
// plane. All entries in the Secret are checked: during a rotation, the Secret holds both the old and the new CA, and the recorded
// fingerprint still belongs to the old CA.
func verifyRecorded(ctx context.Context, s *target.Scope, purpose certs.Purpose, recorded string) error {
	if recorded == "" {
		return nil
	}
	secret, err := secretOf(ctx, s, purpose)
	if err != nil {
		return err
	}
	for _, data := range secret.Data {
		if fingerprint, err := certs.Fingerprint(data); err == nil && fingerprint == recorded {
			return nil
		}
	}
	return fmt.Errorf("the content of Secret %s has changed since the operator last verified it. If you rotated the CA, "+
		"wait until the operator has verified the new CA. Otherwise restore the Secret's previous content. For details, run: %s", secret.Name, s.Command("status"))
}

func secretOf(ctx context.Context, s *target.Scope, purpose certs.Purpose) (*corev1.Secret, error) {
	return clustersecret.Read(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: purpose.SecretName(s.Cluster.Name)}, s.Client)
}
