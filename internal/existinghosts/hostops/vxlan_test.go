package hostops

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/netip"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	filterUnit  = "/etc/systemd/system/capk3s-vxlan.service"
	filterClaim = "k3s-ssh://00000000000000000000000000000001"

	// filterNetwork gives the host Flannel's interfaces. A second namespace has the other addresses of its subnets.
	filterNetwork = `unshare -n sh -c 'echo $$ >/tmp/outside; exec /usr/bin/sleep 1000' &
until [ -s /tmp/outside ]; do :; done
ip link add eth0 up type veth peer eth0 netns $!
outside ip link set eth0 up
ip address add 192.0.2.11/24 dev eth0; ip address add 2001:db8::11/64 dev eth0 nodad
for n in 12 13 99; do outside ip address add 192.0.2.$n/24 dev eth0; outside ip address add 2001:db8::$n/64 dev eth0 nodad; done
ip link add flannel.1 up type vxlan id 1 local 192.0.2.11 dev eth0 dstport 8472 nolearning
ip link add flannel-v6.1 up type vxlan id 1 local 2001:db8::11 dev eth0 dstport 8472 nolearning`

	// admittedSources prints each address whose VXLAN packet arrives on one of Flannel's interfaces.
	admittedSources = `received() { awk '/flannel/ { sum += $3 } END { print sum }' /proc/net/dev; }
for prefix in 192.0.2. 2001:db8::; do for n in 12 13 99; do
	before=$(received)
	outside sh -ec "ip link add vx type vxlan id 1 local $prefix$n remote ${prefix}11 dev eth0 dstport 8472; ip address add 10.42.1.1/16 dev vx
		ip link set vx up; bash -c 'echo >/dev/udp/10.42.0.1/9'; ip link delete vx"
	[ "$(received)" = "$before" ] || printf '%s ' $prefix$n
done; done`

	// filterSystemctl runs the commands of the filter's unit. Like systemd, it ends all processes of the service before the last one.
	filterSystemctl = `unit=` + filterUnit + `
case "$*" in
*is-*capk3s-vxlan) [ -e /run/filter.pid ] ;;
*enable*capk3s-vxlan) setsid $(sed -n 's/^ExecStart=//p' $unit) >>/test/journal 2>&1 & echo $! >/run/filter.pid ;;
"stop capk3s-vxlan") kill -s KILL -- -$(cat /run/filter.pid); rm /run/filter.pid; $(sed -n 's/^ExecStopPost=-//p' $unit) ;;
esac`
)

const (
	everyone    = "192.0.2.12 192.0.2.13 192.0.2.99 2001:db8::12 2001:db8::13 2001:db8::99 "
	onlyListed  = "192.0.2.12 2001:db8::12 "
	withNewPeer = "192.0.2.12 192.0.2.13 2001:db8::12 2001:db8::13 "
)

// filterHost runs all commands in one sandbox, which has its own network namespace with the kernel's netfilter.
type filterHost struct {
	*taskhost.Host
	t     *testing.T
	shell Shell
}

// newFilterHost links iptables into a directory. The host's own links point to /etc/alternatives.
func newFilterHost(t *testing.T, directory, iptables string) filterHost {
	programs.Skip(t, programs.Installed("/usr/sbin/"+iptables))
	h := taskhost.NewUnused(t)
	h.Mounts = []string{"--cap-add", "ALL"}
	h.Remove("/test/bin/ip")
	h.Remove("/test/bin/sleep")
	h.Tool("sleep", "exec /usr/bin/sleep 0.2")
	h.Tool("outside", `exec nsenter -n -t "$(cat /tmp/outside)" "$@"`)
	h.Tool("systemctl", filterSystemctl)
	h.Tool("systemd-run", `shift 3; "$@" &`)
	h.Write(directory+"/.keep", "")
	for _, name := range []string{"iptables", "ip6tables", "iptables-restore", "ip6tables-restore"} {
		require.NoError(t, os.Symlink("/usr/sbin/"+iptables, h.Path(directory+"/"+name)))
	}
	commands, input, err := os.Pipe()
	require.NoError(t, err)
	statuses, output := io.Pipe()
	ended, lines := make(chan struct{}), bufio.NewReader(statuses)
	go func() {
		defer close(ended)
		output.CloseWithError(h.Exec(t.Context(), []string{"sh"}, commands, output, io.Discard))
	}()
	t.Cleanup(func() {
		<-ended
		assert.NoError(t, input.Close())
		assert.NoError(t, commands.Close())
	})
	f := filterHost{Host: h, t: t, shell: func(_ context.Context, script string) (string, error) {
		h.Write("/test/command", script)
		fmt.Fprintln(input, "PATH=$PATH:/usr/sbin sh -e /test/command >/test/output 2>&1 </dev/null; echo $?")
		status, err := lines.ReadString('\n')
		require.NoError(t, err)
		require.Equal(t, "0\n", status, h.Read("/test/output"))
		return h.Read("/test/output"), nil
	}}
	f.run(filterNetwork)
	return f
}

func (h filterHost) run(script string) string {
	h.t.Helper()
	printed, err := h.shell(h.t.Context(), script)
	require.NoError(h.t, err)
	return printed
}

func (h filterHost) claim() {
	h.t.Helper()
	require.Contains(h.t, h.run(Claim(&infrav1.KThreesSSHHost{}, claim.Claim{ID: filterClaim, Machine: "m"}, time.Now())), "claim "+filterClaim)
	h.Write(claimState+"/settings", "data=/var/k3s\n")
}

func (h filterHost) limit(addresses ...string) (created bool) {
	h.t.Helper()
	var parsed []netip.Addr
	for _, address := range addresses {
		parsed = append(parsed, netip.MustParseAddr(address))
	}
	created, err := h.shell.LimitVXLAN(h.t.Context(), "id", parsed)
	require.NoError(h.t, err)
	return created
}

// awaitAdmitted waits for the service's next update.
func (h filterHost) awaitAdmitted(want, when string) {
	h.t.Helper()
	admitted := h.run(admittedSources)
	for deadline := time.Now().Add(20 * time.Second); admitted != want && time.Now().Before(deadline); {
		admitted = h.run(admittedSources)
	}
	require.Equal(h.t, want, admitted, "%s\n%s", when, h.Read(taskhost.Journal))
}

func TestLimitVXLAN_AdmitsOnlyTheClusterUntilTheCleanup(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ directory, iptables string }{
		"the host's iptables":        {"/etc/alternatives", "xtables-nft-multi"},
		"the legacy iptables of K3s": {"/var/k3s/data/current/bin/aux", "xtables-legacy-multi"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFilterHost(t, tc.directory, tc.iptables)
			eachFamily := func(arguments string) string {
				return h.run("for name in iptables ip6tables; do /usr/sbin/" + tc.iptables + " $name -w " + arguments + "; done")
			}
			h.claim()
			h.awaitAdmitted(everyone, "the host has no filter")
			assert.True(t, h.limit("192.0.2.12", "2001:db8::12"))
			require.Equal(t, onlyListed, h.run(admittedSources))

			const peers = "bridge fdb %[1]s 02:00:00:00:00:13 dev flannel.1 dst 192.0.2.13; bridge fdb %[1]s 02:00:00:00:00:13 dev flannel-v6.1 dst 2001:db8::13"
			h.run(fmt.Sprintf(peers, "add"))
			h.awaitAdmitted(withNewPeer, "a node has joined without up")
			h.run(fmt.Sprintf(peers, "del"))
			h.awaitAdmitted(onlyListed, "that node has left")

			h.Write(OwnDirectory+"/vxlan/admit", "# router\n192.0.2.13/32\n2001:db8::13\n")
			h.awaitAdmitted(withNewPeer, "the user has admitted a router")
			h.Remove(OwnDirectory + "/vxlan/admit")
			h.awaitAdmitted(onlyListed, "the user has removed it")

			eachFamily("-t mangle -F")
			eachFamily("-I INPUT -j ACCEPT")
			h.awaitAdmitted(onlyListed, "a firewall was reloaded")

			assert.False(t, h.limit("192.0.2.12", "192.0.2.13", "2001:db8::12", "2001:db8::13"))
			h.awaitAdmitted(withNewPeer, "up has added a host")

			h.Write("/test/cleanup.sh", cleanup(filterClaim))
			h.run("sh /test/cleanup.sh --force")
			assert.NotContains(t, eachFamily("-t mangle -S"), "CAPK3S")
			assert.NoFileExists(t, h.Path(filterUnit))
			assert.Equal(t, everyone, h.run(admittedSources))
		})
	}
}

func TestLimitVXLAN_StartsWithTheBootstrapOfASpare(t *testing.T) {
	t.Parallel()
	h := newFilterHost(t, "/etc/alternatives", "xtables-nft-multi")
	h.limit("192.0.2.12")
	assert.NoFileExists(t, h.Path(filterUnit))

	h.claim()
	h.run(Bootstrap(&infrav1.KThreesSSHHost{}, filterClaim, []byte("true"), ""))
	const onlyListedIPv4 = "192.0.2.12 2001:db8::12 2001:db8::13 2001:db8::99 "
	h.awaitAdmitted(onlyListedIPv4, "the bootstrap has started")
	assert.Empty(t, h.run("systemd-analyze verify --man=no "+filterUnit))

	h.run("ip link add other type vxlan id 2 dstport 8472")
	h.awaitAdmitted(everyone, "a different program uses the port")
	h.run("ip link delete other")
	h.awaitAdmitted(onlyListedIPv4, "that program has ended")

	// The cleanup script of a claim can be older than the filter.
	h.Remove(claimState)
	h.awaitAdmitted(everyone, "the claim was released")
	h.Remove(OwnDirectory)
	h.run("while [ -e " + filterUnit + " ]; do sleep 1; done")
}

func TestLimitVXLAN_RefusesAHostOfADifferentCluster(t *testing.T) {
	t.Parallel()
	h := taskhost.NewUnused(t)
	h.Write(OwnDirectory+"/cluster", "other lab\n")
	_, err := shellOf(h).LimitVXLAN(t.Context(), "id", []netip.Addr{netip.MustParseAddr("192.0.2.12")})
	require.ErrorContains(t, err, "belongs to a different cluster")
	assert.NoDirExists(t, h.Path(OwnDirectory+"/vxlan"))
}
