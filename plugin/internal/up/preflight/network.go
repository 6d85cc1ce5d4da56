package preflight

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// node is a host as the checks of the network see it.
type node struct {
	*access.Host
	network hostNetwork

	// config has K3s' settings from the spec of the host's role. mayBePrepared is true if that spec could change the host.
	config        k3s.Config
	mayBePrepared bool

	// isNew is true if K3s has yet to be installed. keepsSettings is true if the command must not choose the host's address.
	isNew, keepsSettings bool

	// usesVPN is true if K3s gets its address only when it starts, and maySetAddress if the spec sets it or may do so.
	usesVPN, maySetAddress bool

	// address is the one on which K3s will listen for the other hosts. It is invalid if that is unknown.
	address netip.Addr

	// advertised is the address at which workers reach a server, if the settings name one. It may be an expression.
	advertised string

	// external has the external addresses from the settings, and tunnelAddresses those at which Flannel receives the traffic of Pods.
	external, tunnelAddresses []netip.Addr
}

// sshAddress is invalid for a name, which only a backup of a different management cluster has.
func (n *node) sshAddress() netip.AddrPort {
	hostPort, _ := sshauth.HostPort(n.Spec.Address) // An invalid text stays invalid.
	address, _ := netip.ParseAddrPort(hostPort)
	return address
}

func (n *node) toEndpoint() hostops.Route { return n.network.endpointRoute(podnet.FamilyOf(n.address)) }

// NetworkChecks has the inputs of the checks between the hosts, this computer and the endpoint.
type NetworkChecks struct {
	Name      string
	Purpose   Purpose
	Hosts     access.Hosts
	Blueprint *files.Blueprint
	Access    *access.Client
	Progress  *progress.Printer
}

// NetworkChoices is what the checks have decided for a new cluster.
type NetworkChoices struct {
	// Backend is that of Flannel. It is empty if it is unknown.
	Backend string
	// EndpointOwner is the server whose own address is the endpoint, or empty.
	EndpointOwner string
}

func (nc NetworkChecks) isNew(h *access.Host) bool { return nc.Purpose.isNew(h, nc.Blueprint) }

// Run chooses the addresses of the new hosts, and tries the connections that they need. For a new cluster, it also checks the
// endpoint, and chooses Flannel's backend. After an error, the result has the choices until then.
func (nc NetworkChecks) Run(ctx context.Context) (chosen NetworkChoices, _ error) {
	if !slices.ContainsFunc(nc.Hosts, nc.isNew) {
		return chosen, nil
	}
	nodes, err := nc.surveyNodes(ctx)
	if err != nil {
		return chosen, Unchanged(err)
	}
	others := nc.surveyOtherServers(ctx)
	defer func() {
		for _, n := range others {
			n.Disconnect()
		}
	}()
	nodes = append(others, nodes...)
	if nc.Purpose == ForAddition && !slices.ContainsFunc(nodes, func(n *node) bool { return !n.isNew }) {
		nc.Progress.Warn("the network was not checked, and the new hosts use their default addresses, because no server of %s accepts a login", nc.Blueprint.File)
		return chosen, nil
	}
	verdicts, err := nc.chooseAddresses(ctx, nodes)
	if err != nil {
		return chosen, Unchanged(err)
	}
	chosen.Backend = nc.chooseBackend(nodes)
	if chosen.Backend == podnet.WireGuardBackend {
		found, err := nc.examineWireGuard(ctx, nodes)
		if err != nil {
			return chosen, Unchanged(err)
		}
		verdicts = append(verdicts, found...)
	}
	if nc.Purpose == ForCreation {
		found, owner, err := nc.examineEndpoint(ctx, nodes)
		if err != nil {
			return chosen, Unchanged(err)
		}
		chosen.EndpointOwner = owner
		verdicts = append(verdicts, found...)
	}
	// Without the addresses and the endpoint, the probes would only repeat those problems.
	if !hasRefusal(verdicts) {
		found, err := nc.examinePorts(ctx, nodes, chosen.Backend)
		if err != nil {
			return chosen, Unchanged(err)
		}
		verdicts = append(verdicts, found...)
	}
	if err := announce(nc.Progress, verdicts); err != nil {
		return chosen, fmt.Errorf("nothing was changed, because the checks of the network and the endpoint have failed:\n%w", err)
	}
	return chosen, nil
}

func (nc NetworkChecks) surveyNodes(ctx context.Context) ([]*node, error) {
	nodes := make([]*node, len(nc.Hosts))
	return nodes, access.OnEach(nc.Hosts, func(h *access.Host) (err error) {
		nodes[slices.Index(nc.Hosts, h)], err = nc.surveyNode(ctx, h)
		return err
	})
}

// surveyOtherServers returns the reachable servers of a running cluster that the command line omits.
func (nc NetworkChecks) surveyOtherServers(ctx context.Context) (nodes []*node) {
	b := nc.Blueprint
	if nc.Purpose != ForAddition {
		return nil
	}
	var surveys sync.WaitGroup
	nodes = make([]*node, len(b.Hosts))
	for i, object := range b.Hosts {
		if object.Spec.Pool != b.ServerPool() || nc.Hosts.Find(object.Name) != nil {
			continue
		}
		h, err := nc.Access.HostOf(b, object)
		if err != nil {
			continue
		}
		surveys.Go(func() {
			// A server that is down or has left says nothing about the new hosts.
			if h.Inspect(ctx) == nil && h.BelongsTo(b) {
				nodes[i], _ = nc.surveyNode(ctx, h)
			}
			if nodes[i] == nil {
				h.Disconnect()
			}
		})
	}
	surveys.Wait()
	return slices.DeleteFunc(nodes, func(n *node) bool { return n == nil })
}

func (nc NetworkChecks) surveyNode(ctx context.Context, h *access.Host) (*node, error) {
	b := nc.Blueprint
	network, err := h.Shell().DescribeNetwork(ctx, k3s.EndpointOf(b.Cluster).Host, b.Ranges("cluster-cidr")[0])
	if err != nil {
		return nil, err
	}
	spec := b.SpecOf(h.Server)
	n := &node{Host: h, network: hostNetwork(network), config: b.ConfigOf(h.Server), mayBePrepared: mayPrepareHost(spec), isNew: nc.isNew(h)}
	isSet := func(name string) bool { return n.config.Effective(name) != "" || k3s.MaySetElsewhere(spec, name) }
	n.usesVPN = isSet("vpn-auth") || isSet("vpn-auth-file")
	n.maySetAddress = isSet("node-ip") || isSet("flannel-iface")
	listed := files.Named(b.Hosts, h.Name)
	external := n.config.Effective("node-external-ip")
	if listed != nil && len(listed.Spec.NodeExternalIPs) > 0 {
		external = strings.Join(listed.Spec.NodeExternalIPs, ",")
	}
	n.external = podnet.ParseAddresses(external)
	n.advertised, _, _ = strings.Cut(cmp.Or(n.config.Effective("advertise-address"), external), ",")
	isRecorded := nc.Purpose != ForCreation && nc.Purpose != ForRecovery && listed != nil && listed.Spec.Address == h.Spec.Address
	hasOwnSettings := len(h.Spec.NodeIPs) > 0 || h.Spec.FlannelIface != "" || n.maySetAddress || n.usesVPN
	n.keepsSettings = !n.isNew || isRecorded || hasOwnSettings
	return n, nil
}

// onEachNode is [access.OnEach] for nodes.
func onEachNode(nodes []*node, do func(*node) error) error {
	hosts := make([]*access.Host, len(nodes))
	for i, n := range nodes {
		hosts[i] = n.Host
	}
	return access.OnEach(hosts, func(h *access.Host) error { return do(nodes[slices.Index(hosts, h)]) })
}
