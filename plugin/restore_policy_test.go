package plugin_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/config"
)

func TestRestore_NamesThePolicyInsteadOfAMissingLatestSnapshot(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	restore := func() string { return f.run(t, "restore", "c", "--from", "latest", "--dry-run").err }
	require.Contains(t, restore(), "set --from to a snapshot name")

	policy := strings.NewReplacer("${CLUSTER_NAME}", "c", "${CLUSTER_NAMESPACE:=default}", f.cluster.Namespace).Replace(string(config.SelfManagementPolicy))
	for document := range strings.SplitSeq(policy, "\n---\n") {
		object := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(document), object))
		require.NoError(t, env.Client.Create(t.Context(), object))
		t.Cleanup(func() { assert.NoError(t, env.Client.Delete(context.Background(), object)) })
	}
	// The API server loads a policy with a delay.
	require.EventuallyWithT(t, func(t *assert.CollectT) {
		assert.Contains(t, restore(), "Use clusterctl k3s up --snapshot instead")
	}, time.Minute, 100*time.Millisecond)
	assert.NotContains(t, restore(), "set --from")
}
