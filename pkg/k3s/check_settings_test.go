package k3s

import (
	"cmp"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// settingsCase is a spec with one problem. The spec is valid if both fails and warns are empty.
type settingsCase struct {
	server, agent, more, dropIn string
	version                     string
	worker, secret              bool
	fails, warns                string
}

func checkCases(t *testing.T, cases map[string]settingsCase) {
	t.Helper()
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			spec := specWith(t, "serverConfig: {"+tc.server+"}\nagentConfig: {"+tc.agent+"}\n"+tc.more, tc.dropIn)
			if tc.secret {
				spec.Files[0].ContentFrom.Secret = bootstrapv1.SecretFileSource{Name: "s", Key: "k"}
			}
			_, err := ServerConfig(Server{}, spec)
			require.NoError(t, err)
			version := cmp.Or(tc.version, checkedVersion)
			problems := CheckServer(spec, Endpoint{Host: "198.18.1.50", Port: 6443}, version)
			if tc.worker {
				problems = CheckAgent(Agent{Taints: []string{"uninitialized:NoSchedule"}}, spec, version)
			}
			requireProblem(t, problems, tc.fails, tc.warns)
		})
	}
}

// requireProblem requires one error or one warning with the given text, or no problem if both texts are empty.
func requireProblem(t *testing.T, problems []Problem, fails, warns string) {
	t.Helper()
	if fails+warns == "" {
		require.Empty(t, problems)
		return
	}
	require.Len(t, problems, 1)
	assert.Contains(t, problems[0].Message, fails+warns)
	assert.NotContains(t, problems[0].Message, "hunter2")
	assert.Equal(t, fails != "", problems[0].Fatal)
}

const (
	ipv6Ranges    = "clusterCidr: ['fd00:10::/56'], serviceCidr: ['fd00:11::/112']"
	ipv6First     = "clusterCidr: ['fd00:10::/56', 10.50.0.0/16], serviceCidr: ['fd00:11::/112', 10.51.0.0/16]"
	ipv4Addresses = "nodeIPs: [192.0.2.21, '2001:db8::21']"
	ipv6Addresses = "nodeIPs: ['2001:db8::21', 192.0.2.21]"
)

func TestCheck_Addresses(t *testing.T) {
	checkCases(t, map[string]settingsCase{
		"first node address":     {server: ipv6First, agent: ipv4Addresses, fails: "agentConfig.nodeIPs makes the server advertise an IPv4 address"},
		"external address":       {agent: "nodeIPs: [192.0.2.21], nodeExternalIPs: ['2001:db8::1']", fails: "agentConfig.nodeExternalIPs makes"},
		"address in a drop-in":   {server: ipv6Ranges, dropIn: "advertise-address: 192.0.2.1", fails: "0.yaml: advertise-address makes"},
		"address in a flag":      {server: ipv6Ranges + ", kubeAPIServerArg: [advertise-address=192.0.2.1]", fails: "kubeAPIServerArg makes"},
		"unknown default ranges": {server: "advertiseAddress: '2001:db8::1'", warns: "advertise an IPv6 address"},
		"VPN":                    {server: ipv6First, agent: ipv4Addresses, dropIn: "vpn-auth-file: /a", warns: "advertise an IPv4 address"},
		"same order":             {server: ipv6First, agent: ipv6Addresses},
		"overridden address":     {server: ipv6First + ", advertiseAddress: '2001:db8::21'", agent: ipv4Addresses},
		"computed address":       {server: ipv6First, agent: "nodeIPs: ['{{ ds.a }}', 192.0.2.21]"},
		"no endpoint reconciler": {server: ipv6First + ", kubeAPIServerArg: [endpoint-reconciler-type=none]", agent: ipv4Addresses},
		"IPv6 defaults":          {agent: "nodeIPs: ['2001:db8::21']"},
		"one default range":      {server: "clusterCidr: ['fd00:10::/56']", agent: ipv4Addresses, fails: "the same IP families"},
		"missing family":         {server: ipv6First, agent: "nodeIPs: ['2001:db8::21']", fails: "agentConfig.nodeIPs has no IPv4 address"},
		"worker's family":        {worker: true, server: ipv6Ranges, agent: "nodeIPs: [192.0.2.21]", fails: "has no IPv6 address, but the servers' cluster-cidr"},
		"worker without servers": {worker: true, agent: "nodeIPs: [10.42.0.5]"},

		"endpoint among Services": {server: "serviceCidr: [198.18.0.0/16]", warns: "198.18.0.0/16, which contains the control plane endpoint 198.18.1.50"},
		"range from a Secret":     {secret: true, dropIn: "cluster-cidr: 198.18.0.0/16", warns: "has the range [redacted]"},
		"node in the default":     {agent: "nodeIPs: [10.42.0.5]", warns: "nodeIPs has the address 10.42.0.5, which is in the range 10.42.0.0/16"},
		"worker among Pods": {
			worker: true,
			server: "clusterCidr: [10.1.0.0/16]",
			agent:  "nodeIPs: [10.1.0.5]",
			warns:  "10.1.0.0/16 of the servers' cluster-cidr",
		},
		"loopback listener":   {server: "bindAddress: '::1'", warns: "serverConfig.bindAddress is a loopback address"},
		"loopback advertised": {server: "advertiseAddress: 127.0.0.1", warns: "advertise a loopback"},
	})
}

func TestCheck_RangeSizes(t *testing.T) {
	const small = "clusterCidr: [10.50.0.0/25], kubeControllerManagerArgs: "
	checkCases(t, map[string]settingsCase{
		"smaller than a Node's": {server: small + "[]", fails: "node-cidr-mask-size-ipv4=28"},
		"fitting mask":          {server: small + "[node-cidr-mask-size=20, --node-cidr-mask-size=28]"},
		"no allocation":         {server: small + "[allocate-node-cidrs=false]"},
		"no controller":         {server: small + "['controllers=*,-node-ipam-controller']"},
		"computed mask":         {server: small + "['node-cidr-mask-size={{ ds.mask }}']"},
		"other family's flag":   {server: small + "[node-cidr-mask-size-ipv6=80]", fails: "Use only node-cidr-mask-size-ipv4"},
		"17 bits of IPv6":       {server: "clusterCidr: ['fd00::/47']", fails: "node-cidr-mask-size-ipv6=63"},
		"16 bits of IPv6":       {server: "clusterCidr: ['fd00::/48']"},
		"one Node":              {server: "clusterCidr: [10.50.0.0/24]", warns: "room for only one Node"},
		"dual-stack with one mask": {
			server: ipv6First, agent: ipv6Addresses, dropIn: "kube-controller-arg: node-cidr-mask-size=25",
			fails: "Use only node-cidr-mask-size-ipv6 and node-cidr-mask-size-ipv4",
		},
		"large Service range in 1.33": {server: "serviceCidr: ['fd01::/64']", version: "v1.33.4+k3s1", fails: "Use a /108"},
		"large Service range in 1.34": {server: "serviceCidr: ['fd01::/64']", version: "v1.34.3+k3s1"},
	})
}

func TestCheck_ComponentFlags(t *testing.T) {
	const pause, proxy = "kubeletArgs: [--pod_infra_container_image=hunter2]", "kubeProxyArgs: [udp-timeout=1s]"
	checkCases(t, map[string]settingsCase{
		"before its removal":  {agent: pause, version: "v1.34.5+k3s1"},
		"after its removal":   {agent: pause, version: "v1.35.0+k3s1", fails: "pod-infra-container-image, which kubelet 1.35 and later do not have"},
		"after the table":     {agent: pause, version: "v1.99.0+k3s1", worker: true, fails: "kubelet 1.35 and later"},
		"source of the entry": {agent: pause, dropIn: "kubelet-arg+: [v=2]", fails: "agentConfig.kubeletArgs has"},
		"edited by a command": {agent: pause, more: "preK3sCommands: [sed -i /infra/d /etc/rancher/k3s/config.yaml]", warns: "kubelet 1.35 and later"},
		"removed long ago": {
			dropIn: "kube-controller-arg: [pod-eviction-timeout+=1m]",
			fails:  "0.yaml: kube-controller-manager-arg has the flag pod-eviction-timeout",
		},
		"never seen":            {server: "kubeSchedulerArgs: [bind-addr=hunter2]", warns: "bind-addr, which kube-scheduler is not known to have"},
		"unknown in a Secret":   {secret: true, dropIn: "kubelet-arg: [hunter2=1]", warns: "an unknown flag of kubelet"},
		"newer than the table":  {agent: "kubeletArgs: [new=1]", version: "v1.99.0+k3s1"},
		"K3s' own flags":        {server: "kubeAPIServerArg: [advertise-port=1]", agent: "kubeProxyArgs: [log_file=/a]"},
		"config as two entries": {agent: "kubeletArgs: [config, /a.conf, v=2]"},
		"kube-proxy":            {agent: proxy, fails: "udp-timeout"},
		"kube-proxy may be off": {agent: proxy, worker: true, warns: "udp-timeout"},
		"kube-proxy is off":     {agent: proxy, worker: true, server: "disableKubeProxy: true"},

		"removed gate":    {server: "kubeAPIServerArg: ['feature-gates=AllBeta=true, EphemeralContainers=true']", fails: "the feature gate EphemeralContainers"},
		"gate in a field": {agent: "kubeletConfiguration: {featureGates: {IPv6DualStack: true}}", fails: "kubeletConfiguration.featureGates has"},
		"locked gate":     {agent: "kubeletArgs: [feature-gates=SidecarContainers=false]", version: "v1.33.4+k3s1", fails: "locks to true"},
		"locked value":    {agent: "kubeletArgs: [feature-gates=SidecarContainers=true]", version: "v1.33.4+k3s1"},
		"later gate":      {agent: "kubeletArgs: [feature-gates=EnvFiles=true]", version: "v1.33.4+k3s1", warns: "added in kubelet 1.34"},
		"emulated version": {
			server: "kubeAPIServerArg: [emulated-version=1.32, 'feature-gates=kube:SidecarContainers=false']", version: "v1.33.4+k3s1", warns: "locks to true",
		},
		"admission plugin": {server: "kubeAPIServerArg: ['enable-admission-plugins=NodeRestriction,PodSecurityPolicy']", fails: "admission plugin PodSecurityPolicy"},
	})
}

func TestCheck_DroppedSettings(t *testing.T) {
	const secret = "etcd-s3: true\netcd-s3-config-secret: s\n"
	checkCases(t, map[string]settingsCase{
		"not a manifest":      {dropIn: "disable: traefik,flannel", warns: "Set serverConfig.flannelBackend to none"},
		"names in one entry":  {dropIn: "disable: traefik servicelb", warns: "not a single name"},
		"the user's manifest": {server: "disableComponents: [flannel]", more: "files: [{path: /var/lib/rancher/k3s/server/manifests/flannel.yaml}]"},
		"etcd switch":         {server: "etcdArgs: [hunter2]", warns: "serverConfig.etcdArgs has an entry that is not name=value"},
		"etcd without etcd":   {server: "etcdArgs: [a=1], datastore: {endpoint: hunter2}", warns: "etcdArgs has no effect"},
		"S3 Secret ignored":   {dropIn: secret + "etcd-s3-folder: hunter2", warns: "Move etcd-s3-folder into the Secret"},
		"S3 Secret used":      {dropIn: secret + "etcd-s3-retention: 9\netcd-s3-region: us-east-1"},
		"S3 not enabled":      {dropIn: "etcd-s3-bucket: abc", warns: "etcd-s3 is not enabled"},
		"S3 lookup type":      {dropIn: "etcd-s3-bucket-lookup-type: path", version: "v1.33.0+k3s1", warns: "does not support"},
		"no kube-proxy":       {server: "disableKubeProxy: true", agent: "kubeProxyArgs: [v=2]", warns: "serverConfig.disableKubeProxy is true"},
		"no encryption":       {dropIn: "secrets-encryption-provider: secretbox", warns: "secretsEncryption is not enabled"},
		"flag without value":  {agent: "kubeletArgs: [rotate-server-certificates], providerID: a", warns: "drops the next kubelet flag"},
		"last without value":  {agent: "kubeletArgs: [v=2, rotate-server-certificates]"},

		"taints in a field": {
			worker: true,
			agent:  "kubeletConfiguration: {registerWithTaints: [{key: a, effect: NoSchedule}]}",
			warns:  "without uninitialized:NoSchedule",
		},
		"taints repeated":  {worker: true, agent: "kubeletArgs: ['register-with-taints=a=b:NoExecute,uninitialized:NoSchedule']"},
		"restricted label": {dropIn: "kubelet-arg: ['node-labels+=a=b,kubernetes.io/role={{ ds.role }}']", fails: "restricted kubernetes.io"},
		"allowed label":    {agent: "kubeletArgs: [node-labels=topology.kubernetes.io/zone=a]"},

		"short key":      {dropIn: "d: /data"},
		"both key forms": {dropIn: "l: /a\nlog: /a", fails: "has the key l, and log is also set"},
	})
}

func TestCheck_FilePaths(t *testing.T) {
	const data = "/var/lib/rancher/k3s/"
	file := func(path string) string { return "files: [{path: " + path + "}]\n" }
	checkCases(t, map[string]settingsCase{
		"moved data directory": {dropIn: "d: /srv", more: file(data + "agent/images/a.tar"), worker: true, warns: "Use the path /srv/agent/images/a.tar"},
		"edited by a command": {
			dropIn: "d: /srv", more: file(data+"agent/pod-manifests/a.yaml") + "preK3sCommands: [sed -i s/a/b/ " + data + "agent/pod-manifests/a.yaml]",
			warns: "Use the path /srv/agent/pod-manifests/a.yaml",
		},
		"moved by a command": {
			dropIn: "d: /srv",
			more:   file(data+"agent/images/a.tar") + "preK3sCommands: [rm -f /srv/a.tar; mv " + data + "agent/images/a.tar /srv]",
		},
		"linked directory": {dropIn: "d: /srv", more: file(data+"agent/images/a.tar") + "preK3sCommands: [ln -s /var/lib/rancher/k3s /srv]"},
		"named by a flag": {
			dropIn: "d: /srv\nkube-apiserver-arg: audit-policy-file=" + data + "server/a.yaml",
			more:   fileAt(data+"server/a.yaml", "{apiVersion: audit.k8s.io/v1, kind: Policy}"),
		},
		"RKE2's directory":     {more: file("/var/lib/rancher/rke2/server/manifests/a.yaml"), warns: "Use the path " + data + "server/manifests/a.yaml"},
		"kubeadm's directory":  {more: file("/etc/kubernetes/manifests/a.yaml"), warns: "agent/pod-manifests/a.yaml"},
		"own static Pod path":  {agent: "kubeletArgs: [pod-manifest-path=/etc/kubernetes/manifests]", more: file("/etc/kubernetes/manifests/a.yaml")},
		"moved registries":     {agent: "privateRegistry: /etc/r.yaml", more: file("/etc/rancher/k3s/registries.yaml"), warns: "Use the path /etc/r.yaml"},
		"containerd":           {more: file(data + "agent/etc/containerd/config.toml"), warns: "config.toml.tmpl"},
		"kubelet drop-in":      {more: file(data + "agent/etc/kubelet.conf.d/a.yaml"), warns: "kubelet.conf.d/a.conf"},
		"different directory":  {server: "kubeAPIServerArg: [audit-policy-file=/a/audit.yaml]", more: file("/b/audit.yaml"), warns: "same file name in a different"},
		"manifest":             {more: file(data + "server/manifests/traefik-config.yaml")},
		"manifest on a worker": {more: file(data + "server/manifests/a.yaml"), worker: true, warns: "only servers read manifests"},
		"no extension":         {more: file(data + "server/manifests/a"), warns: "reads only .yaml"},
		"packaged name":        {more: file(data + "server/manifests/coredns.yaml"), warns: "is replaced by K3s"},
		"disabled name":        {server: "disableComponents: [traefik]", more: file(data + "server/manifests/traefik.yml"), warns: "is deleted by K3s"},
	})
}

func TestCheckServer_LimitsWarningsButNotErrors(t *testing.T) {
	spec := &bootstrapv1.KThreesConfigSpec{ServerConfig: bootstrapv1.ServerConfig{KubeAPIServerArg: []string{"cloud-provider=external"}}}
	for i := range 2 * maxProblems {
		spec.AgentConfig.KubeletArgs = append(spec.AgentConfig.KubeletArgs, fmt.Sprintf("flag-%d=1", i))
	}
	problems := CheckServer(spec, testEndpoint, checkedVersion)
	require.Len(t, problems, maxProblems+1)
	assert.True(t, problems[maxProblems].Fatal)
}
