// Package outdated says why a control plane replaces a server.
package outdated

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/clusternetwork"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Server is a Machine of a control plane with the objects that it was made of; nil stands for one that is missing, which
// is no reason to replace the server.
type Server struct {
	Machine        *clusterv1.Machine
	Config         *bootstrapv1.KThreesConfig
	Infrastructure *unstructured.Unstructured
}

// Reasons says in what a server differs from the control plane's spec, and why it is to be replaced at that time all the
// same. What changes in place is no reason.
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
	return append(reasons, dueReasons(spec, server.Machine, now)...)
}

// configMatches compares the effective configurations. A field that repeats the value that the server inherited from the
// Cluster is no difference.
func configMatches(spec *controlplanev1.KThreesControlPlaneSpec, config *bootstrapv1.KThreesConfig) bool {
	// An unreadable annotation inherits nothing, on both sides.
	network, _ := clusternetwork.OfConfig(config)
	return rendered.Equal(clusternetwork.Apply(network, &config.Spec), clusternetwork.Apply(network, &spec.KThreesConfigSpec), spec.Version)
}

// dueReasons says why a Machine that matches the spec is to be replaced all the same.
func dueReasons(spec *controlplanev1.KThreesControlPlaneSpec, machine *clusterv1.Machine, now time.Time) []string {
	var reasons []string
	if after := spec.Rollout.After; collections.ShouldRolloutAfter(&metav1.Time{Time: now}, after)(machine) {
		reasons = append(reasons, "spec.rollout.after "+after.UTC().Format(time.RFC3339)+" has passed since it was created")
	}
	if renew := RenewalTime(spec, machine); !renew.IsZero() && now.After(renew) {
		reasons = append(reasons, "its certificates expire at "+machine.Status.CertificatesExpiryDate.UTC().Format(time.RFC3339))
	}
	return reasons
}

// RenewalTime is when a Machine is to be replaced because its certificates expire, which K3s renews only at a start;
// zero when that isn't asked for.
func RenewalTime(spec *controlplanev1.KThreesControlPlaneSpec, machine *clusterv1.Machine) time.Time {
	days, expiry := ExpiryDays(spec), machine.Status.CertificatesExpiryDate
	if days == 0 || expiry.IsZero() {
		return time.Time{}
	}
	return expiry.AddDate(0, 0, -int(days))
}

// ExpiryDays returns how many days before its certificates expire a Machine is replaced; 0 for never. A value that covers
// their whole lifetime would start an endless rollout, so the highest regular value takes its place.
func ExpiryDays(spec *controlplanev1.KThreesControlPlaneSpec) int32 {
	days := spec.Rollout.Before.CertificatesExpiryDays
	if int64(days) >= int64(k3s.CertificateLifetime/(24*time.Hour)) {
		return controlplanev1.MaxCertificatesExpiryDays
	}
	return days
}

// infrastructureMatches compares the template that the infrastructure machine was made from. An object that says nothing
// is no reason for a rollout.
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
