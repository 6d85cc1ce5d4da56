package hostops

import (
	"context"
	_ "embed" // For the scripts.
	"net/netip"
	"strings"
)

var (
	//go:embed vxlan.sh
	vxlanFunctions string

	//go:embed vxlan_filter.sh
	vxlanFilter string
)

// LimitVXLAN makes a host drop VXLAN unless it comes from one of the addresses, or from a peer that Flannel knows. Only the families of
// those addresses are filtered. The filter applies to each Machine of the host, and created is true if the host had none.
func (s Shell) LimitVXLAN(ctx context.Context, clusterID string, addresses []netip.Addr) (created bool, _ error) {
	lines := make([]string, len(addresses))
	for i, address := range addresses {
		lines[i] = address.String()
	}
	reported, err := s.call(ctx, vxlanFunctions, "limit_vxlan", clusterID, strings.TrimSpace(vxlanFilter), strings.Join(lines, "\n"))
	return reported.Has("created"), err
}
