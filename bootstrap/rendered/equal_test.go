package rendered

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

const version = "v1.36.3+k3s1"

func TestEqual_ComparesWhatMachinesGet(t *testing.T) {
	cases := []struct {
		name string
		a, b string
		same bool
	}{
		{"absent and empty object", `{}`, `{"serverConfig":{},"agentConfig":{}}`, true},
		{"absent and null", `{}`, `{"files":null,"serverConfig":null}`, true},
		{"absent and empty list", `{}`, `{"preK3sCommands":[],"serverConfig":{"tlsSan":[]}}`, true},
		{"absent and empty string", `{}`, `{"agentConfig":{"nodeName":""}}`, true},
		{"extraConfig in another order", `{"serverConfig":{"extraConfig":{"a":1,"b":[true]}}}`, `{"serverConfig":{"extraConfig":{"b":[true],"a":1}}}`, true},
		{"absent and the default format", `{}`, `{"format":"cloud-config"}`, true},
		{"false is not absent", `{}`, `{"serverConfig":{"disableCloudController":false}}`, false},
		{"another command", `{"preK3sCommands":["a"]}`, `{"preK3sCommands":["b"]}`, false},
		{"commands in another order", `{"preK3sCommands":["a","b"]}`, `{"preK3sCommands":["b","a"]}`, false},

		{"the default of another field", `{"serverConfig":{"httpsListenPort":7443}}`, `{"serverConfig":{"httpsListenPort":7443,"advertisePort":7443}}`, true},
		{"not the default of another field", `{"serverConfig":{"httpsListenPort":7443}}`, `{"serverConfig":{"httpsListenPort":7443,"advertisePort":6443}}`, false},
		{"the default script without a network", `{"install":{"airGapped":true}}`, `{"install":{"airGapped":true,"scriptPath":"/opt/install.sh"}}`, true},
		{"false where the profile says true", `{"profile":"cis"}`, `{"profile":"cis","serverConfig":{"secretsEncryption":false}}`, false},
		{"true where the profile says true", `{"profile":"cis"}`, `{"profile":"cis","serverConfig":{"secretsEncryption":true}}`, true},
		{"a default in extraConfig", `{}`, `{"serverConfig":{"extraConfig":{"servicelb-namespace":"kube-system"}}}`, true},
		{"false in extraConfig where K3s says true", `{}`, `{"serverConfig":{"extraConfig":{"tls-san-security":false}}}`, false},
		{"a default, with contents from Secrets", withSecrets(``), withSecrets(`"clusterDomain":"cluster.local",`), true},
		{
			"a file that is appended to keeps its permissions",
			`{"files":[{"path":"/a","append":true}]}`,
			`{"files":[{"path":"/a","append":true,"permissions":"0644"}]}`,
			false,
		},

		{"a setting that K3s doesn't know", `{}`, `{"serverConfig":{"extraConfig":{"snapshoter":"native"}}}`, true},
		{
			"a component that K3s doesn't know",
			`{"serverConfig":{"disableComponents":["traefik"]}}`,
			`{"serverConfig":{"disableComponents":["traefik","corednss"]}}`,
			true,
		},
		{"the correction of a name", `{"serverConfig":{"disableComponents":["trafik"]}}`, `{"serverConfig":{"disableComponents":["traefik"]}}`, false},
		{"a manifest of the user's that is disabled", `{}`, `{"serverConfig":{"disableComponents":["my-ingress"]}}`, false},

		{"from a drop-in file to its field", withDropIn(`disable-network-policy: yes`, ``), `{"serverConfig":{"disableNetworkPolicy":true}}`, true},
		{"from a drop-in file to extraConfig", withDropIn(`snapshotter: native`, ``), `{"agentConfig":{"extraConfig":{"snapshotter":"native"}}}`, true},
		{"the removal of a drop-in file", withDropIn(`disable-network-policy: true`, ``), `{}`, false},
		{"a comment and a skipped key in a drop-in file", withDropIn(`debug: true`, ``), withDropIn(`# why\ndebug: true\nturbo: 1`, ``), true},
		{"the permissions of a drop-in file", withDropIn(`debug: true`, ``), withDropIn(`debug: true`, `,"permissions":"0600"`), false},
		{"a drop-in file that cannot be parsed", withDropIn(`debug: [`, ``), withDropIn(`debug: [ `, ``), false},
		{
			"a list that a drop-in file appends to", withDropIn(`kubelet-arg+: [--max-pods=9, 'provider-id={{ v1.instance_id }}']`, ``),
			`{"agentConfig":{"providerID":"{{ v1.instance_id }}","kubeletArgs":["max-pods=9"]}}`, true,
		},
		{"the data directory in a drop-in file", withDropIn(`data-dir: /data/`, ``), `{"agentConfig":{"dataDir":"/data"}}`, true},
		{"flags with dashes, in another order", `{"agentConfig":{"kubeletArgs":["a=1","b"]}}`, `{"agentConfig":{"kubeletArgs":["--b=true","--a=1"]}}`, true},
		{"a repeated flag in another order", `{"agentConfig":{"kubeletArgs":["a=1","a=2"]}}`, `{"agentConfig":{"kubeletArgs":["a=2","--a=1"]}}`, false},
		{"labels in one entry", `{"agentConfig":{"nodeLabels":["a=b,c=d"]}}`, `{"agentConfig":{"nodeLabels":["c=d","a=b"]}}`, true},
		{
			"the default DNS address of a service range", `{"serverConfig":{"serviceCidr":["10.96.0.0/12"]}}`,
			`{"serverConfig":{"serviceCidr":["10.96.0.0/12"],"clusterDNS":["10.96.0.10"]}}`, true,
		},
		{
			"a setting that moves past a drop-in file from a Secret",
			`{"files":[` + secretDropIn + `,{"path":"/etc/rancher/k3s/config.yaml.d/20.yaml","content":"debug: true"}]}`,
			`{"files":[` + secretDropIn + `],"agentConfig":{"extraConfig":{"debug":true}}}`, false,
		},

		{"a correction of what can't be rendered", `{"agentConfig":{"dataDir":"a b"}}`, `{}`, false},
		{"another mistake", `{"agentConfig":{"dataDir":"a b"}}`, `{"agentConfig":{"dataDir":"a  b"}}`, false},
		{"the same mistake", `{"agentConfig":{"dataDir":"a b"}}`, `{"agentConfig":{"dataDir":"a b"},"files":[]}`, true},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			a, b := decode(t, tc.a), decode(t, tc.b)
			assert.Equal(t, tc.same, Equal(a, b, version))
			assert.Equal(t, tc.same, Equal(b, a, version))
		})
	}
}

func TestCheck_RejectsInvalidAdditionalConfig(t *testing.T) {
	_, err := Check(decode(t, `{"cloudConfig":{"additionalConfig":"runcmd: []"}}`), version)
	require.ErrorContains(t, err, "runcmd is written by the operator")
}

func TestCheck_ReportsEncoderErrors(t *testing.T) {
	_, err := Check(decode(t, `{"format":"ignition","agentConfig":{"nodeName":"{{ v1.local_hostname }}"}}`), version)
	require.ErrorContains(t, err, "contains a cloud-init instance data expression")
	_, err = Check(decode(t, strings.Replace(withSecrets(``), "{", `{"format":"ignition",`, 1)), version)
	require.NoError(t, err)

	large, random := &bootstrapv1.KThreesConfigSpec{}, rand.NewChaCha8([32]byte{})
	for i := range 120 {
		content := make([]byte, 7680)
		_, _ = random.Read(content) // It never fails.
		large.Files = append(large.Files, bootstrapv1.File{Path: fmt.Sprint("/f", i), Content: base64.StdEncoding.EncodeToString(content)})
	}
	_, err = Check(large, version)
	require.ErrorContains(t, err, "do not fit into a Secret")
	large.Files = large.Files[:80]
	_, err = Check(large, version)
	require.NoError(t, err)
}

const secretDropIn = `{"path":"/etc/rancher/k3s/config.yaml.d/10.yaml","contentFrom":{"secret":{"name":"s","key":"k"}}}`

// withDropIn returns a spec with one drop-in file, which has more fields after its content.
func withDropIn(content, more string) string {
	return `{"files":[{"path":"/etc/rancher/k3s/config.yaml.d/20.yaml","content":"` + content + `"` + more + `}]}`
}

// withSecrets returns a spec that references Secrets wherever possible, with additional serverConfig fields.
func withSecrets(more string) string {
	return `{
		"files": [{"path": "/a", "encoding": "gzip", "contentFrom": {"secret": {"name": "s", "key": "a"}}}],
		"serverConfig": {` + more + `
			"etcdSnapshots": {"s3": {"bucket": "b", "secret": {"name": "s"}}},
			"datastore": {"endpointFrom": {"secret": {"name": "s", "key": "e"}}, "tlsSecret": {"name": "s"}}
		},
		"agentConfig": {"registries": {"contentFrom": {"secret": {"name": "s", "key": "r"}}}}
	}`
}

func decode(t testing.TB, text string) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	spec := &bootstrapv1.KThreesConfigSpec{}
	require.NoError(t, json.Unmarshal([]byte(text), spec))
	return spec
}

// BenchmarkEqual compares two specs that differ in a default that one of them has written out.
func BenchmarkEqual(b *testing.B) {
	one, other := decode(b, withSecrets(``)), decode(b, withSecrets(`"clusterDomain":"cluster.local",`))
	for b.Loop() {
		require.True(b, Equal(one, other, version))
	}
}
