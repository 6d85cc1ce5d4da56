package controllers

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/envtest/authority"
)

// A cluster whose CAs were rotated under the shared root may have workers and snapshots that use the previous CAs.
func TestSeparation_RespectsWorkersAndSnapshotsFromBeforeAnEarlierRotation(t *testing.T) {
	ctx, s, scheme := context.Background(), testScope(1), runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, clusterv1.AddToScheme, controlplanev1.AddToScheme, bootstrapv1.AddToScheme} {
		require.NoError(t, add(scheme))
	}
	rotated := time.Now().Add(-48 * time.Hour).Truncate(time.Second)
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(s.Cluster, s.ControlPlane).Build()
	for _, secret := range authority.SharedRootSecrets(t, s.Cluster.Namespace, s.Cluster.Name, rotated.Add(-48*time.Hour), rotated) {
		require.NoError(t, c.Create(ctx, secret))
	}
	// The worker was moved here, so only its KThreesConfig shows its age.
	worker := envtest.Machine(s.Cluster, "worker")
	worker.CreationTimestamp = metav1.Now()
	config := envtest.Config(worker)
	config.Annotations = map[string]string{
		clusterv1.MachineCertificatesExpiryDateAnnotation: rotated.Add(k3s.CertificateLifetime - time.Hour).Format(time.RFC3339),
	}
	require.NoError(t, c.Create(ctx, worker))
	require.NoError(t, c.Create(ctx, config))

	r := &Reconciler{Client: c, APIReader: c, Recorder: &events.FakeRecorder{}}
	reconcile := func(rotateBefore time.Time) {
		for range 3 {
			in := certificatesInput(r, s)
			in.Now, in.RotateBefore, in.Initialized = time.Now(), rotateBefore, false
			if s.credentials.Certificates != nil {
				in.Fingerprints = s.credentials.Certificates.Fingerprints()
			}
			var err error
			s.credentials.Certificates, err = certs.Reconcile(ctx, in)
			require.NoError(t, err)
		}
	}
	restores := func(age time.Duration) string {
		s.snapshots = []snapshot.Snapshot{{Name: "wanted", Created: metav1.NewTime(time.Now().Add(-age))}}
		s.ControlPlane.Spec.Restore.Snapshot = "wanted"
		return messageOf(s.catalog().CheckCAs(s.credentials.Certificates))
	}

	reconcile(time.Time{})
	require.Contains(t, s.credentialsReport().IsolationCondition().Message, "port 2379 or 2380")
	require.Contains(t, s.credentialsReport().IsolationCondition().Message, "replace the workers that were created before "+rotated.UTC().Format(time.RFC3339))
	require.Empty(t, restores(72*time.Hour), "the shared root still validates the snapshot's CAs")

	reconcile(time.Now().Add(-time.Hour))
	reconcile(time.Time{})
	require.Equal(t, []certs.Purpose{certs.ClientCA}, s.credentials.Certificates.SharedTrust())
	require.Equal(t, controlplanev1.CertificatesShareRootReason, s.credentialsReport().IsolationCondition().Reason)
	require.NotContains(t, s.credentialsReport().IsolationCondition().Message, "2379")
	require.Contains(t, restores(72*time.Hour), "incompatible")
	require.Empty(t, restores(24*time.Hour))
}

func TestSpecValid_WarnsOfADefectiveCAOnlyBeforeTheUpgrade(t *testing.T) {
	s := testScope(3)
	secrets := fake.NewClientBuilder().WithObjects(authority.WithoutRoot(t).Secrets(s.Cluster.Namespace, s.Cluster.Name)...).Build()
	var err error
	s.credentials.Certificates, err = certs.Lookup(t.Context(), secrets, client.ObjectKeyFromObject(s.Cluster))
	require.NoError(t, err)
	require.Equal(t, controlplanev1.SpecValidReason, specValidCondition(s, nil).Reason)

	s.ControlPlane.Spec.Version = "v1.36.5+k3s1"
	warned := specValidCondition(s, nil)
	require.Equal(t, controlplanev1.SettingsIgnoredReason, warned.Reason)
	require.Contains(t, warned.Message, "The first certificate in Secret c1-ca does not chain to a root")

	for _, machine := range s.Machines {
		machine.Spec.Version, machine.Status.NodeInfo = "v1.36.5+k3s1", nil
	}
	s.ControlPlane.Spec.Version = "v1.36.6+k3s1"
	require.Equal(t, controlplanev1.SpecValidReason, specValidCondition(s, nil).Reason)
}
