package controllers

import (
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/outdated"
)

// checkSpec says what the user has to correct in the spec, before a server is made of it: settings that K3s ignores because
// their names are wrong, and what the API versions of cluster-api-k3s take and ours refuses. A cluster runs on with that. Whether
// a server can be made of the spec is asked of the API server, once for each generation that is valid.
func (r *Reconciler) checkSpec(ctx context.Context, s *scope) error {
	last := conditions.Get(s.controlPlane, controlplanev1.SpecValidCondition)
	if last != nil && last.ObservedGeneration == s.controlPlane.Generation && last.Reason != controlplanev1.SpecInvalidReason {
		// What is invalid may be so by a policy, which can change without the spec.
		return nil
	}
	c := metav1.Condition{Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionTrue, Reason: controlplanev1.SpecValidReason}
	var problems []string
	add := func(reason string, messages ...string) {
		if len(messages) > 0 {
			c.Status, c.Reason, problems = metav1.ConditionFalse, reason, append(problems, messages...)
		}
	}
	ignored, invalid := rendered.Check(&s.controlPlane.Spec.KThreesConfigSpec, s.controlPlane.Spec.Version)
	add(controlplanev1.SettingsIgnoredReason, ignored...)
	add(controlplanev1.SettingsIgnoredReason, expiryDaysProblem(s)...)
	add(controlplanev1.ReplicasInvalidReason, replicasProblem(s)...)
	// The name is part of the message, so it must not be a random one. The metadata are what a Machine gets.
	config := desiredConfig(s, &creation{}, s.controlPlane.Name)
	config.Labels, config.Annotations = machineLabels(s), copyMap(s.controlPlane.Spec.MachineTemplate.ObjectMeta.Annotations)
	refused := r.Client.Create(ctx, config, client.DryRunAll, client.FieldOwner(fieldManager))
	if apierrors.IsForbidden(refused) || apierrors.IsBadRequest(refused) || apierrors.IsAlreadyExists(refused) {
		// A quota or a policy, of which the creation of a Machine tells. It may be over by then.
		refused = nil
	}
	if refused != nil && !apierrors.IsInvalid(refused) {
		return fmt.Errorf("trying out whether a KThreesConfig can be made for KThreesControlPlane %s: %w", s.controlPlane.Name, refused)
	}
	for _, err := range []error{refused, invalid, checkNaming(s.cluster, s.controlPlane)} {
		if err != nil {
			add(controlplanev1.SpecInvalidReason, apiMessage(err))
		}
	}
	if len(problems) > 0 {
		c.Message = bullets(problems)
	}
	conditions.Set(s.controlPlane, c)
	return nil
}

// replicasProblem reports numbers that the API no longer accepts. Only 0 and less stop a rollout: no server would be left.
func replicasProblem(s *scope) []string {
	switch replicas := ptr.Deref(s.controlPlane.Spec.Replicas, 1); {
	case replicas <= 0:
		return []string{fmt.Sprintf("spec.replicas is %d, so no server is added, replaced or removed: write 1, 3 or 5", replicas)}
	case replicas%2 == 0 && s.embeddedEtcd():
		return []string{fmt.Sprintf("spec.replicas is %d, and with the embedded etcd the number must be odd: correct it before the next change of the spec, and before clusterctl move or a restore of the objects", replicas)}
	}
	return nil
}

// expiryDaysProblem reports a value of certificatesExpiryDays that is not used.
func expiryDaysProblem(s *scope) []string {
	wanted, used := s.controlPlane.Spec.Rollout.Before.CertificatesExpiryDays, outdated.ExpiryDays(&s.controlPlane.Spec)
	if wanted == used {
		return nil
	}
	return []string{fmt.Sprintf("spec.rollout.before.certificatesExpiryDays is %d, which would replace every new server at once, "+
		"so %d is used. Set it to at most %d", wanted, used, controlplanev1.MaxCertificatesExpiryDays)}
}

// specValid waits for the user when no server can be made of the spec, or none that could join.
func specValid(s *scope) string {
	if conditions.GetReason(s.controlPlane, controlplanev1.SpecValidCondition) == controlplanev1.SpecInvalidReason {
		return "no server can be made of the spec; the condition " + controlplanev1.SpecValidCondition + " says what to correct"
	}
	return cmp.Or(versionInOrder(s), sharedSettingsKept(s))
}

// versionInOrder is what the API asks of a change of the version, but not in the API versions of cluster-api-k3s.
func versionInOrder(s *scope) string {
	wanted := s.controlPlane.Spec.Version
	for _, name := range sortedNames(s.machines) {
		switch running := runningVersion(s, s.machines[name]); {
		case running == "":
		case k3s.Compare(wanted, running) < 0:
			return fmt.Sprintf("K3s %s can't read the data that %s on Machine %s wrote: set spec.version to %s or newer", wanted, running, name, running)
		case k3s.SkipsMinor(running, wanted):
			return fmt.Sprintf("K3s goes up by one minor version at a time, and Machine %s runs %s: set spec.version to the next minor version first", name, running)
		}
	}
	return ""
}

// sharedSettingsKept says which field differs from the running servers' though K3s lets no server join then.
func sharedSettingsKept(s *scope) string {
	for _, name := range sortedNames(s.active()) {
		config := s.configs[name]
		if config == nil {
			continue
		}
		if field := k3s.Conflict(&config.Spec, &s.controlPlane.Spec.KThreesConfigSpec); field != "" {
			return fmt.Sprintf("no server could join, since all must have the same %s: write the value into spec.kthreesConfigSpec that Machine %s has", field, name)
		}
	}
	return ""
}
