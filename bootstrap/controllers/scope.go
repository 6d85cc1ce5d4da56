package controllers

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// scope holds the objects of one reconcile.
type scope struct {
	config  *bootstrapv1.KThreesConfig
	owner   *owner
	cluster *clusterv1.Cluster

	// secret is the Secret with the name of the config's bootstrap data, or nil if it does not exist.
	secret *corev1.Secret
}

// dataIsFinal reports whether a Machine uses, or is about to use, its bootstrap data. Such data is never generated again.
func (s *scope) dataIsFinal() bool {
	return s.owner.kind == machineKind &&
		(s.owner.dataSecretName != "" || (s.config.Status.DataSecretName != "" && s.secret != nil))
}
