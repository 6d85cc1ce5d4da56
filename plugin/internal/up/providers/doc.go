// Package providers installs, repairs and upgrades cert-manager, Cluster API and the K3s providers with clusterctl. A [Source] supplies
// their manifests and their image. An [Installer] also keeps them and K3s' add-ons on the servers, because they can read the cluster's keys.
package providers
