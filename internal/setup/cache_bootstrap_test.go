package setup

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestManagementCache_HoldsTheTokenOnlyForTheControlPlaneProvider(t *testing.T) {
	cluster := envtest.Cluster(env.Namespace(t), "c")
	token := envtest.Secret(cluster, "c-token", map[string]string{"value": "token"})
	data := envtest.Secret(cluster, "m", map[string]string{"value": "data", "format": "cloud-config"})
	data.Labels[bootstrapv1.DataSecretLabel] = ""
	env.Create(t, token, data)
	for name, controllers := range map[string][]string{
		"bootstrap provider": {bootstrapControllers}, "both": {bootstrapControllers, controlPlaneControllers},
	} {
		t.Run(name, func(t *testing.T) {
			t.Cleanup(toolscache.ResetInformerNamesForTesting)
			o := &options{controllers: controllers, namespace: cluster.Namespace}
			cacheOptions, err := managementCacheOptions(env.Scheme, o)
			require.NoError(t, err)
			cacheOptions.Scheme = env.Scheme
			cached, err := cache.New(env.Config, cacheOptions)
			require.NoError(t, err)
			ctx, stop := context.WithCancel(context.Background())
			t.Cleanup(stop)
			go func() { assert.NoError(t, cached.Start(ctx)) }()
			require.True(t, cached.WaitForCacheSync(ctx))

			secret := &corev1.Secret{}
			require.NoError(t, cached.Get(ctx, client.ObjectKeyFromObject(data), secret))
			assert.True(t, cachetrim.ContentOmitted(secret))
			require.NoError(t, cached.Get(ctx, client.ObjectKeyFromObject(token), secret))
			assert.Equal(t, !o.runs(controlPlaneControllers), cachetrim.ContentOmitted(secret))
			if o.runs(controlPlaneControllers) {
				assert.Equal(t, token.Data, secret.Data)
				assert.Len(t, secret.ManagedFields, 1, "the entry shows which program wrote the token")
			}
		})
	}
}
