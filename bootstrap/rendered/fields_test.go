package rendered

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
)

// everything has a value for each field, none of them the default.
const everything = `
format: ignition
cloudConfig: {additionalConfig: "a: b"}
ignition: {additionalConfig: "{}"}
compression: gzip
profile: cis
install:
  {scriptURL: "http://s", scriptPath: /s, scriptSHA256: "0", airGapped: true, artifactURL: "http://a/download", caFile: /c, environment: {INSTALL_K3S_X: x}}
proxy: {httpProxy: "http://p", httpsProxy: "http://p", noProxy: [host]}
files:
- {path: /a, owner: a, permissions: "0640", content: a}
- {path: /b, append: true, encoding: base64, contentFrom: {secret: {name: s, key: k}}}
preK3sCommands: [a]
postK3sCommands: [a]
commandFailurePolicy: Ignore
commandShell: Shared
serverConfig:
  kubeAPIServerArg: [a=b]
  kubeControllerManagerArgs: [a=b]
  kubeSchedulerArgs: [a=b]
  etcdArgs: [a=b]
  tlsSan: [a]
  bindAddress: 10.0.0.1
  httpsListenPort: 7443
  advertiseAddress: 10.0.0.1
  advertisePort: 8443
  clusterCidr: [10.1.0.0/16]
  serviceCidr: [10.2.0.0/16]
  clusterDNS: [10.2.0.1]
  clusterDomain: d
  flannelBackend: none
  flannelIPv6Masq: true
  flannelExternalIP: true
  egressSelectorMode: pod
  secretsEncryption: true
  secretsEncryptionProvider: secretbox
  embeddedRegistry: true
  supervisorMetrics: true
  disableComponents: [traefik]
  disableCloudController: false
  disableNetworkPolicy: true
  disableHelmController: true
  disableKubeProxy: true
  systemDefaultRegistry: r
  serviceNodePortRange: 1-2
  writeKubeconfigMode: "0640"
  etcdExposeMetrics: true
  etcdSnapshots:
    disabled: true
    schedule: "@daily"
    retention: 1
    name: snapshot
    dir: /d
    compress: true
    s3:
      {bucket: b, endpoint: e, region: r, folder: f, retention: 7, bucketLookupType: dns, proxy: p, insecure: true, skipSSLVerify: true, secret: {name: s}}
  datastore: {endpoint: e, endpointFrom: {secret: {name: s, key: k}}, tlsSecret: {name: s}}
  extraConfig: {kine-tls: true}
agentConfig:
  nodeName: node
  nodeLabels: [a=b]
  nodeTaints: ["a:NoSchedule"]
  kubeletArgs: [a=b]
  kubeProxyArgs: [a=b]
  dataDir: /d
  nodeIPs: [10.0.0.1]
  nodeExternalIPs: [10.0.0.1]
  withNodeID: true
  providerID: p
  cloudProvider: external
  flannelIface: eth1
  selinux: true
  protectKernelDefaults: true
  kubeletConfiguration: {maxPods: 200}
  registries: {content: "# none", contentFrom: {secret: {name: s, key: k}}}
  privateRegistry: /r
  extraConfig: {debug: true}
`

func TestEqual_NoticesAChangeOfAnyField(t *testing.T) {
	document := parse(t, everything)
	before, untested := specOf(t, document), fields(t)
	delete(untested, "compatibility") // It replaces no Machine; package conversion tests that.
	delete(untested, "joinToken")     // Servers can only use its default.
	eachLeaf("", document, nil, func(path string, leaf any, set func(any)) {
		set(another(leaf))
		after := specOf(t, document)
		set(leaf)
		_, err := render(after, version)
		require.NoError(t, err, path)
		assert.False(t, Equal(before, after, version), path)
		maps.DeleteFunc(untested, func(field string, _ apiextensionsv1.JSONSchemaProps) bool {
			return strings.HasPrefix(path+".", field+".")
		})
	})
	assert.Empty(t, slices.Sorted(maps.Keys(untested)), "fields without a value here")
}

func TestEqual_SharedJoinTokenIsNoChange(t *testing.T) {
	assert.True(t, Equal(&bootstrapv1.KThreesConfigSpec{}, &bootstrapv1.KThreesConfigSpec{JoinToken: bootstrapv1.SharedJoinToken}, version))
}

// defaults lists the documented default of each field, given the other values in everything. Other booleans default to false.
var defaults = map[string]any{
	"format":                                         "cloud-config",
	"install.scriptURL":                              "https://get.k3s.io",
	"install.scriptPath":                             "/opt/install.sh",
	"install.artifactURL":                            "https://github.com/k3s-io/k3s/releases/download",
	"files.owner":                                    "root:root",
	"files.permissions":                              "0644",
	"commandShell":                                   "Separate",
	"commandFailurePolicy":                           "Fail",
	"serverConfig.bindAddress":                       "0.0.0.0",
	"serverConfig.httpsListenPort":                   6443,
	"serverConfig.advertisePort":                     7443, // httpsListenPort
	"serverConfig.clusterCidr":                       []any{"10.42.0.0/16"},
	"serverConfig.serviceCidr":                       []any{"10.43.0.0/16"},
	"serverConfig.clusterDNS":                        []any{"10.2.0.10"}, // in serviceCidr
	"serverConfig.clusterDomain":                     "cluster.local",
	"serverConfig.flannelBackend":                    "vxlan",
	"serverConfig.egressSelectorMode":                "agent",
	"serverConfig.secretsEncryptionProvider":         "aescbc",
	"serverConfig.disableCloudController":            true,
	"serverConfig.serviceNodePortRange":              "30000-32767",
	"serverConfig.writeKubeconfigMode":               "0600",
	"serverConfig.etcdSnapshots.schedule":            "0 */12 * * *",
	"serverConfig.etcdSnapshots.retention":           5,
	"serverConfig.etcdSnapshots.name":                "etcd-snapshot",
	"serverConfig.etcdSnapshots.s3.endpoint":         "s3.amazonaws.com",
	"serverConfig.etcdSnapshots.s3.region":           "us-east-1",
	"serverConfig.etcdSnapshots.s3.folder":           nil, // beside the spec, in k3s.SnapshotDefaults
	"serverConfig.etcdSnapshots.s3.retention":        1,   // etcdSnapshots.retention
	"serverConfig.etcdSnapshots.s3.bucketLookupType": "auto",
	"agentConfig.nodeName":                           nil, // the host's name
	"agentConfig.dataDir":                            "/var/lib/rancher/k3s",
	"agentConfig.privateRegistry":                    "/etc/rancher/k3s/registries.yaml",
}

var mentionsDefault = regexp.MustCompile(`(?i)defaults\s+to|by\s+default|the\s+default`)

func TestEqual_ADefaultThatIsWrittenOutIsNoChange(t *testing.T) {
	document, described := parse(t, everything), fields(t)
	delete(document, "profile") // it has defaults of its own
	eachLeaf("", document, nil, func(path string, leaf any, set func(any)) {
		value, known := defaults[path]
		if _, isSwitch := leaf.(bool); isSwitch && !known {
			value, known = false, true
		}
		if field := described[path]; !known {
			assert.False(t, field.Default != nil || mentionsDefault.MatchString(field.Description), "what is the default of %s?", path)
		}
		set(nil)
		absent := specOf(t, document)
		set(value)
		assert.True(t, Equal(absent, specOf(t, document), version), path)
		set(leaf)
	})
}

// eachLeaf visits each value in a document that isn't an object nor a list of objects, with its path, which has no
// indices, and a function that replaces it.
func eachLeaf(path string, value any, set func(any), visit func(path string, leaf any, set func(any))) {
	switch v := value.(type) {
	case map[string]any:
		for name, child := range v {
			eachLeaf(strings.TrimPrefix(path+"."+name, "."), child, func(other any) { v[name] = other }, visit)
		}
		return
	case []any:
		if _, ofObjects := v[0].(map[string]any); ofObjects {
			for i, child := range v {
				eachLeaf(path, child, func(other any) { v[i] = other }, visit)
			}
			return
		}
	}
	visit(path, value, set)
}

// another returns a value of the same type.
func another(leaf any) any {
	switch v := leaf.(type) {
	case bool:
		return !v
	case float64:
		return v + 1
	case string:
		return v + "1"
	}
	return append(slices.Clone(leaf.([]any)), "another")
}

// fields returns the schemas of the fields of a KThreesConfigSpec by path, without those that only group others.
func fields(t *testing.T) map[string]apiextensionsv1.JSONSchemaProps {
	t.Helper()
	file, err := os.ReadFile(filepath.Join(checkout.Root(), "config/crd/bases/bootstrap.cluster.x-k8s.io_kthreesconfigs.yaml"))
	require.NoError(t, err)
	crd := &apiextensionsv1.CustomResourceDefinition{}
	require.NoError(t, yaml.Unmarshal(file, crd))
	found := map[string]apiextensionsv1.JSONSchemaProps{}
	stored := slices.IndexFunc(crd.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return v.Storage })
	addFields(found, "", crd.Spec.Versions[stored].Schema.OpenAPIV3Schema.Properties["spec"])
	require.NotEmpty(t, found)
	return found
}

func addFields(found map[string]apiextensionsv1.JSONSchemaProps, prefix string, schema apiextensionsv1.JSONSchemaProps) {
	for name, property := range schema.Properties {
		if property.Items != nil && property.Items.Schema.Type == "object" {
			property = *property.Items.Schema
		}
		// The schema of an extraConfig has only the keys that are refused.
		if len(property.Properties) == 0 || name == "extraConfig" {
			found[prefix+name] = property
			continue
		}
		addFields(found, prefix+name+".", property)
	}
}

func parse(t *testing.T, text string) map[string]any {
	t.Helper()
	document := map[string]any{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &document))
	return document
}

func specOf(t *testing.T, document map[string]any) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	text, err := json.Marshal(document)
	require.NoError(t, err)
	return decode(t, string(text))
}
