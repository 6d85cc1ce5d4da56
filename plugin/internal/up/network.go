package up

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
)

// node is a host as the checks of the network see it.
type node struct {
	*host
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
	hostPort, _ := sshauth.HostPort(n.spec.Address) // An invalid text stays invalid.
	address, _ := netip.ParseAddrPort(hostPort)
	return address
}

func (n *node) toEndpoint() hostops.Route { return n.network.endpointRoute(familyOf(n.address)) }

// networkChecks has the inputs of the checks between the hosts, this computer and the endpoint.
type networkChecks struct {
	name      string
	purpose   purpose
	hosts     hostSet
	blueprint *blueprint
	access    *accessClient
	progress  *progress
}

// networkChoices is what the checks have decided for a new cluster.
type networkChoices struct {
	// backend is that of Flannel. It is empty if it is unknown.
	backend string
	// endpointOwner is the server whose own address is the endpoint, or empty.
	endpointOwner string
}

func (nc networkChecks) isNew(h *host) bool { return nc.purpose.isNew(h, nc.blueprint) }

// examineNetwork chooses the addresses of the new hosts, and tries the connections that they need. For a new cluster, it also checks the
// endpoint, and chooses Flannel's backend. After an error, the result has the choices until then.
func (nc networkChecks) examineNetwork(ctx context.Context) (chosen networkChoices, _ error) {
	if !slices.ContainsFunc(nc.hosts, nc.isNew) {
		return chosen, nil
	}
	nodes, err := nc.surveyNodes(ctx)
	if err != nil {
		return chosen, unchanged(err)
	}
	others := nc.surveyOtherServers(ctx)
	defer func() {
		for _, n := range others {
			n.disconnect()
		}
	}()
	nodes = append(others, nodes...)
	if nc.purpose == forAddition && !slices.ContainsFunc(nodes, func(n *node) bool { return !n.isNew }) {
		nc.progress.warn("the network was not checked, and the new hosts use their default addresses, because no server of %s accepts a login", nc.blueprint.file)
		return chosen, nil
	}
	verdicts, err := nc.chooseAddresses(ctx, nodes)
	if err != nil {
		return chosen, unchanged(err)
	}
	chosen.backend = nc.chooseBackend(nodes)
	if chosen.backend == wireGuardBackend {
		found, err := nc.examineWireGuard(ctx, nodes)
		if err != nil {
			return chosen, unchanged(err)
		}
		verdicts = append(verdicts, found...)
	}
	if nc.purpose == forCreation {
		found, owner, err := nc.examineEndpoint(ctx, nodes)
		if err != nil {
			return chosen, unchanged(err)
		}
		chosen.endpointOwner = owner
		verdicts = append(verdicts, found...)
	}
	// Without the addresses and the endpoint, the probes would only repeat those problems.
	if !hasRefusal(verdicts) {
		found, err := nc.examinePorts(ctx, nodes, chosen.backend)
		if err != nil {
			return chosen, unchanged(err)
		}
		verdicts = append(verdicts, found...)
	}
	if err := announce(nc.progress, verdicts); err != nil {
		return chosen, fmt.Errorf("nothing was changed, because the checks of the network and the endpoint have failed:\n%w", err)
	}
	return chosen, nil
}

func (nc networkChecks) surveyNodes(ctx context.Context) ([]*node, error) {
	nodes := make([]*node, len(nc.hosts))
	return nodes, onEach(nc.hosts, func(h *host) (err error) {
		nodes[slices.Index(nc.hosts, h)], err = nc.surveyNode(ctx, h)
		return err
	})
}

// surveyOtherServers returns the reachable servers of a running cluster that the command line omits.
func (nc networkChecks) surveyOtherServers(ctx context.Context) (nodes []*node) {
	b := nc.blueprint
	if nc.purpose != forAddition {
		return nil
	}
	var surveys sync.WaitGroup
	nodes = make([]*node, len(b.hosts))
	for i, object := range b.hosts {
		if object.Spec.Pool != b.serverPool() || nc.hosts.find(object.Name) != nil {
			continue
		}
		h, err := nc.access.hostOf(b, object)
		if err != nil {
			continue
		}
		surveys.Go(func() {
			// A server that is down or has left says nothing about the new hosts.
			if h.inspect(ctx) == nil && h.belongsTo(b) {
				nodes[i], _ = nc.surveyNode(ctx, h)
			}
			if nodes[i] == nil {
				h.disconnect()
			}
		})
	}
	surveys.Wait()
	return slices.DeleteFunc(nodes, func(n *node) bool { return n == nil })
}

func (nc networkChecks) surveyNode(ctx context.Context, h *host) (*node, error) {
	b := nc.blueprint
	network, err := h.shell().DescribeNetwork(ctx, k3s.EndpointOf(b.cluster).Host, b.ranges("cluster-cidr")[0])
	if err != nil {
		return nil, err
	}
	spec := b.specOf(h.server)
	n := &node{host: h, network: hostNetwork(network), config: b.configOf(h.server), mayBePrepared: mayPrepareHost(spec), isNew: nc.isNew(h)}
	isSet := func(name string) bool { return n.config.Effective(name) != "" || k3s.MaySetElsewhere(spec, name) }
	n.usesVPN = isSet("vpn-auth") || isSet("vpn-auth-file")
	n.maySetAddress = isSet("node-ip") || isSet("flannel-iface")
	listed := named(b.hosts, h.name)
	external := n.config.Effective("node-external-ip")
	if listed != nil && len(listed.Spec.NodeExternalIPs) > 0 {
		external = strings.Join(listed.Spec.NodeExternalIPs, ",")
	}
	n.external = parseAddresses(external)
	n.advertised, _, _ = strings.Cut(cmp.Or(n.config.Effective("advertise-address"), external), ",")
	isRecorded := nc.purpose != forCreation && nc.purpose != forRecovery && listed != nil && listed.Spec.Address == h.spec.Address
	hasOwnSettings := len(h.spec.NodeIPs) > 0 || h.spec.FlannelIface != "" || n.maySetAddress || n.usesVPN
	n.keepsSettings = !n.isNew || isRecorded || hasOwnSettings
	return n, nil
}

// onEachNode is [onEach] for nodes.
func onEachNode(nodes []*node, do func(*node) error) error {
	hosts := make([]*host, len(nodes))
	for i, n := range nodes {
		hosts[i] = n.host
	}
	return onEach(hosts, func(h *host) error { return do(nodes[slices.Index(hosts, h)]) })
}
