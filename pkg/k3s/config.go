package k3s

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// ConfigPath is where K3s reads its config.yaml.
const ConfigPath = "/etc/rancher/k3s/config.yaml"

// Config is the content of K3s' config.yaml, keyed by setting name. A value is a string, a bool, an int64 or a []string.
type Config map[string]any

// Server holds the K3s server settings that the operator supplies, as opposed to those in the user's spec.
type Server struct {
	// Init is true if the server initializes the cluster. All other servers join the cluster at Endpoint.
	Init bool

	// Endpoint is the control plane endpoint.
	Endpoint Endpoint

	// Token is the server token in K3s' full form, K10<CA hash>::server:<password>.
	Token string

	// AgentToken is the password with which agents join. It is empty if they use the server token.
	AgentToken string

	// Secret is a map of K3s settings. The caller reads their values from the Kubernetes Secrets that the spec references.
	Secret Config
}

// ServerConfig returns the config.yaml of a server, without drop-in files; see [Config.WithDropIns]. It disables K3s' cloud controller
// unless the spec enables it, and adds the endpoint's host to tls-san. An error names the setting to change, and never quotes a value.
func ServerConfig(server Server, spec *bootstrapv1.KThreesConfigSpec) (Config, error) {
	// K3s' own cloud controller would set provider IDs that match no infrastructure provider's machines.
	fields := Config{"disable-cloud-controller": true}
	fields.addFields("serverConfig", spec)
	fields.addFields("agentConfig", spec)
	fields.setList("kubelet-arg", kubeletArgs(&spec.AgentConfig))
	maps.Copy(fields, server.Secret)
	c := maps.Clone(fields)
	if err := c.addExtra("agentConfig.extraConfig", spec.AgentConfig.ExtraConfig, fields, checkAgentKey); err != nil {
		return nil, err
	}
	if err := c.addExtra("serverConfig.extraConfig", spec.ServerConfig.ExtraConfig, fields, checkServerKey); err != nil {
		return nil, err
	}
	c.complete(spec, true)

	c.setList("tls-san", withElement(spec.ServerConfig.TLSSan, server.Endpoint.Host))
	c.setString("token", server.Token)
	c.setString("agent-token", server.AgentToken)
	switch {
	case c.HasDatastore():
		// Set neither "cluster-init" nor "server" in config.yaml. Servers find each other through the external datastore.
	case server.Init:
		c["cluster-init"] = true
	default:
		c.setString("server", server.Endpoint.URL())
	}
	return c, nil
}

// Agent holds the K3s agent settings that the operator supplies, as opposed to those in the user's spec.
type Agent struct {
	// Endpoint is the control plane endpoint.
	Endpoint Endpoint

	// Token is the token with which the agent joins, in its full form.
	Token string

	// Taints lists the taints that the Node registers with, in addition to the user's. Each has the form key=value:effect or
	// key:effect.
	Taints []string
}

// AgentConfig returns the config.yaml of an agent. It omits server-only settings, because they prevent an agent from starting. An error
// names the setting to change, and never quotes a value.
func AgentConfig(agent Agent, spec *bootstrapv1.KThreesConfigSpec) (Config, error) {
	fields := Config{}
	fields.addFields("agentConfig", spec)
	fields.setList("kubelet-arg", kubeletArgs(&spec.AgentConfig))
	c := maps.Clone(fields)
	if err := c.addExtra("agentConfig.extraConfig", spec.AgentConfig.ExtraConfig, fields, checkWorkerKey); err != nil {
		return nil, err
	}
	c.complete(spec, false)

	taints := c.Strings("node-taint")
	for _, taint := range agent.Taints {
		taints = withElement(taints, taint)
	}
	c.setList("node-taint", taints)
	c.setString("token", agent.Token)
	c.setString("server", agent.Endpoint.URL())
	return c, nil
}

// complete applies the final adjustments to a config that already contains the user's settings. It normalizes labels and taints,
// copies settings such as data-dir from the drop-in files, and adds the settings for dual-stack and for the CIS profile.
func (c Config) complete(spec *bootstrapv1.KThreesConfigSpec, server bool) {
	// The API accepts several comma-separated labels or taints in one entry, but K3s does not.
	c.setList("node-label", splitEntries(c.Strings("node-label")))
	c.setList("node-taint", withoutDuplicates(splitEntries(c.Strings("node-taint"))))
	files := dropInsOf(spec)
	c.adoptDropIns(files, server)
	effective := c.merge(files)
	if addresses := splitEntries(effective.Strings("node-ip")); len(addresses) == 2 && effective.needsKubeletNodeIP(server) {
		c.addArgs(effective, "kubelet-arg", "node-ip="+strings.Join(addresses, ","))
	}
	if spec.Profile == bootstrapv1.ProfileCIS {
		c.harden(effective, spec, server)
	}
}

// needsKubeletNodeIP reports whether the operator must set the kubelet's node-ip flag so that a dual-stack Node gets both
// addresses. K3s sets the flag itself only if its embedded cloud controller is enabled.
//
// A worker's spec does not show whether the cloud controller is enabled, so the operator assumes that it is not. A wrong guess is
// harmless, because K3s would set the same value.
func (c Config) needsKubeletNodeIP(server bool) bool {
	return !c.HasExternalCloudProvider() && (!server || c["disable-cloud-controller"] == true)
}

// HasExternalCloudProvider reports whether the kubelet taints its Node until a cloud controller manager has initialized it.
func (c Config) HasExternalCloudProvider() bool {
	return slices.Contains(c.argValues("kubelet-arg", "cloud-provider"), "external")
}

// DataDir returns the directory of K3s' state.
func (c Config) DataDir() string { return c.Effective("data-dir") }

// HasDatastore reports whether the server uses an external datastore.
func (c Config) HasDatastore() bool {
	endpoint, _ := c["datastore-endpoint"].(string)
	return endpoint != ""
}

// HasSnapshotBucket reports whether the server's own configuration specifies an S3 bucket for snapshots. A bucket that is
// configured by a Secret in the workload cluster does not count, because K3s can save snapshots to it but cannot restore from it.
func (c Config) HasSnapshotBucket() bool {
	enabled, _ := c["etcd-s3"].(bool)
	bucket, _ := c["etcd-s3-bucket"].(string)
	return enabled && bucket != ""
}

// addFields adds the K3s settings that correspond to the typed fields in one part of the spec, either "serverConfig" or
// "agentConfig". [Key.Owner] maps each setting to its field.
func (c Config) addFields(part string, spec *bootstrapv1.KThreesConfigSpec) {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(spec)
	if err != nil {
		// Converting a KThreesConfigSpec to unstructured cannot fail.
		panic(err)
	}
	for _, key := range keys {
		if key.Alias || !strings.HasPrefix(key.Owner, part+".") {
			continue
		}
		value, _, _ := unstructured.NestedFieldNoCopy(fields, strings.Split(key.Owner, ".")...)
		switch value := value.(type) {
		case string, bool, int64:
			c[key.Name] = value
		case []any:
			for _, element := range value {
				c[key.Name] = append(c.Strings(key.Name), element.(string))
			}
		case map[string]any:
			// Two kinds of spec fields are objects. An object for a boolean K3s setting enables that setting by being present:
			// etcdSnapshots.s3 enables etcd-s3. Any other object is a Secret reference. Skip it, because the caller resolves it.
			if key.Type == Bool {
				c[key.Name] = true
			}
		}
	}
}

// kubeletArgs returns the user's kubelet flags, followed by the flags for providerID and cloudProvider.
func kubeletArgs(a *bootstrapv1.AgentConfig) []string {
	args := slices.Clone(a.KubeletArgs)
	if a.ProviderID != "" {
		args = append(args, "provider-id="+a.ProviderID)
	}
	if a.CloudProvider != "" {
		args = append(args, "cloud-provider="+a.CloudProvider)
	}
	return args
}

func (c Config) setString(key, value string) {
	if value != "" {
		c[key] = value
	}
}

func (c Config) setList(key string, values []string) {
	if len(values) > 0 {
		c[key] = slices.Clone(values)
	}
}

// Keys returns the keys in the order in which they are written.
func (c Config) Keys() []string {
	return slices.Sorted(maps.Keys(c))
}

func withElement(list []string, element string) []string {
	if slices.Contains(list, element) {
		return list
	}
	return append(slices.Clone(list), element)
}

// Strings returns a setting as a list. A single string becomes a list of one, and any other type yields nil.
func (c Config) Strings(key string) []string {
	switch value := c[key].(type) {
	case string:
		return []string{value}
	case []string:
		return value
	}
	return nil
}
