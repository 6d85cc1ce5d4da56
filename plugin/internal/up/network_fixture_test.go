package up

import (
	"fmt"
	"strings"
)

// withNetwork precedes each command on a host, because every session has a new network namespace.
const withNetwork = "[ ! -e /test/network.sh ] || sh /test/network.sh >>/test/network.log 2>&1 </dev/null\n"

// networkFunctions builds a host's network with the real tools. One further namespace stands for all other devices, and runs sshd.
const networkFunctions = `set -e; PATH=/usr/sbin:/usr/bin:/sbin:/bin
rm -f /tmp/others
unshare -n sh -c ': >/tmp/others; exec sleep 100' &
others=$!
until [ -e /tmp/others ]; do :; done
outside() { nsenter -n -t $others "$@"; }
# link INTERFACE OWN-PREFIX OTHER-PREFIX...
link() {
	name=$1 own=$2
	shift 2
	ip link add $name up type veth peer $name netns $others
	outside ip link set $name up
	ip address add $own dev $name $(case $own in *:*) echo nodad; esac)
	for other; do outside ip address add $other dev $name $(case $other in *:*) echo nodad; esac); done
}
ip link set lo up
outside ip link set lo up
busybox httpd -p 22
outside busybox httpd -p 22
`

// withoutWireGuard is a file that removes the module from a host of [site.useNetwork].
const withoutWireGuard = "/test/without-wireguard"

// useNetwork replaces the stand-ins for a host's network with a real one. commands may call the functions of [networkFunctions].
func (s *site) useNetwork(n int, commands string) {
	h := s.hosts[n-1]
	for _, standIn := range []string{"ip", "bash", "curl"} {
		h.Remove("/test/bin/" + standIn)
	}
	// Only the probes get their limit. A session must still wait for its job.
	h.Tool("timeout", `[ $1 -gt 5 ] || exec /usr/bin/timeout "$@"; shift; exec "$@"`)
	// The result must not depend on this computer's kernel. The message is that of iproute2 6.1.
	h.Tool("unshare", `case $* in *wireguard) [ ! -e `+withoutWireGuard+` ] || echo 'Error: Unknown device type.' ;; *) exec /usr/bin/unshare "$@" ;; esac`)
	h.Mounts = append(h.Mounts, "--cap-add", "ALL", "--ro-bind-try", "/etc/alternatives", "/etc/alternatives")
	h.Write("/test/network.sh", networkFunctions+commands)
}

// useLAN connects all hosts to 192.0.2.0/24, which also has a router and the device 192.0.2.50. Each host then runs the commands.
func (s *site) useLAN(commands string) {
	for n := 1; n <= len(s.hosts); n++ {
		s.useNetwork(n, "link eth0 "+s.prefixes("192.0.2.1%d/24", n)+" 192.0.2.1/24 192.0.2.50/24; ip route add default via 192.0.2.1\n"+commands)
	}
}

// prefixes formats the number of a host, followed by those of the others.
func (s *site) prefixes(format string, own int) string {
	prefixes := []string{fmt.Sprintf(format, own)}
	for n := 1; n <= len(s.hosts); n++ {
		if n != own {
			prefixes = append(prefixes, fmt.Sprintf(format, n))
		}
	}
	return strings.Join(prefixes, " ")
}

func (s *site) enableUFW(n int) {
	s.hosts[n-1].Write("/etc/ufw/ufw.conf", "ENABLED=yes\n")
	s.hosts[n-1].Tool("ufw", "echo 'Status: active'")
}

// alias lets this computer reach a host at a further address.
func (s *site) alias(n int, address string) {
	route, _ := s.routes.Load(fmt.Sprintf("192.0.2.1%d:22", n))
	s.routes.Store(address+":22", route)
}

func (s *site) isReachable(address string) bool {
	_, found := s.routes.Load(address + ":22")
	return found
}
