package setup

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestSecretSelector_SelectsOnlySecretsThatTheControllersRead(t *testing.T) {
	foreign, ofCluster := labels.Set{"app": "shop"}, labels.Set{clusterv1.ClusterNameLabel: "c1"}
	bootstrapData := labels.Merge(ofCluster, labels.Set{bootstrapv1.DataSecretLabel: ""})
	for _, tc := range []struct {
		name              string
		controllers       []string
		wantBootstrapData bool
	}{
		{name: "control plane provider", controllers: []string{controlPlaneControllers}},
		{name: "bootstrap provider", controllers: []string{bootstrapControllers}, wantBootstrapData: true},
		{name: "both", controllers: []string{bootstrapControllers, controlPlaneControllers}, wantBootstrapData: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			selector, err := secretSelector(&options{controllers: tc.controllers})
			require.NoError(t, err)
			assert.False(t, selector.Matches(foreign))
			assert.True(t, selector.Matches(ofCluster))
			assert.Equal(t, tc.wantBootstrapData, selector.Matches(bootstrapData))
		})
	}
}

func TestManagementCache_WithNamespaceFlagCachesOneNamespace(t *testing.T) {
	t.Cleanup(toolscache.ResetInformerNamesForTesting)
	ours, others := envtest.Cluster(env.Namespace(t), "ours"), envtest.Cluster(env.Namespace(t), "others")
	env.Create(t, ours, others)

	cacheOptions, err := managementCacheOptions(env.Scheme, &options{namespace: ours.Namespace})
	require.NoError(t, err)
	cacheOptions.Scheme = env.Scheme
	cached, err := cache.New(env.Config, cacheOptions)
	require.NoError(t, err)
	ctx, stop := context.WithCancel(context.Background())
	t.Cleanup(stop)
	go func() { assert.NoError(t, cached.Start(ctx)) }()
	require.True(t, cached.WaitForCacheSync(ctx))

	clusters, crds := &clusterv1.ClusterList{}, &apiextensionsv1.CustomResourceDefinitionList{}
	require.NoError(t, cached.List(ctx, clusters))
	require.Len(t, clusters.Items, 1)
	assert.Equal(t, ours.Name, clusters.Items[0].Name)
	require.NoError(t, cached.List(ctx, crds))
	assert.NotEmpty(t, crds.Items)
}

func TestKeepAppliedFields_DropsUpdateEntries(t *testing.T) {
	applied := metav1.ManagedFieldsEntry{Manager: "capk3s", Operation: metav1.ManagedFieldsOperationApply}
	updated := metav1.ManagedFieldsEntry{Manager: "manager", Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "status"}
	for name, tc := range map[string]struct{ had, want []metav1.ManagedFieldsEntry }{
		"applied and updated": {had: []metav1.ManagedFieldsEntry{updated, applied}, want: []metav1.ManagedFieldsEntry{applied}},
		"only updated":        {had: []metav1.ManagedFieldsEntry{updated}},
	} {
		t.Run(name, func(t *testing.T) {
			kept, err := keepAppliedFields(&clusterv1.Machine{Name: "m0", ManagedFields: tc.had})
			require.NoError(t, err)
			assert.Equal(t, &clusterv1.Machine{Name: "m0", ManagedFields: tc.want}, kept)
		})
	}
}
