package plugin_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin"
)

func runValidate(t *testing.T, args ...string) ran {
	t.Helper()
	var out, errOut strings.Builder
	code := plugin.Run(t.Context(), append([]string{"validate", "--kubeconfig", "/missing"}, args...), &out, &errOut)
	require.NotContains(t, out.String()+errOut.String(), "hunter2")
	return ran{code: code, out: out.String(), err: errOut.String()}
}

func writeManifests(t *testing.T, documents ...string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "objects.yaml")
	require.NoError(t, os.WriteFile(file, []byte(strings.Join(documents, "\n---\n")), 0o600))
	return file
}

// requireFindings matches "SEVERITY FIELD: MESSAGE" of all errors and warnings against patterns, and returns the skipped checks.
func requireFindings(t *testing.T, file string, want ...string) (skipped string) {
	t.Helper()
	var result struct {
		Valid    bool
		Findings []struct{ Severity, File, Field, Message string }
	}
	r := runValidate(t, "-f", file, "-o", "json")
	require.NoError(t, json.Unmarshal([]byte(r.out), &result), r.err)
	var found []string
	for _, f := range result.Findings {
		if assert.Equal(t, file, f.File); f.Severity == "Skipped" {
			skipped += f.Message + "\n"
		} else {
			found = append(found, f.Severity+" "+f.Field+": "+f.Message)
		}
	}
	require.Len(t, found, len(want))
	for i := range want {
		assert.Regexp(t, "^"+want[i], found[i])
	}
	assert.Equal(t, !strings.Contains(strings.Join(want, ""), "Error"), result.Valid)
	assert.Equal(t, map[bool]int{false: 1}[result.Valid], r.code)
	return skipped
}

func TestValidate_ReportsKnownMistakes(t *testing.T) {
	t.Parallel()
	const server, agent = " spec.kthreesConfigSpec.serverConfig.", " spec.kthreesConfigSpec.agentConfig."
	const endpoint = "Warning" + server + "clusterCidr: .*198.18.0.0/16.*endpoint 198.18.1.50.*spec.clusterNetwork.pods"
	for file, want := range map[string][]string{
		"address-family": {"Error" + agent + "nodeIPs: .*IPv4.*serverConfig.serviceCidr is IPv6"},
		"pod-range-and-node-mask": {
			"Error" + server + "clusterCidr: .*fd00::/32.*node-cidr-mask-size-ipv6=48", "Error" + server + "clusterCidr: .*fd00:10::/96.*node-cidr-mask-size-ipv6=112",
		},
		"endpoint-is-cut-off":     {endpoint, "Warning" + server + "bindAddress: .*loopback", endpoint},
		"removed-component-flags": {"Error" + server + "kubeAPIServerArg: .*cloud-provider"},
		"settings-that-k3s-drops": {
			"Warning" + server + "disableComponents: .*disableKubeProxy", "Warning" + server + "disableComponents: .*disableNetworkPolicy",
			"Warning" + server + "etcdArgs: .*name=value", "Warning" + server + "extraConfig.etcd-s3-config-secret: .*etcd-s3-bucket",
		},
		"labels-and-taints-as-kubelet-flags": {
			"Warning spec.template.spec.agentConfig.kubeletArgs: .*without team:NoSchedule, node.cluster.x-k8s.io/uninitialized",
			"Error" + agent + "kubeletArgs: .*machine template's metadata",
		},
		"kubelet-values": {
			"Error" + agent + "kubeletConfiguration: .*maxPods.*without quotes", "Error" + agent + "kubeletConfiguration: .*systemReserved.*in quotes",
			"Error" + agent + "kubeletArgs: .*system-reserved", `Error spec.kthreesConfigSpec.files\[0\]: .*invalid value`,
			"Warning" + agent + "kubeletConfiguration: .*maxPod,", "Warning" + agent + "kubeletArgs: .*overrides systemReserved",
		},
		"one-address-for-all":       {"Error" + agent + "nodeIPs: .*flannelIface"},
		"authentication-config":     {"Error" + server + "kubeAPIServerArg: .*anonymous-auth", "Warning" + server + "kubeAPIServerArg: .*cis profile"},
		"octal-mode":                {"Warning" + server + "extraConfig.write-kubeconfig-mode: .*in quotes"},
		"worker-without-cloud-init": {"Error spec.template.spec.*cloud-init"},
		"registries":                {"Warning" + agent + "registries: .*mirror's host", `Error spec.kthreesConfigSpec.files\[0\]: .*registries file`},
		"paths-that-k3s-does-not-read": {
			`Warning spec.kthreesConfigSpec.files\[0\]: .*/srv/k3s/server/manifests/kube-vip.yaml`,
			"Error spec.serverConfig.kubeAPIServerArg: .*audit-log-path.*/tmp", "Error spec.serverConfig.kubeAPIServerArg: .*/config/files/audit.yaml",
		},
	} {
		t.Run(file, func(t *testing.T) { requireFindings(t, "testdata/validate/"+file+".yaml", want...) })
	}
}

// document returns the manifest of an object named a. For a template, spec is the template's spec.
func document(kind, spec string) string {
	apiVersion := "cluster.x-k8s.io/v1beta2"
	if strings.Contains(kind, "ControlPlane") {
		apiVersion = "controlplane.cluster.x-k8s.io/v1beta4"
	} else if strings.Contains(kind, "Config") {
		apiVersion = "bootstrap.cluster.x-k8s.io/v1beta4"
	}
	if strings.HasSuffix(kind, "Template") {
		spec = "template: {spec: {" + spec + "}}"
	}
	return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata: {name: a}\nspec: {" + spec + "}"
}

func TestValidate_ChecksEachKindWithTheValuesInTheInput(t *testing.T) {
	t.Parallel()
	const (
		pause  = "agentConfig: {kubeletArgs: [pod-infra-container-image=hunter2]}"
		secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {k: 'debug: hunter2'}"
	)
	deployment := document("MachineDeployment", "clusterName: a, template: {spec: {version: "+newer+", "+
		"bootstrap: {configRef: {kind: KThreesConfigTemplate, name: a}}}}")
	dropIn := document("KThreesConfig", "files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, contentFrom: {secret: {name: s, key: k}}}]")
	hosted := func(spec string) string { return document("KThreesHostedControlPlane", "version: "+newer+", "+spec) }
	cluster := document("Cluster", "controlPlaneRef: {kind: KThreesHostedControlPlane, name: a}, clusterNetwork: {services: {cidrBlocks: [10.96.0.0/16]}}")
	for name, tc := range map[string]struct {
		documents     []string
		want, skipped string
	}{
		"unknown field": {[]string{document("KThreesConfig", "agentconfig: hunter2")}, "Error spec.agentconfig: unknown field", "object is invalid"},
		"wrong type":    {[]string{document("KThreesConfig", "files: hunter2")}, "Error spec.files: .*array", ""},
		"CRD rule":      {[]string{document("KThreesHostedControlPlaneTemplate", "serverConfig: {etcdArgs: [hunter2]}")}, "Error .*etcdArgs: remove etcdArgs", ""},
		"unknown kind":  {[]string{document("KthreesConfig", "")}, "Error : .*has no kind KthreesConfig", ""},
		"variable":      {[]string{strings.Replace(document("KThreesConfig", ""), "{name: a}", "{name: '${NAME}'}", 1)}, "Error metadata.name", ""},
		"older version": {
			[]string{strings.Replace(document("KThreesConfigTemplate", "agentConfig: {kubeletArgs: [container-runtime=remote]}"), "v1beta4", "v1beta2", 1)},
			"Error spec.template.spec.agentConfig.kubeletArgs", "",
		},
		"machine names": {
			[]string{document("KThreesControlPlaneTemplate", "machineNaming: {template: '{{ .a }}{{ .random }}'}")},
			"Error spec.template.spec.machineNaming.template", "",
		},
		"unknown worker key": {[]string{document("KThreesConfig", "agentConfig: {extraConfig: {snapshoter: a}}")}, "Error spec.agentConfig.extraConfig", ""},

		"no version":       {[]string{document("KThreesConfigTemplate", pause)}, "", "K3s version"},
		"workers' version": {[]string{document("KThreesConfigTemplate", pause), deployment}, "Error .*pod-infra-container-image", "the servers"},
		"topology's version": {[]string{
			document("KThreesControlPlaneTemplate", "kthreesConfigSpec: {"+pause+"}"), document("Cluster", "topology: {classRef: {name: a}, version: "+newer+"}"),
			document("ClusterClass", "controlPlane: {templateRef: {kind: KThreesControlPlaneTemplate, name: a}}, patches: [{name: p}]"),
		}, "Error spec.template.spec.kthreesConfigSpec.agentConfig.kubeletArgs", "patches"},

		"no Secret":        {[]string{dropIn}, "", "Secret s"},
		"encrypted Secret": {[]string{dropIn, secret + "\nsops: {}"}, "", "it is encrypted"},
		"Secret":           {[]string{dropIn, secret}, "Error spec.files.*debug must be true or false", ""},

		"registries in a Secret": {
			[]string{document("KThreesConfig", "agentConfig: {registries: {contentFrom: {secret: {name: s, key: k}}}}"), secret},
			"Warning .*unknown or repeated key", "",
		},
		"hosted document in a Secret": {
			[]string{
				hosted("serverConfig: {kubeAPIServerArg: [authentication-config=/config/files/a]}, files: [{name: a, contentFrom: {secret: {name: s, key: k}}}]"),
				secret,
			},
			"Error spec.files.*AuthenticationConfiguration", "",
		},
		"one ID for several workers": {
			[]string{strings.Replace(deployment, "clusterName", "replicas: 2, clusterName", 1), document("KThreesConfigTemplate", "agentConfig: {providerID: a}")},
			"Error spec.template.spec.agentConfig.providerID", "",
		},

		"no Cluster":      {[]string{hosted("serverConfig: {clusterDNS: [10.96.0.10]}")}, "Warning spec.serverConfig.clusterDNS", "no Cluster"},
		"inherited range": {[]string{hosted("serverConfig: {clusterDNS: [10.96.0.10]}"), cluster}, "", "Service's address"},
		"hosted address":  {[]string{hosted("service: {advertiseAddresses: ['2001:db8::10']}"), cluster}, "Error spec.service: .*IPv6", "the endpoint"},
		"worker's address": {
			[]string{hosted(""), cluster, deployment, document("KThreesConfigTemplate", "agentConfig: {nodeIPs: [10.96.0.5]}")},
			"Warning spec.template.spec.agentConfig.nodeIPs: .*10.96.0.0/16", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var want []string
			if tc.want != "" {
				want = []string{tc.want}
			}
			assert.Contains(t, requireFindings(t, writeManifests(t, tc.documents...), want...), tc.skipped)
		})
	}
}

func TestValidate_ReadsAllArgumentsAndPrintsThePosition(t *testing.T) {
	t.Parallel()
	valid, invalid := writeManifests(t, document("KThreesConfig", "")), writeManifests(t, "# A comment", document("KThreesConfig", "file: []"))
	r := runValidate(t, "-f", valid, invalid)
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.out, invalid+":3: Error: KThreesConfig a: spec.file: unknown field")
	assert.Contains(t, r.out, "Objects: 2, errors: 1, warnings: 0")

	assert.Equal(t, 2, runValidate(t).code)
	assert.Equal(t, 2, runValidate(t, "-f", writeManifests(t, "# No object")).code)
	assert.Equal(t, 2, runValidate(t, "-f", writeManifests(t, "a: [hunter2")).code)
}
