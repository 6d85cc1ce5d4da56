package localvolume

import (
	"fmt"
	"regexp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Protects reports whether the annotations of a Machine or its template leave the protection on.
func Protects(annotations map[string]string) bool {
	return annotations[controlplanev1.ProtectLocalVolumesAnnotation] != "false"
}

// HasConsent reports whether the user allows the deletion of a Machine's local volumes.
func HasConsent(machine *clusterv1.Machine) bool {
	return machine.Annotations[controlplanev1.DeleteLocalVolumesAnnotation] == "true"
}

// ConsentCommand returns the command that allows the deletion of a Machine's local volumes.
func ConsentCommand(machine *clusterv1.Machine) string {
	return fmt.Sprintf("kubectl annotate machine %s -n %s %s=true", machine.Name, machine.Namespace, controlplanev1.DeleteLocalVolumesAnnotation)
}

// IsHeld reports whether a hook keeps the disk of a deleted Machine, and the user was asked for consent.
func IsHeld(machine *clusterv1.Machine) bool {
	hasHook := metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.DiskHookAnnotation)
	waits := conditions.IsTrue(machine, controlplanev1.MachineWaitingForConsentCondition) && !HasConsent(machine)
	return !machine.DeletionTimestamp.IsZero() && hasHook && waits
}

// IsRetired reports whether a server has left the control plane, and remains only for its local volumes.
func IsRetired(machine *clusterv1.Machine) bool {
	return metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.RetiredAnnotation)
}

// NeedsConsent reports whether a protected Machine would wait if its Node had local volumes.
func NeedsConsent(machine *clusterv1.Machine) bool {
	// A move or a restore drops the nodeRef, but keeps the provider ID and the record.
	mayHaveNode := machine.Status.NodeRef.IsDefined() || machine.Spec.ProviderID != "" || Recorded(machine) != ""
	deleted := conditions.GetReason(machine, clusterv1.MachineInfrastructureReadyCondition) == clusterv1.MachineInfrastructureDeletedReason
	return mayHaveNode && !deleted && !HasConsent(machine) && !StayOnHost(machine)
}

// SurviveRestore reports whether a restore keeps the local volumes of a server, because it runs on a KThreesSSHHost.
func SurviveRestore(machine *clusterv1.Machine) bool {
	return machine.Spec.InfrastructureRef.Kind == infrav1.MachineKind
}

// StayOnHost reports whether a restore has recorded that the deletion of a Machine keeps its local volumes.
func StayOnHost(machine *clusterv1.Machine) bool {
	return SurviveRestore(machine) && metav1.HasAnnotation(machine.ObjectMeta, infrav1.KeepVolumesAnnotation)
}

// Evidence is what is known about the volumes of one Machine, besides its record.
type Evidence struct {
	// Listed is the entry of the Machine's Node in the current [Claims].
	Listed string

	// Complete is true if the list has succeeded, or if the record was current when the outage began.
	Complete bool

	// NodeMissing is true if the workload cluster is known to have no Node for the Machine.
	NodeMissing bool
}

// Hold returns why the deletion of a protected Machine must wait, or nil. advice is a sentence on the effects of the wait or on
// the alternatives.
func Hold(machine *clusterv1.Machine, evidence Evidence, advice string) *refusal.Error {
	instanceGone := evidence.NodeMissing && reportsInstanceGone(machine)
	switch claims := claimsOf(machine, evidence.Listed); {
	case !NeedsConsent(machine), instanceGone:
		return nil
	case claims != "":
		return refusal.New(controlplanev1.LocalVolumesReason, "Deleting Machine %s would lose the local volumes of the claims %s. %s. "+
			"To continue, save their data and delete the claims and volumes, or accept the loss with: %s", machine.Name, claims, advice, ConsentCommand(machine))
	case !evidence.Complete:
		return refusal.Wait(controlplanev1.LocalVolumesUnknownReason, "Waiting for the workload cluster to list the local volumes of Machine %s. "+
			"To delete them without that check, run: %s", machine.Name, ConsentCommand(machine))
	}
	return nil
}

// instanceGoneWords matches the reasons and messages with which infrastructure providers report a deleted instance, such as
// InstanceTerminated. Cluster API's contract has no such reason, and a stopped instance is not ready either.
var instanceGoneWords = regexp.MustCompile(`(?i)terminated|deleted|not ?found|does ?not ?exist`)

// reportsInstanceGone is not enough alone, because the words can refer to a different object. A missing Node is not enough either,
// because users delete Nodes. An existing host keeps its disk in any case.
func reportsInstanceGone(machine *clusterv1.Machine) bool {
	ready := conditions.Get(machine, clusterv1.MachineInfrastructureReadyCondition)
	notReady := ready != nil && ready.Status == metav1.ConditionFalse
	return notReady && instanceGoneWords.MatchString(ready.Reason+" "+ready.Message) && !existinghosts.IsMachineKind(machine.Spec.InfrastructureRef.Kind)
}

// InPlaceAdvice names the alternative to a rollout that replaces servers.
const InPlaceAdvice = "To keep them, update in place: enable the feature gate InPlaceUpdates, and set spec.rollout.strategy.type to InPlace"
