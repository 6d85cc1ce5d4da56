package manifests

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	hostedKind         = "KThreesHostedControlPlane"
	hostedTemplateKind = "KThreesHostedControlPlaneTemplate"

	withPostgres = `serverConfig: {datastore: {endpoint: "postgres://db"}}`
	withNodePort = `service: {type: NodePort, nodePort: 30443, advertiseAddresses: [192.0.2.1]}`
)

// hostedPaths maps each hosted kind to the path of its settings.
var hostedPaths = map[string]string{hostedKind: "spec", hostedTemplateKind: "spec.template.spec"}

// hostedCase is a spec, as the entries of a YAML flow mapping, and the result of creating an object with it. The field of a refusal
// is relative to the spec.
type hostedCase struct {
	name, spec string
	want       refusal
}

// hostedSettingsCases apply to a hosted control plane and to its template.
var hostedSettingsCases = []hostedCase{
	{"no settings", ``, refusal{}},

	{"endpoint", `controlPlaneEndpoint: {host: a.example.com, port: 443}`, refusal{}},
	{"endpoint without a port", `controlPlaneEndpoint: {host: a.example.com}`, refusal{"controlPlaneEndpoint", "needs a port"}},
	{"endpoint without a host", `controlPlaneEndpoint: {port: 443}`, refusal{}},
	{
		"endpoint without a host beside a node port",
		`controlPlaneEndpoint: {port: 443}, service: {type: NodePort, nodePort: 30443, advertiseAddresses: [192.0.2.1]}`,
		refusal{"controlPlaneEndpoint", "set a host, or remove controlPlaneEndpoint"},
	},

	{"storage", `storage: {size: 20Gi, storageClassName: fast}`, refusal{}},
	{"size without a unit", `storage: {size: "5"}`, refusal{"storage.size", "for example 5Gi"}},
	{"size in gigabytes", `storage: {size: 5GB}`, refusal{"storage.size", "for example 5Gi"}},
	{"size of zero", `storage: {size: 0Gi}`, refusal{"storage.size", "for example 5Gi"}},
	{"storage and datastore", `storage: {size: 5Gi}, ` + withPostgres, refusal{"storage", "remove one of the two"}},

	{"PostgreSQL", withPostgres, refusal{}},
	{"MySQL", `serverConfig: {datastore: {endpoint: "mysql://u@tcp(db:3306)/k3s"}}`, refusal{}},
	{"external etcd", `serverConfig: {datastore: {endpoint: "https://a:2379,https://b:2379"}}`, refusal{}},
	{"datastore from a Secret", `serverConfig: {datastore: {endpointFrom: {secret: {name: s, key: k}}}}`, refusal{}},
	{
		"SQLite as a datastore", `serverConfig: {datastore: {endpoint: "sqlite:///tmp/state.db"}}`,
		refusal{"serverConfig.datastore", "to use SQLite, remove serverConfig.datastore"},
	},

	{"ClusterIP", `service: {type: ClusterIP}`, refusal{}},
	{"ExternalName", `service: {type: ExternalName}`, refusal{"service.type", "supported values"}},
	{"NodePort", withNodePort, refusal{}},
	{"NodePort without a port", `service: {type: NodePort, advertiseAddresses: [192.0.2.1]}`, refusal{"service", "set nodePort"}},
	{"NodePort without an address", `service: {type: NodePort, nodePort: 30443}`, refusal{"service", "set advertiseAddresses"}},
	{"nodePort with the default type", `service: {nodePort: 30443}`, refusal{"service.nodePort", "only be set when type is NodePort"}},
	{"IPv6 address", `service: {advertiseAddresses: ["2001:db8::1"]}`, refusal{}},
	{
		"host name as an address", `service: {advertiseAddresses: [lb.example.com]}`,
		refusal{"service.advertiseAddresses", "put a name in controlPlaneEndpoint instead"},
	},
	{"private address", `service: {advertiseAddresses: [172.18.0.2]}`, refusal{}},
	{"loopback address", `service: {advertiseAddresses: [127.0.0.1]}`, refusal{"service.advertiseAddresses", "that workers can reach"}},
	{"unspecified address", `service: {advertiseAddresses: ["::"]}`, refusal{"service.advertiseAddresses", "that workers can reach"}},
	{
		"duplicate address", `service: {advertiseAddresses: [192.0.2.1, 192.0.2.1]}`,
		refusal{"service.advertiseAddresses", "remove the duplicates"},
	},

	{"files", `files: [{name: audit.yaml, content: x}, {name: oidc.crt, contentFrom: {secret: {name: s, key: k}}}]`, refusal{}},
	{"file without content", `files: [{name: a}]`, refusal{"files[]", "exactly one of content and contentFrom"}},
	{
		"file with content twice", `files: [{name: a, content: x, contentFrom: {secret: {name: s, key: k}}}]`,
		refusal{"files[]", "exactly one of content and contentFrom"},
	},
	{"file with an absolute path", `files: [{name: /etc/a, content: x}]`, refusal{"files[].name", "without a directory"}},
	{"file in the parent directory", `files: [{name: ../config.yaml, content: x}]`, refusal{"files[].name", "without a directory"}},
	{"two files with one name", `files: [{name: a, content: x}, {name: a, content: z}]`, refusal{"files[]", "Duplicate value"}},

	{"resources", `resources: {requests: {cpu: 1, memory: 1Gi, ephemeral-storage: 1Gi}, limits: {memory: 2Gi}}`, refusal{}},
	{"request for a device", `resources: {requests: {cpu: 1, example.com/gpu: 1}}`, refusal{"resources.requests", "remove the other resources"}},
	{"limit for huge pages", `resources: {limits: {hugepages-2Mi: 2Mi}}`, refusal{"resources.limits", "remove the other resources"}},

	{"etcdArgs", `serverConfig: {etcdArgs: [a=b]}`, refusal{"serverConfig.etcdArgs", "no embedded etcd"}},
	{"etcdSnapshots", `serverConfig: {etcdSnapshots: {retention: 3}}`, refusal{"serverConfig.etcdSnapshots", "back up the volume"}},
	{"etcdExposeMetrics", `serverConfig: {etcdExposeMetrics: true}`, refusal{"serverConfig.etcdExposeMetrics", "no embedded etcd"}},
	{"bindAddress", `serverConfig: {bindAddress: "::"}`, refusal{"serverConfig.bindAddress", "remove bindAddress"}},
	{"httpsListenPort", `serverConfig: {httpsListenPort: 443}`, refusal{"serverConfig.httpsListenPort", "port in controlPlaneEndpoint"}},
	{"advertiseAddress", `serverConfig: {advertiseAddress: 192.0.2.1}`, refusal{"serverConfig.advertiseAddress", "use service.advertiseAddresses"}},
	{"advertisePort", `serverConfig: {advertisePort: 443}`, refusal{"serverConfig.advertisePort", "use controlPlaneEndpoint.port"}},
	{"embedded registry", `serverConfig: {embeddedRegistry: true}`, refusal{"serverConfig.embeddedRegistry", "remove embeddedRegistry"}},
	{"egress mode agent", `serverConfig: {egressSelectorMode: agent}`, refusal{"serverConfig.egressSelectorMode", "remove egressSelectorMode"}},
	{"explicit defaults", `serverConfig: {egressSelectorMode: cluster, embeddedRegistry: false}`, refusal{}},
	{"other settings", `serverConfig: {tlsSan: [a], kubeAPIServerArg: [v=2], extraConfig: {debug: true, future-setting: 1}}`, refusal{}},
}

// hostedReplicasCases apply only to a control plane, because a template has no replicas and no version.
var hostedReplicasCases = []hostedCase{
	{"no servers", `replicas: 0`, refusal{}},
	{"two servers on SQLite", `replicas: 2`, refusal{"replicas", "create the control plane with serverConfig.datastore"}},
	{"two servers on PostgreSQL", `replicas: 2, ` + withPostgres, refusal{}},
	{
		"two servers with NodePort", `replicas: 2, service: {type: NodePort, nodePort: 30443, advertiseAddresses: [192.0.2.1, 192.0.2.2]}, ` + withPostgres,
		refusal{"replicas", "use service.type LoadBalancer"},
	},
	{
		"fewer addresses than servers", `replicas: 2, service: {advertiseAddresses: [192.0.2.1]}, ` + withPostgres,
		refusal{"service.advertiseAddresses", "add addresses, or lower replicas"},
	},
	{"more addresses than servers", `replicas: 1, service: {advertiseAddresses: [192.0.2.1, 192.0.2.2]}`, refusal{}},
	{"version of Kubernetes", `version: v1.36.3`, refusal{"version", versionForm}},
	{"image tag as the version", `version: v1.36.3-k3s1`, refusal{"version", versionForm}},
}

// hostedCases returns the cases of a hosted kind. They include the invalid values of serverConfig that the other kinds refuse.
func hostedCases(t *testing.T, kind string) []hostedCase {
	t.Helper()
	cases := slices.Clone(hostedSettingsCases)
	for _, c := range slices.Concat(configCases, datastoreConfigCases) {
		if strings.HasPrefix(c.want.field, "serverConfig") && !strings.Contains(c.want.field, "extraConfig") {
			config := bootstrapv1.KThreesConfigSpec{}
			c.change(&config)
			cases = append(cases, hostedCase{c.name, "serverConfig: " + toJSON(t, config.ServerConfig), c.want})
		}
	}
	if kind == hostedKind {
		cases = append(cases, hostedReplicasCases...)
	}
	return cases
}

// hosted returns an object of a hosted kind with a spec in the form of [hostedCase]. A control plane gets a version if it has none.
func hosted(t *testing.T, kind, namespace, spec string) *unstructured.Unstructured {
	t.Helper()
	settings := map[string]any{}
	require.NoError(t, yaml.UnmarshalStrict([]byte("{"+spec+"}"), &settings))
	if kind == hostedKind && settings["version"] == nil {
		settings["version"] = "v1.36.3+k3s1"
	}
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(controlplanev1.GroupVersion.WithKind(kind))
	obj.SetNamespace(namespace)
	obj.SetGenerateName("c-")
	require.NoError(t, unstructured.SetNestedField(obj.Object, settings, strings.Split(hostedPaths[kind], ".")...))
	return obj
}

// createStrictly creates an object as kubectl does, so that unknown fields are errors.
func createStrictly(t *testing.T, obj client.Object, options ...client.CreateOption) error {
	t.Helper()
	return client.WithFieldValidation(env.Client, "Strict").Create(t.Context(), obj, options...)
}

func TestHosted_SpecIsValidatedOnCreate(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for kind, path := range hostedPaths {
		for _, c := range hostedCases(t, kind) {
			t.Run(kind+"/"+c.name, func(t *testing.T) {
				requireRefusal(t, c.want.below(path), createStrictly(t, hosted(t, kind, namespace, c.spec)))
			})
		}
	}
}

func TestHosted_VersionAloneGivesOneServer(t *testing.T) {
	t.Parallel()
	obj := hosted(t, hostedKind, env.Namespace(t), `version: v1.36.3+k3s1`)
	require.NoError(t, createStrictly(t, obj))
	assert.JSONEq(t, `{"replicas": 1, "version": "v1.36.3+k3s1"}`, toJSON(t, obj.Object["spec"]))
}

func TestHosted_EmptyTemplateIsAccepted(t *testing.T) {
	t.Parallel()
	obj := hosted(t, hostedTemplateKind, env.Namespace(t), ``)
	unstructured.RemoveNestedField(obj.Object, "spec", "template", "spec")
	require.NoError(t, createStrictly(t, obj))
	require.NoError(t, createStrictly(t, &controlplanev1.KThreesHostedControlPlaneTemplate{ObjectMeta: meta(obj.GetNamespace())}))
}

var hostedNameRefusal = refusal{"", "use at most 52 lower-case letters, digits and hyphens"}

func TestHosted_NameMustBeValidForAServiceAndAStatefulSet(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	for name, want := range map[string]refusal{
		"a": {}, strings.Repeat("a", 52): {},
		strings.Repeat("a", 53): hostedNameRefusal, "1-control-plane": hostedNameRefusal, "a.example.com": hostedNameRefusal,
	} {
		t.Run(name, func(t *testing.T) {
			obj := hosted(t, hostedKind, namespace, ``)
			obj.SetName(name)
			requireRefusal(t, want, createStrictly(t, obj))
		})
	}
}

func TestHosted_ScaleSubresourceIsValidated(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	scale := func(spec string, replicas int32) error {
		created := hosted(t, hostedKind, namespace, spec)
		require.NoError(t, createStrictly(t, created))
		obj := &controlplanev1.KThreesHostedControlPlane{}
		convert(t, created.Object, obj)
		body := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
		return env.Client.SubResource("scale").Update(t.Context(), obj, client.WithSubResourceBody(body))
	}
	require.NoError(t, scale(``, 0))
	require.NoError(t, scale(withPostgres, 3))
	requireRefusal(t, refusal{"spec.replicas", "cannot share a SQLite database"}, scale(``, 3))
}

func TestHosted_ExtraConfigRefusesMachineSettings(t *testing.T) {
	t.Parallel()
	messages := map[string]string{
		"advertise-address":      "use service.advertiseAddresses",
		"advertise-port":         "use controlPlaneEndpoint.port",
		"apiserver-bind-address": "always listen on port 6443",
		"apiserver-port":         "always listen on port 6443",
		"bind-address":           "always listen on port 6443",
		"https-listen-port":      "always listen on port 6443",
		"cluster-init":           "remove cluster-init",
		"data-dir":               "the operator manages the files",
		"datastore-cafile":       "use serverConfig.datastore.tlsSecret",
		"datastore-endpoint":     "use serverConfig.datastore.endpoint",
		"disable-agent":          "remove disable-agent",
		"egress-selector-mode":   "remove egressSelectorMode",
		"embedded-registry":      "remove embeddedRegistry",
		"node-label":             "set it in the workers' KThreesConfigTemplate",
		"supervisor-port":        "always listen on port 6443",
		"token":                  "Secret CLUSTER-token",
		"write-kubeconfig":       "the operator manages the files",
	}
	var keys []k3s.Key
	for _, key := range k3s.ServerKeys() {
		if strings.HasPrefix(key.Name, "etcd-") {
			messages[key.Name] = "no embedded etcd"
		}
		if message := messages[key.Name]; message != "" {
			keys = append(keys, key)
			if key.Short != "" {
				messages[key.Short] = message
				keys = append(keys, k3s.Key{Name: key.Short, Type: key.Type})
			}
		}
	}
	require.Len(t, keys, len(messages))
	for kind, path := range hostedPaths {
		t.Run(kind, func(t *testing.T) {
			// The API server reports all keys in one response.
			err := createStrictly(t, hosted(t, kind, env.Namespace(t), "serverConfig: {extraConfig: "+toJSON(t, extraOf(keys))+"}"))
			for key, message := range messages {
				requireRefusal(t, refusal{path + ".serverConfig.extraConfig." + key, message}, err)
			}
		})
	}
}

// The author of a spec can run code in the servers' Pods, so no field may give the Pods an image, a mount, an identity or a
// network address of the author's choice. Review a new field for that before you add it here.
func TestHosted_SpecCannotChooseImageMountOrServiceAccount(t *testing.T) {
	t.Parallel()
	for kind, path := range hostedPaths {
		t.Run(kind, func(t *testing.T) {
			spec := schemaAt(t, kind, path)
			assert.Nil(t, spec.XPreserveUnknownFields)
			fields := map[string][]string{}
			for name, field := range spec.Properties {
				assert.Nil(t, field.XPreserveUnknownFields, name)
				if field.Items != nil {
					field = *field.Items.Schema
				}
				// serverConfig becomes only the content of config.yaml.
				if name != "serverConfig" && name != "replicas" && name != "version" {
					fields[name] = slices.Sorted(maps.Keys(field.Properties))
				}
			}
			assert.Equal(t, map[string][]string{
				"controlPlaneEndpoint": {"host", "port"},
				"files":                {"content", "contentFrom", "name"},
				"suppliedSecrets":      nil,
				"nodeSelector":         nil,
				"resources":            {"limits", "requests"},
				"rollout":              {"after", "rotateCAsAfter"},
				"service":              {"advertiseAddresses", "annotations", "endpointAnnotations", "nodePort", "type"},
				"storage":              {"size", "storageClassName"},
			}, fields)
		})
	}
}

// The paths are those of the v1beta2 contract for a control plane with an endpoint, replicas and a version, but without Machines.
// TestCRD_HasWhatUsersOfClusterAPIExpect checks the contract label and the subresources.
func TestHosted_CRDsFollowTheControlPlaneContract(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]string{
		"spec.controlPlaneEndpoint.host":                "string",
		"spec.controlPlaneEndpoint.port":                "integer",
		"spec.replicas":                                 "integer",
		"spec.rollout.after":                            "string",
		"spec.version":                                  "string",
		"status.availableReplicas":                      "integer",
		"status.conditions.observedGeneration":          "integer",
		"status.conditions.type":                        "string",
		"status.externalManagedControlPlane":            "boolean",
		"status.initialization.controlPlaneInitialized": "boolean",
		"status.readyReplicas":                          "integer",
		"status.replicas":                               "integer",
		"status.selector":                               "string",
		"status.upToDateReplicas":                       "integer",
		"status.version":                                "string",
		"status.versions.replicas":                      "integer",
		"status.versions.version":                       "string",
	} {
		assert.Equal(t, want, schemaAt(t, hostedKind, path).Type, path)
	}
	assert.Equal(t, "object", schemaAt(t, hostedTemplateKind, "spec.template.metadata.labels").Type)

	// The topology controller copies a template's spec, and adds these two fields.
	fields := slices.Collect(maps.Keys(schemaAt(t, hostedTemplateKind, "spec.template.spec").Properties))
	assert.ElementsMatch(t, append(fields, "replicas", "version"), slices.Collect(maps.Keys(schemaAt(t, hostedKind, "spec").Properties)))
}
