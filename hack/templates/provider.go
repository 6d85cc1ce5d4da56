package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"
)

// provider is what the templates for an infrastructure have of their own. Parts of objects are nodes, so that their
// comments and their style stay.
type provider struct {
	Name string `yaml:"-"`
	// About is the first comment of the templates.
	About string `yaml:"about"`
	// APIVersion is that of the infrastructure provider's objects.
	APIVersion string `yaml:"apiVersion"`
	Cluster    struct {
		Kind string    `yaml:"kind"`
		Spec yaml.Node `yaml:"spec"`
		// Template is the spec in a template of the kind, where that isn't the same.
		Template yaml.Node `yaml:"template"`
	} `yaml:"cluster"`
	Machine struct {
		Kind string `yaml:"kind"`
		// Spec is that of a server. Workers have the same, with variables of their own.
		Spec yaml.Node `yaml:"spec"`
		// Worker has the fields that are others on workers, or null for those that workers don't have.
		Worker     yaml.Node `yaml:"worker"`
		WorkerSpec yaml.Node `yaml:"-"`
	} `yaml:"machine"`
	// FailureDomain of the workers, where the provider wants one.
	FailureDomain string `yaml:"failureDomain"`
	// HealthCheck has the seconds after which a machine is replaced: one that is no Node yet, and one that isn't ready.
	HealthCheck struct {
		Startup  int `yaml:"startup"`
		NotReady int `yaml:"notReady"`
	} `yaml:"healthCheck"`

	ServerConfig yaml.Node `yaml:"serverConfig"`
	AgentConfig  yaml.Node `yaml:"agentConfig"`
	// Files are further ones of the servers.
	Files yaml.Node `yaml:"files"`
	// MetadataService is true where pods could read the bootstrap data from the metadata service of the cloud.
	MetadataService bool `yaml:"metadataService"`
	// VirtualIP is true where the servers have to hold the address of the endpoint themselves.
	VirtualIP       bool             `yaml:"virtualIP"`
	CloudController *cloudController `yaml:"cloudController"`

	// Class has what the ClusterClass has besides.
	Class struct {
		Variables yaml.Node `yaml:"variables"`
		Patches   yaml.Node `yaml:"patches"`
		// OmitEmpty names optional fields whose CRD refuses an empty string. The class removes such a field if its variable
		// is empty.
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
	// Manifests are objects besides the chart.
	Manifests string `yaml:"manifests"`
	Secret    struct {
		Name  string `yaml:"name"`
		Files []struct {
			Name string `yaml:"name"`
			// Key of the Secret that has the credentials for the infrastructure, or else the content.
			Key     string `yaml:"key"`
			Content string `yaml:"content"`
		} `yaml:"files"`
	} `yaml:"secret"`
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
