package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/plugin/internal/hosts"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
)

// run is one call of "up".
type run struct {
	session
	options

	blueprint *blueprint

	// source is the snapshot of --snapshot, or the zero value.
	source snapshotSource

	// client is set once the cluster has a kubeconfig.
	client *target.Management
}

// up changes nothing until all checks have passed, and no host until the backup is written.
func (r *run) up(ctx context.Context) (*result, error) {
	for _, step := range []func(context.Context) error{
		r.resolveHosts, r.load, r.checkTools, r.checkHosts, r.plan, r.checkConflicts,
		r.prepareHosts, r.startFirstServer, r.openCluster, r.removeStaleObjects, r.installProviders, r.handOver, r.addHosts, r.awaitCluster,
	} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	return r.finish(ctx)
}

// preview prints the manifest of a new cluster, and checks its hosts.
func (r *run) preview(ctx context.Context, w io.Writer) (err error) {
	if err := r.resolveHosts(ctx); err != nil {
		return err
	}
	if r.blueprint, err = r.readManifest(ctx); err != nil {
		return err
	}
	if err := r.assignHosts(); err != nil {
		return err
	}
	return errors.Join(r.blueprint.print(w), r.checkHosts(ctx))
}

func (r *run) resolveHosts(ctx context.Context) error {
	resolver := hosts.Resolver{Home: r.home, KnownHostsFile: r.knownHosts, Warnings: r.progress}
	resolved, err := resolver.Resolve(ctx, slices.Concat(r.servers, r.workers))
	for i, found := range resolved {
		r.hosts = append(r.hosts, &host{
			name: found.Name, server: i < len(r.servers), spec: found.Spec, trust: found.Trust, signers: r.keys.forHost(found.KeyFiles), dial: r.dial,
		})
	}
	return err
}

// host returns nil if the command line has no such host.
func (s *session) host(name string) *host {
	if i := slices.IndexFunc(s.hosts, func(h *host) bool { return h.name == name }); i >= 0 {
		return s.hosts[i]
	}
	return nil
}

func (r *run) isNew() bool { return r.blueprint.file == "" }

// beginsRecovery reports whether --snapshot asks for a different first server than the backup has.
func (r *run) beginsRecovery() bool {
	return r.snapshot != "" && r.source.onHost != r.blueprint.snapshot()
}

// load reads the cluster's backup, or else the manifest of a new cluster. An unfinished backup takes precedence over --backup.
func (r *run) load(ctx context.Context) error {
	newest, err := r.newestBackup()
	if err != nil {
		return err
	}
	if r.source, err = findSnapshot(r.snapshot); err != nil {
		return err
	}
	switch file := cmp.Or(newest, r.backupFile); {
	case r.eraseHosts && r.snapshot == "":
		return errors.New("--erase-hosts applies only to a recovery with --snapshot")
	case file == "" && r.snapshot != "":
		return errors.New("a recovery needs the cluster's backup: run the command in its directory, or name it with --backup")
	case file == "" && len(r.servers) == 0:
		return errors.New("--servers is missing: name the hosts, such as --servers admin@192.0.2.11")
	case file == "":
		r.blueprint, err = r.readManifest(ctx)
	default:
		r.blueprint, err = r.readBackup(ctx, file)
	}
	if err != nil {
		return err
	}
	hasTwoBackups := newest != "" && r.backupFile != ""
	resumes := r.blueprint.unfinished() && !r.beginsRecovery()
	if hasTwoBackups && !resumes {
		if r.blueprint, err = r.readBackup(ctx, r.backupFile); err != nil {
			return err
		}
	}
	return cmp.Or(r.checkKubeconfigFile(r.blueprint), r.checkContinuation())
}

// checkContinuation returns an error if the command line contradicts the cluster's backup.
func (r *run) checkContinuation() error {
	b := r.blueprint
	switch endpoint := b.cluster.Spec.ControlPlaneEndpoint.Host; {
	case r.isNew():
		return nil
	case r.endpoint != "" && r.endpoint != endpoint:
		return fmt.Errorf("the cluster in %s has the endpoint %s, which cannot change: remove --endpoint", b.file, endpoint)
	case r.snapshot == "" && b.snapshot() != "":
		return fmt.Errorf("%s belongs to an unfinished recovery: run the command with --snapshot again", b.file)
	case r.snapshot == "" && b.clusterKey() == nil:
		return fmt.Errorf("the cluster in %s was not created by this command, so it can only be recovered, with --snapshot", b.file)
	case r.snapshot != "" && len(r.servers) == 0:
		return errors.New("--servers is missing: name all hosts of the recovered cluster")
	}
	r.progress.say(r.name, "Continuing from %s", b.file)
	if r.manifest != "" || r.version != "" {
		r.progress.say(r.name, "The cluster keeps its settings, because --filename and --version apply only to a new cluster")
	}
	if key := b.clusterKey(); key != nil {
		for _, h := range r.hosts {
			h.signers = slices.Insert(h.signers, 0, key)
		}
	}
	return nil
}

// plan writes the backup that the other steps carry out, unless they continue an earlier one.
func (r *run) plan(ctx context.Context) error {
	b := r.blueprint
	endpoint := k3s.EndpointOf(b.cluster)
	var err error
	switch {
	case !r.isNew() && !r.beginsRecovery():
		return r.checkResumable(ctx)
	case r.isNew() && r.responds(ctx, endpoint):
		return fmt.Errorf("nothing was changed, because a K3s server already responds at %s. Choose a different endpoint", endpoint)
	case r.isNew():
		err = r.planCreation(ctx)
	case r.responds(ctx, endpoint):
		return r.checkRecovered(endpoint)
	default:
		err = r.planRecovery(ctx)
	}
	if err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	b.sort()
	file, err := r.nextBackup()
	if err == nil {
		err = r.vault.Write(ctx, file, b.objects)
	}
	if err != nil {
		return err
	}
	b.file = file
	r.progress.say(r.name, "Wrote the cluster's keys to %s", file)
	return nil
}

func (r *run) planCreation(ctx context.Context) error {
	b := r.blueprint
	if err := r.assignHosts(); err != nil {
		return err
	}
	if err := b.applyDefaults(ctx); err != nil {
		return err
	}
	record, err := b.generateKeys(ctx)
	if err != nil {
		return err
	}
	if err := b.addSSHSecrets(r.hosts); err != nil {
		return err
	}
	return b.addFirstServer(ctx, firstServer{host: r.firstHost(r.hosts[0]).name}, record)
}
