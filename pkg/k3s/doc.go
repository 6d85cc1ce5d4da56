// Package k3s describes the parts of K3s that a control plane provider depends on: token formats, config.yaml settings, versions, and the
// supervisor API.
package k3s
