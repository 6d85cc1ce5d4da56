package controllers

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// scope holds the Kubernetes objects that are read while reconciling one KThreesConfig.
type scope struct {
	config  *bootstrapv1.KThreesConfig
	owner   *owner
	cluster *clusterv1.Cluster

	// secret is the bootstrap data Secret, or nil if it does not exist. It is looked up by name, so it may belong to a different
	// owner. It may lack its content until [Reconciler.completeDataSecret] is called.
	secret *corev1.Secret

	// inputVersions maps the name of each Secret that was read for rendering to its resourceVersion.
	inputVersions map[string]string

	// joinToken is the full form of the Machine's own token, or the token of a different control plane provider. Otherwise it is empty.
	joinToken string

	// tokenWasRotated is true if the cluster's token history holds more than one server token. It is always false for a worker.
	tokenWasRotated bool
}

// dataIsFinal reports whether the bootstrap data has already been made available to a Machine. From then on, the data must not be
// regenerated, because the machine may have booted with it.
func (s *scope) dataIsFinal() bool {
	referencedByOwner := s.owner.dataSecretName != ""
	publishedInStatus := s.config.Status.DataSecretName != "" && s.secret != nil
	available := referencedByOwner || publishedInStatus
	return s.owner.kind == machineKind && available
}
