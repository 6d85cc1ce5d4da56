package up

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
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
		"the flavor":                {},
		"K3s 1.28":                  {variables: map[string]string{versionVariable: "v1.28.2+k3s1"}, want: "refusal: the providers cannot run on K3s v1.28.2+k3s1"},
		"K3s 1.30":                  {variables: map[string]string{versionVariable: "v1.30.0+k3s1"}, want: "warning: the providers are not tested"},
		"no CNI":                    {edits: withoutFlannel(""), want: "refusal: the providers could not start, because flannelBackend is none"},
		"a chart that waits":        {edits: withoutFlannel("{kind: HelmChart}"), want: "refusal: the providers could not start"},
		"a chart for the bootstrap": {edits: withoutFlannel("{kind: HelmChart, spec: {bootstrap: true}}")},
		"a DaemonSet":               {edits: withoutFlannel("{kind: DaemonSet}")},
		"the usual taint":           {edits: taint("node-role.kubernetes.io/control-plane:NoSchedule")},
		"K3s' own taint":            {edits: taint("CriticalAddonsOnly=true:NoExecute"), variables: map[string]string{endpointVariable: "api.example"}},
		"a taint and a worker":      {edits: taint("dedicated=servers:NoSchedule"), hasWorkers: true},
		"a taint without a worker":  {edits: taint("dedicated=servers:NoSchedule"), want: "warning: the cluster has no DNS until you add a worker"},
		"a taint and a name": {
			edits: taint("dedicated=servers:NoSchedule"), variables: map[string]string{endpointVariable: "api.example"}, hasWorkers: true,
			want: "refusal: the providers could not resolve the endpoint",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := flavorBlueprint(t, tc.variables, tc.edits...)
			assertVerdict(t, tc.want, judgeSpec(b.serverSpec(), b.serverConfig(), b.controlPlane.Spec.Version, k3s.EndpointOf(b.cluster), tc.hasWorkers))
		})
	}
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

func TestUp_RefusesUnfitHostsBeforeAnyChange(t *testing.T) {
	t.Parallel()
	s := newSite(t, 5)
	small, readOnly := s.hosts[0], s.hosts[1]
	small.Write("/test/meminfo", "MemTotal:         900000 kB\nSwapTotal:             0 kB\n")
	small.Mounts = append(small.Mounts, "--ro-bind", small.Path("/test/meminfo"), "/proc/meminfo")
	readOnly.Write("/run/systemd/system/.keep", "")
	readOnly.Mounts = append(readOnly.Mounts, "--ro-bind", readOnly.Path("/etc/systemd/system"), "/etc/systemd/system")
	s.hosts[2].Tool("uname", "if [ $1 = -m ]; then echo armv7l; else echo pi3; fi")
	s.hosts[3].Tool("uname", "if [ $1 = -m ]; then echo armv6l; else echo pi4; fi")
	s.hosts[4].Write("/test/type", "tmpfs")
	refusal := s.refuse("--endpoint 192.0.2.10 --servers pi1 --workers pi2,pi3,pi4,pi5")
	for _, cause := range []string{
		"host pi1: it has 878 MiB of memory",
		"host pi2: the directory /etc/systemd/system is read-only",
		"host pi3: the build has no " + existinghosts.BuildArchive("arm") + " for it. Run: make up PLATFORMS=linux/arm,linux/arm64\n",
		"host pi4: K3s has no binary for its architecture armv6l",
		"Warning: host pi5: /var/lib/rancher/k3s is in memory",
	} {
		assert.Contains(t, refusal, cause)
	}
	assert.Contains(t, s.refuse("--servers pi5 --version v1.28.2+k3s1"), "the providers cannot run on K3s v1.28.2+k3s1")
}

func TestUp_RefusesAServerWithoutAReleasedImage(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.hosts[1].Tool("uname", "if [ $1 = -m ]; then echo armv7l; else echo pi2; fi")
	preview := func(arguments string) error {
		r := &run{session: session{systems: s.systems()}, options: options{release: "v0.10.0"}}
		r.build = ""
		_, err := s.execute(r.command, "--dry-run "+arguments, "", "")
		return err
	}
	assert.NoError(t, preview("--servers pi1 --workers pi2"))
	assert.ErrorContains(t, preview("--servers pi2"), "a release has no image of the providers for its architecture arm")
}
