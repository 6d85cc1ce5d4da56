package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"
)

// provider holds the parts of the templates that are specific to one infrastructure provider. Parts of objects are YAML nodes, so that
// their comments and style are preserved.
type provider struct {
	Name string `yaml:"-"`
	// About is the comment at the top of the templates.
	About string `yaml:"about"`
	// APIVersion is the API version of the infrastructure provider's objects.
	APIVersion string `yaml:"apiVersion"`
	Cluster    struct {
		Kind string `yaml:"kind"`
		// Spec is empty if the plain template sets the endpoint in the Cluster.
		Spec yaml.Node `yaml:"spec"`
		// Annotations are set only in a hosted flavor.
		Annotations yaml.Node `yaml:"-"`
		// Template is the spec to use in the ClusterClass template of this kind. It is empty if Spec can be used.
		Template yaml.Node `yaml:"template"`
	} `yaml:"cluster"`
	Machine struct {
		Kind string `yaml:"kind"`
		// Spec is the machine spec of servers. Workers get a copy with separate variables.
		Spec yaml.Node `yaml:"spec"`
		// Worker overrides fields of Spec for workers. A null value removes the field.
		Worker     yaml.Node `yaml:"worker"`
		WorkerSpec yaml.Node `yaml:"-"`
	} `yaml:"machine"`
	// FailureDomain is the failure domain of the workers. It is empty unless the provider requires one.
	FailureDomain string `yaml:"failureDomain"`
	// HealthCheck holds the MachineHealthCheck timeouts in seconds: for a Node to register, and for a Node that is not ready.
	HealthCheck struct {
		Startup  int `yaml:"startup"`
		NotReady int `yaml:"notReady"`
	} `yaml:"healthCheck"`

	ServerConfig yaml.Node `yaml:"serverConfig"`
	AgentConfig  yaml.Node `yaml:"agentConfig"`
	// MetadataService is true if pods could read the bootstrap data from the cloud's metadata service.
	MetadataService bool `yaml:"metadataService"`
	// VirtualIP is true if the servers must announce the endpoint's address themselves, with kube-vip.
	VirtualIP       bool             `yaml:"virtualIP"`
	CloudController *cloudController `yaml:"cloudController"`
	// QuotedRanges is true if the provider's guide sets POD_CIDR and SERVICE_CIDR with quotes of their own.
	QuotedRanges bool `yaml:"quotedRanges"`
	// ExistingHosts is true if the machines are a fixed set of hosts. The flavor then updates them in place, needs no spare host, and has no
	// health checks.
	ExistingHosts bool `yaml:"existingHosts"`

	// Hosted describes the provider's hosted flavor. It is nil if there is none.
	Hosted *hosted `yaml:"hosted"`
	// IsHosted is true in the copy of the provider that generates the hosted flavor.
	IsHosted bool `yaml:"-"`

	// Class holds additional settings for the ClusterClass.
	Class struct {
		Variables yaml.Node `yaml:"variables"`
		Patches   yaml.Node `yaml:"patches"`
		// ClusterName is the template for the name of the infrastructure cluster. If it is empty, Cluster API adds a random suffix.
		ClusterName string `yaml:"clusterName"`
		// AddonEdits replaces texts in the ClusterResourceSet's manifests, where the class has different names than the plain template.
		AddonEdits map[string]string `yaml:"addonEdits"`
		// WithoutDefault lists the variables that a Cluster must set, although the template has a default. Changing a class' default
		// would replace the Machines of a manifest that omits the variable.
		WithoutDefault []string `yaml:"withoutDefault"`
		// Revisions are added to the names of the infrastructure templates. Providers refuse changes of those, so raise a number
		// whenever a template differs from that of the last release.
		Revisions struct {
			Cluster  int `yaml:"cluster"`
			Machines int `yaml:"machines"`
		} `yaml:"revisions"`
		// OmitEmpty names optional fields whose CRD rejects an empty string. The class removes such a field if its variable is empty.
		OmitEmpty []string `yaml:"omitEmpty"`
		// Defaults replace the defaults of clusterctl variables in the class, as YAML. They keep the values of a released class,
		// so that applying a newer class does not replace the Machines of existing Clusters.
		Defaults map[string]string `yaml:"defaults"`
	} `yaml:"class"`
	// Examples are values of the variables that have no default.
	Examples map[string]yaml.Node `yaml:"examples"`
}

// cloudController is the chart of a cloud controller manager, and the Secret with its credentials.
type cloudController struct {
	Repo    string `yaml:"repo"`
	Chart   string `yaml:"chart"`
	Version string `yaml:"version"`
	Values  string `yaml:"values"`
	// Manifests are additional objects to install with the chart.
	Manifests string `yaml:"manifests"`
	// Secret is the manifest of the Secret with the credentials, or empty if the template needs none. A ClusterResourceSet applies it,
	// so that the credentials are in no bootstrap data.
	Secret string `yaml:"secret"`
}

func readProvider(path string) (*provider, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("reading a provider: %w", err)
	}
	p := &provider{Name: strings.TrimSuffix(filepath.Base(path), ".yaml")}
	p.HealthCheck.Startup, p.HealthCheck.NotReady = 1800, 300
	decoder := yaml.NewDecoder(bytes.NewReader(content))
	decoder.KnownFields(true)
	if err := decoder.Decode(p); err != nil {
		return nil, fmt.Errorf("reading %s: %w", path, err)
	}
	worker := strings.ReplaceAll(string(encode(&p.Machine.Spec)), "_CONTROL_PLANE_", "_WORKER_")
	document := yaml.Node{}
	if err := yaml.Unmarshal([]byte(worker), &document); err != nil {
		return nil, fmt.Errorf("reading the workers of %s: %w", path, err)
	}
	p.Machine.WorkerSpec = *document.Content[0]
	for i := 0; i < len(p.Machine.Worker.Content); i += 2 {
		if key, value := p.Machine.Worker.Content[i].Value, p.Machine.Worker.Content[i+1]; value.Tag == "!!null" {
			remove(&p.Machine.WorkerSpec, key)
		} else {
			set(&p.Machine.WorkerSpec, key, value)
		}
	}
	return p, nil
}
