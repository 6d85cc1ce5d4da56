package preflight

import (
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

const separationProcedure = "https://github.com/capk3s/capk3s/blob/main/docs/certificates.md#separate-cas-that-share-a-root"

// OfferCARotation prints the command that separates CAs with a shared root, such as those from v0.6.0. Only the user may start a rotation.
func OfferCARotation(controlPlane *controlplanev1.KThreesControlPlane, cluster, kubeconfig string, p *progress.Printer) {
	sharesRoot := conditions.IsFalse(controlPlane, controlplanev1.CertificatesIsolatedCondition)
	isRotating := conditions.GetReason(controlPlane, controlplanev1.CertificatesAvailableCondition) == controlplanev1.CertificatesRotatingReason
	if !sharesRoot || isRotating {
		return
	}
	rotate := output.ShellWords("clusterctl", "k3s", "certificates", "rotate", cluster, "-n", controlPlane.Namespace, "--kubeconfig", kubeconfig)
	p.Warn("the cluster's CAs share a root, so a worker may get access to etcd. To separate them, see %s. For generated CAs, run: %s", separationProcedure, rotate)
}
