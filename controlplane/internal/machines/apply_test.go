package machines

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
)

// Cluster API reads the expiry date from the KThreesConfig, and cluster-api-k3s does not set it.
func TestAnnotateExpiry_DerivesTheDateFromTheCertificateOrTheNode(t *testing.T) {
	for name, tc := range map[string]struct {
		node, seen time.Time
		known      string
		want       string
	}{
		"a year after the Node was created": {node: testTime.AddDate(0, 0, -100), want: "2027-08-23T12:00:00Z"},
		"already set":                       {node: testTime, known: "2027-01-01T00:00:00Z", want: "2027-01-01T00:00:00Z"},
		"a renewed certificate":             {seen: testTime.AddDate(1, 0, 0), known: "2027-01-01T00:00:00Z", want: "2027-12-01T12:00:00Z"},
		"the first certificate":             {seen: testTime.AddDate(1, 0, 0), known: "2027-12-01T11:00:00Z", want: "2027-12-01T11:00:00Z"},
		"a short-lived certificate":         {seen: testTime, known: "2027-01-01T00:00:00Z", want: "2027-01-01T00:00:00Z"},
		"a date in the past":                {node: testTime.AddDate(-2, 0, 0)},
	} {
		t.Run(name, func(t *testing.T) {
			d := newDesired(1)
			d.Etcd.Nodes["m0"].CreationTimestamp = metav1.NewTime(tc.node)
			d.Etcd.Probes = etcdprobe.Results{d.Etcd.Members[0].Name: {CertificateExpiry: tc.seen}}
			config := d.Configs["m0"]
			if tc.known != "" {
				config.Annotations = map[string]string{clusterv1.MachineCertificatesExpiryDateAnnotation: tc.known}
			}
			w := &Writer{Desired: *d, Client: newClient(t, config)}
			require.NoError(t, w.annotateExpiry(t.Context(), d.Machines["m0"], config))
			stored := &bootstrapv1.KThreesConfig{}
			require.NoError(t, w.Client.Get(t.Context(), client.ObjectKeyFromObject(config), stored))
			assert.Equal(t, tc.want, stored.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation])
		})
	}
}

// The manager's cache keeps only the entries for server-side apply, and that of the guessed manager.
func TestDropGuessedManager_KeepsTheEntriesThatTheCacheOmits(t *testing.T) {
	guessed, other := metav1.ManagedFieldsEntry{Manager: GuessedManager}, metav1.ManagedFieldsEntry{Manager: "other"}
	var patched string
	c := interceptor.NewClient(fake.NewFakeClient(), interceptor.Funcs{
		Get: func(_ context.Context, _ client.WithWatch, _ client.ObjectKey, live client.Object, _ ...client.GetOption) error {
			live.SetManagedFields([]metav1.ManagedFieldsEntry{guessed, other})
			return nil
		},
		Patch: func(_ context.Context, _ client.WithWatch, object client.Object, patch client.Patch, _ ...client.PatchOption) error {
			data, err := patch.Data(object)
			patched = string(data)
			return err
		},
	})
	cached := &clusterv1.Machine{ResourceVersion: "1", ManagedFields: []metav1.ManagedFieldsEntry{guessed}}
	require.NoError(t, (&Writer{Client: c, APIReader: c}).dropGuessedManager(t.Context(), cached))
	assert.JSONEq(t, `{"metadata":{"resourceVersion":"1","managedFields":[{"manager":"other"}]}}`, patched)
}
