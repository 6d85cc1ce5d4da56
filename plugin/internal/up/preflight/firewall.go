package preflight

import (
	"fmt"
	"slices"

	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

const requirements = "https://github.com/capk3s/capk3s/blob/main/docs/ssh.md#requirements"

// firewallRules is what a host's firewall must admit. They name each host, because VXLAN has no authentication.
type firewallRules struct {
	apiPort string

	// ranges has those of the Pods and the Services.
	ranges []string
	nodes  []*node
}

func firewallRulesOf(b *files.Blueprint, nodes []*node) firewallRules {
	return firewallRules{apiPort: b.ServerPort(), ranges: slices.Concat(b.Ranges("cluster-cidr"), b.Ranges("service-cidr")), nodes: nodes}
}

// remedyFor returns the commands for a node's firewall, or says where else to look.
func (f firewallRules) remedyFor(n *node) string {
	sources := slices.Clone(f.ranges)
	for _, other := range f.nodes {
		if other != n && other.address.IsValid() {
			sources = append(sources, other.address.String())
		}
		for _, address := range other.tunnelAddresses {
			if other != n && address != other.address {
				sources = append(sources, address.String())
			}
		}
	}
	forEachSource := "for source in " + output.ShellWords(sources...) + "; do %s; done"
	// The user has already decided who may reach the API of a running server.
	opensAPI, admitted := n.Server && n.isNew, "the cluster"
	if opensAPI {
		admitted += ", and everyone to the API"
	}
	var commands string
	switch n.network.Firewall {
	case "firewalld":
		commands = fmt.Sprintf(forEachSource, "sudo firewall-cmd --permanent --zone=trusted --add-source=$source")
		if opensAPI {
			commands += "; sudo firewall-cmd --permanent --add-port=" + f.apiPort + "/tcp"
		}
		commands += "; sudo firewall-cmd --reload"
	case "ufw":
		commands = fmt.Sprintf(forEachSource, "sudo ufw allow from $source")
		if opensAPI {
			commands += "; sudo ufw allow " + f.apiPort + "/tcp"
		}
	default:
		const elsewhere = "Check the routes, the host's own rules (sudo iptables -S, sudo nft list ruleset), and your cloud's firewall or security group. " +
			"For the ports, see "
		return elsewhere + requirements
	}
	return fmt.Sprintf("%s is active. Your cloud may have a firewall too. To admit %s, run on that host: %s", n.network.Firewall, admitted, commands)
}
