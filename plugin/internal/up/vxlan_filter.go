package up

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// vxlanFilter has the inputs of [vxlanFilter.limitVXLAN].
type vxlanFilter struct {
	name      string
	blueprint *blueprint
	// hosts are those of the command. A failure is an error only on those that are also in required.
	hosts, required hostSet
	// isRunning is true if the cluster has its own objects, which client then reads.
	isRunning bool
	client    *target.Management
	access    *accessClient
	progress  *progress
}

// limitVXLAN makes all hosts admit VXLAN only from each other, if one has a public address. VXLAN has no authentication, and listens on
// every address. A host that the command line omits causes only a warning, because its filter admits new nodes without an update.
func (f vxlanFilter) limitVXLAN(ctx context.Context) error {
	b := f.blueprint
	if backend, _ := backendOf(b); backend != vxlanBackend {
		return nil
	}
	objects, err := f.currentHosts(ctx)
	if err != nil {
		return fmt.Errorf("reading the hosts, to limit VXLAN: %w", err)
	}
	addresses := addressesOf(f.hosts, objects, familiesOf(b))
	if !slices.ContainsFunc(addresses, isPublic) {
		return nil
	}
	limit := func(h *host) error {
		created, err := h.shell().LimitVXLAN(ctx, b.id(), addresses)
		if created {
			f.progress.say(h.name, "Limited VXLAN (UDP port 8472) to the cluster's hosts")
		}
		return err
	}
	warn := func(name string, err error) {
		if err != nil && ctx.Err() == nil {
			f.progress.warn("host %s may accept VXLAN from anyone, because its filter could not be checked: %v. To try again, run: clusterctl k3s up %s", name, err, f.name)
		}
	}
	var others []*host
	for _, object := range objects {
		if slices.Contains(f.required, f.hosts.find(object.Name)) {
			continue
		}
		h, err := f.liveHost(ctx, object)
		warn(object.Name, err)
		if err == nil {
			others = append(others, h)
		}
	}
	for i, err := range errorsOnEach(others, limit) {
		others[i].disconnect()
		warn(others[i].name, err)
	}
	if err := onEach(f.required, limit); err != nil {
		return err
	}
	return ctx.Err()
}

// currentHosts returns the hosts of a running cluster, including its spares and those that its backup lacks. In a creation or a
// recovery, it returns the blueprint's hosts that the command has.
func (f vxlanFilter) currentHosts(ctx context.Context) (objects []*infrav1.KThreesSSHHost, _ error) {
	if !f.isRunning {
		return slices.DeleteFunc(f.blueprint.ownHosts(), func(object *infrav1.KThreesSSHHost) bool { return f.hosts.find(object.Name) == nil }), nil
	}
	live, err := readCluster(ctx, f.client, f.name)
	if err != nil {
		return nil, err
	}
	for i := range live.hosts.Items {
		object := &live.hosts.Items[i]
		hasMachines := slices.ContainsFunc(live.sshMachines.Items, func(m infrav1.KThreesSSHMachine) bool { return m.Spec.Pool == object.Spec.Pool })
		if hasMachines || f.blueprint.usesPool(object.Spec.Pool) {
			objects = append(objects, object)
		}
	}
	return objects, nil
}

// liveHost is like [accessClient.hostOf], with the Secret in the running cluster.
func (f vxlanFilter) liveHost(ctx context.Context, object *infrav1.KThreesSSHHost) (*host, error) {
	secret := &corev1.Secret{}
	if err := f.client.Get(ctx, client.ObjectKey{Namespace: object.Namespace, Name: object.Spec.SecretName}, secret); err != nil {
		return nil, err
	}
	h := &host{name: object.Name, spec: object.Spec}
	return h, f.access.addLogin(h, f.blueprint, secret.Data[infrav1.KnownHostsKey], signerOf(secret.Data[infrav1.PrivateKeyKey]))
}

// addressesOf returns the sorted addresses of the families, or else of the one that K3s prefers. It includes the addresses of the logins,
// which a host behind NAT does not have itself.
func addressesOf(hosts []*host, objects []*infrav1.KThreesSSHHost, families []family) []netip.Addr {
	var texts []string
	addSpec := func(spec infrav1.KThreesSSHHostSpec) {
		hostPort, _ := sshauth.HostPort(spec.Address) // An invalid text stays invalid.
		login, _, _ := net.SplitHostPort(hostPort)
		texts = slices.Concat(texts, []string{login}, spec.NodeIPs, spec.NodeExternalIPs)
	}
	for _, h := range hosts {
		addSpec(h.spec)
		texts = append(texts, h.Addresses...)
	}
	for _, object := range objects {
		addSpec(object.Spec)
		for _, own := range object.Status.Addresses {
			texts = append(texts, own.Address)
		}
	}
	addresses := parseAddresses(texts...)
	slices.SortFunc(addresses, netip.Addr.Compare)
	if families == nil && len(addresses) > 0 {
		families = []family{familyOf(addresses[0])} // IPv4 sorts first.
	}
	return slices.DeleteFunc(slices.Compact(addresses), func(a netip.Addr) bool { return !slices.Contains(families, familyOf(a)) })
}
