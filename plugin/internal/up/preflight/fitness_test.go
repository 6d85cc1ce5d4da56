package preflight

import (
	"testing"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

func TestJudgeSpec_RefusesOnlyWhatKeepsTheProvidersFromStarting(t *testing.T) {
	t.Parallel()
	const configSpec, serverConfig, files = "  kthreesConfigSpec:\n", "    serverConfig:\n", "    files:\n"
	taint := func(text string) []string {
		return []string{configSpec, configSpec + "    agentConfig: {nodeTaints: ['" + text + "']}\n"}
	}
	withoutFlannel := func(manifest string) []string {
		edits := []string{serverConfig, serverConfig + "      flannelBackend: none\n"}
		if manifest != "" {
			edits = append(edits, files, files+"    - {path: /var/lib/rancher/k3s/server/manifests/cni.yaml, content: '"+manifest+"'}\n")
		}
		return edits
	}
	for name, tc := range map[string]struct {
		variables  map[string]string
		edits      []string
		hasWorkers bool
		want       string
	}{
		"the flavor": {},
		"K3s 1.28": {
			variables: map[string]string{"KUBERNETES_VERSION": "v1.28.2+k3s1"},
			want:      "refusal: the providers cannot run on K3s v1.28.2+k3s1",
		},
		"K3s 1.30":                  {variables: map[string]string{"KUBERNETES_VERSION": "v1.30.0+k3s1"}, want: "warning: the providers are not tested"},
		"no CNI":                    {edits: withoutFlannel(""), want: "refusal: the providers could not start, because flannelBackend is none"},
		"a chart that waits":        {edits: withoutFlannel("{kind: HelmChart}"), want: "refusal: the providers could not start"},
		"a chart for the bootstrap": {edits: withoutFlannel("{kind: HelmChart, spec: {bootstrap: true}}")},
		"a DaemonSet":               {edits: withoutFlannel("{kind: DaemonSet}")},
		"the usual taint":           {edits: taint("node-role.kubernetes.io/control-plane:NoSchedule")},
		"K3s' own taint":            {edits: taint("CriticalAddonsOnly=true:NoExecute"), variables: map[string]string{"CONTROL_PLANE_ENDPOINT_IP": "api.example"}},
		"a taint and a worker":      {edits: taint("dedicated=servers:NoSchedule"), hasWorkers: true},
		"a taint without a worker":  {edits: taint("dedicated=servers:NoSchedule"), want: "warning: the cluster has no DNS until you add a worker"},
		"a taint and a name": {
			edits: taint("dedicated=servers:NoSchedule"), variables: map[string]string{"CONTROL_PLANE_ENDPOINT_IP": "api.example"}, hasWorkers: true,
			want: "refusal: the providers could not resolve the endpoint",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := uptest.FlavorBlueprint(t, tc.variables, tc.edits...)
			assertVerdict(t, tc.want, judgeSpec(b.ServerSpec(), b.ServerConfig(), b.ControlPlane.Spec.Version, k3s.EndpointOf(b.Cluster), tc.hasWorkers))
		})
	}
}

func TestJudgeCloudProvider_SaysThatNothingInstallsTheController(t *testing.T) {
	t.Parallel()
	const configSpec, files, external = "  kthreesConfigSpec:\n", "    files:\n", "    agentConfig: {cloudProvider: external}\n"
	onServers := func(more ...string) []string { return append([]string{configSpec, configSpec + external}, more...) }
	for name, tc := range map[string]struct {
		edits []string
		want  string
	}{
		"the flavor":          {},
		"the servers":         {onServers(), "refusal: the providers could not start, because cloudProvider is external"},
		"K3s' own controller": {edits: onServers("disableCloudController: true", "disableCloudController: false")},
		"a manifest":          {onServers(files, files+"    - {path: /var/lib/rancher/k3s/server/manifests/ccm.yaml, content: a}\n"), "warning: unless"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			assertVerdict(t, tc.want, judgeCloudProvider(uptest.FlavorBlueprint(t, nil, tc.edits...)))
		})
	}
	b := uptest.FlavorBlueprint(t, nil)
	b.WorkerSpec.AgentConfig.CloudProvider = "external"
	assertVerdict(t, "warning: no Pod starts on a worker", judgeCloudProvider(b))
}

func TestResources_RefuseOnlyAServerThatCannotHoldTheProviders(t *testing.T) {
	t.Parallel()
	const mib = 1 << 10
	assertVerdict(t, "refusal: it has 900 MiB", judgeResources(hostops.Resources{Memory: 900 * mib, Swap: 100 * mib}, true))
	assertVerdict(t, "warning: it has 900 MiB", judgeResources(hostops.Resources{Memory: 900 * mib, Swap: 2048 * mib}, true))
	assertVerdict(t, "warning: it has 1844 MiB", judgeResources(hostops.Resources{Memory: 1844 * mib}, true))
	assertVerdict(t, "warning: K3s' data directory is on an SD card", judgeResources(hostops.Resources{Memory: 3790 * mib, HasSDCard: true}, true))
	assertVerdict(t, "", judgeResources(hostops.Resources{Memory: 900 * mib, HasSDCard: true}, false))
	assertVerdict(t, "warning: it has 230 MiB", judgeResources(hostops.Resources{Memory: 230 * mib}, false))
	assertVerdict(t, "", judgeResources(hostops.Resources{}, true))
}
