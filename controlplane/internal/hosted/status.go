package hosted

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// condition is a condition of the control plane. If warns is true, a change of its reason is also recorded as a warning event.
type condition struct {
	metav1.Condition
	warns bool
}

// warning returns a false condition that describes a problem.
func warning(conditionType string, problem *refusal.Error) condition {
	return condition{metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: problem.Reason, Message: problem.Message}, !problem.Waiting}
}

// unless returns a condition that is true, with the given reason, unless there is a problem.
func unless(problem *refusal.Error, conditionType, reason string) condition {
	if problem != nil {
		return warning(conditionType, problem)
	}
	return condition{Type: conditionType, Status: metav1.ConditionTrue, Reason: reason}
}

// activity returns a condition such as ScalingUp, whose reasons are its type with or without the prefix Not.
func activity(conditionType string, active bool, message string) condition {
	if active {
		return condition{Type: conditionType, Status: metav1.ConditionTrue, Reason: conditionType, Message: message}
	}
	return condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: "Not" + conditionType}
}

func (r *Reconciler) setConditions(s *scope, all ...condition) {
	for _, c := range all {
		c.Message = text.Truncate(c.Message, text.MaxConditionMessage)
		if c.warns && conditions.GetReason(s.controlPlane, c.Type) != c.Reason {
			r.Recorder.Eventf(s.controlPlane, nil, corev1.EventTypeWarning, c.Reason, "Wait", "%s", c.Message)
		}
		conditions.Set(s.controlPlane, c.Condition)
	}
}

// report sets the control plane's status in memory. actErr is the result of carrying out the plan.
func (r *Reconciler) report(s *scope, p *plan, actErr error) {
	if apierrors.IsConflict(actErr) || errors.Is(actErr, errStale) {
		return
	}
	status := &s.controlPlane.Status
	// After a move or a restore, wait until the cluster is reachable, because this field starts the MachineHealthCheck timeouts.
	if s.record.Served && s.servedUID == s.record.ClusterUID && status.Initialization.ControlPlaneInitialized == nil {
		status.Initialization.ControlPlaneInitialized = new(true)
		r.Recorder.Eventf(s.controlPlane, nil, corev1.EventTypeNormal, "Initialized", "Create", "The control plane is initialized and accepts requests")
	}
	status.ExternalManagedControlPlane = new(true)
	status.Selector = labels.Set(s.labels()).String()
	status.InheritedNetwork = s.network()
	if s.hasServed() {
		status.SecretsEncryption = new(s.encryption.Enabled)
	}
	status.ObservedGeneration = s.controlPlane.Generation
	s.reportServers(p)

	report := credentials.Report{Result: s.credentials, Cluster: s.cluster, Record: s.record, Now: s.now, UploadErr: s.uploadFailure}
	if len(s.record.FormerCAs) > 0 {
		report.WithPreviousCAs = podNames(s.record.FormerCAs)
	}
	for _, c := range report.Conditions() {
		r.setConditions(s, condition{c, credentials.Warns(c)})
	}
	blocked := cmp.Or(refusal.In(actErr), p.blocked)
	if actErr != nil && refusal.In(actErr) == nil {
		blocked = refusal.New(clusterv1.InternalErrorReason, "Failed to write the servers' objects, and will retry: %s", text.APIError(actErr))
	}
	var notInitialized *refusal.Error
	if status.Initialization.ControlPlaneInitialized == nil {
		notInitialized = refusal.Wait(controlplanev1.NotInitializedReason, "")
	}
	waiting := s.waitMessage(blocked)
	r.setConditions(s,
		unless(s.unavailable(waiting), controlplanev1.AvailableCondition, clusterv1.AvailableReason),
		unless(notInitialized, controlplanev1.InitializedCondition, controlplanev1.InitializedReason),
		unless(s.config.verdict(), controlplanev1.SpecValidCondition, controlplanev1.SpecValidReason),
		unless(blocked, controlplanev1.ResourcesReadyCondition, clusterv1.ReadyReason),
		activity(controlplanev1.RollingOutCondition, len(p.outdated) > 0, sentences("Restarting "+podNames(names(p.outdated)), waiting)),
		activity(controlplanev1.ScalingUpCondition, len(s.pods) < s.replicas(),
			sentences(fmt.Sprintf("Scaling up from %d to %d replicas", len(s.pods), s.replicas()), waiting)),
		activity(controlplanev1.ScalingDownCondition, len(s.pods) > s.replicas(), fmt.Sprintf("Scaling down from %d to %d replicas", len(s.pods), s.replicas())),
		activity(controlplanev1.DeletingCondition, false, ""))
	lifecycle.SetStalled(s.controlPlane, s.stall())
}

// stall returns the problem that only the user can correct, or nil.
func (s *scope) stall() *refusal.Error {
	// A restore can create the claim after the control plane.
	claimMayArrive := s.usesSQLite() && s.claim == nil
	if available := conditions.Get(s.controlPlane, controlplanev1.AvailableCondition); available.Reason == controlplanev1.DataLostReason && !claimMayArrive {
		return refusal.New(available.Reason, "%s", available.Message)
	}
	if slices.ContainsFunc(s.config.problems, s.config.isInSpec) {
		return s.config.verdict()
	}
	return s.claimDeleting()
}

// serversReady fails until the status has a ready server for each replica.
func (s *scope) serversReady() *refusal.Error {
	ready := int(ptr.Deref(s.controlPlane.Status.ReadyReplicas, 0))
	if ready >= s.replicas() {
		return nil
	}
	return refusal.Wait(clusterv1.NotReadyReason, "%s", sentences(fmt.Sprintf("%d of %d servers are ready", ready, s.replicas()), s.waitMessage(nil)))
}

// reportServers sets the replica counters and the versions.
func (s *scope) reportServers(p *plan) {
	var all, ready, available, upToDate int32
	versions := map[string]int32{}
	highest := ""
	for _, pod := range s.pods {
		all++
		if pod.ready() {
			ready++
			versions[pod.version()]++
			highest = slices.MaxFunc([]string{highest, pod.version()}, k3s.Compare)
		}
		// While the servers cannot be configured, only a different version is known to be outdated.
		if !pod.deleting() && pod.version() == s.spec().Version && !slices.Contains(p.outdated, pod) {
			upToDate++
		}
	}
	if s.servedUID != "" {
		available = ready
	}
	status := &s.controlPlane.Status
	status.Replicas = &all
	status.ReadyReplicas = &ready
	status.AvailableReplicas = &available
	status.UpToDateReplicas = &upToDate
	if ready > 0 {
		// A version counts only once a server is ready with it. Until then, the user can revert it, and Cluster API does not
		// upgrade the workers.
		versions[highest] += all - ready
		status.Versions, status.Version = workload.Versions(versions)
	}
}

// waitMessage says what keeps a server from being ready, or returns "" if all servers are ready.
func (s *scope) waitMessage(blocked *refusal.Error) string {
	i := slices.IndexFunc(s.pods, func(pod server) bool { return !pod.ready() })
	switch {
	case blocked != nil:
		return blocked.Message
	case i >= 0 && !s.usesSQLite() && !s.anyReady():
		return s.pods[i].waitMessage() + ". If this persists, check that the datastore is running, and that a NetworkPolicy lets the servers reach it"
	case i >= 0:
		return s.pods[i].waitMessage()
	case len(s.pods) < s.currentReplicas() || len(s.pods) == 0:
		return fmt.Sprintf("Waiting for StatefulSet %s to create a Pod. If this persists, see its events", s.name())
	}
	return ""
}

// unavailable returns why the control plane is not available, or nil.
func (s *scope) unavailable(waiting string) *refusal.Error {
	switch lost := s.dataLost(); {
	case lost != nil:
		return lost
	case s.servedUID != "" && s.record.ClusterUID != "" && s.servedUID != s.record.ClusterUID:
		return dataLostError("the endpoint now serves a different cluster")
	case !s.anyReady() && s.replicas() == 0:
		return refusal.Wait(controlplanev1.ScaledToZeroReason, "No server is running, because spec.replicas is 0")
	case !s.anyReady():
		return refusal.Wait(clusterv1.NotAvailableReason, "%s", waiting)
	case s.credentials.Token == nil || s.credentials.Certificates == nil:
		return refusal.Wait(clusterv1.NotAvailableReason, "New Machines cannot join. See the %s and %s conditions",
			controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition)
	case s.servedUID == "":
		ip, hostname := s.addressOf(s.name())
		return refusal.Wait(controlplanev1.ConnectionDownReason, "Waiting for a server with this cluster's CAs to respond at %s. If this persists, "+
			"check that this endpoint routes to Service %s, whose address is %s. The operator's log has the error",
			k3s.EndpointOf(s.withEndpoint()), s.name(), cmp.Or(hostname, ip, "unknown"))
	case !s.record.Served:
		return refusal.Wait(clusterv1.NotAvailableReason, "Waiting for the first server to restart, which proves that its data is kept")
	}
	return nil
}

// verdict returns the problems and warnings of the spec for the SpecValid condition, or nil if there are none.
func (c *serverConfig) verdict() *refusal.Error {
	switch all := text.Bullets(slices.Concat(c.problems, c.warnings)); {
	case len(c.problems) > 0:
		return refusal.New(controlplanev1.SpecInvalidReason, "%s", all)
	case len(c.warnings) > 0:
		return refusal.New(controlplanev1.SettingsIgnoredReason, "%s", all)
	}
	return nil
}

func podNames(list []string) string {
	if len(list) == 1 {
		return "Pod " + list[0]
	}
	return "Pods " + strings.Join(list, ", ")
}

func sentences(first, second string) string { return strings.TrimSuffix(first+". "+second, ". ") }

// writeStatus writes the control plane's status with an optimistic lock, unless it equals before.
func (r *Reconciler) writeStatus(ctx context.Context, s *scope, before *controlplanev1.KThreesHostedControlPlaneStatus) error {
	if equality.Semantic.DeepEqual(before, &s.controlPlane.Status) {
		return nil
	}
	base := s.controlPlane.DeepCopy()
	base.Status = *before
	return lifecycle.PatchStatus(ctx, r.Client, base, s.controlPlane)
}
