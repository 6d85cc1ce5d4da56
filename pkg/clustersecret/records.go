package clustersecret

// RecordsSecretName returns the name of the Secret that backs up the records in a control plane's annotations.
func RecordsSecretName(cluster string) string { return cluster + "-k3s-records" }
