package up

import (
	"context"

	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/clusterspec"
	"github.com/capk3s/capk3s/plugin/internal/up/members"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
)

// The methods in this file give each step its inputs. A step reaches only those, and none of the other fields of the run.

// step returns a phase that takes its inputs when it starts, because earlier phases produce them.
func step[Inputs any](inputs func() Inputs, do func(Inputs, context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error { return do(inputs(), ctx) }
}

func (r *run) request() clusterspec.Request {
	return clusterspec.Request{
		Name: r.name, Namespace: r.namespace, Manifest: r.manifest, Endpoint: r.endpoint, Version: r.version,
		Hosts: r.hosts, HasBuild: r.build != "", Stdin: r.stdin, Progress: r.progress,
	}
}

func (r *run) comparison() clusterspec.Comparison {
	return clusterspec.Comparison{
		Name: r.name, Namespace: r.blueprint.Cluster.Namespace, Manifest: r.manifest, Version: r.version, Stdin: r.stdin,
		Kubeconfig: r.files.KubeconfigFile(), Client: r.client, Progress: r.progress,
	}
}

func (r *run) hostChecks() preflight.HostChecks {
	return preflight.HostChecks{
		Purpose: r.mode.purpose(), Hosts: r.hosts, Blueprint: r.blueprint, Newest: r.newest, Source: r.providerSource(), Progress: r.progress,
	}
}

func (r *run) networkChecks() preflight.NetworkChecks {
	return preflight.NetworkChecks{
		Name: r.name, Purpose: r.mode.purpose(), Hosts: r.hosts, Blueprint: r.blueprint, Access: r.access, Progress: r.progress,
	}
}

func (r *run) providerSource() providers.Source {
	return providers.Source{
		Name: r.name, Release: r.release, Build: r.build, NeedsBuild: r.blueprint.ImportsBuild(), Clusterctl: r.clusterctl, Progress: r.progress,
	}
}

func (r *run) installer() providers.Installer {
	var restored *access.Host
	if r.mode.recovers() {
		_, restored = r.hosts.First(r.blueprint)
	}
	return providers.Installer{
		Name: r.name, Source: r.providerSource(), Blueprint: r.blueprint, Hosts: r.hosts, Restored: restored,
		Client: r.client, Access: r.access, Progress: r.progress,
	}
}

func (r *run) vxlanFilter() podnet.VXLANFilter {
	// The end of a recovery takes its hosts from the backup, and must not depend on them.
	required := r.hosts
	if r.mode == recoveryEnd {
		required = nil
	}
	return podnet.VXLANFilter{
		Name: r.name, Blueprint: r.blueprint, Hosts: r.hosts, Required: required,
		IsRunning: r.mode == hostAddition || r.mode == backupOnly || r.mode == recoveryEnd,
		Client:    r.client, Access: r.access, Progress: r.progress,
	}
}

func (r *run) hostAdder() members.HostAdder {
	return members.HostAdder{Name: r.name, Blueprint: r.blueprint, Hosts: r.hosts, Client: r.client, Progress: r.progress}
}

func (r *run) keyStore() members.KeyStore {
	return members.KeyStore{Name: r.name, Blueprint: r.blueprint, Hosts: r.hosts, Client: r.client, Progress: r.progress}
}

func (r *run) snapshotCopier() snapshotCopier {
	return snapshotCopier{hosts: r.hosts, access: r.access, progress: r.progress}
}
