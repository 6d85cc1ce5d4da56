package hostops

import (
	"context"
	_ "embed" // For the script.
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

//go:embed survey.sh
var surveyFunctions string

// Resources is the hardware that a host has for K3s.
type Resources struct {
	// Memory and Swap are in KiB, and zero if they are unknown. Memory takes the limit of a container into account.
	Memory, Swap int

	// HasSDCard is true if K3s' data directory is on an SD card.
	HasSDCard bool
}

// DescribeResources changes nothing. The data directory need not exist.
func (s Shell) DescribeResources(ctx context.Context, dataDir string) (Resources, error) {
	reported, err := s.call(ctx, surveyFunctions, "describe_resources", dataDir)
	found := Resources{HasSDCard: reported.Has("sd-card")}
	found.Swap, _ = strconv.Atoi(reported.Last("swap")) // An invalid size is unknown.
	for _, text := range reported["memory"] {
		if size, err := strconv.Atoi(text); err == nil && (found.Memory == 0 || size < found.Memory) {
			found.Memory = size
		}
	}
	return found, err
}

// Network is a host's own view of its network. Without addresses, that view is unknown.
type Network struct {
	// Addresses is in the kernel's order, and omits the virtual IP.
	Addresses []InterfaceAddress

	// Default4 and Default6 are the interfaces of the default routes, or empty.
	Default4, Default6 string

	// NodeIP and FlannelInterface are the settings of an installed K3s, or zero.
	NodeIP           netip.Addr
	FlannelInterface string

	// ToEndpoint has a route for each address of the endpoint. It is empty if the host cannot resolve its name.
	ToEndpoint []Route

	EndpointIsName bool

	// IsUnresolved is true if the endpoint's name is certain not to resolve, and IsNotInDNS if only /etc/hosts or mDNS has it.
	IsUnresolved, IsNotInDNS bool

	// Firewall is "firewalld", "ufw" or empty. AdmitsPods is true if it has a rule for the Pods' range.
	Firewall   string
	AdmitsPods bool
}

// InterfaceAddress is an address of a host, with the name of its interface.
type InterfaceAddress struct {
	Name    string
	Address netip.Addr
}

// DescribeNetwork changes nothing. endpointHost is an IP address or a name.
func (s Shell) DescribeNetwork(ctx context.Context, endpointHost, podRange string) (Network, error) {
	reported, err := s.call(ctx, surveyFunctions, "describe_network", endpointHost, podRange)
	found := Network{
		Default4:         reported.Last("default4"),
		Default6:         reported.Last("default6"),
		FlannelInterface: reported.Last("flannel-iface"),
		EndpointIsName:   reported.Has("name"),
		IsUnresolved:     reported.Has("unresolved"),
		IsNotInDNS:       reported.Has("not-in-dns"),
		Firewall:         reported.Last("firewall"),
		AdmitsPods:       reported.Has("admits-pods"),
	}
	found.NodeIP, _ = netip.ParseAddr(reported.Last("node-ip")) // The setting is optional.
	for _, entry := range reported["address"] {
		name, prefix, _ := strings.Cut(entry, " ")
		text, _, _ := strings.Cut(prefix, "/")
		address, err := netip.ParseAddr(text)
		// A server of the cluster may have the virtual IP at this moment.
		isVirtual := reported.Has("virtual-ip") && address.String() == endpointHost
		if err == nil && !isVirtual {
			found.Addresses = append(found.Addresses, InterfaceAddress{name, address})
		}
	}
	for _, entry := range reported["route"] {
		if r := parseRoute(entry); r.Destination.IsValid() {
			found.ToEndpoint = append(found.ToEndpoint, r)
		}
	}
	return found, err
}

// Route is the way from a host to an address. Its Source is invalid if there is no way.
type Route struct {
	Destination, Source netip.Addr
	ViaRouter           bool
}

// IsOnLink reports whether the destination is reachable without a router.
func (r Route) IsOnLink() bool { return r.Source.IsValid() && !r.ViaRouter }

// RouteTo looks an address up in the host's routing table. It sends no packet.
func (s Shell) RouteTo(ctx context.Context, address netip.Addr) (Route, error) {
	reported, err := s.call(ctx, surveyFunctions, "route_to", address.String())
	return parseRoute(reported.Last("route")), err
}

// parseRoute reads an address, followed by the output of "ip route get".
func parseRoute(entry string) (r Route) {
	destination, rest, _ := strings.Cut(entry, " ")
	fields := strings.Fields(rest)
	// An address that cannot be parsed stays invalid.
	r.Destination, _ = netip.ParseAddr(destination)
	if i := slices.Index(fields, "src"); i >= 0 && i+1 < len(fields) {
		r.Source, _ = netip.ParseAddr(fields[i+1])
	}
	r.ViaRouter = slices.Contains(fields, "via")
	return r
}

// FindDevice reports whether a different device on the host's link has an address. A firewall does not hide that device.
func (s Shell) FindDevice(ctx context.Context, address netip.Addr) (bool, error) {
	reported, err := s.call(ctx, surveyFunctions, "look_for_device", address.String())
	return reported.Has("found"), err
}

// PortState is the result of an attempt to reach a port.
type PortState string

// These are the states of a port.
const (
	PortOpen PortState = "open"
	// PortClosed means that the destination has responded, so the port will be reachable once K3s listens.
	PortClosed   PortState = "closed"
	PortDropped  PortState = "dropped"
	PortRejected PortState = "rejected"
)

// ProbePorts connects from the host to the targets, concurrently. The result is empty if the host has no program for that.
func (s Shell) ProbePorts(ctx context.Context, targets []netip.AddrPort) (map[netip.AddrPort]PortState, error) {
	return s.probe(ctx, "tcp", targets)
}

// ProbeUDPPorts is like [Shell.ProbePorts]. A port counts as dropped if a program listens there, and does not respond.
func (s Shell) ProbeUDPPorts(ctx context.Context, targets []netip.AddrPort) (map[netip.AddrPort]PortState, error) {
	return s.probe(ctx, "udp", targets)
}

func (s Shell) probe(ctx context.Context, protocol string, targets []netip.AddrPort) (map[netip.AddrPort]PortState, error) {
	command := []string{"probe_ports", protocol}
	for _, target := range targets {
		command = append(command, target.Addr().String(), strconv.Itoa(int(target.Port())))
	}
	reported, err := s.call(ctx, surveyFunctions, command...)
	states := map[netip.AddrPort]PortState{}
	for _, entry := range reported["port"] {
		fields := strings.Fields(entry)
		if len(fields) != 3 {
			continue
		}
		if target, err := netip.ParseAddrPort(net.JoinHostPort(fields[0], fields[1])); err == nil {
			states[target] = PortState(fields[2])
		}
	}
	return states, err
}
