package cloudconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNotices_NameTheFieldAndTheCause(t *testing.T) {
	const old = "compatibility: ClusterAPIK3s, commandFailurePolicy: Ignore, "
	for _, tc := range []struct{ spec, path, says string }{
		{`agentConfig: {nodeName: "{{ hunter2 }}"}`, "agentConfig.nodeName", "not a valid instance data expression"},
		{`agentConfig: {nodeLabels: [a=b, "a={{ v1.region | hunter2 }}"]}`, "agentConfig.nodeLabels[1]", "not a valid instance data expression"},
		{`serverConfig: {extraConfig: {a: ["{% if v1.region %}hunter2"]}}`, "serverConfig.extraConfig.a[0]", "not a valid instance data expression"},
		{`agentConfig: {nodeName: "{{ v1.region }} 'hunter2'"}`, "agentConfig.nodeName", "not allowed in a Node name"},
		{`agentConfig: {nodeTaints: ["a=[[[ .A ]]] hunter2:NoSchedule"]}`, "agentConfig.nodeTaints[0]", "not allowed in a taint"},
		{`agentConfig: {nodeIPs: ["{{ v1.a ~ v1.b }}/24"]}`, "agentConfig.nodeIPs[0]", "not allowed in an IP address"},
		{`format: ignition, agentConfig: {nodeName: "{{ v1.a ~ v1.b }}"}`, "agentConfig.nodeName", "Ignition does not render"},
		{`proxy: {noProxy: ["{{ v1.hunter2 }}"]}`, "proxy.noProxy[0]", "never rendered"},
		{`agentConfig: {kubeletConfiguration: {hunter2: "{{ region }}"}}`, "agentConfig.kubeletConfiguration", "never rendered"},
		{`files: [{path: /a, content: "{{ v1.a ~ 'hunter2' }}"}]`, "files[0].content", "will not be rendered"},
		{`postK3sCommands: [a, "{% if ds.hunter2 %}a{% endif %}"]`, "postK3sCommands[1]", "will not be rendered"},
		{`cloudConfig: {additionalConfig: "fqdn: '{{ v1.a ~ v1.b }}'"}`, "cloudConfig.additionalConfig", "will not be rendered"},

		{`compression: gzip, agentConfig: {providerID: PROVIDER_ID}`, "agentConfig.providerID", "Remove the compression field"},
		{`compression: gzip, serverConfig: {bindAddress: NODE_IP}`, "serverConfig.bindAddress", "Remove the compression field"},
		{`format: ignition, preK3sCommands: ["hunter2 [[[ .NodeIP ]]]"]`, "preK3sCommands[0]", "Ignition configs store all files base64-encoded"},
		{`files: [{path: /a, content: "\ufeffPROVIDER_ID"}]`, "files[0].content", "byte order mark"},
		{`preK3sCommands: ['[[[ printf "hunter2" .NodeIP ]]]']`, "preK3sCommands[0]", "Use backquotes"},

		{old + `files: [{path: /a, content: "{% macro hunter2() %}{% endmacro %}"}]`, "files[0].content", "that cluster-api-k3s rendered"},
		{old + `preK3sCommands: [a, "{% if v1.hunter2 %}", b]`, "preK3sCommands[1]", "block must end in the same file or command list"},
		{old + `postK3sCommands: ["{{ hunter2 }}"]`, "postK3sCommands[0]", "that cluster-api-k3s rendered"},
		{old + `files: [{path: "/{{ v1.hunter2 }}"}]`, "files[0].path", "Use a literal value"},
		{old + `format: ignition, preK3sCommands: [a, "{% raw %}a{% endraw %}"]`, "preK3sCommands[1]", "Ignition does not render"},
		{old + `preK3sCommands: ["export INSTALL_K3S_SKIP_START=hunter2"]`, "preK3sCommands[0]", "always starts"},
		{old + `preK3sCommands: ["rm hunter2/etcd-proxy.yaml"]`, "preK3sCommands[0]", "etcd proxy"},
		{
			old + `agentConfig: {kubeletArgs: ["hunter2={{ v1.a }}"]}, preK3sCommands: ["sed -i s/hunter2=.*/a/ /etc/rancher/k3s/config.yaml"]`,
			"preK3sCommands[0]", "agentConfig.kubeletArgs[0] in config.yaml",
		},

		{`commandFailurePolicy: Ignore, preK3sCommands: ["hunter2() { a; }"]`, "preK3sCommands[0]", "compatibility field is not set"},
		{`commandFailurePolicy: Ignore, files: [{path: /a, content: a}], preK3sCommands: ["echo b >>/a"]`, "preK3sCommands[0]", "compatibility field is not set"},
		{
			`serverConfig: {kubeAPIServerArg: [anonymous-auth=true]}, files: [{path: /a, content: "{% raw %}hunter2{% endraw %}"}]`,
			"files[0].content", "compatibility field is not set",
		},
	} {
		t.Run(tc.spec, func(t *testing.T) {
			found := Notices(specOf(t, "{"+tc.spec+"}"))
			require.Len(t, found, 1)
			assert.Regexp(t, `^\Q`+tc.path+`\E `, found[0])
			assert.Contains(t, found[0], tc.says)
			assert.NotContains(t, found[0], "hunter2")
		})
	}
}

func TestNotices_NoneForInputThatWorks(t *testing.T) {
	for _, spec := range []string{
		``,
		`agentConfig: {nodeName: "{{ ds.meta_data.name | default(v1.local_hostname) }}", nodeLabels: ["site={{ v1.region ~ '-' ~ ds.meta_data.zone }}"]}`,
		`agentConfig: {nodeName: "{% if v1.a == 'b c' %}a{% endif %}-NODE_NAME", providerID: PROVIDER_ID}, serverConfig: {advertiseAddress: "[[[ .NodeIP ]]]"}`,
		`files: [{path: /a, content: "{% raw %}{{ .Values.region }} {{ region ~ a }} apiVersion: v1.0 {{ v1.region }}"}]`,
		`compression: gzip, preK3sCommands: ["PROVIDER_ID=$(a); echo $PROVIDER_ID ${PROVIDER_ID} '[[[1.5]]]'"]`,
		`format: ignition, agentConfig: {nodeIPs: [NODE_IP]}, preK3sCommands: ["sed -i s/NODE_IP/$IP/ /etc/rancher/k3s/config.yaml"]`,
		`compatibility: ClusterAPIK3s, preK3sCommands: ["docker inspect -f '{{.Id}}' ${#a}; printf '{%s}'"]`,
		`compatibility: None, commandFailurePolicy: Ignore, preK3sCommands: ["a() { b; }"]`,
	} {
		assert.Empty(t, Notices(specOf(t, "{"+spec+"}")), spec)
	}
}
