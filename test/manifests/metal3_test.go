package manifests

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// capm3User is the service account of CAPM3 v1.14: "manager" in its config/rbac, with the namespace and the prefix of its
// config/default/capm3.
const capm3User = "system:serviceaccount:capm3-system:capm3-manager"

func TestMetal3RBAC_LetsCAPM3ReadButNotChangeAControlPlane(t *testing.T) {
	t.Parallel()
	servers := controlPlane(env.Namespace(t))
	env.Create(t, servers)
	config := rest.CopyConfig(env.Config)
	config.Impersonate.UserName = capm3User
	capm3, err := client.New(config, client.Options{Scheme: env.Client.Scheme(), Mapper: env.Client.RESTMapper()})
	require.NoError(t, err)
	read := func() error { return capm3.Get(t.Context(), client.ObjectKeyFromObject(servers), servers.DeepCopy()) }
	require.True(t, apierrors.IsForbidden(read()))

	for _, obj := range objectsIn(t, "../../config/metal3/rbac.yaml") {
		require.NoError(t, client.WithFieldValidation(env.Client, "Strict").Create(t.Context(), obj))
		t.Cleanup(func() { assert.NoError(t, env.Client.Delete(context.Background(), obj)) })
	}
	// The authorizer reads roles from a cache.
	require.EventuallyWithT(t, func(t *assert.CollectT) { assert.NoError(t, read()) }, time.Minute, 10*time.Millisecond)
	assert.True(t, apierrors.IsForbidden(capm3.Update(t.Context(), servers)))
}
