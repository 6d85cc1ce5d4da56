package conversion

import (
	"math"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1beta1 "github.com/capk3s/capk3s/controlplane/api/v1beta1"
	controlplanev1beta2 "github.com/capk3s/capk3s/controlplane/api/v1beta2"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func controlPlaneFromV1Beta1(old *controlplanev1beta1.KThreesControlPlane, controlPlane *controlplanev1.KThreesControlPlane) {
	controlPlane.Spec = controlplanev1.KThreesControlPlaneSpec{
		Replicas: old.Spec.Replicas,
		Version:  old.Spec.Version,
		MachineTemplate: controlplanev1.KThreesControlPlaneMachineTemplate{
			ObjectMeta: clusterv1.ObjectMeta(old.Spec.MachineTemplate.ObjectMeta),
			Spec: controlplanev1.KThreesControlPlaneMachineTemplateSpec{
				InfrastructureRef: referenceFrom(old.Spec.InfrastructureTemplate),
				MachineSettings: controlplanev1.MachineSettings{
					Deletion: controlplanev1.MachineDeletionSpec{NodeDrainTimeoutSeconds: secondsFrom(old.Spec.NodeDrainTimeout)},
				},
			},
		},
		KThreesConfigSpec: specFromV1Beta1(&old.Spec.KThreesConfigSpec),
		Rollout:           controlplanev1.RolloutSpec{After: timeFrom(old.Spec.UpgradeAfter)},
		Remediation:       remediationFrom(old.Spec.RemediationStrategy),
	}
	controlPlane.Status = controlPlaneStatusFrom(&controlplanev1beta2.KThreesControlPlaneStatus{KThreesControlPlaneStatus: old.Status})
}

func controlPlaneToV1Beta1(controlPlane *controlplanev1.KThreesControlPlane, old *controlplanev1beta1.KThreesControlPlane) {
	spec := &controlPlane.Spec
	old.Spec = controlplanev1beta1.KThreesControlPlaneSpec{
		Replicas:               spec.Replicas,
		Version:                spec.Version,
		InfrastructureTemplate: referenceTo(spec.MachineTemplate.Spec.InfrastructureRef),
		KThreesConfigSpec:      specToV1Beta1(&spec.KThreesConfigSpec),
		UpgradeAfter:           timeTo(spec.Rollout.After),
		NodeDrainTimeout:       secondsTo(spec.MachineTemplate.Spec.Deletion.NodeDrainTimeoutSeconds),
		MachineTemplate:        controlplanev1beta1.MachineTemplate{ObjectMeta: controlplanev1beta1.ObjectMeta(spec.MachineTemplate.ObjectMeta)},
		RemediationStrategy:    remediationTo(spec.Remediation),
	}
	old.Status = controlPlaneStatusTo(&controlPlane.Status).KThreesControlPlaneStatus
}

// controlPlaneFromV1Beta2 does not read the [aliases], because [foldAliases] has moved their values.
func controlPlaneFromV1Beta2(old *controlplanev1beta2.KThreesControlPlane, controlPlane *controlplanev1.KThreesControlPlane) {
	controlPlane.Spec = controlplanev1.KThreesControlPlaneSpec{
		Replicas: old.Spec.Replicas,
		Version:  old.Spec.Version,
		MachineTemplate: controlplanev1.KThreesControlPlaneMachineTemplate{
			ObjectMeta: clusterv1.ObjectMeta(old.Spec.MachineTemplate.ObjectMeta),
			Spec: controlplanev1.KThreesControlPlaneMachineTemplateSpec{
				InfrastructureRef: referenceFrom(old.Spec.MachineTemplate.InfrastructureRef),
				MachineSettings:   machineSettingsFrom(&old.Spec.MachineTemplate.MachineTemplate),
			},
		},
		KThreesConfigSpec: specFromV1Beta2(&old.Spec.KThreesConfigSpec),
		Rollout:           controlplanev1.RolloutSpec{After: timeFrom(old.Spec.RolloutAfter)},
		Remediation:       remediationFrom(old.Spec.RemediationStrategy),
	}
	controlPlane.Spec.MachineTemplate.Spec.ReadinessGates = old.Spec.MachineTemplate.ReadinessGates
	controlPlane.Status = controlPlaneStatusFrom(&old.Status)
}

func controlPlaneToV1Beta2(controlPlane *controlplanev1.KThreesControlPlane, old *controlplanev1beta2.KThreesControlPlane) {
	spec := &controlPlane.Spec
	old.Spec = controlplanev1beta2.KThreesControlPlaneSpec{
		Replicas:            spec.Replicas,
		Version:             spec.Version,
		KThreesConfigSpec:   specToV1Beta2(&spec.KThreesConfigSpec),
		RolloutAfter:        timeTo(spec.Rollout.After),
		RemediationStrategy: remediationTo(spec.Remediation),
		MachineTemplate: controlplanev1beta2.ContractMachineTemplate{
			MachineTemplate: machineTemplateTo(spec.MachineTemplate.ObjectMeta, &spec.MachineTemplate.Spec.MachineSettings),
			ReadinessGates:  spec.MachineTemplate.Spec.ReadinessGates,
		},
	}
	old.Spec.MachineTemplate.InfrastructureRef = referenceTo(spec.MachineTemplate.Spec.InfrastructureRef)
	old.Status = controlPlaneStatusTo(&controlPlane.Status)
}

func controlPlaneTemplateFromV1Beta2(old *controlplanev1beta2.KThreesControlPlaneTemplate, template *controlplanev1.KThreesControlPlaneTemplate) {
	spec := &old.Spec.Template.Spec
	template.Spec.Template.Spec = controlplanev1.KThreesControlPlaneTemplateResourceSpec{
		MachineTemplate: controlplanev1.KThreesControlPlaneTemplateMachineTemplate{
			ObjectMeta: clusterv1.ObjectMeta(spec.MachineTemplate.ObjectMeta),
			Spec:       machineSettingsFrom(&spec.MachineTemplate),
		},
		KThreesConfigSpec: specFromV1Beta2(&spec.KThreesConfigSpec),
		Rollout:           controlplanev1.RolloutSpec{After: timeFrom(spec.RolloutAfter)},
		Remediation:       remediationFrom(spec.RemediationStrategy),
	}
}

func controlPlaneTemplateToV1Beta2(template *controlplanev1.KThreesControlPlaneTemplate, old *controlplanev1beta2.KThreesControlPlaneTemplate) {
	spec := &template.Spec.Template.Spec
	old.Spec.Template.Spec = controlplanev1beta2.KThreesControlPlaneTemplateResourceSpec{
		KThreesConfigSpec:   specToV1Beta2(&spec.KThreesConfigSpec),
		RolloutAfter:        timeTo(spec.Rollout.After),
		MachineTemplate:     machineTemplateTo(spec.MachineTemplate.ObjectMeta, &spec.MachineTemplate.Spec),
		RemediationStrategy: remediationTo(spec.Remediation),
	}
}

func machineSettingsFrom(old *controlplanev1beta2.MachineTemplate) controlplanev1.MachineSettings {
	return controlplanev1.MachineSettings{
		Taints: old.Spec.Taints,
		Deletion: controlplanev1.MachineDeletionSpec{
			NodeDrainTimeoutSeconds:        secondsFrom(old.NodeDrainTimeout),
			NodeVolumeDetachTimeoutSeconds: secondsFrom(old.NodeVolumeDetachTimeout),
			NodeDeletionTimeoutSeconds:     secondsFrom(old.NodeDeletionTimeout),
		},
	}
}

func machineTemplateTo(metadata clusterv1.ObjectMeta, settings *controlplanev1.MachineSettings) controlplanev1beta2.MachineTemplate {
	return controlplanev1beta2.MachineTemplate{
		ObjectMeta:              controlplanev1beta1.ObjectMeta(metadata),
		NodeDrainTimeout:        secondsTo(settings.Deletion.NodeDrainTimeoutSeconds),
		NodeVolumeDetachTimeout: secondsTo(settings.Deletion.NodeVolumeDetachTimeoutSeconds),
		NodeDeletionTimeout:     secondsTo(settings.Deletion.NodeDeletionTimeoutSeconds),
		Spec:                    controlplanev1beta2.MachineSpec{Taints: settings.Taints},
	}
}

func remediationFrom(old *controlplanev1beta1.RemediationStrategy) controlplanev1.RemediationSpec {
	if old == nil {
		return controlplanev1.RemediationSpec{}
	}
	return controlplanev1.RemediationSpec{
		MaxRetry:                old.MaxRetry,
		RetryPeriodSeconds:      secondsFrom(old.RetryPeriod),
		MinHealthyPeriodSeconds: secondsFrom(old.MinHealthyPeriod),
	}
}

func remediationTo(spec controlplanev1.RemediationSpec) *controlplanev1beta1.RemediationStrategy {
	if spec == (controlplanev1.RemediationSpec{}) {
		return nil
	}
	return &controlplanev1beta1.RemediationStrategy{
		MaxRetry:         spec.MaxRetry,
		RetryPeriod:      secondsTo(spec.RetryPeriodSeconds),
		MinHealthyPeriod: secondsTo(spec.MinHealthyPeriodSeconds),
	}
}

func referenceFrom(old corev1.ObjectReference) clusterv1.ContractVersionedObjectReference {
	return clusterv1.ContractVersionedObjectReference{
		APIGroup: old.GroupVersionKind().Group, Kind: old.Kind, Name: old.Name,
	}
}

// referenceTo converts a ContractVersionedObjectReference to an ObjectReference, which requires an API version. It always uses
// v1beta1, because Cluster API looks up the actual version from the CRD's contract labels.
func referenceTo(reference clusterv1.ContractVersionedObjectReference) corev1.ObjectReference {
	if reference.APIGroup == "" {
		return corev1.ObjectReference{Kind: reference.Kind, Name: reference.Name}
	}
	return corev1.ObjectReference{
		APIVersion: schema.GroupVersion{Group: reference.APIGroup, Version: "v1beta1"}.String(),
		Kind:       reference.Kind,
		Name:       reference.Name,
	}
}

// secondsFrom converts a duration to seconds. It returns nil if text is not a duration, is negative or overflows an int32.
func secondsFrom(text string) *int32 {
	duration, err := time.ParseDuration(text)
	if seconds := duration / time.Second; err == nil && seconds >= 0 && seconds <= math.MaxInt32 {
		return new(int32(seconds))
	}
	return nil
}

func secondsTo(seconds *int32) string {
	if seconds == nil {
		return ""
	}
	return (time.Duration(*seconds) * time.Second).String()
}

// timeFrom parses an RFC 3339 time. It returns the zero time if text is invalid.
func timeFrom(text string) metav1.Time {
	parsed, err := time.Parse(time.RFC3339, text)
	// An offset can move the time into a year that RFC 3339 cannot express in UTC.
	if year := parsed.UTC().Year(); err != nil || year < 0 || year > 9999 {
		return metav1.Time{}
	}
	return metav1.Time{Time: parsed}
}

func timeTo(moment metav1.Time) string {
	if moment.IsZero() {
		return ""
	}
	return moment.UTC().Format(time.RFC3339)
}
