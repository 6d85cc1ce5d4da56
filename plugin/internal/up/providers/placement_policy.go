package providers

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// "clusterctl upgrade" creates the Deployments again, and their first Pods can be on a worker before any client patches them. From K3s 1.36
// on, these MutatingAdmissionPolicies therefore add the placement when a Deployment is written.
const (
	placementPolicy = "k3s-self-management-placement"
	dnsPolicy       = "k3s-self-management-dns"
)

// applyPlacementPolicies does nothing if the API server has no mutating policies.
func (in Installer) applyPlacementPolicies(ctx context.Context, p Placement) error {
	for name, spec := range map[string]admissionv1.MutatingAdmissionPolicySpec{
		placementPolicy: p.policy(), dnsPolicy: dnsPolicySpec(), addOnPolicy: p.addOnPolicy(), volumeHelperPolicy: volumeHelperPolicySpec(),
	} {
		// A fault in a policy must not keep a provider from being installed.
		spec.FailurePolicy = new(admissionv1.Ignore)
		spec.ReinvocationPolicy = admissionv1.NeverReinvocationPolicy
		objectMeta := metav1.ObjectMeta{Name: name}
		err := in.applyAdmissionObject(ctx, "MutatingAdmissionPolicy", &admissionv1.MutatingAdmissionPolicy{ObjectMeta: objectMeta, Spec: spec})
		if err == nil {
			err = in.applyAdmissionObject(ctx, "MutatingAdmissionPolicyBinding", &admissionv1.MutatingAdmissionPolicyBinding{
				ObjectMeta: objectMeta, Spec: admissionv1.MutatingAdmissionPolicyBindingSpec{PolicyName: name},
			})
		}
		if err != nil && !meta.IsNoMatchError(err) {
			return err
		}
	}
	return nil
}

func (in Installer) applyAdmissionObject(ctx context.Context, kind string, typed client.Object) error {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	if err != nil {
		return err
	}
	object := &unstructured.Unstructured{Object: fields}
	object.SetGroupVersionKind(admissionv1.SchemeGroupVersion.WithKind(kind))
	return in.applyIfChanged(ctx, object)
}

func matchResource(group, resource string, selector *metav1.LabelSelector, operations ...admissionv1.OperationType) *admissionv1.MatchResources {
	return &admissionv1.MatchResources{ObjectSelector: selector, ResourceRules: []admissionv1.NamedRuleWithOperations{{
		Operations: operations, APIGroups: []string{group}, APIVersions: []string{"v1"}, Resources: []string{resource},
	}}}
}

// patchIf returns a mutation that adds values at a path if a condition holds. All arguments but the path are CEL.
func patchIf(condition, path string, values ...string) admissionv1.Mutation {
	var patches []string
	for _, value := range values {
		patches = append(patches, fmt.Sprintf(`JSONPatch{op: "add", path: %q, value: %s}`, path, value))
	}
	return jsonPatch(fmt.Sprintf("%s ? [%s] : []", condition, strings.Join(patches, ", ")))
}

func jsonPatch(expression string) admissionv1.Mutation {
	return admissionv1.Mutation{PatchType: admissionv1.PatchTypeJSONPatch, JSONPatch: &admissionv1.JSONPatch{Expression: expression}}
}

// hasLabelIn returns the CEL for whether the object's label has one of the values.
func hasLabelIn(label string, values ...string) string {
	return fmt.Sprintf(`object.metadata.?labels[%q].orValue("") in ["%s"]`, label, strings.Join(values, `", "`))
}

// policy selects the Deployments as componentOf does.
func (p Placement) policy() admissionv1.MutatingAdmissionPolicySpec {
	fromClusterctl := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
		{Key: clusterctlv1.ClusterctlLabel, Operator: metav1.LabelSelectorOpExists},
	}}
	isComponent := hasLabelIn(clusterv1.ProviderNameLabel, allProviders...) + " || " + hasLabelIn(clusterctlv1.ClusterctlCoreLabel, certManager)
	return admissionv1.MutatingAdmissionPolicySpec{
		MatchConstraints: matchResource("apps", "deployments", fromClusterctl, admissionv1.Create, admissionv1.Update),
		MatchConditions: []admissionv1.MatchCondition{
			{Name: "is-component", Expression: isComponent},
			{Name: "is-not-adopted", Expression: fmt.Sprintf("!object.metadata.?annotations[%q].hasValue()", helmAnnotation)},
		},
		Mutations: p.mutations(),
	}
}

// serverMutations adds serverLabel and tolerations to the PodSpec in a field of the object.
func serverMutations(field string, tolerations []corev1.Toleration) []admissionv1.Mutation {
	pod, path := "object."+field, "/"+strings.ReplaceAll(field, ".", "/")
	mutations := []admissionv1.Mutation{
		patchIf("!has("+pod+".nodeSelector)", path+"/nodeSelector", fmt.Sprintf(`{%q: "true"}`, serverLabel)),
		patchIf("true", path+"/nodeSelector/"+strings.ReplaceAll(serverLabel, "/", "~1"), `"true"`),
	}
	for _, t := range tolerations {
		fields := fmt.Sprintf("key: %q, operator: %q", t.Key, t.Operator)
		if t.TolerationSeconds != nil {
			fields += fmt.Sprintf(", effect: %q, tolerationSeconds: %d", t.Effect, *t.TolerationSeconds)
		}
		toleration := "Object." + field + ".tolerations{" + fields + "}"
		isCovered := fmt.Sprintf(`%s.tolerations.exists(t, t.?key.orValue("") == %q && t.?effect.orValue("") in ["", %q])`, pod, t.Key, t.Effect)
		mutations = append(mutations, jsonPatch(fmt.Sprintf(
			`(has(%[1]s.tolerations) ? [] : [JSONPatch{op: "add", path: "%[2]s/tolerations", value: []}]) + `+
				`(has(%[1]s.tolerations) && %[3]s ? [] : [JSONPatch{op: "add", path: "%[2]s/tolerations/-", value: %[4]s}])`, pod, path, isCovered, toleration)))
	}
	return mutations
}

// mutations is [Placement.ApplyTo] in CEL.
func (p Placement) mutations() []admissionv1.Mutation {
	const pod, path = "object.spec.template.spec", "/spec/template/spec"
	mutations := serverMutations("spec.template.spec", p.tolerations)
	if !p.hasSeveralServers {
		return mutations
	}
	lacksLease := fmt.Sprintf("%s && !%s.containers[0].args.exists(arg, arg.startsWith(%q) || arg.startsWith(%q))",
		hasLabelIn(clusterv1.ProviderNameLabel, k3sProviders...), pod, leaseDurationFlag, renewDeadlineFlag)
	return append(mutations, patchIf(lacksLease, path+"/containers/0/args/-", strconv.Quote(shortLease[0]), strconv.Quote(shortLease[1])))
}

// dnsPolicySpec is placeDNS in CEL.
func dnsPolicySpec() admissionv1.MutatingAdmissionPolicySpec {
	constraints := matchResource("", "pods", &metav1.LabelSelector{MatchLabels: dnsLabels}, admissionv1.Create)
	constraints.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: metav1.NamespaceSystem}}
	index := fmt.Sprintf(`object.spec.tolerations.map(t, t.?key.orValue("") == %q && t.?tolerationSeconds.orValue(0) == %d).indexOf(true)`,
		leaveDeadHost.Key, defaultTolerationSeconds)
	return admissionv1.MutatingAdmissionPolicySpec{
		MatchConstraints: constraints,
		Variables:        []admissionv1.Variable{{Name: "index", Expression: index}},
		Mutations: []admissionv1.Mutation{jsonPatch(fmt.Sprintf(
			`variables.index < 0 ? [] : [JSONPatch{op: "replace", path: "/spec/tolerations/" + string(variables.index) + "/tolerationSeconds", value: %d}]`,
			*leaveDeadHost.TolerationSeconds))},
	}
}
