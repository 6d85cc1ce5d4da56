package virtualip

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

// network is a host after a link loss: eth0 lists the virtual IPs first. The kernel lists the newest IPv6 address first.
const network = `set -eu
PATH=$PATH:/usr/sbin:/sbin
ip link set lo up
ip link add eth0 up type veth peer eth1
ip link set eth1 up
ip address add 192.0.2.10/32 dev eth0 preferred_lft 0
ip address add 192.0.2.11/24 dev eth0
ip address add 192.0.2.12/24 dev eth0
ip address add 2001:db8::11/64 dev eth0 nodad
ip address add 2001:db8::10/128 dev eth0 nodad preferred_lft 0
ip address add 198.51.100.11/24 dev eth1
ip route add default via 192.0.2.1 metric 100
ip route add default via 198.51.100.1 metric 200
ip route add default via 2001:db8::1
[ "$(ip -o address show dev eth0 scope global | awk '{ printf "%s ", $4 }' | cut -d ' ' -f 1,4)" = '192.0.2.10/32 2001:db8::10/128' ]
`

func TestNodeIP_IsTheAddressThatK3sWouldChooseWithoutTheVirtualIP(t *testing.T) {
	t.Parallel()
	const (
		own, both  = taskhost.OwnNodeIP + "\n", "node-ip: \"192.0.2.11,2001:db8::11\"\n"
		advertised = "advertise-address: \"2001:db8::11\"\n"
		notSet     = "capk3s: node-ip was not set, because "

		noController = "disable-cloud-controller: true\n"
		dualStack    = "cluster-cidr:\n- 10.42.0.0/16\n- fd00:42::/56\nservice-cidr: ['10.43.0.0/16', 'fd00:43::/112']\n"
		ipv6First    = "cluster-cidr: fd00:42::/56,10.42.0.0/16\nservice-cidr: fd00:43::/112,10.43.0.0/16\n"
		ipv6Only     = "cluster-cidr: fd00:42::/56\nservice-cidr: fd00:43::/112\n"
	)
	for name, tc := range map[string]struct{ config, dropIn, etcd, command, want string }{
		"IPv4 ranges":             {config: noController + "cluster-cidr: [10.42.0.0/16] # Not fd00:42::/56.", want: own},
		"an endpoint with a name": {command: "sed -i s/192.0.2.10/api.example.com/ " + taskhost.KubeVIP, want: own},
		"no deprecated mark":      {command: "ip address change 192.0.2.10/32 dev eth0 preferred_lft forever", want: own},
		"a DaemonSet":             {command: "cd " + taskhost.DataDir + "; mkdir server/manifests; mv " + taskhost.KubeVIP + " server/manifests", want: own},
		"no kube-vip":             {command: "rm " + taskhost.KubeVIP},

		"the second default route": {command: "ip route del default metric 100", want: "node-ip: \"198.51.100.11\"\n"},
		"only an IPv6 route":       {config: ipv6Only, command: "ip -4 route flush exact 0/0", want: "node-ip: \"2001:db8::11\"\n"},
		"no default route": {
			command: "ip -4 route flush exact 0/0; ip -6 route del default",
			want:    notSet + "the host has no address on flannel-iface or on the interface of a default route\n",
		},
		"flannel-iface": {config: "flannel-iface: eth0", dropIn: `"flannel-iface": 'eth1'`, want: "node-ip: \"198.51.100.11\"\n"},

		"the user's node-ip":    {config: "node-ip:\n- 192.0.2.12"},
		"its short form":        {dropIn: "i+: 192.0.2.12"},
		"node-ip in JSON":       {dropIn: `{"debug":true,"node-ip":"192.0.2.12"}`},
		"a VPN":                 {dropIn: "vpn-auth-file: /etc/vpn"},
		"node-ip in a comment":  {config: "# node-ip: 192.0.2.12", want: own},
		"the kubelet's node-ip": {config: "kubelet-arg: [node-ip=0.0.0.0]", want: own},
		"a flag of the service": {
			command: `echo "	'--node-ip=192.0.2.12'" >>/etc/systemd/system/k3s.service`, want: notSet + "the service has its own network settings\n",
		},

		"dual-stack":                   {config: dualStack, want: both},
		"a replaced range":             {config: dualStack, dropIn: "{cluster-cidr: 10.42.0.0/16, service-cidr: 10.43.0.0/16}", want: own},
		"an appended range":            {config: "cluster-cidr: 10.42.0.0/16", dropIn: "cluster-cidr+: fd00:42::/56", want: both},
		"no cloud controller":          {config: noController + dualStack, want: both + "kubelet-arg+: [\"node-ip=192.0.2.11,2001:db8::11\"]\n"},
		"an external cloud controller": {config: noController + dualStack + "kubelet-arg: [cloud-provider=external]", want: both},
		"IPv6 first":                   {config: noController + ipv6First, want: both + advertised + "kubelet-arg+: [\"node-ip=2001:db8::11,192.0.2.11\"]\n"},
		"IPv6 ranges":                  {config: noController + ipv6Only, want: both + advertised + "kubelet-arg+: [\"node-ip=2001:db8::11\"]\n"},
		"an advertised address":        {config: ipv6First + "advertise-address: 2001:db8::99", want: both},
		"a missing family": {
			config: dualStack, command: "ip address del 2001:db8::11/64 dev eth0", want: notSet + "the host has no IPv6 address for the cluster's ranges\n",
		},

		"an etcd member":           {etcd: "192.0.2.12", want: "node-ip: \"192.0.2.12\"\n"},
		"an etcd member with IPv6": {config: ipv6Only, etcd: "[2001:db8::11]", want: "node-ip: \"2001:db8::11\"\n"},
		"a different host's disk":  {etcd: "192.0.2.1", want: own},
		"etcd on the virtual IP":   {etcd: "192.0.2.10", want: notSet + "etcd uses 192.0.2.10, which is not a permanent address of this host\n"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, shell := range taskhost.Shells {
				h := taskhost.New(t)
				h.Shell, h.Mounts = shell, []string{"--cap-add", "ALL", "--ro-bind-try", "/etc/alternatives", "/etc/alternatives"}
				if shell == "busybox" {
					busybox, err := exec.LookPath(shell)
					require.NoError(t, err)
					require.NoError(t, os.Symlink(busybox, h.Path("/test/bin/awk")))
				}
				h.Write(taskhost.KubeVIP, taskhost.KubeVIPPod)
				h.Write(taskhost.Config, tc.config)
				h.Write(taskhost.Config+".d/user.YML", tc.dropIn)
				h.Write(taskhost.Config+".d/user.yaml.bak", "node-ip: 192.0.2.99")
				if tc.etcd != "" {
					h.Write(taskhost.EtcdConfig, "listen-peer-urls: https://127.0.0.1:2380,https://"+tc.etcd+":2380\nname: a\n")
				}
				output := h.Run("sh", "-c", network+tc.command+"\n"+NodeIP+"node_ip_settings "+taskhost.DataDir)
				assert.Equal(t, tc.want, regexp.MustCompile(`^#.*\n`).ReplaceAllString(output, ""), shell)
			}
		})
	}
}
