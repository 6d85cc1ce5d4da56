package k3srelease

import "slices"

// Facts is the table. After a change, run "make generate", which writes it to docs/k3s-releases.md.
var Facts = []Fact{
	{
		Releases: []Range{from("1.33.9")},
		Effect:   "may have etcd 3.6, in which removed members can reappear after an upgrade from etcd 3.5.25 or older",
		// v1.33.7+k3s3 and v1.33.8 have etcd 3.5.26, and v1.33.13 has 3.6.12.
		Etcd:   &EtcdStep{Certain: "1.33.13", Through: "v1.33.7+k3s3"},
		Remedy: "First upgrade all servers to v1.33.7+k3s3 or v1.33.8+k3s1",
	},
	{
		Releases: []Range{from("1.37.0")},
		Effect:   "has etcd 3.7, which supports a rolling upgrade only from etcd 3.6.11 or newer",
		Etcd:     &EtcdStep{Certain: "1.37.0", Through: "v1.36.2+k3s1"},
		Remedy:   "First upgrade all servers to v1.36.2+k3s1 or a newer 1.36",
	},
	{
		Releases: looseCAValidation,
		Effect:   "lets anyone who can intercept a worker's connections to the servers obtain the worker's token",
		Remedy:   "Use a release with the fix for workers and servers, or keep their network private",
		Source:   14705,
		Kind:     Advice,
		Concerns: func(n Nodes) bool { return !n.Servers && !n.SingleCA },
	},
	{
		Releases: outside(looseCAValidation),
		Effect:   "is expected to reject a server CA of several certificates unless they include its root, and each has the key usage keyCertSign",
		Remedy: "No node would start. Supply a corrected CA before you create the cluster, or rotate the CAs of a running cluster " +
			"manually before you upgrade it",
		Source:   14705,
		Kind:     Problem,
		Concerns: func(n Nodes) bool { return n.Servers && n.CADefect != "" },
		Cause:    func(n Nodes) string { return n.CADefect },
	},
	{
		Releases: []Range{between("1.33.11", "1.34.0"), fixed("1.34.7", "1.34.11"), fixed("1.35.4", "1.35.8"), fixed("1.36.0", "1.36.4")},
		Effect:   "omits a server's advertised address from its certificate, so workers cannot open their tunnels to that address",
		Remedy:   "Add serverConfig.advertiseAddress to serverConfig.tlsSan, unless it is an address of the Node",
		Source:   14473,
		Kind:     Problem,
		// Hosted servers have no such setting. Their start script passes the addresses.
		Concerns: func(n Nodes) bool {
			named := slices.Concat(n.setting("tls-san"), n.setting("node-ip"), n.setting("node-external-ip"))
			return n.Servers && slices.ContainsFunc(n.setting("advertise-address"), func(address string) bool { return !slices.Contains(named, address) })
		},
	},
	{
		Releases: []Range{refusesCgroupV1},
		Effect:   "does not start on a machine with cgroup v1",
		Remedy:   CgroupRemedy,
		Kind:     Change,
		Concerns: func(n Nodes) bool { return !n.Hosted },
	},
	{
		Releases: []Range{from("1.37.0")},
		Effect:   "installs the Gateway API CRDs, even if Traefik is disabled",
		Remedy:   "If you install these CRDs yourself, add gateway-api-crd to serverConfig.disableComponents",
		Source:   14564,
		Kind:     Change,
		Concerns: func(n Nodes) bool { return n.Servers && !slices.Contains(n.setting("disable"), "gateway-api-crd") },
	},
}

// looseCAValidation lists the releases that hash only the root of a downloaded CA bundle, but trust all of its certificates.
var looseCAValidation = []Range{fixed("", "1.34.12"), fixed("1.35.0", "1.35.9"), fixed("1.36.0", "1.36.5"), fixed("1.37.0", "1.37.1")}
