package statemetrics

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/renewal"
)

var scheme = runtime.NewScheme()

func init() {
	utilruntime.Must(errors.Join(bootstrapv1.AddToScheme(scheme), controlplanev1.AddToScheme(scheme)))
}

func TestCollector_ExportsTheStateOfBothKinds(t *testing.T) {
	controlPlane := newControlPlane("a", "servers")
	controlPlane.Annotations = map[string]string{clusterv1.PausedAnnotation: ""}
	controlPlane.Status = controlplanev1.KThreesControlPlaneStatus{
		Replicas: new(int32(4)), ReadyReplicas: new(int32(2)), UpToDateReplicas: new(int32(1)),
		Conditions: []metav1.Condition{{Type: "Available", Status: metav1.ConditionFalse, Reason: "NotAvailable", Message: "not a label"}},
		Token: controlplanev1.TokenStatus{
			CreatedAt: metav1.Unix(1000, 0), Rotation: controlplanev1.TokenRotationStatus{Phase: controlplanev1.TokenRotationStaging},
		},
	}
	// It has the same name, but neither an owner nor a status.
	hosted := &controlplanev1.KThreesHostedControlPlane{Namespace: "a", Name: "servers"}
	hosted.Spec.Version = "v2"

	const first = `cluster_name=servers-cluster,kind=KThreesControlPlane,name=servers,namespace=a`
	const second = `cluster_name=,kind=KThreesHostedControlPlane,name=servers,namespace=a`
	assert.ElementsMatch(t, []string{
		"capk3s_shard_info{shard=} 1",
		"capk3s_control_plane_info{" + first + ",shard=,version=v1} 1",
		"capk3s_control_plane_condition{" + first + ",reason=NotAvailable,status=False,type=Available} 1",
		"capk3s_control_plane_replicas{" + first + ",state=desired} 3",
		"capk3s_control_plane_replicas{" + first + ",state=current} 4",
		"capk3s_control_plane_replicas{" + first + ",state=ready} 2",
		"capk3s_control_plane_replicas{" + first + ",state=up_to_date} 1",
		"capk3s_token_created_timestamp_seconds{" + first + "} 1000",
		"capk3s_token_rotation_phase{" + first + ",phase=Staging} 1",
		"capk3s_control_plane_info{" + second + ",shard=,version=v2} 1",
		"capk3s_control_plane_replicas{" + second + ",state=current} 0",
		"capk3s_control_plane_replicas{" + second + ",state=ready} 0",
		"capk3s_control_plane_replicas{" + second + ",state=up_to_date} 0",
	}, gather(t, registryOf(Shard{}, controlPlane, hosted), "capk3s_"))
}

// A missing time must not be exported as 1970, which would look like a very old token.
func TestCollector_OmitsATokenWithoutStatus(t *testing.T) {
	assert.Empty(t, gather(t, registryOf(Shard{}, newControlPlane("a", "servers")), "capk3s_token_"))
}

func TestCollector_ExportsADuplicateConditionOnce(t *testing.T) {
	controlPlane := newControlPlane("a", "servers")
	available := metav1.Condition{Type: "Available", Status: metav1.ConditionTrue, Reason: "Available"}
	controlPlane.Status.Conditions = []metav1.Condition{available, available}
	assert.Len(t, gather(t, registryOf(Shard{}, controlPlane), "capk3s_control_plane_condition"), 1)
}

func TestCollector_ExportsTheEarliestExpiryThatIsNotRenewed(t *testing.T) {
	renewing, invalid := newConfig("a", "renewing", "one", 1000), newConfig("a", "invalid", "one", 0)
	renewing.Annotations[renewal.Annotation] = "true"
	invalid.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation] = "soon"
	registry := registryOf(Shard{}, renewing, invalid,
		newConfig("a", "1", "one", 3000), newConfig("a", "2", "one", 2000), newConfig("a", "3", "one", 4000), newConfig("b", "1", "one", 5000))
	assert.ElementsMatch(t, []string{
		"capk3s_machine_certificates_expiry_timestamp_seconds{cluster_name=one,namespace=a} 2000",
		"capk3s_machine_certificates_expiry_timestamp_seconds{cluster_name=one,namespace=b} 5000",
	}, gather(t, registry, "capk3s_machine_"))
}

func TestCollector_ExportsOnlyItsShard(t *testing.T) {
	var objects []client.Object
	for _, namespace := range []string{"a", "b"} {
		for _, filter := range []string{"x", "y"} {
			controlPlane, config := newControlPlane(namespace, filter), newConfig(namespace, filter, filter, 1000)
			controlPlane.Labels = map[string]string{clusterv1.WatchLabel: filter}
			config.Labels[clusterv1.WatchLabel] = filter
			objects = append(objects, controlPlane, config)
		}
	}
	for label, tt := range map[string]struct {
		shard    Shard
		clusters int
	}{
		"":    {Shard{}, 4},
		"a":   {Shard{Namespace: "a"}, 2},
		"x":   {Shard{WatchFilterValue: "x"}, 2},
		"a/x": {Shard{Namespace: "a", WatchFilterValue: "x"}, 1},
	} {
		registry := registryOf(tt.shard, objects...)
		assert.Equal(t, []string{"capk3s_shard_info{shard=" + label + "} 1"}, gather(t, registry, "capk3s_shard_info"))
		assert.Len(t, gather(t, registry, "capk3s_control_plane_info"), tt.clusters, label)
		assert.Len(t, gather(t, registry, "capk3s_machine_"), tt.clusters, label)
	}
}

func TestCollector_FailsTheScrapeIfAListFails(t *testing.T) {
	registry := prometheus.NewRegistry()
	registry.MustRegister(Collector{Reader: readerReturning(func() error { return errors.New("no cache") })})
	_, err := registry.Gather()
	assert.ErrorContains(t, err, "no cache")
}

func newControlPlane(namespace, name string) *controlplanev1.KThreesControlPlane {
	return &controlplanev1.KThreesControlPlane{
		Namespace: namespace, Name: name, OwnerReferences: []metav1.OwnerReference{{Kind: "Cluster", Name: name + "-cluster"}},
		Spec: controlplanev1.KThreesControlPlaneSpec{Replicas: new(int32(3)), Version: "v1"},
	}
}

func newConfig(namespace, name, cluster string, expiry int64) *bootstrapv1.KThreesConfig {
	return &bootstrapv1.KThreesConfig{
		Namespace: namespace, Name: name, Labels: map[string]string{clusterv1.ClusterNameLabel: cluster},
		Annotations: map[string]string{clusterv1.MachineCertificatesExpiryDateAnnotation: time.Unix(expiry, 0).Format(time.RFC3339)},
	}
}

func registryOf(shard Shard, objects ...client.Object) *prometheus.Registry {
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(Collector{Reader: fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build(), Shard: shard})
	return registry
}

// readerReturning returns a reader whose lists are empty, and return the result of a function.
func readerReturning(result func() error) client.Reader {
	return interceptor.NewClient(nil, interceptor.Funcs{
		List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error {
			return result()
		},
	})
}

// gather returns the series whose names have a prefix, each as name{label=value,...} value.
func gather(t testing.TB, registry prometheus.Gatherer, prefix string) []string {
	t.Helper()
	families, err := registry.Gather()
	require.NoError(t, err)
	var lines []string
	for _, family := range families {
		if !strings.HasPrefix(family.GetName(), prefix) {
			continue
		}
		for _, metric := range family.GetMetric() {
			var labels []string
			for _, label := range metric.GetLabel() {
				labels = append(labels, label.GetName()+"="+label.GetValue())
			}
			lines = append(lines, fmt.Sprintf("%s{%s} %g", family.GetName(), strings.Join(labels, ","), metric.GetGauge().GetValue()))
		}
	}
	return lines
}
