// Package integration tests both providers together where it hurts: crashes, lost answers, restores, races. The
// kube-apiserver, the garbage collector and Cluster API's controllers are real; infrastructure and K3s pretend.
package integration

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/cluster-api/util/test/builder"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/test/envtest"
)

// env is the management cluster. Its API server also holds the Nodes of the workload clusters.
var env *envtest.Env

// all are the pretended workload clusters.
var all = &fleet{clusters: map[string]*workload{}}

// thoroughness multiplies the lives and the restores that are tried. Above 1, the exhaustive variants of the hosted scenarios run
// too. At 5, every write meets every fault.
func thoroughness(t *testing.T) int {
	t.Helper()
	n, err := strconv.Atoi(cmp.Or(os.Getenv("INTEGRATION_THOROUGHNESS"), "1"))
	require.True(t, err == nil && n >= 1, "INTEGRATION_THOROUGHNESS must be a positive integer")
	return n
}

// skipUnlessThorough skips an exhaustive variant of a test at the default thoroughness.
func skipUnlessThorough(t *testing.T, exhaustive bool) {
	t.Helper()
	if exhaustive && thoroughness(t) == 1 {
		t.Skip("INTEGRATION_THOROUGHNESS is 1")
	}
}

func TestMain(m *testing.M) {
	ctrl.SetLogger(spoken.logger())
	// Clusters mostly wait. The command line may say otherwise.
	if err := flag.Set("test.parallel", "10"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	envtest.Main(m, &env, options()...)
}

func options() []envtest.Option {
	return []envtest.Option{envtest.WithCRDs(
		builder.GenericInfrastructureClusterCRD.DeepCopy(),
		builder.GenericInfrastructureMachineCRD.DeepCopy(),
		builder.GenericInfrastructureMachineTemplateCRD.DeepCopy(),
		snapshotCRD(),
	), envtest.WithCRDDirectory("test/sandbox/config/crd/bases")}
}

var background = context.Background()
