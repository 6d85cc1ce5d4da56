package up

import "context"

// The methods in this file give each step its inputs. A step gets copies, so it cannot change the fields of the run.

// step returns a phase that takes its inputs when it starts, because earlier phases produce them.
func step[Inputs any](inputs func() Inputs, do func(Inputs, context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error { return do(inputs(), ctx) }
}

func (r *run) request() request {
	return request{
		name: r.name, namespace: r.namespace, manifest: r.manifest, endpoint: r.endpoint, version: r.version,
		hosts: r.hosts, hasBuild: r.build != "", stdin: r.stdin, progress: r.progress,
	}
}

func (r *run) comparison() comparison {
	return comparison{
		name: r.name, namespace: r.blueprint.cluster.Namespace, manifest: r.manifest, version: r.version, stdin: r.stdin,
		kubeconfig: r.files.kubeconfigFile(), client: r.client, progress: r.progress,
	}
}

func (r *run) hostChecks() hostChecks {
	return hostChecks{
		purpose: r.mode.purpose(), hosts: r.hosts, blueprint: r.blueprint, newest: r.newest, source: r.providerSource(), progress: r.progress,
	}
}

func (r *run) networkChecks() networkChecks {
	return networkChecks{
		name: r.name, purpose: r.mode.purpose(), hosts: r.hosts, blueprint: r.blueprint, access: r.access, progress: r.progress,
	}
}

func (r *run) providerSource() providerSource {
	return providerSource{
		name: r.name, release: r.release, build: r.build, needsBuild: r.blueprint.importsBuild(), clusterctl: r.clusterctl, progress: r.progress,
	}
}

func (r *run) installer() installer {
	var restored *host
	if r.mode.recovers() {
		_, restored = r.hosts.first(r.blueprint)
	}
	return installer{
		name: r.name, source: r.providerSource(), blueprint: r.blueprint, hosts: r.hosts, restored: restored,
		client: r.client, access: r.access, progress: r.progress,
	}
}

func (r *run) vxlanFilter() vxlanFilter {
	// The end of a recovery takes its hosts from the backup, and must not depend on them.
	required := r.hosts
	if r.mode == recoveryEnd {
		required = nil
	}
	return vxlanFilter{
		name: r.name, blueprint: r.blueprint, hosts: r.hosts, required: required,
		isRunning: r.mode == hostAddition || r.mode == backupOnly || r.mode == recoveryEnd,
		client:    r.client, access: r.access, progress: r.progress,
	}
}

func (r *run) hostAdder() hostAdder {
	return hostAdder{name: r.name, blueprint: r.blueprint, hosts: r.hosts, client: r.client, progress: r.progress}
}

func (r *run) keyStore() keyStore {
	return keyStore{name: r.name, blueprint: r.blueprint, hosts: r.hosts, client: r.client, progress: r.progress}
}

func (r *run) previousCluster() previousCluster {
	return previousCluster{blueprint: r.blueprint, hosts: r.hosts, progress: r.progress}
}

func (r *run) snapshotReader() snapshotReader {
	return snapshotReader{name: r.name, backupFile: r.backupFile, source: &r.source, readBackup: r.readBackup, files: r.files, progress: r.progress}
}

func (r *run) snapshotCopier() snapshotCopier {
	return snapshotCopier{hosts: r.hosts, files: r.files, access: r.access, progress: r.progress}
}
