package tokens

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/token/tokenprobe"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// checkRotation adds the obstacles, delays and warnings to a plan. machines lists the cluster's servers and workers.
func checkRotation(ctx context.Context, s *target.Scope, p *rotationPlan, machines []clusterv1.Machine) error {
	if !s.KThrees().DeletionTimestamp.IsZero() {
		p.Obstacles = append(p.Obstacles, fmt.Sprintf("%s %s is being deleted", controlplanev1.KThreesControlPlaneKind, client.ObjectKeyFromObject(s.KThrees())))
	}
	if why := s.WhyPaused(); why != "" {
		p.Obstacles = append(p.Obstacles, why)
	}
	if p.InProgress {
		return nil
	}
	checkRotationRequest(s, p)
	p.Delays = append(p.Delays, rotationDelays(s.KThrees(), machines)...)
	if stopped := s.StoppedRollout(); stopped != nil && conditions.IsTrue(s.KThrees(), controlplanev1.RollingOutCondition) {
		p.Warnings = append(p.Warnings, "The rotation waits for a rollout that has stopped. "+target.DescribeCondition(stopped))
	}
	if last := s.KThrees().Status.Token.Rotation; last.Phase == controlplanev1.TokenRotationRefused {
		p.Warnings = append(p.Warnings, "The operator refused the previous request: "+last.Message)
	}
	if !operation.ReachesEachServer(int(ptr.Deref(s.KThrees().Spec.Replicas, 1)), serverConfig(s)) {
		p.Obstacles = append(p.Obstacles, operation.ServersUnreachable)
	}
	name := token.SecretName(s.Cluster.Name)
	switch secret, err := s.TokenSecret(ctx); {
	case apierrors.IsForbidden(err):
		p.Warnings = append(p.Warnings, fmt.Sprintf("Secret %s was not checked, because you lack permission to read it", name))
	case err != nil:
		return err
	case secret.Current == nil:
		p.Obstacles = append(p.Obstacles, fmt.Sprintf("Secret %s is missing or invalid. For details, run: %s", name, s.Command("status")))
	case secret.UserSupplied():
		p.Obstacles = append(p.Obstacles, operation.UserSuppliedToken(name))
	}
	return nil
}

// checkRotationRequest checks that setting spec.rollout.rotateTokensAfter would start a rotation now, and overwrite no other intent.
func checkRotationRequest(s *target.Scope, p *rotationPlan) {
	soon, scheduled := s.Client.Now().Add(clockTolerance), s.KThrees().Spec.Rollout.RotateTokensAfter
	switch next := nextRotationRequest(s); {
	case s.KThrees().Status.Token.CreatedAt.IsZero():
		p.Obstacles = append(p.Obstacles, "The operator has not reported status.token.createdAt. Either the control plane was just created, moved or "+
			"restored, or the operator is too old to rotate tokens. To check, run: "+s.Command("status"))
	case next.After(soon):
		p.Obstacles = append(p.Obstacles, fmt.Sprintf("The times in status.token are ahead of the management cluster's clock, "+
			"so a rotation would not start before %s. Check the time on the management cluster's Nodes", output.TimeText(next)))
	}
	if scheduled.After(soon) {
		p.Obstacles = append(p.Obstacles, fmt.Sprintf("A rotation is already scheduled for %s. To rotate now, first remove %s: %s",
			output.TimeText(scheduled), target.RotateTokensField, removeRequestCommand(s)))
	}
	for _, manager := range rotationRequestAppliers(s) {
		if manager == target.TopologyManager {
			p.Obstacles = append(p.Obstacles, fmt.Sprintf("ClusterClass %s sets %s, so the topology controller would revert the request. "+
				"Change the time through the ClusterClass, or remove the field from its template and patches",
				s.Cluster.Spec.Topology.ClassRef.Name, target.RotateTokensField))
			continue
		}
		p.Warnings = append(p.Warnings, fmt.Sprintf("%s manages %s. If it reverts the field, the rotation may be canceled. Prefer changing the time in its manifest",
			manager, target.RotateTokensField))
	}
}

// rotationRequestAppliers returns the field managers that set spec.rollout.rotateTokensAfter by server-side apply. Their next apply
// reverts a change to the field.
func rotationRequestAppliers(s *target.Scope) []string {
	var managers []string
	for _, entry := range s.KThrees().ManagedFields {
		var fields struct {
			Spec struct {
				Rollout struct {
					Request *struct{} `json:"f:rotateTokensAfter"`
				} `json:"f:rollout"`
			} `json:"f:spec"`
		}
		if entry.Operation == metav1.ManagedFieldsOperationApply && entry.FieldsV1 != nil &&
			json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) == nil && fields.Spec.Rollout.Request != nil {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}

// rotationDelays returns the reasons why a new rotation would stay in the phase Pending.
func rotationDelays(controlPlane *controlplanev1.KThreesControlPlane, machines []clusterv1.Machine) []string {
	var delays []string
	is := func(condition string) bool { return conditions.IsTrue(controlPlane, condition) }
	isNot := func(condition string) bool { return conditions.Has(controlPlane, condition) && !is(condition) }
	reason := func(condition string) string { return conditions.GetReason(controlPlane, condition) }
	for _, check := range []struct {
		applies bool
		awaited string
	}{
		{isNot(controlplanev1.AvailableCondition), "the control plane to become available"},
		{isNot(controlplanev1.EtcdClusterHealthyCondition), "etcd to become healthy"},
		{isNot(controlplanev1.TokenAvailableCondition), "the current tokens to become valid; see the TokenAvailable condition"},
		{controlPlane.Status.Token.Rotation.Phase == controlplanev1.TokenRotationCanceling, "the previous rotation to be canceled"},
	} {
		if check.applies {
			delays = append(delays, "Waiting for "+check.awaited)
		}
	}
	running := map[operation.Kind]bool{
		operation.Scaling:     is(controlplanev1.ScalingUpCondition) || is(controlplanev1.ScalingDownCondition),
		operation.Rollout:     is(controlplanev1.RollingOutCondition), // The condition includes in-place updates.
		operation.Remediation: is(controlplanev1.RemediatingCondition),
		operation.Restore:     reason(controlplanev1.RestoredCondition) == controlplanev1.RestoringReason,
		operation.CARotation:  reason(controlplanev1.CertificatesAvailableCondition) == controlplanev1.CertificatesRotatingReason,
	}
	cluster := operation.Cluster{Progress: func(kind operation.Kind) operation.Progress {
		return operation.StageIf(running[kind], operation.Running)
	}}
	for _, blocker := range cluster.Blockers(operation.TokenRotation) {
		delays = append(delays, blocker.Message)
	}
	for i := range machines {
		switch machine, deleting := &machines[i], !machines[i].DeletionTimestamp.IsZero(); {
		case !deleting && !machine.Status.NodeRef.IsDefined():
			delays = append(delays, fmt.Sprintf("Waiting for Machine %s to join", machine.Name))
		case !util.IsControlPlaneMachine(machine), localvolume.IsRetired(machine):
		case deleting:
			delays = append(delays, fmt.Sprintf("Waiting for Machine %s to be deleted", machine.Name))
		case !conditions.IsTrue(machine, clusterv1.ReadyCondition):
			delays = append(delays, fmt.Sprintf("Waiting for Machine %s to become ready", machine.Name))
		}
	}
	return delays
}

// checkRotationGate adds an obstacle if no Deployment of the control plane provider enables the feature gate, or a warning if no
// such Deployment is visible.
func checkRotationGate(ctx context.Context, s *target.Scope, p *rotationPlan) {
	deployments := &appsv1.DeploymentList{}
	switch err := s.Client.List(ctx, deployments, client.MatchingLabels{clusterv1.ProviderNameLabel: target.ControlPlaneProvider}); {
	case err != nil:
		p.Warnings = append(p.Warnings, "The feature gate TokenRotation was not checked, because the operator's Deployment cannot be read: "+err.Error())
	case len(deployments.Items) == 0:
		p.Warnings = append(p.Warnings, "The feature gate TokenRotation was not checked, because the operator's Deployment was not found")
	case !slices.ContainsFunc(deployments.Items, enablesTokenRotation):
		p.Obstacles = append(p.Obstacles, fmt.Sprintf("The feature gate TokenRotation is disabled. "+
			"Set TokenRotation=true in the --feature-gates argument of Deployment %s, "+
			"and set EXP_K3S_TOKEN_ROTATION=true for future clusterctl upgrades", client.ObjectKeyFromObject(&deployments.Items[0])))
	}
}

// checkTokenResponses adds an obstacle unless the server at the endpoint accepts the current tokens and rejects wrong ones. It adds a
// warning if that cannot be checked from this computer. It sends no request if the plan already has an obstacle.
func checkTokenResponses(ctx context.Context, s *target.Scope, p *rotationPlan) {
	if len(p.Obstacles) > 0 {
		return
	}
	err := withVerifiedTokens(ctx, s, func(servers *k3s.Supervisor) error { return tokenprobe.CheckRejection(ctx, servers) })
	switch refused := refusal.In(err); {
	case err == nil:
	case refused != nil && refused.Reason == controlplanev1.TokenDriftedReason:
		p.Obstacles = append(p.Obstacles, refused.Message)
	case tokenprobe.IsUnrecognized(err):
		p.Obstacles = append(p.Obstacles, fmt.Sprintf("The servers do not respond to a token check as K3s does, so the rotation could not determine "+
			"which tokens they accept: %v. Check their K3s log and the authentication settings of kube-apiserver", err))
	default:
		p.Warnings = append(p.Warnings, "The servers' responses to tokens were not checked: "+err.Error())
	}
}

// enablesTokenRotation reports whether the arguments in the operator's Deployment enable the feature gate. As in the operator, the
// last value of a gate wins, and TokenRotation takes precedence over AllAlpha.
func enablesTokenRotation(deployment appsv1.Deployment) bool {
	gates := map[string]bool{}
	for _, container := range deployment.Spec.Template.Spec.Containers {
		for _, arg := range slices.Concat(container.Command, container.Args) {
			for gate := range strings.SplitSeq(strings.TrimPrefix(arg, "--feature-gates="), ",") {
				name, value, _ := strings.Cut(gate, "=")
				gates[strings.TrimSpace(name)], _ = strconv.ParseBool(strings.TrimSpace(value))
			}
		}
	}
	enabled, set := gates["TokenRotation"]
	return enabled || !set && gates["AllAlpha"]
}
