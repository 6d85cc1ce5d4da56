package preflight

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
)

const loadBalancerGuide = "https://github.com/capk3s/capk3s/blob/main/docs/up-networks.md#use-a-load-balancer"

// endpointFacts is the input of the verdict on a new cluster's endpoint, whether that comes from a flag or from a manifest.
type endpointFacts struct {
	endpoint k3s.Endpoint
	spec     *bootstrapv1.KThreesConfigSpec
	config   k3s.Config

	// nodes begins with a server.
	nodes []*node

	// route leads from that server to the endpoint. isAnswered is true if a device on its link has the address.
	route      hostops.Route
	isAnswered bool

	// hasListener is true if a host has the address, and a program other than K3s already listens on the endpoint's port there.
	hasListener bool
}

// examineEndpoint also returns the server whose own address is the endpoint, or "".
func (nc NetworkChecks) examineEndpoint(ctx context.Context, nodes []*node) (_ []verdict, server string, _ error) {
	b, first := nc.Blueprint, nodes[0]
	f := endpointFacts{endpoint: k3s.EndpointOf(b.Cluster), spec: b.ServerSpec(), config: b.ServerConfig(), nodes: nodes}
	f.route = first.toEndpoint()
	owner := f.owner()
	if owner != nil && owner.Server {
		server = owner.Name
	}
	if owner != nil && !f.hasListenPort() && f.route.Destination.IsValid() {
		p := &probe{from: first, target: netip.AddrPortFrom(f.route.Destination, uint16(f.endpoint.Port))}
		if err := first.runProbes(ctx, []*probe{p}); err != nil {
			return nil, "", fmt.Errorf("host %s: %w", first.Name, err)
		}
		f.hasListener = p.state == hostops.PortOpen
	}
	if owner == nil && f.route.IsOnLink() {
		var err error
		if f.isAnswered, err = first.Shell().FindDevice(ctx, f.route.Destination); err != nil {
			return nil, "", fmt.Errorf("host %s: %w", first.Name, err)
		}
	}
	return f.judge(), server, nil
}

// address returns the endpoint's IP address. It is invalid for a name that the first server cannot resolve.
func (f endpointFacts) address() netip.Addr {
	if address, err := netip.ParseAddr(f.endpoint.Host); err == nil {
		return address
	}
	return f.route.Destination
}

// owner returns the host whose own address is the endpoint, or nil. That can also be its address behind NAT.
func (f endpointFacts) owner() *node {
	address := f.address()
	for _, n := range f.nodes {
		hasAddress := address.IsValid() && (n.sshAddress().Addr() == address || n.network.interfaceOf(address) != "")
		// Debian maps a host's own name to a loopback address.
		if hasAddress || n.toEndpoint().Destination.IsLoopback() {
			return n
		}
	}
	return nil
}

func (f endpointFacts) judge() []verdict {
	ofName := f.judgeName()
	if hasRefusal(ofName) {
		return ofName
	}
	virtual, isKnown := findKubeVIP(f.spec)
	var verdicts []verdict
	switch owner := f.owner(); {
	case owner != nil && f.hasIngressPort():
		const isIngressPort = "the endpoint %s is on host %s, where ServiceLB would forward that port to Traefik. %s"
		verdicts = []verdict{refuse("", isIngressPort, f.endpoint, owner.Name, k3s.IngressAdvice)}
	case owner != nil:
		verdicts = f.judgeOwnAddress(owner, virtual != nil)
	case virtual != nil:
		verdicts = f.judgeVirtualIP(virtual)
	case isKnown && f.route.IsOnLink() && !f.isAnswered:
		v := refuse("", "nothing serves the endpoint %s: no device has the address %s, and the spec runs no kube-vip. Start your load balancer first. "+
			"For a virtual IP, use --endpoint %[2]s without VIRTUAL_IP=false, and add any name to serverConfig.tlsSan", f.endpoint, f.route.Destination)
		verdicts = []verdict{v.unlessPrepared(mayAddSoftware(f.spec))}
	}
	return append(ofName, verdicts...)
}

func (f endpointFacts) judgeName() (verdicts []verdict) {
	for _, n := range f.nodes {
		editsHosts := n.mayBePrepared || slices.ContainsFunc(f.spec.Files, func(file bootstrapv1.File) bool { return strings.HasPrefix(file.Path, "/etc/") })
		switch {
		case n.network.IsUnresolved:
			v := refuse(n.Name, "it cannot resolve the endpoint %s. Add that name to the DNS server of the hosts, or use an IP address", f.endpoint.Host)
			verdicts = append(verdicts, v.unlessPrepared(editsHosts))
		case n.network.IsNotInDNS && n.Server:
			v := refuse(n.Name, "only /etc/hosts or mDNS has the endpoint %s, but the providers' Pods need DNS. Add that name to the DNS server of the hosts, "+
				"or use an IP address", f.endpoint.Host)
			verdicts = append(verdicts, v.unlessPrepared(mayAddSoftware(f.spec)))
		}
	}
	return verdicts
}

func (f endpointFacts) judgeOwnAddress(owner *node, hasKubeVIP bool) []verdict {
	hasOtherServer := slices.ContainsFunc(f.nodes, func(n *node) bool { return n.Server && n != owner })
	switch {
	case hasOtherServer && hasKubeVIP:
		return []verdict{refuse("", "the endpoint %s is the address of host %s, which would not be the only server. Use an unused address for the virtual IP, "+
			"or that of a load balancer. To depend on that host nevertheless, set VIRTUAL_IP=false", f.endpoint.Host, owner.Name)}
	case f.hasListener:
		return nil
	case !owner.Server:
		// A load balancer may run on a worker.
		const isWorker = "the endpoint %s is the address of the worker %s. The cluster works only if a load balancer runs there"
		return []verdict{doubt("", isWorker, f.endpoint.Host, owner.Name)}
	case !f.hasListenPort():
		return []verdict{f.portMismatch().unlessPrepared(mayAddSoftware(f.spec))}
	case hasOtherServer:
		const dependsOnHost = "the endpoint %s is the address of host %s, so the API fails with that host, and its Machine cannot be replaced"
		return []verdict{doubt("", dependsOnHost, f.endpoint.Host, owner.Name)}
	}
	return nil
}

func (f endpointFacts) hasListenPort() bool {
	return strconv.Itoa(int(f.endpoint.Port)) == f.config.Effective("https-listen-port")
}

// hasIngressPort reports whether Traefik would get the endpoint's connections on a host of the cluster.
func (f endpointFacts) hasIngressPort() bool {
	return slices.Contains(f.config.IngressPorts(), strconv.Itoa(int(f.endpoint.Port)))
}

func (f endpointFacts) portMismatch() verdict {
	if f.hasIngressPort() {
		return refuse("", "the endpoint has the port %d, which ServiceLB forwards to Traefik. Use the port %s in the Cluster's spec.controlPlaneEndpoint",
			f.endpoint.Port, f.config.Effective("https-listen-port"))
	}
	const differs = "the endpoint has the port %d, but K3s listens on %s. " +
		"Use the same port in the Cluster's spec.controlPlaneEndpoint and in serverConfig.httpsListenPort"
	return refuse("", differs,
		f.endpoint.Port, f.config.Effective("https-listen-port"))
}

func (f endpointFacts) judgeVirtualIP(virtual *kubeVIP) (verdicts []verdict) {
	dataDir, listenPort := f.config.DataDir(), f.config.Effective("https-listen-port")
	if stray := virtual.strayPath(dataDir); stray != "" {
		v := refuse("", "kube-vip would not start, because it uses %s, but K3s' data directory is %s. Use that directory in the path and the content of the file "+
			"kube-vip.yaml, and in the commands that name it", stray, dataDir)
		verdicts = append(verdicts, v.unlessPrepared(mayPrepareHost(f.spec)))
	}
	if virtual.port != listenPort {
		const portDiffers = "kube-vip expects the API on port %s, but K3s listens on %s. Set the variable port in the file kube-vip.yaml"
		verdicts = append(verdicts, refuse("", portDiffers, virtual.port, listenPort))
	}
	address := f.address()
	if virtual.address.IsValid() && address.IsValid() && virtual.address != address {
		const addressDiffers = "the Cluster's endpoint is %s, but the file kube-vip.yaml has %s. Replace that address everywhere in the manifest"
		v := refuse("", addressDiffers, f.endpoint.Host, virtual.address)
		// A router or a load balancer may forward the endpoint to the virtual IP.
		v.isCertain = !f.isAnswered && !f.route.ViaRouter
		return append(verdicts, v)
	}
	if !f.hasListenPort() && !virtual.balances {
		verdicts = append(verdicts, f.portMismatch().unlessPrepared(mayAddSoftware(f.spec)))
	}
	if !virtual.usesARP {
		return verdicts
	}
	if f.isAnswered {
		return append(verdicts, refuse("", "the endpoint %s is in use: a different device has that address. Choose an unused one. If it is your load balancer, "+
			"or the network is a cloud's, see %s", address, loadBalancerGuide))
	}
	for _, n := range f.nodes {
		toEndpoint := n.network.endpointRoute(podnet.FamilyOf(address))
		isRouteKnown := n.network.isKnown() && toEndpoint.Destination.IsValid()
		if n.Server && isRouteKnown && !toEndpoint.IsOnLink() {
			v := refuse(n.Name, "the endpoint %s is outside its subnets, so kube-vip cannot announce it. Choose an unused address beside %s. For a load balancer, "+
				"or a network without ARP, see %s", address, n.address, loadBalancerGuide)
			verdicts = append(verdicts, v.unlessPrepared(n.mayBePrepared))
		}
	}
	return verdicts
}

// mayAddSoftware reports whether a spec has commands or files beyond those of the flavor, which could run a load balancer or a CNI.
func mayAddSoftware(spec *bootstrapv1.KThreesConfigSpec) bool {
	hasOwnFile := slices.ContainsFunc(spec.Files, func(file bootstrapv1.File) bool { return !strings.HasSuffix(file.Path, "/kube-vip.yaml") })
	return hasOwnFile || mayPrepareHost(spec) || len(spec.PostK3sCommands) > 0
}
