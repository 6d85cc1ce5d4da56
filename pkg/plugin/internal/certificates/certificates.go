// Package certificates implements "certificates rotate".
package certificates

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/plugin/internal/output"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
)

// RotateCommand returns the command "rotate".
func RotateCommand(c *cli.Env) *cobra.Command {
	cmd := c.ControlPlaneCommand("rotate", "Rotate the certificate authorities and roll out all servers",
		`Replace the certificate authorities (CAs) by setting spec.rollout.rotateCAsAfter to the current time. The operator generates
new CAs, sends them to K3s, and replaces every server, one at a time. With the rollout strategy InPlace and the fallback
Never, it restarts K3s on them instead. If the CAs are all signed by one root CA, as releases up to v0.6.0 created them, the
rotation makes them independent of each other.

The join token does not change. Restart or replace the workers before the previous CAs expire. Kubeconfig files that were
downloaded before the rotation may stop working.

The command refuses to rotate CAs that you provided. Rotate those with "k3s certificate rotate-ca" on a server. It also
refuses if an in-place rollout has stopped, if a new server would get no host, and if a hosted control plane is scaled to zero.`,
		func(ctx context.Context, s *target.Scope) error { return c.Report(rotateCertificates(ctx, s, c.Now())) })
	cmd.Example = `  # Rotate the certificate authorities, and wait for the new servers
  clusterctl k3s certificates rotate my-cluster
  clusterctl k3s rollout status my-cluster`
	return cmd
}

func rotateCertificates(ctx context.Context, s *target.Scope, now time.Time) (*output.Change, error) {
	if err := s.CheckServersCanRollOut(ctx); err != nil {
		return nil, err
	}
	cp := s.Fields()
	if conditions.GetReason(cp.Object, controlplanev1.CertificatesAvailableCondition) == controlplanev1.CertificatesRotatingReason {
		return nil, fmt.Errorf("the certificate authorities of Cluster %s are already being rotated. To see the progress, run: %s", s.Cluster.Name, s.Command("status"))
	}
	effect := "the servers will be replaced one at a time." + cp.OutageNote
	if s.RestartsServers() {
		effect = "K3s will restart on one server at a time." + s.RestartNote()
	}
	after := metav1.NewTime(now.UTC().Truncate(time.Second))
	result := &output.Change{
		Action: "rotate", Kind: cp.Kind.Name, Field: "spec.rollout.rotateCAsAfter", Value: after.Format(time.RFC3339),
		Note: "The certificate authorities will be rotated, and then " + effect + " To wait for the rollout, run: " + s.RolloutCommand("status"),
	}
	// Check that the CAs can be rotated before setting rotateCAsAfter. If the operator refused the rotation, the
	// CertificatesAvailable condition would stay false until the user removed the field.
	switch why, err := whyCAsCannotRotate(ctx, s, now); {
	case apierrors.IsForbidden(err):
		result.Note = "Requested the rotation without checking that it is possible, because you lack permission to read the certificate authority Secrets. " +
			"To see whether the operator starts the rotation, run: " + s.RolloutCommand("status")
	case err != nil:
		return nil, err
	case why != "":
		return nil, fmt.Errorf("nothing was changed. The certificate authorities of Cluster %s cannot be rotated: %s", s.Cluster.Name, why)
	}
	if command, managesItself := s.BackupCommand(ctx); managesItself {
		result.Note += "\nCreate a new backup after the rollout, because older backup files lack the new certificate authorities: " + command
	}
	return result, output.Patch(ctx, s.Client, cp.Object, result, func() { *cp.RotateCAsAfter = after })
}

func whyCAsCannotRotate(ctx context.Context, s *target.Scope, now time.Time) (string, error) {
	record, err := s.ControlPlane.Record()
	if err != nil {
		return "", err
	}
	var fingerprints map[string]string
	if record != nil {
		fingerprints = record.Certificates
	}
	return certs.WhyNotRotatable(ctx, s.Client, s.Cluster, fingerprints, now)
}
