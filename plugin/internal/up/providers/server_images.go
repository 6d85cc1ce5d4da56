package providers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

// serverPool has the hosts that can run the providers, now or after a replacement.
type serverPool struct {
	// named are the servers of the command. unnamed are the cluster's other servers and spares, and secrets has their logins.
	named   []*access.Host
	unnamed []*infrav1.KThreesSSHHost
	secrets []*corev1.Secret

	// ready lists the provider IDs of the Nodes that are ready.
	ready []string
}

// readServerPool reads the live hosts, because kubectl can have added one since the backup.
func (in Installer) readServerPool(ctx context.Context) (serverPool, error) {
	pool, hosts, nodes := serverPool{named: in.Hosts.Servers()}, &infrav1.KThreesSSHHostList{}, &corev1.NodeList{}
	if err := in.Client.List(ctx, hosts, client.InNamespace(in.Blueprint.Cluster.Namespace)); livecluster.IgnoreAbsent(err) != nil {
		return pool, err
	}
	for i := range hosts.Items {
		object := &hosts.Items[i]
		hasLeft := !object.DeletionTimestamp.IsZero() && object.Status.State != infrav1.HostClaimed
		if object.Spec.Pool != in.Blueprint.ServerPool() || in.Hosts.Find(object.Name) != nil || hasLeft {
			continue
		}
		secret := &corev1.Secret{}
		if err := in.Client.Get(ctx, client.ObjectKey{Namespace: object.Namespace, Name: object.Spec.SecretName}, secret); client.IgnoreNotFound(err) != nil {
			return pool, err
		}
		pool.unnamed = append(pool.unnamed, object)
		pool.secrets = append(pool.secrets, secret)
	}
	err := in.Client.List(ctx, nodes, client.HasLabels{serverLabel})
	isReady := func(c corev1.NodeCondition) bool {
		return c.Type == corev1.NodeReady && c.Status == corev1.ConditionTrue
	}
	for i := range nodes.Items {
		if node := &nodes.Items[i]; node.Spec.ProviderID != "" && slices.ContainsFunc(node.Status.Conditions, isReady) {
			pool.ready = append(pool.ready, node.Spec.ProviderID)
		}
	}
	return pool, err
}

// selectImage returns the image for the K3s providers that are missing, damaged or outdated. It has only a version for a release. It is
// the zero value if all of them stay as they are. An upgrade that is not possible is a warning, and such a repair is an error.
func (in Installer) selectImage(ctx context.Context, found installation, servers serverPool) (none existinghosts.Build, _ error) {
	newest := found.newest()
	repairs := slices.ContainsFunc(k3sProviders, found.needsRepair)
	switch {
	case !repairs && (isRelease(newest.Version) || !in.Source.UsesBuild()):
		return none, nil
	case isRelease(newest.Version):
		return newest, nil
	case !in.Source.UsesBuild() && newest != none:
		return none, errors.New("a K3s provider must be reinstalled, and the providers come from a checkout. Run make up there, and use its out/bin/clusterctl")
	case !in.Source.UsesBuild():
		return existinghosts.Build{Version: in.Source.Release}, in.Source.checkTools(ctx)
	}
	tag, err := in.Source.buildTag()
	if err != nil {
		return none, err
	}
	build := existinghosts.ParseBuild(tag)
	if build.Compare(newest) < 0 {
		return none, in.keepNewerBuild(ctx, newest, repairs, servers)
	}
	upgrades := slices.ContainsFunc(k3sProviders, func(provider string) bool { return found.isOutdated(provider, build) })
	if !repairs && !upgrades {
		return none, nil
	}
	switch lack := in.checkUnnamedServers(ctx, servers, tag, repairs); {
	case lack == nil:
		return build, nil
	case repairs:
		return none, fmt.Errorf("a K3s provider must be reinstalled, but %w", lack)
	default:
		in.Progress.Warn("the K3s providers were not upgraded, because %v", lack)
		return none, ctx.Err()
	}
}

// keepNewerBuild returns an error if the command cannot continue without a downgrade.
func (in Installer) keepNewerBuild(ctx context.Context, newest existinghosts.Build, repairs bool, servers serverPool) error {
	const advice = "Update the checkout, run make up, and run this command again"
	state := fmt.Sprintf("the K3s providers have the build %s, which is newer than this one", strings.TrimSuffix(newest.Tag(), "-"))
	if repairs {
		return fmt.Errorf("%s, and one of them must be reinstalled. %s", state, advice)
	}
	var lacking []string
	for i, err := range access.ErrorsOnEach(servers.named, func(h *access.Host) error { return checkImage(ctx, h, newest.Tag()) }) {
		if err != nil {
			lacking = append(lacking, servers.named[i].Name)
		}
	}
	switch {
	case in.Restored != nil && slices.Contains(lacking, in.Restored.Name):
		return fmt.Errorf("%s, and host %s lacks that image. %s", state, in.Restored.Name, advice)
	case len(lacking) > 0:
		in.Progress.Warn("%s. They keep it, and cannot run on %s. %s", state, strings.Join(lacking, ", "), advice)
	default:
		in.Progress.Warn("%s. They keep it", state)
	}
	return ctx.Err()
}

var errNoImage = errors.New("the host lacks the image")

// checkImage returns errNoImage if the providers could not start on the host with a build.
func checkImage(ctx context.Context, h *access.Host, tag string) error {
	hasImage, err := h.Shell().HasImage(ctx, tag)
	if err == nil && !hasImage {
		return errNoImage
	}
	return err
}

// checkUnnamedServers returns an error unless the servers that the command does not name have a build. A repair ignores an unreachable
// host without a ready Node, because only the providers can remove such a server.
func (in Installer) checkUnnamedServers(ctx context.Context, servers serverPool, tag string, repairs bool) error {
	live := *in.Blueprint
	live.Secrets = servers.secrets
	live.Hosts = nil
	var hosts []*access.Host
	failures := map[string]error{}
	for _, object := range servers.unnamed {
		h, err := in.Access.HostOf(&live, object)
		if failures[object.Name] = err; err == nil {
			hosts = append(hosts, h)
		}
	}
	for i, err := range access.ErrorsOnEach(hosts, func(h *access.Host) error {
		defer h.Disconnect()
		return checkImage(ctx, h, tag)
	}) {
		failures[hosts[i].Name] = err
	}
	var problems []string
	ifLost := ""
	for _, object := range servers.unnamed {
		switch err := failures[object.Name]; {
		case errors.Is(err, errNoImage):
			problems = append(problems, "host "+object.Name+" lacks the image of this build")
		case err == nil, repairs && !slices.Contains(servers.ready, object.Status.ProviderID):
			continue
		default:
			problems = append(problems, fmt.Sprintf("host %s could not be checked for the image of this build (%v)", object.Name, err))
			ifLost = "If a host is lost, delete its Machine and its KThreesSSHHost. "
		}
		live.Hosts = append(live.Hosts, object)
	}
	if len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("%s. %sTo copy the image, run: %s", strings.Join(problems, ", and "), ifLost, live.CommandWithHosts())
}
