package plugin_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/test/envtest"
)

func TestUpgrade_ChecksEachStepOfAClusterClass(t *testing.T) {
	t.Parallel()
	const to = "v1.37.0+k3s1"
	f := newFleet(t)
	for name, listed := range map[string][]string{
		"prepared":   {older, "v1.36.1+k3s1", "v1.36.2+k3s1", to},
		"unprepared": {older, "v1.36.1+k3s1", to},
		"extension":  nil,
	} {
		class := &clusterv1.ClusterClass{Namespace: f.cluster.Namespace, Name: name}
		class.Spec.KubernetesVersions = listed
		template := clusterv1.ClusterClassTemplateReference{APIVersion: "example.com/v1", Kind: "Template", Name: "t"}
		class.Spec.Infrastructure.TemplateRef, class.Spec.ControlPlane.TemplateRef = template, template
		if listed == nil {
			class.Spec.Upgrade.External.GenerateUpgradePlanExtension = "plan"
		}
		env.Create(t, class)
		f.add(t, name, older, topologyOf(older), func(c *clusterv1.Cluster) { c.Spec.Topology.ClassRef.Name = name })
	}
	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "-l", "fleet=a", "--version", to, "--dry-run")
	assert.Equal(t, map[string]string{"prepared": "Pending", "unprepared": "Refused", "extension": "Pending"}, result.states(), r.out)
	assert.Contains(t, result.message("unprepared"), "from v1.36.1+k3s1 to v1.37.0+k3s1, which is unsafe for etcd: add v1.36.2+k3s1")
}

func TestUpgrade_ChangesOnlyTheNamedClusters(t *testing.T) {
	t.Parallel()
	f := newFleet(t, "c1", "c2", "c3")
	r := f.run(t, "upgrade", "c1", "mistyped", "--version", envtest.Version)
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "there is no Cluster mistyped")
	assert.Equal(t, []string{older, older}, f.versions(t, "c1"))

	result, r := runJSON[upgrade](t, f.fixture, "upgrade", "c3", "k3cp/c1-control-plane", "cluster/c1", "--version", newer, "--dry-run")
	assert.Zero(t, r.code, r.err)
	assert.Equal(t, map[string]string{"c1": "Pending", "c3": "Pending"}, result.states())
	assert.Len(t, result.Clusters, 2)
}
