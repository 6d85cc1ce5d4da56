package controllers

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// checkSpec sets the SpecValid condition, which lists what the user must correct before a server is created. A new message is
// also recorded as a warning event.
func (r *Reconciler) checkSpec(ctx context.Context, s *scope) error {
	// The plan needs these results even if the dry run fails.
	r.readRendering(ctx, s)
	r.readDataSize(ctx, s)
	last := conditions.Get(s.ControlPlane, controlplanev1.SpecValidCondition)
	var rejected error
	// Whenever metadata.generation changes, validate the spec by creating a KThreesConfig in dry-run mode. The dry run is needed
	// because the older control plane API versions accept values that a KThreesConfig rejects. Retry a rejected spec on every
	// reconcile, in case an admission policy has changed.
	if last == nil || last.ObservedGeneration != s.ControlPlane.Generation || last.Reason == controlplanev1.SpecInvalidReason {
		switch err := r.writer(s).DryRunConfig(ctx, s.network()); {
		case apierrors.IsInvalid(err):
			rejected = err
		case err == nil, apierrors.IsForbidden(err), apierrors.IsBadRequest(err), apierrors.IsAlreadyExists(err):
			// The dry run succeeded, or failed for a reason that does not make the spec invalid, such as a quota or an admission
			// policy. That obstacle may be gone by the time a Machine is created. If it is not, the creation will report the
			// error.
		default:
			return fmt.Errorf("validating the KThreesConfig of KThreesControlPlane %s with a dry run: %w", s.ControlPlane.Name, err)
		}
	}
	c := specValidCondition(s, rejected)
	changed := last == nil || last.Message != c.Message
	if c.Status == metav1.ConditionFalse && changed {
		r.event(s, corev1.EventTypeWarning, c.Reason, "Validate", "%s", c.Message)
	}
	conditions.Set(s.ControlPlane, c)
	return nil
}

// specValidCondition returns the SpecValid condition. Its message lists the spec's problems, and its reason reflects the most
// severe one. The error argument is the result of creating a KThreesConfig in dry-run mode.
func specValidCondition(s *scope, rejected error) metav1.Condition {
	c := metav1.Condition{Type: controlplanev1.SpecValidCondition, Status: metav1.ConditionTrue, Reason: controlplanev1.SpecValidReason}
	var problems []string
	add := func(reason string, messages ...string) {
		if len(messages) > 0 && len(problems) == 0 {
			c.Status, c.Reason = metav1.ConditionFalse, reason
		}
		problems = append(problems, messages...)
	}
	for _, err := range []error{rejected, s.CheckNaming()} {
		if err != nil {
			add(controlplanev1.SpecInvalidReason, text.APIError(err))
		}
	}
	in := s.specInput(s.network())
	result, encrypted := speccheck.Check(in), s.checkEncryption(in)
	add(controlplanev1.SpecInvalidReason, result.Errors...)
	add(controlplanev1.SpecInvalidReason, encrypted.Errors...)
	add(controlplanev1.ReplicasInvalidReason, replicasProblem(s)...)
	add(controlplanev1.SettingsIgnoredReason, ignoredTaints(s)...)
	add(controlplanev1.SettingsIgnoredReason, encrypted.Warnings...)
	add(controlplanev1.SettingsIgnoredReason, result.Warnings...)
	add(controlplanev1.SettingsIgnoredReason, releaseWarnings(s)...)
	add(controlplanev1.SettingsIgnoredReason, speccheck.ExpiryDays(&s.ControlPlane.Spec)...)
	add(controlplanev1.SettingsIgnoredReason, s.dataSize.warnings()...)
	if len(problems) > maxSpecProblems {
		problems = append(problems[:maxSpecProblems], fmt.Sprintf("%d more problems are not shown", len(problems)-maxSpecProblems))
	}
	if len(problems) > 0 {
		c.Message = text.Bullets(problems)
	}
	return c
}

// ignoredTaints returns a warning if a feature gate keeps the taints of the machine template from the Machines.
func ignoredTaints(s *scope) []string {
	if len(s.ControlPlane.Spec.MachineTemplate.Spec.Taints) == 0 || s.AcceptsTaints() {
		return nil
	}
	return []string{"machineTemplate.spec.taints is ignored, because the feature gate MachineTaintPropagation is disabled in the control plane " +
		"provider. Enable the gate in this provider and in Cluster API, or use agentConfig.nodeTaints. " +
		"See https://github.com/capk3s/capk3s/blob/main/docs/installation.md#enable-alpha-features"}
}

// releaseWarnings returns the known problems of spec.version that no joined server has run with.
func releaseWarnings(s *scope) []string {
	spec := &s.ControlPlane.Spec
	var running []string
	for _, server := range speccheck.JoinedServers(s.Machines, s.Configs) {
		running = append(running, server.Version)
	}
	// This is the usual state, and the check parses certificates.
	if slices.Contains(running, spec.Version) {
		return nil
	}
	servers := speccheck.ServerCAOf(s.Cluster.Name, s.credentials.Certificates).Servers(s.dropIns.ServerSettings(s.Cluster, &spec.KThreesConfigSpec), false)
	return k3srelease.Warnings(servers, running, spec.Version, k3srelease.Problem)
}

// maxSpecProblems is the maximum number of problems that the SpecValid condition lists, to limit the size of its message.
const maxSpecProblems = 20

// readDropIns loads the K3s config drop-in files whose content is stored in Secrets (files[].contentFrom). It covers the files in
// the control plane's spec and in the KThreesConfigs of the existing Machines.
func (r *Reconciler) readDropIns(ctx context.Context, s *scope) (err error) {
	specs := []*bootstrapv1.KThreesConfigSpec{&s.ControlPlane.Spec.KThreesConfigSpec}
	for _, config := range s.Configs {
		specs = append(specs, &config.Spec)
	}
	if s.dropIns, err = speccheck.ReadDropIns(ctx, s.ControlPlane.Namespace, specs, r.Client, r.APIReader); err != nil {
		return err
	}
	s.datastoreChanged = speccheck.DatastoreChanged(s.specInput(clusternetwork.Network{}))
	return nil
}

func (s *scope) specInput(network clusternetwork.Network) speccheck.Input {
	spec := &s.ControlPlane.Spec
	in := speccheck.Input{Spec: &spec.KThreesConfigSpec, Version: spec.Version, Cluster: s.Cluster, Network: network, DropIns: s.dropIns}
	in.TemplateKind = spec.MachineTemplate.Spec.InfrastructureRef.Kind
	in.Replicas = ptr.Deref(spec.Replicas, 1)
	in.Tolerated = s.record.Tolerated
	in.Encryption, _ = s.encryption()
	in.Restores = s.restoreIsPending()
	// The spec must be compatible with the existing servers, except while the first server is still starting. That server has no
	// data yet and can simply be replaced.
	if s.state().Phase != initialization.Starting {
		in.Servers = speccheck.JoinedServers(s.Machines, s.Configs)
	}
	return in
}

// toleratedProblems returns the problems of the spec that are only warnings. A restore records them before it deletes the servers that
// excuse them.
func (s *scope) toleratedProblems() []string { return speccheck.Tolerated(s.specInput(s.network())) }

// replicasProblem returns a message if spec.replicas is not positive, or is an even number while embedded etcd is used. Only
// older API versions accept such values.
func replicasProblem(s *scope) []string {
	switch replicas := ptr.Deref(s.ControlPlane.Spec.Replicas, 1); {
	case replicas <= 0:
		return []string{fmt.Sprintf("spec.replicas is %d, so no server is added, replaced or removed. Set it to 1, 3 or 5", replicas)}
	case replicas%2 == 0 && s.embeddedEtcd():
		return []string{fmt.Sprintf("spec.replicas is %d, but must be odd with embedded etcd. Set it to an odd number before you make other spec changes, "+
			"run clusterctl move, or restore the objects from a backup", replicas)}
	}
	return nil
}

// specValid fails if no server can be created from the spec, or if such a server could not join the cluster.
func specValid(s *scope) *refusal.Error {
	return cmp.Or(specAccepted(s), specFitsServers(s), encryptionFitsServers(s))
}

func specAccepted(s *scope) *refusal.Error {
	if conditions.GetReason(s.ControlPlane, controlplanev1.SpecValidCondition) != controlplanev1.SpecInvalidReason {
		return nil
	}
	return refusal.New(controlplanev1.SpecInvalidReason, "The spec is invalid. See the %s condition", controlplanev1.SpecValidCondition)
}

// specFitsServers fails if the spec's version, or a setting that all servers must share, conflicts with the running servers.
func specFitsServers(s *scope) *refusal.Error {
	if failure := versionInOrder(s); failure != nil {
		return failure
	}
	conflict := speccheck.DatastoreMessage
	if !s.datastoreChanged {
		conflict = speccheck.Conflict(s.specInput(s.network()))
	}
	if conflict == "" {
		return nil
	}
	return refusal.New(controlplanev1.SpecInvalidReason, "%s", conflict)
}
