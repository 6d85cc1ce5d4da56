package k3s

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// specWith returns the spec in the YAML text, with a drop-in file for each content: 0.yaml, 1.yaml and so on.
func specWith(t *testing.T, text string, dropIns ...string) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	spec := &bootstrapv1.KThreesConfigSpec{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(text), spec))
	for i, content := range dropIns {
		spec.Files = append(spec.Files, bootstrapv1.File{Path: fmt.Sprintf("%s/%d.yaml", DropInDir, i), Content: content})
	}
	return spec
}

func effectiveOf(t *testing.T, spec *bootstrapv1.KThreesConfigSpec) Config {
	t.Helper()
	config, err := ServerConfig(Server{Endpoint: testEndpoint}, spec)
	require.NoError(t, err)
	return config.WithDropIns(spec)
}

func TestWithDropIns_MergesByTheRulesOfK3s(t *testing.T) {
	for name, tc := range map[string]struct {
		dropIns []string
		want    Config
	}{
		"a key replaces":              {[]string{"disable: [b]"}, Config{"disable": []string{"b"}}},
		"a plus sign appends":         {[]string{"disable+: b", "disable+: [c]"}, Config{"disable": []string{"a", "b", "c"}}},
		"a later file replaces again": {[]string{"disable+: b", "disable: c"}, Config{"disable": []string{"c"}}},
		"an empty list removes":       {[]string{"disable: []"}, Config{}},
		"appending nothing":           {[]string{"disable+:"}, Config{"disable": []string{"a"}}},
		"only comments":               {[]string{"# disable: b"}, Config{"disable": []string{"a"}}},
		"YAML 1.1, BOM and CRLF":      {[]string{"\ufeffdisable: []\r\ndebug: yes\r\nv: '2'\r\n"}, Config{"debug": true, "v": int64(2)}},
		"the last value of a scalar":  {[]string{"disable: []\nsnapshotter: [a, b]"}, Config{"snapshotter": "b"}},
		"a short name":                {[]string{"disable: []\nd: /data"}, Config{"data-dir": "/data"}},
		"an alias":                    {[]string{"disable: []\nkube-controller-arg: a=b"}, Config{"kube-controller-manager-arg": []string{"a=b"}}},
		"expressions without quotes": {
			[]string{"disable:\n- {{ v1.a | default('x: y') }}\n- [[[ .B ]]]"},
			Config{"disable": []string{"{{ v1.a | default('x: y') }}", "[[[ .B ]]]"}},
		},
		"a file with a statement":      {[]string{"{% if a %}\ndisable: b\n{% endif %}"}, Config{"disable": []string{"a"}}},
		"a file that K3s cannot parse": {[]string{"disable: b\ndebug: perhaps"}, Config{"disable": []string{"a"}}},
	} {
		t.Run(name, func(t *testing.T) {
			config := Config{"disable": []string{"a"}}
			assert.Equal(t, tc.want, config.WithDropIns(specWith(t, "", tc.dropIns...)))
			assert.Equal(t, Config{"disable": []string{"a"}}, config)
		})
	}
}

func TestWithDropIns_ReadsFilesByName(t *testing.T) {
	spec := &bootstrapv1.KThreesConfigSpec{Files: []bootstrapv1.File{
		{Path: DropInDir + "/9.YML", Content: base64.StdEncoding.EncodeToString([]byte("disable+: b")), Encoding: bootstrapv1.Base64},
		{Path: DropInDir + "/10.yaml", Content: "disable: a"},
		{Path: DropInDir + "/99.conf", Content: "disable: skipped"},
		{Path: DropInDir + "/z/99.yaml", Content: "disable: skipped"},
	}}
	assert.Equal(t, Config{"disable": []string{"a", "b"}}, Config{}.WithDropIns(spec))
}

func TestServerConfig_ProfileYieldsToTheUserInEverySpelling(t *testing.T) {
	for name, spec := range map[string]*bootstrapv1.KThreesConfigSpec{
		"dashes":      specWith(t, "{profile: cis, serverConfig: {kubeAPIServerArg: [--audit-log-maxage=365, --audit-policy-file=/p]}}"),
		"underscores": specWith(t, "{profile: cis, serverConfig: {kubeAPIServerArg: [audit_log_maxage=365, audit-policy-file=/p]}}"),
		"drop-in":     specWith(t, "{profile: cis}", "kube-apiserver-arg+: [--audit-log-maxage=365, audit-policy-file=/p]"),
	} {
		effective := effectiveOf(t, spec)
		assert.Equal(t, []string{"365"}, effective.argValues("kube-apiserver-arg", "audit-log-maxage"), name)
		assert.Equal(t, []string{"/p"}, effective.argValues("kube-apiserver-arg", "audit-policy-file"), name)
		assert.Equal(t, []string{"10"}, effective.argValues("kube-apiserver-arg", "audit-log-maxbackup"), name)
	}
	effective := effectiveOf(t, specWith(t, "{profile: cis, agentConfig: {kubeletConfiguration: {streamingConnectionIdleTimeout: 1h}}}"))
	assert.Equal(t, []string{"tls-cipher-suites=" + strongCiphers}, effective["kubelet-arg"])
}

func TestServerConfig_FollowsTheDropInsThatTheBootstrapDependsOn(t *testing.T) {
	spec := specWith(t, "{profile: cis}", "data-dir: /data/\ndatastore-endpoint: postgres://db")
	config, err := ServerConfig(Server{Init: true, Endpoint: testEndpoint}, spec)
	require.NoError(t, err)
	assert.Equal(t, "/data", config.DataDir())
	assert.Contains(t, config["kube-apiserver-arg"], "audit-policy-file=/data/server/audit.yaml")
	assert.True(t, UsesDatastore(spec))
	assert.NotContains(t, config, "cluster-init")

	agent, err := AgentConfig(Agent{Endpoint: testEndpoint}, spec)
	require.NoError(t, err)
	assert.Equal(t, "/data", agent.DataDir())
	assert.NotContains(t, agent, "datastore-endpoint")
}

func TestConfig_SplitsLabelsAndTaints(t *testing.T) {
	spec := specWith(t, `agentConfig:
  nodeLabels: ["a=b,c=d", "e={{ v1.x | default('1,2') }},f=g"]
  nodeTaints: ["a=b:NoSchedule,c:NoExecute", "c:NoExecute"]`)
	agent, err := AgentConfig(Agent{Endpoint: testEndpoint, Taints: []string{"c:NoExecute", "new:NoSchedule"}}, spec)
	require.NoError(t, err)
	assert.Equal(t, []string{"a=b", "c=d", "e={{ v1.x | default('1,2') }}", "f=g"}, agent["node-label"])
	assert.Equal(t, []string{"a=b:NoSchedule", "c:NoExecute", "new:NoSchedule"}, agent["node-taint"])
	server := effectiveOf(t, spec)
	assert.Equal(t, agent["node-label"], server["node-label"])
	assert.Equal(t, []string{"a=b:NoSchedule", "c:NoExecute"}, server["node-taint"])
}

func TestConfig_GivesTheKubeletBothAddressesWithoutACloudController(t *testing.T) {
	const both = "nodeIPs: [10.0.0.1, 'fd00::1']"
	for name, tc := range map[string]struct {
		spec *bootstrapv1.KThreesConfigSpec
		want []string
	}{
		"field":                     {specWith(t, "agentConfig: {"+both+"}"), []string{"10.0.0.1,fd00::1"}},
		"drop-in":                   {specWith(t, "", "node-ip: 10.0.0.1,fd00::1"), []string{"10.0.0.1,fd00::1"}},
		"one address":               {specWith(t, "agentConfig: {nodeIPs: [10.0.0.1]}"), nil},
		"the user's flag":           {specWith(t, "agentConfig: {"+both+", kubeletArgs: [--node-ip=0.0.0.0]}"), []string{"0.0.0.0"}},
		"external cloud controller": {specWith(t, "agentConfig: {"+both+", cloudProvider: external}"), nil},
	} {
		assert.Equal(t, tc.want, effectiveOf(t, tc.spec).argValues("kubelet-arg", "node-ip"), name)
		agent, err := AgentConfig(Agent{Endpoint: testEndpoint}, tc.spec)
		require.NoError(t, err)
		assert.Equal(t, tc.want, agent.argValues("kubelet-arg", "node-ip"), name)
	}
}

func TestConflict_ComparesEffectiveValues(t *testing.T) {
	const dual = "clusterCidr: [10.42.0.0/16, 'fd00:42::/56'], serviceCidr: [10.43.0.0/16, 'fd00:43::/112']"
	noPolicy := specWith(t, "", "disable-network-policy: true")
	for name, tc := range map[string]struct {
		a, b *bootstrapv1.KThreesConfigSpec
		want string
	}{
		"moved to its field": {noPolicy, specWith(t, "serverConfig: {disableNetworkPolicy: true}"), ""},
		"removed":            {noPolicy, specWith(t, ""), "serverConfig.disableNetworkPolicy"},
		"overridden":         {specWith(t, "{profile: cis}"), specWith(t, "{profile: cis}", "secrets-encryption: false"), "serverConfig.secretsEncryption"},
		"a mutable setting":  {specWith(t, ""), specWith(t, "", "disable: traefik"), ""},
		"ranges in one string": {
			specWith(t, "serverConfig: {"+dual+"}"),
			specWith(t, "", "cluster-cidr: 10.42.0.0/16,FD00:42::/56\nservice-cidr: 10.43.0.0/16,fd00:43::/112"),
			"",
		},
		"one of two DNS addresses": {
			specWith(t, "serverConfig: {"+dual+"}"), specWith(t, "serverConfig: {"+dual+", clusterDNS: [10.43.0.10]}"), "serverConfig.clusterDNS",
		},
		"both DNS addresses": {specWith(t, "serverConfig: {"+dual+"}"), specWith(t, "serverConfig: {"+dual+", clusterDNS: [10.43.0.10, 'fd00:43::a']}"), ""},
		"the service range":  {specWith(t, ""), specWith(t, "", "service-cidr: 10.96.0.0/12"), "serverConfig.serviceCidr"},
	} {
		assert.Equal(t, tc.want, Conflict(tc.a, tc.b), name)
		assert.Equal(t, tc.want, Conflict(tc.b, tc.a), name)
	}
}

func TestSnapshotSettingsOf_UsesDropInsOnlyIfAllAreKnown(t *testing.T) {
	const bucket = "etcd-s3: true\netcd-s3-bucket: snapshots\netcd-snapshot-schedule-cron: daily"
	spec := specWith(t, "", bucket)
	assert.Equal(t, "snapshots", SnapshotSettingsOf(spec, S3Credentials{}).Bucket.Bucket)
	require.Len(t, CheckSnapshotSettings(spec), 1)
	assert.Contains(t, CheckSnapshotSettings(spec)[0], "0.yaml: etcd-snapshot-schedule-cron")

	// The keys of the bucket may be in the Secret, and a request without them would fail.
	spec = specWith(t, "files: [{path: "+DropInDir+"/keys.yaml, contentFrom: {secret: {name: s, key: k}}}]", bucket)
	assert.Nil(t, SnapshotSettingsOf(spec, S3Credentials{}).Bucket)
}

func TestAcceptsBootstrapTokens_FollowsTheLastFlag(t *testing.T) {
	const disabled = `serverConfig: {kubeAPIServerArg: ["--enable-bootstrap-token-auth=false"]}`
	assert.True(t, AcceptsBootstrapTokens(specWith(t, `{}`)))
	assert.False(t, AcceptsBootstrapTokens(specWith(t, disabled)))
	assert.False(t, AcceptsBootstrapTokens(specWith(t, `{}`, `kube-apiserver-arg+: [enable_bootstrap_token_auth=0]`)))
	assert.True(t, AcceptsBootstrapTokens(specWith(t, disabled, `kube-apiserver-arg+: [enable-bootstrap-token-auth]`)))
}
