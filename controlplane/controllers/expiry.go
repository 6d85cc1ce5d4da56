package controllers

import (
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clog "sigs.k8s.io/cluster-api/util/log"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/renewal"
)

// machineExpiryNotice is shorter than the 35 days before their expiry by which machines renew their certificates.
const machineExpiryNotice = 30 * 24 * time.Hour

// readExpiring finds the servers and workers whose recorded certificates expire soon.
func (r *Reconciler) readExpiring(ctx context.Context, s *scope) error {
	configs := &bootstrapv1.KThreesConfigList{}
	ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: s.Cluster.Name}
	err := r.Client.List(ctx, configs, client.InNamespace(s.Cluster.Namespace), ofCluster, client.UnsafeDisableDeepCopy)
	if err != nil {
		return fmt.Errorf("listing the KThreesConfigs of Cluster %s: %w", s.Cluster.Name, err)
	}
	s.expiring = map[string]bool{}
	for i := range configs.Items {
		config := &configs.Items[i]
		expiry, err := time.Parse(time.RFC3339, config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation])
		if owner := metav1.GetControllerOfNoCopy(config); err == nil && owner != nil && expiry.Sub(s.now) < machineExpiryNotice {
			s.expiring[owner.Name] = config.Annotations[renewal.Annotation] == "true"
		}
	}
	return nil
}

// expiryWarning names the Machines whose certificates are not renewed in time, or returns "". Only the certificate of an etcd member
// shows whether a renewal has happened.
func (s *scope) expiryWarning() string {
	var names []string
	for name, renews := range s.expiring {
		expires := !renews
		if server := s.Machines[name]; server != nil {
			if seen := s.etcd().CertificateExpiry(server); !seen.IsZero() {
				expires = seen.Sub(s.now) < machineExpiryNotice
			}
		}
		if expires {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	slices.Sort(names)
	return "The certificates of these Machines expire within 30 days: " + clog.StringListToString(names) +
		". Restart K3s on them, or replace them. See https://github.com/capk3s/capk3s/blob/main/docs/certificates.md#renewal-on-machines"
}
