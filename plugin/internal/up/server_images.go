package up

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
)

// serverPool has the hosts that can run the providers, now or after a replacement.
type serverPool struct {
	// named are the servers of the command. unnamed are the cluster's other servers and spares, and secrets has their logins.
	named   []*host
	unnamed []*infrav1.KThreesSSHHost
	secrets []*corev1.Secret

	// ready lists the provider IDs of the Nodes that are ready.
	ready []string
}

// readServerPool reads the live hosts, because kubectl can have added one since the backup.
func (in installer) readServerPool(ctx context.Context) (serverPool, error) {
	pool, hosts, nodes := serverPool{named: in.hosts.servers()}, &infrav1.KThreesSSHHostList{}, &corev1.NodeList{}
	if err := in.client.List(ctx, hosts, client.InNamespace(in.blueprint.cluster.Namespace)); ignoreAbsent(err) != nil {
		return pool, err
	}
	for i := range hosts.Items {
		object := &hosts.Items[i]
		hasLeft := !object.DeletionTimestamp.IsZero() && object.Status.State != infrav1.HostClaimed
		if object.Spec.Pool != in.blueprint.serverPool() || in.hosts.find(object.Name) != nil || hasLeft {
			continue
		}
		secret := &corev1.Secret{}
		if err := in.client.Get(ctx, client.ObjectKey{Namespace: object.Namespace, Name: object.Spec.SecretName}, secret); client.IgnoreNotFound(err) != nil {
			return pool, err
		}
		pool.unnamed = append(pool.unnamed, object)
		pool.secrets = append(pool.secrets, secret)
	}
	err := in.client.List(ctx, nodes, client.HasLabels{serverLabel})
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
func (in installer) selectImage(ctx context.Context, found installation, servers serverPool) (none existinghosts.Build, _ error) {
	newest := found.newest()
	repairs := slices.ContainsFunc(k3sProviders, found.needsRepair)
	switch {
	case !repairs && (isRelease(newest.Version) || !in.source.usesBuild()):
		return none, nil
	case isRelease(newest.Version):
		return newest, nil
	case !in.source.usesBuild() && newest != none:
		return none, errors.New("a K3s provider must be reinstalled, and the providers come from a checkout. Run make up there, and use its out/bin/clusterctl")
	case !in.source.usesBuild():
		return existinghosts.Build{Version: in.source.release}, in.source.checkTools(ctx)
	}
	tag, err := in.source.buildTag()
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
		in.progress.warn("the K3s providers were not upgraded, because %v", lack)
		return none, ctx.Err()
	}
}

// keepNewerBuild returns an error if the command cannot continue without a downgrade.
func (in installer) keepNewerBuild(ctx context.Context, newest existinghosts.Build, repairs bool, servers serverPool) error {
	const advice = "Update the checkout, run make up, and run this command again"
	state := fmt.Sprintf("the K3s providers have the build %s, which is newer than this one", strings.TrimSuffix(newest.Tag(), "-"))
	if repairs {
		return fmt.Errorf("%s, and one of them must be reinstalled. %s", state, advice)
	}
	var lacking []string
	for i, err := range errorsOnEach(servers.named, func(h *host) error { return h.checkImage(ctx, newest.Tag()) }) {
		if err != nil {
			lacking = append(lacking, servers.named[i].name)
		}
	}
	switch {
	case in.restored != nil && slices.Contains(lacking, in.restored.name):
		return fmt.Errorf("%s, and host %s lacks that image. %s", state, in.restored.name, advice)
	case len(lacking) > 0:
		in.progress.warn("%s. They keep it, and cannot run on %s. %s", state, strings.Join(lacking, ", "), advice)
	default:
		in.progress.warn("%s. They keep it", state)
	}
	return ctx.Err()
}

var errNoImage = errors.New("the host lacks the image")

// checkImage returns errNoImage if the providers could not start on the host with a build.
func (h *host) checkImage(ctx context.Context, tag string) error {
	hasImage, err := h.shell().HasImage(ctx, tag)
	if err == nil && !hasImage {
		return errNoImage
	}
	return err
}

// checkUnnamedServers returns an error unless the servers that the command does not name have a build. A repair ignores an unreachable
// host without a ready Node, because only the providers can remove such a server.
func (in installer) checkUnnamedServers(ctx context.Context, servers serverPool, tag string, repairs bool) error {
	live := *in.blueprint
	live.secrets = servers.secrets
	live.hosts = nil
	var hosts []*host
	failures := map[string]error{}
	for _, object := range servers.unnamed {
		h, err := in.access.hostOf(&live, object)
		if failures[object.Name] = err; err == nil {
			hosts = append(hosts, h)
		}
	}
	for i, err := range errorsOnEach(hosts, func(h *host) error {
		defer h.disconnect()
		return h.checkImage(ctx, tag)
	}) {
		failures[hosts[i].name] = err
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
		live.hosts = append(live.hosts, object)
	}
	if len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("%s. %sTo copy the image, run: %s", strings.Join(problems, ", and "), ifLost, live.commandWithHosts())
}
