package hostops

import (
	"context"
	_ "embed" // For the script.
)

//go:embed service.sh
var serviceFunctions string

// StopK3s stops K3s and the node task until [Shell.StartK3s], even across a reboot, and kills the Pods whose namespace matches a shell
// pattern. It deletes no data, and does nothing unless the host has the claim. An empty ID matches a host without a claim.
func (s Shell) StopK3s(ctx context.Context, id, namespacePattern string) error {
	return s.run(ctx, serviceFunctions, "stop_k3s", id, namespacePattern, "")
}

// StopServer is like [Shell.StopK3s] for all Pods, and records which recovery has stopped the host. See [Observation.StoppedBy].
func (s Shell) StopServer(ctx context.Context, id, recovery string) error {
	return s.run(ctx, serviceFunctions, "stop_k3s", id, "*", recovery)
}

// StartK3s enables and starts K3s, and resumes an interrupted node task. It does nothing unless the host has the claim.
func (s Shell) StartK3s(ctx context.Context, id string) error {
	return s.run(ctx, serviceFunctions, "start_k3s", id)
}
