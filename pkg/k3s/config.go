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

// Config is the content of K3s' config.yaml by key. A value is a string, a bool, an int64 or a []string.
type Config map[string]any

// Server is what the operator, not the user, decides for a server.
type Server struct {
	// Init reports whether the server initializes the cluster. Any other server joins the one behind Endpoint.
	Init bool

	// Endpoint of the control plane.
	Endpoint Endpoint

	// Token of the servers in its full form.
	Token string

	// AgentToken is the password of the agents; empty if they use the servers' token.
	AgentToken string

	// Secret settings are those that the spec takes from Secrets.
	Secret Config
}

// ServerConfig returns the config.yaml of a server; [Config.WithDropIns] adds the rest of what K3s reads. It disables
// K3s' cloud controller, unless the spec keeps it, and adds the endpoint's host to the names of the server's
// certificate. An error tells the user which setting to change; it never quotes a value.
func ServerConfig(server Server, spec *bootstrapv1.KThreesConfigSpec) (Config, error) {
	// K3s' own cloud controller sets provider ids that no infrastructure provider knows.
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
		// The datastore is what the servers have in common: they neither initialize nor join anything else.
	case server.Init:
		c["cluster-init"] = true
	default:
		c.setString("server", server.Endpoint.URL())
	}
	return c, nil
}

// Agent is what the operator, not the user, decides for an agent.
type Agent struct {
	// Endpoint of the control plane.
	Endpoint Endpoint

	// Token of the agents in its full form.
	Token string

	// Taints of the Node at registration besides the user's, as key=value:effect or key:effect.
	Taints []string
}

// AgentConfig returns the config.yaml of an agent. It holds no setting that only a server knows, since an agent
// doesn't start with one. An error tells the user which setting to change; it never quotes a value.
func AgentConfig(agent Agent, spec *bootstrapv1.KThreesConfigSpec) (Config, error) {
	fields := Config{}
	fields.addFields("agentConfig", spec)
	fields.setList("kubelet-arg", kubeletArgs(&spec.AgentConfig))
	c := maps.Clone(fields)
	if err := c.addExtra("agentConfig.extraConfig", spec.AgentConfig.ExtraConfig, fields, checkKeyOfAgent); err != nil {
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

// complete adds what follows from the user's settings, those in drop-in files included.
func (c Config) complete(spec *bootstrapv1.KThreesConfigSpec, server bool) {
	// The API accepts several labels or taints in one entry, and K3s does not.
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

// needsKubeletNodeIP reports whether a dual-stack Node gets both addresses only from the kubelet's node-ip flag. K3s omits
// that flag while its cloud controller is disabled. A worker cannot know the servers' setting, and K3s would pass the same value.
func (c Config) needsKubeletNodeIP(server bool) bool {
	return !slices.Contains(c.argValues("kubelet-arg", "cloud-provider"), "external") && (!server || c["disable-cloud-controller"] == true)
}

// DataDir returns the directory of K3s' state.
func (c Config) DataDir() string { return c.Effective("data-dir") }

// HasDatastore reports whether the server uses a datastore outside of the cluster.
func (c Config) HasDatastore() bool {
	endpoint, _ := c["datastore-endpoint"].(string)
	return endpoint != ""
}

// HasSnapshotBucket reports whether the server knows itself where snapshots are in S3. With a Secret of the workload
// cluster it could only save them.
func (c Config) HasSnapshotBucket() bool {
	enabled, _ := c["etcd-s3"].(bool)
	bucket, _ := c["etcd-s3-bucket"].(string)
	return enabled && bucket != ""
}

// addFields adds what the fields of a part of the spec say, serverConfig or agentConfig, by the table of settings.
func (c Config) addFields(part string, spec *bootstrapv1.KThreesConfigSpec) {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(spec)
	if err != nil {
		// A type of this project can always be converted.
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
			// A group of settings that is switched on by being there. A reference to a Secret is no value.
			if key.Type == Bool {
				c[key.Name] = true
			}
		}
	}
}

// kubeletArgs are the user's, and those that stand for fields of their own.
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

// Strings returns the strings of a value: itself, or the elements of a list.
func (c Config) Strings(key string) []string {
	switch value := c[key].(type) {
	case string:
		return []string{value}
	case []string:
		return value
	}
	return nil
}
