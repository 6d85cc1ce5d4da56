package main

import "go.yaml.in/yaml/v3"

// hosted holds the parts of a provider that differ if the servers are Pods of the management cluster.
type hosted struct {
	About string `yaml:"about"`
	// Cluster replaces the infrastructure cluster. Its own load balancer must be off.
	Cluster struct {
		Annotations yaml.Node `yaml:"annotations"`
		Spec        yaml.Node `yaml:"spec"`
	} `yaml:"cluster"`
	// ControlPlane holds fields of the KThreesHostedControlPlane's spec, other than serverConfig.
	ControlPlane yaml.Node `yaml:"controlPlane"`
	// ServerConfig replaces the provider's serverConfig.
	ServerConfig yaml.Node `yaml:"serverConfig"`
	// Addons are manifests that a ClusterResourceSet applies to the workload cluster. They replace the provider's cloudController.
	Addons string `yaml:"addons"`
}

// flavors returns the provider, followed by its hosted flavor if it has one. Both have the same workers.
func (p *provider) flavors() []*provider {
	if p.Hosted == nil {
		return []*provider{p}
	}
	h := *p
	h.Name, h.About, h.IsHosted = p.Name+"-hosted", p.Hosted.About, true
	h.Cluster.Annotations, h.Cluster.Spec, h.Cluster.Template = p.Hosted.Cluster.Annotations, p.Hosted.Cluster.Spec, yaml.Node{}
	h.ServerConfig = p.Hosted.ServerConfig
	// The additions to the class are for the replaced infrastructure cluster and for servers on Machines.
	h.Class.Variables, h.Class.Patches = yaml.Node{}, yaml.Node{}
	return []*provider{p, &h}
}

// ControlPlaneKind returns the kind of the flavor's control plane.
func (p *provider) ControlPlaneKind() string {
	if p.IsHosted {
		return "KThreesHostedControlPlane"
	}
	return "KThreesControlPlane"
}

// ServerConfigPath returns the JSON pointer to serverConfig in the flavor's control plane template.
func (p *provider) ServerConfigPath() string {
	if p.IsHosted {
		return "/spec/template/spec/serverConfig"
	}
	return "/spec/template/spec/kthreesConfigSpec/serverConfig"
}

// Addons returns the manifests for the flavor's ClusterResourceSet, or "" if it needs none.
func (p *provider) Addons() string {
	switch {
	case p.IsHosted:
		return p.Hosted.Addons
	case p.CloudController != nil:
		return p.CloudController.Secret
	}
	return ""
}
