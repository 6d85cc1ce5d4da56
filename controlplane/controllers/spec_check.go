package controllers

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/clusternetwork"
	"github.com/capk3s/capk3s/internal/speccheck"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/outdated"
)

// checkSpec sets the condition SpecValid, which says what the user has to correct before a server is created. A new message
// is also recorded as a warning event.
func (r *Reconciler) checkSpec(ctx context.Context, s *scope) error {
	last := conditions.Get(s.controlPlane, controlplanev1.SpecValidCondition)
	var refused error
	// The API server is asked once for each valid generation. A policy that refuses a spec can change without the spec.
	if last == nil || last.ObservedGeneration != s.controlPlane.Generation || last.Reason == controlplanev1.SpecInvalidReason {
		if refused = r.dryRunConfig(ctx, s); refused != nil && !apierrors.IsInvalid(refused) {
			return fmt.Errorf("trying out whether a KThreesConfig can be made for KThreesControlPlane %s: %w", s.controlPlane.Name, refused)
		}
	}
	c := specValidCondition(s, refused)
	if c.Status == metav1.ConditionFalse && (last == nil || last.Message != c.Message) {
		r.event(s, corev1.EventTypeWarning, c.Reason, "Validate", "%s", c.Message)
	}
	conditions.Set(s.controlPlane, c)
	return nil
}

// dryRunConfig returns the API server's objection to a KThreesConfig with the spec. The API versions of cluster-api-k3s accept
// values that the current one refuses.
func (r *Reconciler) dryRunConfig(ctx context.Context, s *scope) error {
	// The name is part of the message, so it must not be a random one. The metadata are what a Machine gets.
	config := desiredConfig(s, &creation{}, s.controlPlane.Name)
	config.Labels, config.Annotations = machineLabels(s), copyMap(s.controlPlane.Spec.MachineTemplate.ObjectMeta.Annotations)
	err := r.Client.Create(ctx, config, client.DryRunAll, client.FieldOwner(fieldManager))
	if apierrors.IsForbidden(err) || apierrors.IsBadRequest(err) || apierrors.IsAlreadyExists(err) {
		// A quota or a policy may no longer apply when a Machine is created, and is reported then.
		return nil
	}
	return err
}

// specValidCondition lists all problems of the spec, and has the reason of the most severe one.
func specValidCondition(s *scope, refused error) metav1.Condition {
	c := metav1.Condition{Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionTrue, Reason: controlplanev1.SpecValidReason}
	var problems []string
	add := func(reason string, messages ...string) {
		if len(messages) > 0 && len(problems) == 0 {
			c.Status, c.Reason = metav1.ConditionFalse, reason
		}
		problems = append(problems, messages...)
	}
	for _, err := range []error{refused, checkNaming(s.cluster, s.controlPlane)} {
		if err != nil {
			add(controlplanev1.SpecInvalidReason, apiMessage(err))
		}
	}
	result := speccheck.Check(s.specInput(s.network()))
	add(controlplanev1.SpecInvalidReason, result.Errors...)
	add(controlplanev1.ReplicasInvalidReason, replicasProblem(s)...)
	add(controlplanev1.SettingsIgnoredReason, result.Warnings...)
	add(controlplanev1.SettingsIgnoredReason, expiryDaysProblem(s)...)
	if len(problems) > maxSpecProblems {
		problems = append(problems[:maxSpecProblems], fmt.Sprintf("%d more problems are not shown", len(problems)-maxSpecProblems))
	}
	if len(problems) > 0 {
		c.Message = bullets(problems)
	}
	return c
}

// maxSpecProblems keeps the message within the size limit of a condition.
const maxSpecProblems = 20

// readDropIns reads the drop-in files from Secrets, for the spec and the servers.
func (r *Reconciler) readDropIns(ctx context.Context, s *scope) (err error) {
	specs := []*bootstrapv1.KThreesConfigSpec{&s.controlPlane.Spec.KThreesConfigSpec}
	for _, config := range s.configs {
		specs = append(specs, &config.Spec)
	}
	if s.dropIns, err = speccheck.ReadDropIns(ctx, s.controlPlane.Namespace, specs, r.Client, r.APIReader); err != nil {
		return err
	}
	s.datastoreChanged = speccheck.DatastoreChanged(s.specInput(clusternetwork.Network{}))
	return nil
}

func (s *scope) specInput(network clusternetwork.Network) speccheck.Input {
	spec := &s.controlPlane.Spec
	in := speccheck.Input{Spec: &spec.KThreesConfigSpec, Version: spec.Version, Cluster: s.cluster, Network: network, DropIns: s.dropIns}
	// A first server that never became reachable proves nothing about its settings, and can be replaced by any other.
	if s.state().Phase != initialization.Starting {
		in.Servers = speccheck.JoinedServers(s.machines, s.configs)
	}
	return in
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

// sharedSettingsKept names a setting that differs from the running servers', with which K3s lets no server join.
func sharedSettingsKept(s *scope) string {
	if s.datastoreChanged {
		return speccheck.DatastoreMessage
	}
	return speccheck.Conflict(s.specInput(s.network()))
}
