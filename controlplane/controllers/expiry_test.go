package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/spec/renewal"
)

func TestCertificatesCondition_NamesMachinesThatAreNotRenewed(t *testing.T) {
	s, scheme := testScope(3), runtime.NewScheme()
	require.NoError(t, bootstrapv1.AddToScheme(scheme))
	soon, later := s.now.AddDate(0, 0, 29), s.now.AddDate(0, 0, 31)
	objects := fake.NewClientBuilder().WithScheme(scheme)
	s.probes = etcdprobe.Results{}
	for name, machine := range map[string]struct {
		recorded, seen time.Time
		renews         string
	}{
		"m0":       {recorded: soon, seen: soon, renews: "true"},
		"m1":       {recorded: soon, seen: later},
		"m2":       {recorded: soon, renews: "true"},
		"old":      {recorded: soon},
		"young":    {recorded: later},
		"renewing": {recorded: soon, renews: "true"},
	} {
		s.probes[memberOf(name)] = etcdprobe.Result{CertificateExpiry: machine.seen}
		objects.WithObjects(&bootstrapv1.KThreesConfig{
			Namespace: s.Cluster.Namespace, Name: name + "-config", Labels: map[string]string{clusterv1.ClusterNameLabel: s.Cluster.Name},
			Annotations: map[string]string{
				clusterv1.MachineCertificatesExpiryDateAnnotation: machine.recorded.Format(time.RFC3339),
				renewal.Annotation: machine.renews,
			},
			OwnerReferences: []metav1.OwnerReference{{Name: name, Controller: new(true)}},
		})
	}
	require.NoError(t, (&Reconciler{Client: objects.Build()}).readExpiring(t.Context(), s))
	assert.Contains(t, s.credentialsReport().CertificatesCondition().Message, "within 30 days: m0, old. ")
}
