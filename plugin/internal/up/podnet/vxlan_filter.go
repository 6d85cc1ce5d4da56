package podnet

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
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// VXLANFilter has the inputs of [VXLANFilter.Apply].
type VXLANFilter struct {
	Name      string
	Blueprint *files.Blueprint
	// Hosts are those of the command. A failure is an error only on those that are also in Required.
	Hosts, Required access.Hosts
	// IsRunning is true if the cluster has its own objects, which Client then reads.
	IsRunning bool
	Client    *target.Management
	Access    *access.Client
	Progress  *progress.Printer
}

// Apply makes all hosts admit VXLAN only from each other, if one has a public address. VXLAN has no authentication, and listens on
// every address. A host that the command line omits causes only a warning, because its filter admits new nodes without an update.
func (f VXLANFilter) Apply(ctx context.Context) error {
	b := f.Blueprint
	if backend, _ := BackendOf(b); backend != VXLANBackend {
		return nil
	}
	objects, err := f.currentHosts(ctx)
	if err != nil {
		return fmt.Errorf("reading the hosts, to limit VXLAN: %w", err)
	}
	addresses := addressesOf(f.Hosts, objects, FamiliesOf(b))
	if !slices.ContainsFunc(addresses, IsPublic) {
		return nil
	}
	limit := func(h *access.Host) error {
		created, err := h.Shell().LimitVXLAN(ctx, b.ID(), addresses)
		if created {
			f.Progress.Say(h.Name, "Limited VXLAN (UDP port 8472) to the cluster's hosts")
		}
		return err
	}
	warn := func(name string, err error) {
		if err != nil && ctx.Err() == nil {
			const unchecked = "host %s may accept VXLAN from anyone, because its filter could not be checked: %v. To try again, run: clusterctl k3s up %s"
			f.Progress.Warn(unchecked, name, err, f.Name)
		}
	}
	var others []*access.Host
	for _, object := range objects {
		if slices.Contains(f.Required, f.Hosts.Find(object.Name)) {
			continue
		}
		h, err := f.liveHost(ctx, object)
		warn(object.Name, err)
		if err == nil {
			others = append(others, h)
		}
	}
	for i, err := range access.ErrorsOnEach(others, limit) {
		others[i].Disconnect()
		warn(others[i].Name, err)
	}
	if err := access.OnEach(f.Required, limit); err != nil {
		return err
	}
	return ctx.Err()
}

// currentHosts returns the hosts of a running cluster, including its spares and those that its backup lacks. In a creation or a
// recovery, it returns the blueprint's hosts that the command has.
func (f VXLANFilter) currentHosts(ctx context.Context) (objects []*infrav1.KThreesSSHHost, _ error) {
	if !f.IsRunning {
		return slices.DeleteFunc(f.Blueprint.OwnHosts(), func(object *infrav1.KThreesSSHHost) bool { return f.Hosts.Find(object.Name) == nil }), nil
	}
	live, err := livecluster.Read(ctx, f.Client, f.Name)
	if err != nil {
		return nil, err
	}
	for i := range live.Hosts.Items {
		object := &live.Hosts.Items[i]
		hasMachines := slices.ContainsFunc(live.SSHMachines.Items, func(m infrav1.KThreesSSHMachine) bool { return m.Spec.Pool == object.Spec.Pool })
		if hasMachines || f.Blueprint.UsesPool(object.Spec.Pool) {
			objects = append(objects, object)
		}
	}
	return objects, nil
}

// liveHost is like [access.Client.HostOf], with the Secret in the running cluster.
func (f VXLANFilter) liveHost(ctx context.Context, object *infrav1.KThreesSSHHost) (*access.Host, error) {
	secret := &corev1.Secret{}
	if err := f.Client.Get(ctx, client.ObjectKey{Namespace: object.Namespace, Name: object.Spec.SecretName}, secret); err != nil {
		return nil, err
	}
	h := &access.Host{Name: object.Name, Spec: object.Spec}
	return h, f.Access.AddLogin(h, f.Blueprint, secret.Data[infrav1.KnownHostsKey], files.SignerOf(secret.Data[infrav1.PrivateKeyKey]))
}

// addressesOf returns the sorted addresses of the families, or else of the one that K3s prefers. It includes the addresses of the logins,
// which a host behind NAT does not have itself.
func addressesOf(hosts []*access.Host, objects []*infrav1.KThreesSSHHost, families []Family) []netip.Addr {
	var texts []string
	addSpec := func(spec infrav1.KThreesSSHHostSpec) {
		hostPort, _ := sshauth.HostPort(spec.Address) // An invalid text stays invalid.
		login, _, _ := net.SplitHostPort(hostPort)
		texts = slices.Concat(texts, []string{login}, spec.NodeIPs, spec.NodeExternalIPs)
	}
	for _, h := range hosts {
		addSpec(h.Spec)
		texts = append(texts, h.Addresses...)
	}
	for _, object := range objects {
		addSpec(object.Spec)
		for _, own := range object.Status.Addresses {
			texts = append(texts, own.Address)
		}
	}
	addresses := ParseAddresses(texts...)
	slices.SortFunc(addresses, netip.Addr.Compare)
	if families == nil && len(addresses) > 0 {
		families = []Family{FamilyOf(addresses[0])} // IPv4 sorts first.
	}
	return slices.DeleteFunc(slices.Compact(addresses), func(a netip.Addr) bool { return !slices.Contains(families, FamilyOf(a)) })
}
