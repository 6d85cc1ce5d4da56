package manifests

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// badInput is a class of mistakes in a spec.
type badInput struct {
	description string
	mistakes    []mistake
}

// mistake is an input, a part of the message that it causes, and where that message appears.
type mistake struct {
	reporter reporter
	message  string
	input    input
}

var badInputs = []badInput{
	{"a missing Secret", []mistake{{
		waitingForSecret, "Waiting for Secret content, referenced by spec.files[1].contentFrom.secret",
		input{spec: `files: [{path: /a, content: a}, {path: /b, contentFrom: {secret: {name: content, key: key}}}]`},
	}}},
	{"a missing Secret key", []mistake{{
		waitingForSecret, "Waiting for key key of Secret content",
		input{spec: `files: [{path: /a, contentFrom: {secret: {name: content, key: key}}}]`, secret: map[string]string{"other": "a"}},
	}}},
	{"a Secret with cluster credentials", []mistake{{
		invalidConfig, "contains cluster credentials",
		input{spec: `files: [{path: /a, contentFrom: {secret: {name: example-token, key: value}}}]`},
	}}},
	{"invalid `registries` YAML", []mistake{{
		invalidConfig, "spec.agentConfig.registries: line 2 is not valid in a K3s registries file",
		input{spec: `agentConfig: {registries: {content: "mirrors:\n  a: b"}}`},
	}}},
	{"an unknown `registries` key", []mistake{{
		settingsIgnored, "line 2 has an unknown or repeated key, which K3s skips",
		input{spec: `agentConfig: {registries: {content: "mirrors:\n  a: {endpoints: [b]}"}}`},
	}}},
	{"an invalid `privateRegistry` path", []mistake{{
		invalidConfig, "spec.agentConfig.privateRegistry must be an absolute path",
		input{spec: `agentConfig: {registries: {content: "mirrors: {}"}, privateRegistry: registries.yaml}`},
	}}},
	{"an operator-managed `extraConfig` key", []mistake{{
		apiServer, "Secret CLUSTER-token",
		input{spec: `serverConfig: {extraConfig: {token: a}}`},
	}}},
	{"an `extraConfig` key that has a field", []mistake{{
		apiServer, "use serverConfig.clusterCidr instead of cluster-cidr",
		input{spec: `serverConfig: {extraConfig: {cluster-cidr: [10.0.0.0/16]}}`},
	}}},
	{"a server key in `agentConfig.extraConfig`", []mistake{{
		apiServer, "keeps an agent from starting",
		input{spec: `agentConfig: {extraConfig: {tls-san: [a]}}`},
	}}},
	{"an empty `datastore-endpoint` in `extraConfig`", []mistake{{
		apiServer, "datastore-endpoint must not be empty",
		input{spec: `serverConfig: {extraConfig: {datastore-endpoint: ""}}`},
	}}},
	{"an unknown key on a worker", []mistake{{
		invalidConfig, "spec.agentConfig.extraConfig: snapshoter is not a known setting, so the K3s agent would not start",
		input{spec: `agentConfig: {extraConfig: {snapshoter: native}}`},
	}}},
	{"an unknown key on a server", []mistake{{
		settingsIgnored, "K3s has no setting snapshoter (did you mean snapshotter?)",
		input{spec: `serverConfig: {extraConfig: {snapshoter: native}}`},
	}}},
	{"a misspelled `disableComponents` entry", []mistake{{
		settingsIgnored, "K3s has no component trafik (did you mean traefik?)",
		input{spec: `serverConfig: {disableComponents: [trafik]}`},
	}}},
	{"a malformed key", []mistake{{
		invalidConfig, "is not a valid config.yaml key",
		input{spec: `agentConfig: {extraConfig: {--debug: true}}`},
	}}},
	{"a wrong value type", []mistake{{
		invalidConfig, "spec.agentConfig.extraConfig: the value of debug must be true or false",
		input{spec: `agentConfig: {extraConfig: {debug: perhaps}}`},
	}}},
	{"token-like text in a setting visible on the Node", []mistake{{
		invalidConfig, "spec.agentConfig.nodeLabels[1] appears to contain a join token",
		input{spec: `agentConfig: {nodeLabels: [a=b, t=` + agentTokenPlaceholder + `]}`},
	}}},
	{"a label that a kubelet may not set", []mistake{{
		apiServer, "cannot set node-role.kubernetes.io labels",
		input{spec: `agentConfig: {nodeLabels: [node-role.kubernetes.io/a=b]}`},
	}, {
		apiServer, "cannot set this kubernetes.io or k8s.io label",
		input{spec: `agentConfig: {nodeLabels: [app.kubernetes.io/name=a]}`},
	}}},
	{"a duplicate path", []mistake{{
		apiServer, "no two files may have the same path",
		input{spec: `files: [{path: /a, content: a}, {path: /a, content: b}]`},
	}}},
	{"a relative or directory path", []mistake{{
		apiServer, "must be absolute",
		input{spec: `files: [{path: a, content: a}]`},
	}, {
		apiServer, "must not contain //",
		input{spec: `files: [{path: /a/, content: a}]`},
	}}},
	{"an operator-managed file", []mistake{{
		apiServer, "the operator writes this file",
		input{spec: `files: [{path: /etc/rancher/k3s/config.yaml, content: a}]`},
	}, {
		invalidConfig, "is written by the operator. Remove this entry",
		input{spec: `{files: [{path: /etc/rancher/k3s/registries.yaml, content: a}], agentConfig: {registries: {content: "mirrors: {}"}}}`},
	}}},
	{"an operator-managed directory, such as `/run/cluster-api`", []mistake{{
		invalidConfig, "is in a directory that is reserved for the operator",
		input{spec: `files: [{path: /run/cluster-api/a, content: a}]`},
	}}},
	{"a file at another file's directory", []mistake{{
		invalidConfig, "spec.files[0].path: /opt/a is a parent directory of /opt/a/b",
		input{spec: `files: [{path: /opt/a, content: a}, {path: /opt/a/b, content: a}]`},
	}}},
	{"an overlong path component", []mistake{{
		invalidConfig, "files[0].path: a path element is longer than 255 bytes or contains a NUL byte",
		input{spec: `files: [{path: /` + strings.Repeat("a", 256) + `, content: a}]`},
	}}},
	{"an unknown encoding", []mistake{{
		apiServer, "supported values",
		input{spec: `files: [{path: /a, content: a, encoding: zip}]`},
	}}},
	{"wrongly encoded content", []mistake{{
		invalidConfig, "spec.files[0]: the content of file /f is not valid base64",
		input{spec: `files: [{path: /f, content: "!", encoding: base64}]`},
	}}},
	{"invalid `cloudConfig.additionalConfig`", []mistake{{
		invalidConfig, "cloudConfig.additionalConfig: line 1 is invalid",
		input{spec: `cloudConfig: {additionalConfig: text}`},
	}, {
		invalidConfig, "write_files is written by the operator. Use files instead",
		input{spec: `cloudConfig: {additionalConfig: "write_files: [{path: /a}]"}`},
	}}},
	{"Ignition: a Jinja expression", []mistake{{
		invalidConfig, "contains a cloud-init instance data expression",
		input{spec: `{format: ignition, agentConfig: {nodeName: "{{ ds.meta_data.hostname }}"}}`},
	}}},
	{"Ignition: a file in `/run`, `/tmp`, `/dev`, `/proc` or `/sys`", []mistake{{
		invalidConfig, "spec.files[0].path: /run/a would be lost, because Ignition writes it before /run/ is mounted",
		input{spec: `{format: ignition, files: [{path: /run/a, content: a}]}`},
	}}},
	{"Ignition: setuid, setgid or sticky bits", []mistake{{
		invalidConfig, "Ignition does not support setuid",
		input{spec: `{format: ignition, files: [{path: /a, content: a, permissions: "4755"}]}`},
	}}},
	{"invalid `ignition.additionalConfig`", []mistake{{
		invalidConfig, "ignition.additionalConfig must be a valid Ignition config",
		input{spec: `{format: ignition, ignition: {additionalConfig: text}}`},
	}}},
	{"a missing or non-K3s version", []mistake{{
		waitingForVersion, "Waiting for spec.version",
		input{version: new("")},
	}, {
		invalidConfig, "is not a valid K3s version: write it as v1.36.5+k3s1",
		input{version: new("v1.36.3")},
	}}},
	{"data above a cloud's limit", []mistake{{
		largeData, "exceeds the user data limit of Amazon EC2 (16384)",
		input{spec: `files: [{path: /a, contentFrom: {secret: {name: content, key: key}}}]`, secret: incompressible(20 << 10)},
	}}},
	{"data above 1 MiB", []mistake{{
		invalidConfig, "spec.files: the bootstrap data is ",
		input{
			spec:   `files: [{path: /a, contentFrom: {secret: {name: content, key: key}}}, {path: /b, contentFrom: {secret: {name: content, key: key}}}]`,
			secret: incompressible(500 << 10),
		},
	}}},
	{"an owner other than `user:group`", []mistake{{
		invalidConfig, "spec.files[0]: the owner of file /f must be user:group",
		input{spec: `files: [{path: /f, content: a, owner: root root}]`},
	}}},
	{"an unknown owner", []mistake{{
		machineLog, "cannot change the owner of /root/a to nobody-of-that-name",
		input{spec: `files: [{path: /root/a, content: a, owner: nobody-of-that-name}]`},
	}}},
	{"`install.caFile` without curl or GNU wget", []mistake{{
		machineLog, "install.caFile needs curl",
		input{spec: `install: {caFile: /etc/ssl/mirror.pem}`, busyBox: true},
	}}},
	{"missing instance data in settings or commands", []mistake{{
		machineLog, "has an expression over instance data that this machine doesn't have",
		input{spec: `agentConfig: {nodeName: "{{ ds.meta_data.missing }}"}`},
	}}},
}

func TestBadInput_IsReportedWithItsCause(t *testing.T) {
	for _, row := range badInputs {
		for _, m := range row.mistakes {
			t.Run(row.description, func(t *testing.T) {
				t.Parallel()
				require.NotEmpty(t, m.message)
				assert.Contains(t, m.reporter(t, m.input), m.message)
			})
		}
	}
}
