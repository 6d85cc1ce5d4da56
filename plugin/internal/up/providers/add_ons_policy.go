package providers

import (
	"context"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// These MutatingAdmissionPolicies change Pods, because K3s and Helm own the Deployments and the Jobs. The Helm controller would run a
// changed Job again.
const (
	addOnPolicy        = "k3s-self-management-add-ons"
	volumeHelperPolicy = "k3s-self-management-volume-helper"
)

func (in Installer) hasMutatingPolicies(ctx context.Context) (bool, error) {
	policy := &metav1.PartialObjectMetadata{}
	policy.SetGroupVersionKind(admissionv1.SchemeGroupVersion.WithKind("MutatingAdmissionPolicy"))
	err := in.Client.Get(ctx, client.ObjectKey{Name: addOnPolicy}, policy)
	return !meta.IsNoMatchError(err), livecluster.IgnoreAbsent(err)
}

// ownPlacementExpression is [hasOwnPlacement] in CEL.
var ownPlacementExpression = strings.Join([]string{
	`has(object.spec.nodeName)`,
	fmt.Sprintf(`has(object.spec.nodeSelector) && object.spec.nodeSelector.exists(key, key != %q)`, corev1.LabelOSStable),
	`object.spec.?affinity.?nodeAffinity.?requiredDuringSchedulingIgnoredDuringExecution.hasValue()`,
	`object.spec.?affinity.?podAffinity.?requiredDuringSchedulingIgnoredDuringExecution.hasValue()`,
	`object.spec.?affinity.?podAntiAffinity.?requiredDuringSchedulingIgnoredDuringExecution.hasValue()`,
	`object.spec.?hostNetwork.orValue(false)`,
	`object.spec.containers.exists(c, has(c.ports) && c.ports.exists(port, has(port.hostPort)))`,
	`has(object.spec.volumes) && object.spec.volumes.exists(v, has(v.persistentVolumeClaim) || has(v.hostPath))`,
}, " || ")

// hasSystemAccount returns the CEL for whether a Pod has one of the service accounts of kube-system.
func hasSystemAccount(accounts ...string) string {
	return fmt.Sprintf(`request.namespace == %q && object.spec.?serviceAccountName.orValue("") in ["%s"]`, metav1.NamespaceSystem, strings.Join(accounts, `", "`))
}

// addOnPolicy selects the Pods as readAddOns does, and lets them tolerate the servers' taints.
func (p Placement) addOnPolicy() admissionv1.MutatingAdmissionPolicySpec {
	tolerations := slices.DeleteFunc(slices.Clone(p.tolerations), func(t corev1.Toleration) bool { return t.Key == leaveDeadHost.Key })
	return admissionv1.MutatingAdmissionPolicySpec{
		MatchConstraints: matchResource("", "pods", nil, admissionv1.Create),
		MatchConditions: []admissionv1.MatchCondition{
			{Name: "is-add-on", Expression: fmt.Sprintf("%s || object.metadata.?labels[%q].hasValue()", hasSystemAccount(addOnAccounts...), helmJobLabel)},
			{Name: "has-no-own-placement", Expression: "!(" + ownPlacementExpression + ")"},
		},
		Mutations: serverMutations("spec", tolerations),
	}
}

// volumeHelperPolicySpec takes the service account from the Pods with which local-path-provisioner creates and deletes a directory. They
// must run on the volume's Node, and need no API.
func volumeHelperPolicySpec() admissionv1.MutatingAdmissionPolicySpec {
	return admissionv1.MutatingAdmissionPolicySpec{
		MatchConstraints: matchResource("", "pods", nil, admissionv1.Create),
		MatchConditions: []admissionv1.MatchCondition{
			{Name: "is-helper", Expression: hasSystemAccount(localPathAccount) + ` && object.metadata.?name.orValue("").startsWith("helper-pod-")`},
		},
		Mutations: []admissionv1.Mutation{patchIf("true", "/spec/serviceAccountName", `"default"`)},
	}
}

// checkAddOnPolicy returns an error until the API server uses the policy, which it loads in the background. A Pod that is created earlier
// could return to a worker.
func (in Installer) checkAddOnPolicy(ctx context.Context) error {
	pod := &corev1.Pod{
		Namespace: metav1.NamespaceSystem, Name: addOnPolicy, Labels: map[string]string{helmJobLabel: ""},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "probe", Image: "probe"}}},
	}
	err := in.Client.Create(ctx, pod, client.DryRunAll)
	switch isRefused := apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err); {
	case isRefused:
		return nil // The user's own policy for Pods must not block the command.
	case err == nil && pod.Spec.NodeSelector[serverLabel] == "":
		return progress.PendingError("the API server has not loaded the MutatingAdmissionPolicy " + addOnPolicy)
	}
	return err
}
