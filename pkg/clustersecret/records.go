package clustersecret

// RecordsSecretName returns the name of the Secret that backs up the operator's annotations on a control plane. These annotations
// hold state that must not be lost, such as whether the cluster is initialized.
func RecordsSecretName(cluster string) string { return cluster + "-k3s-records" }
