package main

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
)

func TestClusterctlSteps_InstallsWhatIsMissingAndKeepsARelease(t *testing.T) {
	const own = "--bootstrap=k3s:" + version + " --control-plane=k3s:" + version
	with := func(k3s string) map[string]string {
		return map[string]string{"cluster-api": "v1.13.0", "bootstrap-k3s": k3s, "control-plane-k3s": k3s, "infrastructure-aws": "v2.0.0"}
	}
	for name, tt := range map[string]struct {
		installed map[string]string
		options   options
		want, err string
	}{
		"a new cluster": {want: "[[init --core=cluster-api:v1.14.2 " + own + "]]"},
		"a second run":  {installed: with(version), options: options{infrastructure: []string{"aws:v2.1.0"}}, want: "[[upgrade apply " + own + "]]"},
		"one more provider": {
			installed: with(version),
			options:   options{infrastructure: []string{"docker"}},
			want:      "[[upgrade apply " + own + "] [init --infrastructure=docker:v1.13.0]]",
		},
		"existing hosts": {
			options: options{infrastructure: []string{"k3s"}},
			want:    "[[init --core=cluster-api:v1.14.2 " + own + " --infrastructure=k3s:" + version + "]]",
		},
		"a release":             {installed: with("v0.7.0"), err: "REPLACE=1"},
		"a release, on request": {installed: with("v0.7.0"), options: options{replace: true}, want: "[[upgrade apply " + own + "]]"},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := &target{}
			for label, installed := range tt.installed {
				cluster.providers = append(cluster.providers, clusterctlv1.Provider{Name: label, Version: installed})
			}
			tt.options.clusterAPI = "v1.14.2"
			steps, err := cluster.clusterctlSteps(tt.options)
			if tt.err != "" {
				require.ErrorContains(t, err, tt.err)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, tt.want, fmt.Sprint(steps))
		})
	}
}

func TestLoadCommand_RequiresKindOrOneLocalK3sNode(t *testing.T) {
	kind := corev1.Node{Spec: corev1.NodeSpec{ProviderID: "kind://docker/dev/dev-control-plane"}}
	k3s := func(bootID, machineID string) corev1.Node {
		return corev1.Node{Status: corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{BootID: bootID, MachineID: machineID, KubeletVersion: exampleK3s}}}
	}
	for name, tt := range map[string]struct {
		nodes []corev1.Node
		want  string
	}{
		"kind":               {[]corev1.Node{kind, kind}, "kind load image-archive --name=dev"},
		"K3s on this host":   {[]corev1.Node{k3s("boot", "machine")}, "k3s ctr --namespace=k8s.io images import"},
		"K3s in a container": {[]corev1.Node{k3s("boot", "")}, ""},
		"K3s on a clone":     {[]corev1.Node{k3s("other", "machine")}, ""},
		"K3s with a worker":  {[]corev1.Node{k3s("boot", "machine"), k3s("other", "other")}, ""},
	} {
		load, err := (&target{nodes: tt.nodes}).loadCommand(host{bootID: "boot", machineID: "machine"})
		assert.Equal(t, tt.want, strings.Join(load, " "), name)
		assert.Equal(t, tt.want == "", err != nil, name)
	}
}

func TestAddOwnProviders_KeepsTheUsersConfiguration(t *testing.T) {
	for content, kept := range map[string]string{
		"":                               "",
		"# nothing yet\n":                "",
		"---\n":                          "",
		"providers:\n":                   "",
		"\ufeffA: yes\r\nB: 010\r\n":     "A: yes\nB: 010\n",
		"providers:\n- {name: custom}\n": "- {name: custom}\n",
	} {
		home := t.TempDir()
		t.Setenv("HOME", home)
		t.Setenv("XDG_CONFIG_HOME", home)
		require.NoError(t, os.CopyFS(home, fstest.MapFS{"cluster-api/clusterctl.yaml": {Data: []byte(content)}}))
		config, err := readUserConfig()
		require.NoError(t, err, content)
		require.NoError(t, addOwnProviders(config, options{directory: "/out"}), content)
		assert.Contains(t, config.MustString(), kept)
		assert.Contains(t, config.MustString(), "url: /out/bootstrap-k3s/"+version+"/bootstrap-components.yaml")
	}
}
