package plugin

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/hostedserver"
)

// These texts say why a command does not apply to a hosted cluster, and what to do instead.
const (
	hostedSnapshots = `Hosted servers have no embedded etcd, so K3s takes no snapshots. Back up the volume or the external database instead; see "Back up and restore" in docs/hosted.md`
	hostedRestore   = `Hosted servers have no etcd snapshots. Set spec.replicas to 0, restore the volume or the external database, and scale up again; see "Back up and restore" in docs/hosted.md`
	hostedRotation  = `The tokens of hosted servers cannot be rotated. If the server token has leaked, create a new cluster and migrate the workloads; see "Limits" in docs/hosted.md`
	hostedTakeover  = `There is nothing to take over, because cluster-api-k3s has no hosted control planes`
	hostedDiff      = `The command predicts which server Machines a change replaces, and hosted servers are Pods. Use kubectl diff to see the changed fields; see docs/hosted.md`
)

// unreconciledMessage explains a KThreesHostedControlPlane without conditions.
const unreconciledMessage = "The operator has not reconciled this control plane. Its feature gate HostedControlPlane is probably off, " +
	"or the role in hosted-control-plane-rbac.yaml is not installed; see docs/hosted.md"

func isHosted(cluster *clusterv1.Cluster) bool {
	return controlplanev1.IsKThreesHostedControlPlane(cluster.Spec.ControlPlaneRef)
}

// notApplicable returns the error of a command that does not support hosted clusters.
func notApplicable(cluster *clusterv1.Cluster, why string) error {
	return fmt.Errorf("this command does not apply to Cluster %s, which has a %s. %s", client.ObjectKeyFromObject(cluster), kindHosted.name, why)
}

// unlessHosted wraps the action of a command that needs a KThreesControlPlane, so that it fails for a hosted cluster.
func unlessHosted(why string, run func(context.Context, *clusterScope) error) func(context.Context, *clusterScope) error {
	return func(ctx context.Context, s *clusterScope) error {
		if s.hosted != nil {
			return notApplicable(s.cluster, why)
		}
		return run(ctx, s)
	}
}

// explainMissingHostedAPI replaces the error about a missing KThreesHostedControlPlane CRD, and returns other errors unchanged.
// It does not wrap the error, because [management.explainMissingAPI] would then report that the providers are not installed.
func (m *management) explainMissingHostedAPI(k resourceKind, err error) error {
	if k != kindHosted || !meta.IsNoMatchError(err) {
		return err
	}
	return fmt.Errorf("the cluster at %s does not serve the kind %s: upgrade the K3s providers, or select a different cluster with --kubeconfig or --kubeconfig-context",
		m.host, k.name)
}

// whyUnreconciled returns [unreconciledMessage] if the control plane is hosted and has no conditions, and otherwise "".
func (s *clusterScope) whyUnreconciled() string {
	if s.hosted == nil || len(s.hosted.Status.Conditions) > 0 {
		return ""
	}
	return unreconciledMessage
}

// whyPodsCannotRestart says why the hosted servers cannot or must not be restarted. It returns "" if they can, or are not hosted.
func (s *clusterScope) whyPodsCannotRestart() string {
	switch {
	case s.hosted == nil:
		return ""
	case conditions.GetReason(s.hosted, controlplanev1.ResourcesReadyCondition) == controlplanev1.ClaimDeletingReason:
		return "the claim with the cluster's data is being deleted, and would be lost in a restart. For details, run: " + s.command("status")
	case ptr.Deref(s.hosted.Spec.Replicas, 1) == 0:
		return "no server is running, because spec.replicas is 0: scale the control plane up first"
	}
	return ""
}

// isDormant reports whether the control plane is hosted, and is scaled to zero or was never reconciled.
func (s *clusterScope) isDormant() bool {
	return s.whyUnreconciled() != "" || s.hosted != nil && ptr.Deref(s.hosted.Spec.Replicas, 1) == 0
}

// outageNote returns a sentence, with a leading space, if a restart interrupts the API of a hosted cluster, and otherwise "".
func (s *clusterScope) outageNote() string {
	if s.hosted == nil || ptr.Deref(s.hosted.Spec.Replicas, 1) != 1 {
		return ""
	}
	return " The Kubernetes API is unavailable while the only server restarts."
}

// hostedSecrets returns the names of the Secrets that only a hosted cluster has, or nil if the cluster is not hosted.
func (s *clusterScope) hostedSecrets() []string {
	if s.hosted == nil {
		return nil
	}
	return hostedserver.SecretNames(s.cluster.Name)
}

// pods lists the Pods of a hosted control plane. It returns nil if the user lacks permission to list Pods, which Cluster API
// does not otherwise require.
func (s *clusterScope) pods(ctx context.Context) ([]corev1.Pod, error) {
	pods := &corev1.PodList{}
	err := s.client.List(ctx, pods, client.InNamespace(s.hosted.Namespace),
		client.MatchingLabels{controlplanev1.HostedLabel: s.hosted.Name, clusterv1.ClusterNameLabel: s.cluster.Name})
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("listing the Pods of %s: %w", s.common(), err)
	}
	return pods.Items, nil
}
