package fakek3s

import (
	"net"
	"net/http"
)

// servedConfig is the part of K3s' config.Control that the conformance cases cover.
type servedConfig struct {
	ClusterDNS, ClusterDomain      string
	ClusterIPRange, ServiceIPRange net.IPNet
	ServiceNodePortRange           portRange
	FlannelBackend                 string
	EgressSelectorMode             string
	EncryptProvider                string
	EncryptSecrets                 bool
	EmbeddedRegistry               bool
	SupervisorMetrics              bool
	DisableAgent, DisableCCM       bool
	DisableHelmController          bool
	DisableNPC                     bool
	HTTPSPort, SupervisorPort      int
	APIServerPort, AdvertisePort   int
	AdvertiseIP, PrivateIP         string
	ServerNodeName, DataDir        string
	ClusterInit                    bool
	JoinURL, IPSECPSK              string
	SANs                           []string
	SANSecurity                    bool
}

type portRange struct{ Base, Size int }

// serveConfig returns the settings of the conformance suite's servers. Only the server's identity varies.
func (c *Cluster) serveConfig(w http.ResponseWriter, _ *http.Request, s *server) {
	config := servedConfig{
		ClusterDNS: "10.43.0.10", ClusterDomain: "cluster.local",
		ClusterIPRange:       net.IPNet{IP: net.IPv4(10, 42, 0, 0), Mask: net.CIDRMask(16, 32)},
		ServiceIPRange:       net.IPNet{IP: net.IPv4(10, 43, 0, 0), Mask: net.CIDRMask(16, 32)},
		ServiceNodePortRange: portRange{Base: 30000, Size: 2768},
		FlannelBackend:       "none", EgressSelectorMode: "agent", EncryptProvider: "aescbc",
		DisableAgent: true, DisableCCM: true, DisableHelmController: true, DisableNPC: true,
		HTTPSPort: 6443, SupervisorPort: 6443, APIServerPort: 6444, AdvertisePort: 6443,
		AdvertiseIP: Address(s.name), PrivateIP: Address(s.name), ServerNodeName: s.name, DataDir: dataDir,
		ClusterInit: s.first, IPSECPSK: c.ipsecKey, SANs: s.names(), SANSecurity: true,
	}
	if !s.first {
		config.JoinURL = "https://127.0.0.1:6443"
	}
	sendJSON(w, http.StatusOK, config)
}

const dataDir = "/var/lib/rancher/k3s/server"
