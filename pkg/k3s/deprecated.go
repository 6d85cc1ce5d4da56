package k3s

// DefaultDataDir is where K3s keeps its state unless the setting data-dir is set.
//
// Deprecated: Use [Config.DataDir], which returns this value for an empty Config.
const DefaultDataDir = "/var/lib/rancher/k3s"
