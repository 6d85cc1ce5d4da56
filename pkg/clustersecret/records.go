package clustersecret

// RecordsSecretName returns the name of the Secret that backs up the state that the operator stores in a control plane's
// annotations, such as the cluster's initialization state.
func RecordsSecretName(cluster string) string { return cluster + "-k3s-records" }
