//go:build linux

package environment

import (
	"context"
	"fmt"
	"net/netip"
	"os/exec"
	"strconv"
	"strings"

	"github.com/capk3s/capk3s/test/sandbox/cloud"
)

// LoadBalancerAddressAnnotation requests an address for a Service of type LoadBalancer, as spec.loadBalancerIP does. The Service
// stays pending while a Service of any running management cluster has the address.
const LoadBalancerAddressAnnotation = cloud.AddressAnnotation

// loadBalancers is the part of Subnet for Services of type LoadBalancer.
var loadBalancers = netip.MustParsePrefix("10.213.192.0/20")

// loadBalancerPool is shared by all management clusters. Its first /24 is left to [LoadBalancerAddress].
var loadBalancerPool = cloud.NewPool(loadBalancers, netip.MustParseAddr("10.213.193.1"))

// LoadBalancerAddress returns the nth address, from 1 to 254, that a Service gets only if it requests it.
func LoadBalancerAddress(n int) string { return "10.213.192." + strconv.Itoa(n) }

func (h *Hosting) nodeAddress() netip.Addr { return netip.AddrFrom4([4]byte{10, 213, 252, h.index}) }

func (h *Hosting) netns() string { return "node" + strconv.Itoa(int(h.index)) }

// createNetwork plugs the node into the bridge. The node has routes only to the bridge's own address, the API server and the load
// balancers. So pods can neither reach nor answer a machine, even if the environment forwards packets.
func (h *Hosting) createNetwork(ctx context.Context) error {
	name, gateway := h.netns(), Subnet.Addr().Next()
	h.onStop(func() {
		// These commands fail only for parts that were never created.
		for _, line := range []string{"route delete " + h.PodNetwork().String(), "link delete " + name, "netns delete " + name} {
			_ = ip(context.WithoutCancel(ctx), line)
		}
	})
	return ip(ctx,
		"netns add "+name,
		fmt.Sprintf("link add %[1]s type veth peer name eth0 netns %[1]s", name),
		fmt.Sprintf("link set %s master %s up", name, Bridge),
		fmt.Sprintf("-n %s link set lo up", name),
		fmt.Sprintf("-n %s address add %s/32 dev eth0", name, h.nodeAddress()),
		fmt.Sprintf("-n %s link set eth0 up", name),
		fmt.Sprintf("-n %s route add %s dev eth0", name, gateway),
		fmt.Sprintf("-n %s route add %s dev eth0", name, h.management.options.Address),
		fmt.Sprintf("-n %s route add %s dev eth0", name, loadBalancers),
		fmt.Sprintf("route add %s via %s src %s", h.PodNetwork(), h.nodeAddress(), gateway),
		// With a local route, the environment answers on every address of the range.
		fmt.Sprintf("route replace local %s dev lo", loadBalancers),
	)
}

// ip runs command lines of iproute2 until one fails.
func ip(ctx context.Context, lines ...string) error {
	for _, line := range lines {
		if out, err := exec.CommandContext(ctx, "ip", strings.Fields(line)...).CombinedOutput(); err != nil {
			return fmt.Errorf("ip %s: %w: %s", line, err, out)
		}
	}
	return nil
}
