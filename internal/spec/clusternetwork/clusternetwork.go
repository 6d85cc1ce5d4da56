// Package clusternetwork applies a Cluster's spec.clusterNetwork to its K3s servers.
//
// The values are read only once, when the first server is created, because K3s cannot change them later. They are stored in the
// control plane's initialization record annotation, and copied to an annotation on each server's KThreesConfig.
package clusternetwork

import (
	"encoding/json"
	"fmt"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Network holds the network settings that servers inherit from the Cluster. The zero value inherits nothing.
type Network = controlplanev1.InheritedNetwork

// OfCluster returns the current spec.clusterNetwork settings of a Cluster.
func OfCluster(cluster *clusterv1.Cluster) Network {
	network := cluster.Spec.ClusterNetwork
	return Network{
		ClusterCidr: slices.Clone(network.Pods.CIDRBlocks), ServiceCidr: slices.Clone(network.Services.CIDRBlocks),
		ClusterDomain: network.ServiceDomain,
	}
}

// OfConfig returns the inherited network settings that a server was created with, from its KThreesConfig.
func OfConfig(config *bootstrapv1.KThreesConfig) (Network, error) {
	value := config.Annotations[bootstrapv1.ClusterNetworkAnnotation]
	var network Network
	if value != "" && json.Unmarshal([]byte(value), &network) != nil {
		return Network{}, fmt.Errorf("annotation %s is malformed: it must be a JSON object of network settings", bootstrapv1.ClusterNetworkAnnotation)
	}
	return network, nil
}

// Annotation returns the value of [bootstrapv1.ClusterNetworkAnnotation]. It is empty if there is nothing to inherit.
func Annotation(network Network) string {
	if len(settings(network)) == 0 {
		return ""
	}
	// Marshaling a struct of strings cannot fail.
	value, _ := json.Marshal(network)
	return string(value)
}

// Apply returns a shallow copy of the spec in which unset network settings default to the Cluster's values. A setting counts as
// set if it appears in serverConfig or in a K3s drop-in file.
func Apply(network Network, spec *bootstrapv1.KThreesConfigSpec) *bootstrapv1.KThreesConfigSpec {
	applied, dropIns := *spec, k3s.Config{}.WithDropIns(spec)
	server := &applied.ServerConfig
	if len(server.ClusterCidr) == 0 && dropIns["cluster-cidr"] == nil {
		server.ClusterCidr = network.ClusterCidr
	}
	if len(server.ServiceCidr) == 0 && dropIns["service-cidr"] == nil {
		server.ServiceCidr = network.ServiceCidr
	}
	if server.ClusterDomain == "" && dropIns["cluster-domain"] == nil {
		server.ClusterDomain = network.ClusterDomain
	}
	return &applied
}

// Differences returns a warning for each spec.clusterNetwork setting of the Cluster that differs from the value that the servers
// use. spec must already include the inherited settings; see [Apply].
func Differences(cluster Network, spec *bootstrapv1.KThreesConfigSpec) []string {
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	if err != nil {
		return nil
	}
	effective, wanted := config.WithDropIns(spec).Canonical(), settings(cluster).Canonical()
	var warnings []string
	for _, field := range []struct{ name, setting string }{{"pods", "cluster-cidr"}, {"services", "service-cidr"}, {"serviceDomain", "cluster-domain"}} {
		if wanted[field.setting] == nil || wanted.Effective(field.setting) == effective.Effective(field.setting) {
			continue
		}
		key, _ := k3s.ServerKey(field.setting)
		warnings = append(warnings, fmt.Sprintf("spec.clusterNetwork.%s of the Cluster is %s, but the servers use a different %s (%s). "+
			"The Cluster's field takes effect only at cluster creation, and %s overrides it. "+
			"To clear this warning, set the Cluster's field to the servers' value, or remove the field",
			field.name, wanted.Effective(field.setting), field.setting, describe(field.setting, config, effective), key.Owner))
	}
	return warnings
}

// describe returns the effective value of a setting for use in a message. If a drop-in file sets the value, it names the drop-in
// directory instead, because the file's content may come from a Secret.
func describe(setting string, config, effective k3s.Config) string {
	if value := config.Canonical().Effective(setting); value == effective.Effective(setting) {
		return value
	}
	return "from a file in " + k3s.DropInDir
}

// settings returns the non-empty network settings, keyed by their K3s names.
func settings(network Network) k3s.Config {
	config := k3s.Config{}
	if len(network.ClusterCidr) > 0 {
		config["cluster-cidr"] = network.ClusterCidr
	}
	if len(network.ServiceCidr) > 0 {
		config["service-cidr"] = network.ServiceCidr
	}
	if network.ClusterDomain != "" {
		config["cluster-domain"] = network.ClusterDomain
	}
	return config
}
