package up

import (
	"context"

	"github.com/capk3s/capk3s/plugin/internal/up/monitor"
	"github.com/capk3s/capk3s/plugin/internal/up/recovery"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// watched returns a phase that shows activity, and diagnoses a stall. The phase must not prompt for a passphrase, except before an upload.
func (r *run) watched(stage stall.Stage, phase func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error { return r.watch(ctx, stage, phase) }
}

// watch runs a phase beside a watcher, which interrupts it if waiting cannot help.
func (r *run) watch(ctx context.Context, stage stall.Stage, phase func(context.Context) error) error {
	r.blueprint.HideSecrets(&r.progress.Secrets)
	if r.mode != hostAddition || stage != stall.API {
		r.progress.Log.Open() // That wait belongs to a check, after which the command may still refuse.
	}
	// Until its API responds, a resumed creation may turn out to have been handed over long ago.
	isAlone := stage <= stall.Providers && (r.mode == creation || (r.mode == resumedCreation && stage != stall.API))
	return monitor.Stage{
		Stage: stage, IsAlone: isAlone, Blueprint: r.blueprint, Hosts: r.hosts, Client: r.client, Access: r.access, Progress: r.progress,
		WayOut: wayOut(r.mode, r.name),
	}.Watch(ctx, phase)
}

// wayOut returns a function that says how to get a different spec. It advises erasing only a server that is still alone.
func wayOut(m mode, name string) func(stall.Evidence) string {
	return func(e stall.Evidence) string {
		switch {
		case e.IsAlone:
			return "A resumed creation keeps its manifest. To start over with a different one, first erase the hosts with: clusterctl k3s down " + name
		case m.recovers() && e.Stage < stall.Cluster:
			return "To return to the previous servers instead, run: " + recovery.CancelCommand(name)
		case e.Stage == stall.Cluster:
			return "The cluster manages itself, so also correct its KThreesControlPlane or KThreesConfigTemplate with kubectl"
		case m == resumedCreation:
			return "A resumed creation keeps its manifest. If the cluster has never been used, see " + monitor.Manual + "#continue-after-a-stop"
		}
		return ""
	}
}
