package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/internal/spec/clusternetwork"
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

// checkSurroundings runs the checks of a new cluster that mostly wait, all at once. Only then does it record the hosts' addresses
// and Flannel's backend, because the checks read the blueprint.
func (r *run) checkSurroundings(ctx context.Context) error {
	var backend string
	checkNetwork := func(ctx context.Context) (err error) {
		backend, err = r.examineNetwork(ctx)
		return err
	}
	checks := []func(context.Context) error{checkNetwork, r.checkNoServerResponds, r.checkManifests}
	errs := make([]error, len(checks))
	var running sync.WaitGroup
	for i, check := range checks {
		running.Go(func() { errs[i] = check(ctx) })
	}
	running.Wait()
	if current, _ := r.blueprint.backend(); backend != "" && backend != current {
		errs = append(errs, r.blueprint.setServerConfig("flannelBackend", backend))
	}
	return errors.Join(append(errs, r.assignHosts(r.blueprint))...)
}

// checkNetwork chooses the addresses of the new hosts, and tries the connections that they need.
func (r *run) checkNetwork(ctx context.Context) error {
	_, err := r.examineNetwork(ctx)
	return err
}

// examineNetwork is [run.checkNetwork]. For a new cluster, it also checks the endpoint, and chooses Flannel's backend. That result is
// empty if it is unknown.
func (r *run) examineNetwork(ctx context.Context) (backend string, _ error) {
	if !slices.ContainsFunc(r.hosts, r.isNew) {
		return "", nil
	}
	nodes, err := r.surveyNodes(ctx)
	if err != nil {
		return "", unchanged(err)
	}
	others := r.surveyOtherServers(ctx)
	defer func() {
		for _, n := range others {
			n.disconnect()
		}
	}()
	nodes = append(others, nodes...)
	if r.mode == hostAddition && !slices.ContainsFunc(nodes, func(n *node) bool { return !n.isNew }) {
		r.progress.warn("the network was not checked, and the new hosts use their default addresses, because no server of %s accepts a login", r.blueprint.file)
		return "", nil
	}
	verdicts, err := r.chooseAddresses(ctx, nodes)
	if err != nil {
		return "", unchanged(err)
	}
	backend = r.chooseBackend(nodes)
	if backend == wireGuardBackend {
		found, err := r.examineWireGuard(ctx, nodes)
		if err != nil {
			return backend, unchanged(err)
		}
		verdicts = append(verdicts, found...)
	}
	if r.mode == creation {
		found, err := r.examineEndpoint(ctx, nodes)
		if err != nil {
			return backend, unchanged(err)
		}
		verdicts = append(verdicts, found...)
	}
	// Without the addresses and the endpoint, the probes would only repeat those problems.
	if !hasRefusal(verdicts) {
		found, err := r.examinePorts(ctx, nodes, backend)
		if err != nil {
			return backend, unchanged(err)
		}
		verdicts = append(verdicts, found...)
	}
	if err := r.announce(verdicts); err != nil {
		return backend, fmt.Errorf("nothing was changed, because the checks of the network and the endpoint have failed:\n%w", err)
	}
	return backend, nil
}

// isNew reports whether a host has yet to get K3s. A recovery installs it again on all but the workers that it keeps.
func (r *run) isNew(h *host) bool {
	return h.report.Claim == "" || (r.mode == recovery && !r.blueprint.keepsWorker(h))
}

func (r *run) surveyNodes(ctx context.Context) ([]*node, error) {
	nodes := make([]*node, len(r.hosts))
	return nodes, onEach(r.hosts, func(h *host) (err error) {
		nodes[slices.Index(r.hosts, h)], err = r.surveyNode(ctx, h)
		return err
	})
}

// surveyOtherServers returns the reachable servers of a running cluster that the command line omits.
func (r *run) surveyOtherServers(ctx context.Context) (nodes []*node) {
	b := r.blueprint
	if r.mode != hostAddition {
		return nil
	}
	var surveys sync.WaitGroup
	nodes = make([]*node, len(b.hosts))
	for i, object := range b.hosts {
		if object.Spec.Pool != b.serverPool() || r.host(object.Name) != nil {
			continue
		}
		h, err := r.hostOf(b, object)
		if err != nil {
			continue
		}
		surveys.Go(func() {
			// A server that is down or has left says nothing about the new hosts.
			if h.inspect(ctx) == nil && h.belongsTo(b) {
				nodes[i], _ = r.surveyNode(ctx, h)
			}
			if nodes[i] == nil {
				h.disconnect()
			}
		})
	}
	surveys.Wait()
	return slices.DeleteFunc(nodes, func(n *node) bool { return n == nil })
}

func (r *run) surveyNode(ctx context.Context, h *host) (*node, error) {
	b := r.blueprint
	network, err := h.shell().DescribeNetwork(ctx, k3s.EndpointOf(b.cluster).Host, b.ranges("cluster-cidr")[0])
	if err != nil {
		return nil, err
	}
	spec := b.specOf(h)
	n := &node{host: h, network: hostNetwork(network), config: b.configOf(h), mayBePrepared: mayPrepareHost(spec), isNew: r.isNew(h)}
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
	isRecorded := r.mode != creation && r.mode != recovery && listed != nil && listed.Spec.Address == h.spec.Address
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

// specOf returns the spec of a host's role. It is empty if the objects lack it.
func (b *blueprint) specOf(h *host) *bootstrapv1.KThreesConfigSpec {
	if h.server {
		return b.serverSpec()
	}
	return cmp.Or(b.workerSpec, &bootstrapv1.KThreesConfigSpec{})
}

// configOf returns K3s' settings for a host's role. It is empty for an invalid spec.
func (b *blueprint) configOf(h *host) k3s.Config {
	if h.server {
		return b.serverConfig()
	}
	config, err := k3s.AgentConfig(k3s.Agent{}, b.specOf(h))
	if err != nil {
		return k3s.Config{}
	}
	return config.WithDropIns(b.specOf(h))
}

// serverConfig includes the ranges that the servers inherit from the Cluster. It is empty for an invalid spec.
func (b *blueprint) serverConfig() k3s.Config {
	network := clusternetwork.OfCluster(b.cluster)
	if b.record != nil {
		network = b.record.Network
	}
	spec := clusternetwork.Apply(network, b.serverSpec())
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	if err != nil {
		return k3s.Config{}
	}
	return config.WithDropIns(spec)
}

// ranges returns the entries of cluster-cidr or service-cidr, or else K3s' default.
func (b *blueprint) ranges(setting string) []string {
	return strings.Split(b.serverConfig().Effective(setting), ",")
}
