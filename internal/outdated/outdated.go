// Package outdated determines whether a control plane Machine is out of date, why, and whether it can be updated in place.
package outdated

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Server is a control plane Machine with the objects that it references. A missing object is nil, and is not a reason to replace
// the server.
type Server struct {
	Machine        *clusterv1.Machine
	Config         *bootstrapv1.KThreesConfig
	Infrastructure *unstructured.Unstructured

	// PreviousCAs is true if the server still uses the CAs from before the last CA rotation.
	PreviousCAs bool
}

// Reasons returns the reasons why a server needs a rollout at the given time, or nil. Fields that propagate to a Machine without a
// rollout, such as labels, are not compared.
func Reasons(spec *controlplanev1.KThreesControlPlaneSpec, server Server, now time.Time) []string {
	var reasons []string
	if version := server.Machine.Spec.Version; version != spec.Version {
		reasons = append(reasons, fmt.Sprintf("Version %s, %s required", version, spec.Version))
	}
	if !infrastructureMatches(spec, server.Infrastructure) {
		reasons = append(reasons, spec.MachineTemplate.Spec.InfrastructureRef.Kind+" is not up-to-date")
	}
	if config := server.Config; config != nil && !configMatches(spec, config) {
		reasons = append(reasons, "KThreesConfig is not up-to-date")
	}
	reasons = append(reasons, dueReasons(spec, server, now)...)
	if server.PreviousCAs {
		reasons = append(reasons, "the CAs were rotated")
	}
	return reasons
}

// Requests compares two revisions of a control plane, and describes any CA rotation or snapshot restore that the newer one
// requests. Both affect all servers, but [Reasons] cannot predict them from the spec.
func Requests(before, after *controlplanev1.KThreesControlPlane, now time.Time) []string {
	var reasons []string
	if due := after.Spec.Rollout.RotateCAsAfter; due.After(before.Spec.Rollout.RotateCAsAfter.Time) && !due.After(now) {
		reasons = append(reasons, "spec.rollout.rotateCAsAfter requests a CA rotation")
	}
	if requested := initialization.RequestedRestore(after); requested != nil && ptr.Deref(requested.DiscardCurrentData, false) {
		reasons = append(reasons, "spec.restore discards the data written since snapshot "+requested.Snapshot)
	}
	return reasons
}

func configMatches(spec *controlplanev1.KThreesControlPlaneSpec, config *bootstrapv1.KThreesConfig) bool {
	current, desired := effectiveSpecs(spec, config)
	return rendered.Equal(current, desired, spec.Version)
}

// effectiveSpecs returns the spec of a server's KThreesConfig and the desired one, both with the network settings, the snapshot
// defaults and the encryption that the server inherited. Neither a new default nor setting the same values explicitly
// therefore causes a rollout.
func effectiveSpecs(spec *controlplanev1.KThreesControlPlaneSpec, config *bootstrapv1.KThreesConfig) (current, desired *bootstrapv1.KThreesConfigSpec) {
	// Ignore the errors: if an annotation is invalid, the two specs are compared without its settings.
	network, _ := clusternetwork.OfConfig(config)
	snapshots, _ := k3s.SnapshotDefaultsOf(config)
	desired = encryption.OfServer(&config.Spec).Apply(&spec.KThreesConfigSpec)
	return snapshots.Apply(clusternetwork.Apply(network, &config.Spec)), snapshots.Apply(clusternetwork.Apply(network, desired))
}

// dueReasons returns the time-based reasons for a rollout: spec.rollout.after and expiring certificates.
func dueReasons(spec *controlplanev1.KThreesControlPlaneSpec, server Server, now time.Time) []string {
	var reasons []string
	if rolloutIsDue(spec, server.Machine, now) {
		reasons = append(reasons, fmt.Sprintf("the Machine was created before spec.rollout.after (%s)", spec.Rollout.After.UTC().Format(time.RFC3339)))
	}
	if renewalIsDue(spec, server, now) {
		reasons = append(reasons, "the Machine's certificates expire at "+server.Machine.Status.CertificatesExpiryDate.UTC().Format(time.RFC3339))
	}
	return reasons
}

func rolloutIsDue(spec *controlplanev1.KThreesControlPlaneSpec, machine *clusterv1.Machine, now time.Time) bool {
	after := spec.Rollout.After.Time
	return after.Before(now) && inplace.LastStart(machine).Before(after)
}

func renewalIsDue(spec *controlplanev1.KThreesControlPlaneSpec, server Server, now time.Time) bool {
	renew := RenewalTime(spec, server.Machine)
	if renew.IsZero() || !now.After(renew) {
		return false
	}
	// An in-place update writes the new expiry date to the KThreesConfig. Cluster API copies it to the Machine's status later,
	// unless the Machine has its own date.
	const annotation = clusterv1.MachineCertificatesExpiryDateAnnotation
	if config := server.Config; config != nil && metav1.HasAnnotation(config.ObjectMeta, controlplanev1.LastInPlaceUpdateAnnotation) &&
		!metav1.HasAnnotation(server.Machine.ObjectMeta, annotation) {
		expiry, err := time.Parse(time.RFC3339, config.Annotations[annotation])
		return err != nil || now.After(expiry.AddDate(0, 0, -int(ExpiryDays(spec))))
	}
	return true
}

// RenewalTime returns when a Machine needs a rollout because its certificates expire, or zero if the spec does not request that.
// K3s renews certificates only when it starts.
func RenewalTime(spec *controlplanev1.KThreesControlPlaneSpec, machine *clusterv1.Machine) time.Time {
	days, expiry := ExpiryDays(spec), machine.Status.CertificatesExpiryDate
	if days == 0 || expiry.IsZero() {
		return time.Time{}
	}
	return expiry.AddDate(0, 0, -int(days))
}

// maxInPlaceExpiryDays is the shortest period before their expiry in which any supported K3s renews certificates at a restart.
const maxInPlaceExpiryDays = 90

// ExpiryDays returns how many days before its certificates expire a Machine is rolled out, or 0 for never. It reduces a value
// that would cause an endless rollout: one that covers the certificates' whole lifetime, or one at which a restart renews nothing.
func ExpiryDays(spec *controlplanev1.KThreesControlPlaneSpec) int32 {
	days := spec.Rollout.Before.CertificatesExpiryDays
	if spec.Rollout.Strategy.Type == controlplanev1.InPlace {
		return min(days, maxInPlaceExpiryDays)
	}
	if int64(days) >= int64(k3s.CertificateLifetime/(24*time.Hour)) {
		return controlplanev1.MaxCertificatesExpiryDays
	}
	return days
}

// infrastructureMatches reports whether an infrastructure machine was cloned from the spec's template. An object that is missing,
// or that does not name its template, counts as a match.
func infrastructureMatches(spec *controlplanev1.KThreesControlPlaneSpec, infrastructure *unstructured.Unstructured) bool {
	if infrastructure == nil {
		return true
	}
	name := infrastructure.GetAnnotations()[clusterv1.TemplateClonedFromNameAnnotation]
	groupKind := infrastructure.GetAnnotations()[clusterv1.TemplateClonedFromGroupKindAnnotation]
	if name == "" || groupKind == "" {
		return true
	}
	ref := spec.MachineTemplate.Spec.InfrastructureRef
	return name == ref.Name && groupKind == schema.GroupKind{Group: ref.APIGroup, Kind: ref.Kind}.String()
}
