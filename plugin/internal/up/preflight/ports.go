package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/tunnel"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
)

const (
	etcdClientPort = 2379
	etcdPeerPort   = 2380
	kubeletPort    = 10250

	// portTimeout is the same as that of [hostops.Shell.ProbePorts].
	portTimeout = 5 * time.Second

	// refusedOnWindows is WSAECONNREFUSED, which does not match [syscall.ECONNREFUSED].
	refusedOnWindows = syscall.Errno(10061)

	// maxNamedSources limits the list in a message.
	maxNamedSources = 4
)

// probe is one connection that the cluster needs.
type probe struct {
	// from is nil for this computer, and to is nil for a load balancer.
	from, to *node
	target   netip.AddrPort
	isUDP    bool

	// isVital is false if only a feature needs the connection. mustBeOpen is true if a program already listens.
	isVital, mustBeOpen bool

	// state is empty if the host has no program for probes.
	state hostops.PortState
}

func (p *probe) hasFailed() bool {
	return p.state == hostops.PortDropped || p.state == hostops.PortRejected || (p.mustBeOpen && p.state == hostops.PortClosed)
}

// portPlan has the settings that determine the probes.
type portPlan struct {
	apiPort, endpointPort uint16
	hasEtcd, hasWireGuard bool

	// owner is the host whose own address is the endpoint, or nil. hasLoadBalancer is true if kube-vip does not serve it either.
	owner           *node
	hasLoadBalancer bool

	// hasProxy is true if this computer may reach the API through a proxy.
	hasProxy bool
}

// probes returns the connections to and from the new nodes. Each has a server at one end, so their number is linear in the workers.
func (plan portPlan) probes(nodes []*node) (probes []*probe) {
	add := func(from, to *node, address netip.Addr, port uint16, isVital bool) *probe {
		p := &probe{from: from, to: to, target: netip.AddrPortFrom(address, port), isVital: isVital}
		if address.IsValid() {
			probes = append(probes, p)
		}
		return p
	}
	for _, server := range nodes {
		if !server.Server {
			continue
		}
		for _, other := range nodes {
			if !server.isNew && !other.isNew {
				continue
			}
			// The providers run on the servers, and log in to every host.
			add(server, other, other.sshAddress().Addr(), other.sshAddress().Port(), true).mustBeOpen = true
			if other == server {
				continue
			}
			add(other, server, server.apiAddressFor(other), plan.apiPort, true)
			add(other, server, server.address, kubeletPort, false)
			probes = append(probes, plan.wireGuardProbes(other, server)...)
			if !other.Server {
				probes = append(probes, plan.wireGuardProbes(server, other)...)
				add(server, other, other.address, kubeletPort, false)
			} else if plan.hasEtcd {
				add(other, server, server.address, etcdClientPort, true)
				add(other, server, server.address, etcdPeerPort, true)
			}
		}
		if server.isNew && !plan.hasLoadBalancer {
			// A firewall on the way may admit only the virtual IP, but the host's own rarely does.
			isCertain := server == plan.owner || (plan.owner == nil && server.network.Firewall != "")
			add(nil, server, server.addressForClients(), plan.apiPort, isCertain && !plan.hasProxy)
		}
	}
	if !plan.hasLoadBalancer {
		return probes
	}
	// These are not vital, because some load balancers drop connections until they have a healthy server.
	for _, n := range nodes {
		if n.isNew {
			add(n, nil, n.toEndpoint().Destination, plan.endpointPort, false)
		}
	}
	if first := nodes[0]; first.isNew && !plan.hasProxy {
		add(nil, nil, first.toEndpoint().Destination, plan.endpointPort, false)
	}
	return probes
}

// wireGuardProbes skips a host that may run WireGuard, which never responds. The probes are not vital: they depend on ICMP, and WireGuard
// passes a stateful firewall that they do not, because both ends send from its port.
func (plan portPlan) wireGuardProbes(from, to *node) (probes []*probe) {
	if !plan.hasWireGuard || to.Report.Claim != "" {
		return nil
	}
	for _, address := range to.tunnelAddresses {
		probes = append(probes, &probe{from: from, to: to, target: netip.AddrPortFrom(address, wireGuardPorts[podnet.FamilyOf(address)]), isUDP: true})
	}
	return probes
}

// apiAddressFor returns the address at which a node reaches a server's API. It is invalid if that is unknown.
func (n *node) apiAddressFor(client *node) netip.Addr {
	if client.Server || n.advertised == "" {
		return n.address
	}
	address, _ := netip.ParseAddr(n.advertised) // An expression stays unknown.
	return address
}

// addressForClients returns the address that stands for the endpoint until a server has that.
func (n *node) addressForClients() netip.Addr {
	if toEndpoint := n.toEndpoint(); toEndpoint.IsOnLink() && toEndpoint.Source.IsGlobalUnicast() {
		return toEndpoint.Source
	}
	return n.sshAddress().Addr()
}

func (nc NetworkChecks) examinePorts(ctx context.Context, nodes []*node, backend string) ([]verdict, error) {
	b := nc.Blueprint
	endpoint := k3s.EndpointOf(b.Cluster)
	apiPort, _ := strconv.ParseUint(b.ServerPort(), 10, 16) // The spec is valid.
	virtual, _ := findKubeVIP(b.ServerSpec())
	owner := endpointFacts{endpoint: endpoint, nodes: nodes, route: nodes[0].toEndpoint()}.owner()
	if int64(endpoint.Port) != int64(apiPort) {
		owner = nil // A load balancer runs on that host.
	}
	plan := portPlan{
		apiPort: uint16(apiPort), endpointPort: uint16(endpoint.Port), hasEtcd: !k3s.UsesDatastore(b.ServerSpec()), hasWireGuard: backend == podnet.WireGuardBackend,
		owner: owner, hasLoadBalancer: virtual == nil && owner == nil, hasProxy: tunnel.ProxyFor(endpoint.String()) != nil,
	}
	probes := plan.probes(nodes)
	var local errgroup.Group
	for _, p := range probes {
		if p.from == nil {
			// Behind a jump host, the probe needs a login beside that of the host's own probes.
			login := cmp.Or(p.to, nodes[0]).SecondLogin()
			local.Go(func() (err error) {
				defer login.Disconnect()
				p.state, err = nc.probeFromHere(ctx, login, p.target)
				return err
			})
		}
	}
	err := onEachNode(nodes, func(n *node) error { return n.runProbes(ctx, probes) })
	if err := cmp.Or(local.Wait(), ctx.Err(), err); err != nil {
		return nil, err
	}
	return judgePorts(nodes, probes, firewallRulesOf(b, nodes)), nil
}

// runProbes sets the state of the probes that start at the node.
func (n *node) runProbes(ctx context.Context, probes []*probe) error {
	for _, isUDP := range []bool{false, true} {
		own := slices.DeleteFunc(slices.Clone(probes), func(p *probe) bool { return p.from != n || p.isUDP != isUDP })
		if len(own) == 0 {
			continue
		}
		var targets []netip.AddrPort
		for _, p := range own {
			targets = append(targets, p.target)
		}
		probePorts := n.Shell().ProbePorts
		if isUDP {
			probePorts = n.Shell().ProbeUDPPorts
		}
		states, err := probePorts(ctx, targets)
		if err != nil {
			return err
		}
		for _, p := range own {
			p.state = states[p.target]
		}
	}
	return nil
}

// probeFromHere returns an error if a host behind a jump host does not forward connections.
func (nc NetworkChecks) probeFromHere(ctx context.Context, h *access.Host, target netip.AddrPort) (hostops.PortState, error) {
	ctx, cancel := context.WithTimeout(ctx, portTimeout)
	defer cancel()
	conn, err := nc.Access.DialFromHere(ctx, h, target.String())
	switch {
	case err == nil:
		_ = conn.Close()
		return hostops.PortOpen, nil
	case errors.Is(err, syscall.ECONNREFUSED), errors.Is(err, refusedOnWindows):
		return hostops.PortClosed, nil
	case errors.Is(err, openssh.ErrProhibited):
		return "", fmt.Errorf("host %s: %w", h.Name, err)
	case ctx.Err() != nil:
		return hostops.PortDropped, nil
	}
	return hostops.PortRejected, nil
}

// judgePorts returns a verdict for each destination that is filtered, or whose firewall would filter the traffic of Pods.
func judgePorts(nodes []*node, probes []*probe, rules firewallRules) (verdicts []verdict) {
	failed := map[*node][]*probe{}
	for _, p := range probes {
		if p.hasFailed() {
			failed[p.to] = append(failed[p.to], p)
		}
	}
	for _, n := range nodes {
		switch {
		case failed[n] != nil:
			v := doubt(n.Name, "%s. %s", describeFailures(failed[n]), rules.remedyFor(n))
			v.isCertain = slices.ContainsFunc(failed[n], func(p *probe) bool { return p.isVital })
			verdicts = append(verdicts, v.unlessPrepared(n.isNew && n.mayBePrepared))
		case n.isNew && n.network.Firewall != "" && !n.network.AdmitsPods:
			verdicts = append(verdicts, doubt(n.Name, "its firewall may block the traffic of Pods and UDP. %s", rules.remedyFor(n)))
		}
	}
	if failed[nil] != nil {
		const filtered = "the endpoint's %s. Unless your load balancer does that while it has no healthy server, check its firewall and its port"
		verdicts = append(verdicts, doubt("", filtered,
			describeFailures(failed[nil])))
	}
	return verdicts
}

// describeFailures groups the ports that fail in the same way from the same sources.
func describeFailures(failed []*probe) string {
	type failure struct {
		target netip.AddrPort
		state  hostops.PortState
		isUDP  bool
	}
	var failures []failure
	sources := map[failure][]string{}
	for _, p := range failed {
		f, source := failure{p.target, p.state, p.isUDP}, "this computer"
		if p.from != nil {
			source = p.from.Name
		}
		if sources[f] == nil {
			failures = append(failures, f)
		}
		sources[f] = append(sources[f], source)
	}
	symptoms := map[hostops.PortState]string{
		hostops.PortDropped: "filtered (no response)", hostops.PortRejected: "filtered (rejected, or no route)", hostops.PortClosed: "closed (refused)",
	}
	type group struct{ protocol, ending string }
	var groups []group
	ports := map[group][]string{}
	for _, f := range failures {
		names := sources[f]
		if len(names) > maxNamedSources {
			names = append(names[:maxNamedSources], fmt.Sprint(len(names)-maxNamedSources, " more"))
		}
		g := group{"TCP", fmt.Sprintf("of %s is %s for %s", f.target.Addr(), symptoms[f.state], strings.Join(names, ", "))}
		if f.isUDP {
			g.protocol = "UDP"
		}
		if ports[g] == nil {
			groups = append(groups, g)
		}
		ports[g] = append(ports[g], strconv.Itoa(int(f.target.Port())))
	}
	var texts []string
	for _, g := range groups {
		texts = append(texts, g.protocol+" port "+strings.Join(ports[g], ", ")+" "+g.ending)
	}
	return strings.Join(texts, "; ")
}
