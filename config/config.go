// Package config embeds the manifests that "clusterctl k3s up" needs, so that it downloads none of them.
package config

import _ "embed" // For the manifests.

var (
	// ExistingHosts is the template of the flavor existing-hosts.
	//go:embed templates/cluster-template-existing-hosts.yaml
	ExistingHosts []byte

	// SelfManagementPolicy is the template of the policy that keeps a cluster from destroying itself.
	//go:embed self-management/self-management-policy.yaml
	SelfManagementPolicy []byte
)
