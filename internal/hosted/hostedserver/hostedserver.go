// Package hostedserver holds the names and limits of hosted servers that the controllers, the plugin and the CRDs share.
package hostedserver

// ConfigSecretName returns the name of the Secret with the servers' config.yaml, their files and a copy of the token.
func ConfigSecretName(cluster string) string { return cluster + "-hosted-config" }

// SeedSecretName returns the name of the Secret with a copy of the CAs. Only the Pod that initializes the cluster mounts it.
// Afterwards, lost CA Secrets are restored from it, because hosted servers do not return their keys.
func SeedSecretName(cluster string) string { return cluster + "-hosted-seed" }

// SecretNames returns the names of the Secrets that only a hosted cluster has.
func SecretNames(cluster string) []string {
	return []string{ConfigSecretName(cluster), SeedSecretName(cluster)}
}

// ClaimName returns the name of the PersistentVolumeClaim with a control plane's SQLite database.
func ClaimName(controlPlane string) string { return controlPlane + "-data" }

const (
	// DatastorePattern matches the datastore endpoints that hosted servers may use. K3s would keep the data of any other kind in
	// the Pod, and lose it in a restart.
	DatastorePattern = `^(postgres|postgresql|mysql|http|https)://.`

	// DatastoreAdvice completes a message that begins with the field of an endpoint that does not match DatastorePattern.
	DatastoreAdvice = "must begin with postgres://, mysql://, or https:// for etcd; to use SQLite, remove serverConfig.datastore"
)

// These are paths in the servers' Pods.
const (
	// ConfigDir is where the config Secret is mounted. spec.files appears in FilesDir.
	ConfigDir = "/config"
	FilesDir  = ConfigDir + "/files"

	// DataDir is K3s' data directory, and VolumeDir is where the claim with the SQLite database is mounted.
	DataDir   = "/var/lib/rancher/k3s"
	VolumeDir = "/data"
)

// ScratchDirs returns the directories that are empty and writable in a new Pod. The root file system is read-only.
func ScratchDirs() []string { return []string{DataDir, "/etc/rancher", "/tmp"} }
