package providers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

func TestAddOnPlan_KeepsASelectorThatTheUserHasRepeated(t *testing.T) {
	t.Parallel()
	d := uptest.NewTraefik()
	d.Spec.Template = *addOnsWith(d, "server").plan().templates[d.Name]
	uptest.OwnPlacements["a claim"](&d.Spec.Template.Spec)
	found := addOnsWith(d, "server")
	require.NotContains(t, found.plan().templates[d.Name].Spec.NodeSelector, serverLabel)
	found.configSelectsServers = true
	assert.Empty(t, found.plan().templates)
}

func TestAddOnPlan_SelectsServersWithoutPoliciesIfThePodCanRunThere(t *testing.T) {
	t.Parallel()
	for taint, fits := range map[corev1.Taint]bool{
		{Key: serverLabel, Effect: corev1.TaintEffectNoSchedule}:                   true,
		{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}: true,
		{Key: "dedicated", Effect: corev1.TaintEffectPreferNoSchedule}:             true,
		{Key: "dedicated", Effect: corev1.TaintEffectNoSchedule}:                   false,
		{Key: serverLabel, Effect: corev1.TaintEffectNoExecute}:                    false,
	} {
		p := addOnsWith(uptest.NewTraefik(), "worker", taint).plan()
		assert.Equal(t, fits, p.templates["traefik"] != nil, taint)
		assert.Equal(t, fits, len(p.staying) == 0, taint)
	}
}

func TestAddOnPlan_RemovesItsSelectorOnceThatIsInTheWay(t *testing.T) {
	t.Parallel()
	placed := uptest.NewTraefik()
	placed.Spec.Template = *addOnsWith(placed, "server").plan().templates["traefik"]
	require.Equal(t, "true", placed.Spec.Template.Spec.NodeSelector[serverLabel])
	assert.Empty(t, addOnsWith(placed, "server").plan().templates)

	upgraded := addOnsWith(placed, "server")
	upgraded.hasPolicies = true
	states := map[string]addOns{"policies": upgraded, "a taint": addOnsWith(placed, "server", corev1.Taint{Key: "new", Effect: corev1.TaintEffectNoSchedule})}
	for name, change := range uptest.OwnPlacements {
		d := placed.DeepCopy()
		change(&d.Spec.Template.Spec)
		states[name] = addOnsWith(d, "server")
	}
	for name, found := range states {
		template := found.plan().templates["traefik"]
		require.NotNil(t, template, name)
		assert.NotContains(t, template.Spec.NodeSelector, serverLabel, name)
	}
}

func TestAddOnPlan_RestartsOnceAndOnlyForAPodThatCanLeaveAWorker(t *testing.T) {
	t.Parallel()
	planFor := func(found addOns) addOnPlan {
		found.hasPolicies = true
		return found.plan()
	}
	assert.Empty(t, planFor(addOnsWith(uptest.NewTraefik(), "server")).templates)
	found := addOnsWith(uptest.NewTraefik(), "worker")
	template := planFor(found).templates["traefik"]
	require.NotNil(t, template)
	found.deployments[0].Spec.Template = *template
	assert.Empty(t, planFor(found).templates)
	assert.Len(t, planFor(found).leaving, 1)
	for name, change := range uptest.OwnPlacements {
		d := uptest.NewTraefik()
		change(&d.Spec.Template.Spec)
		p := planFor(addOnsWith(d, "worker"))
		assert.Empty(t, p.templates, name)
		assert.Len(t, p.staying, 1, name)
	}
}

func addOnsWith(d *appsv1.Deployment, node string, taints ...corev1.Taint) addOns {
	server := corev1.Node{Name: "server", Spec: corev1.NodeSpec{Taints: taints}}
	return addOns{servers: []corev1.Node{server}, deployments: []appsv1.Deployment{*d}, pods: []corev1.Pod{*uptest.PodOf(d, node)}}
}
