package virtualip

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/taskhost"
)

// The stand-ins print each step that changes something, with the state of kube-vip's process. "make bench-real GROUP=virtual-ip" runs
// the function with the real kube-vip.
const (
	record = `#!/bin/sh
step() {
	# On a busy computer, SIGSTOP can still be pending.
	if grep -Eq '^State:.T|^ShdPnd:.*40000$' /proc/$VIP_PID/status; then
		echo "$1 while suspended"
	else
		echo "$1"
	fi >>/test/steps
}
`
	ip = record + `case "$*" in
"-o address show to ${HELD%/*}") echo "2: eth0    inet $HELD scope global eth0" ;;
"address del "*) [ -e /test/released ] || step "ip $*"; : >/test/released ;;
esac`

	k3s = record + `case "$*" in
*" get nodes "*) printf "${NODES-node/a\nnode/b\n}" ;;
*" patch lease/plndr-cp-lock "*) step release; [ -z "$REFUSED" ] ;;
*" wait lease/plndr-cp-lock "*) step wait; [ -z "$NO_SUCCESSOR" ] ;;
esac`

	// The name of the binary becomes the name of the process. After the function, the script ends a kube-vip that is still running.
	scenario = `cp /usr/bin/tail /tmp/kube-vip
$WRAPPER env cp_enable=$CP_ENABLE address=$ADDRESS /tmp/kube-vip -f /dev/null &
export VIP_PID=$!
until grep -qx kube-vip /proc/$VIP_PID/comm; do :; done
set -eu
hand_over_virtual_ip /data
kill $VIP_PID 2>/dev/null || true
wait $VIP_PID 2>/dev/null || [ $? != 137 ] || echo killed >>/test/steps`
)

func TestFunction_KeepsTheAddressUntilASuccessorHasTheLease(t *testing.T) {
	t.Parallel()
	const release, wait = "release while suspended\n", "wait while suspended\n"
	const announced = wait + "sleep 4 while suspended\n"
	const deleted = "ip address del 192.0.2.10/32 dev eth0 while suspended\nkilled\n"
	for name, tc := range map[string]struct{ variables, want string }{
		"the holder":   {"", release + announced + deleted},
		"no successor": {"NO_SUCCESSOR=true", release + wait + deleted},
		"IPv6": {
			"ADDRESS=fd00::10 HELD=fd00::10/128",
			release + "ip address del fd00::10/128 dev eth0 while suspended\n" + announced + "killed\n",
		},
		"a refused release":          {"REFUSED=true", release},
		"a different holder":         {"HELD=192.0.2.100/24", ""},
		"a sole server":              {`NODES='node/a\n'`, ""},
		"no API":                     {"NODES=", ""},
		"an unprivileged process":    {"WRAPPER='setpriv --bounding-set=-all --inh-caps=-all'", ""},
		"a different user namespace": {"WRAPPER='unshare --user --keep-caps'", ""},
		"kube-vip for Services":      {"CP_ENABLE=false", ""},
	} {
		h := taskhost.New(t)
		h.Mounts = []string{"--cap-add", "ALL"}
		h.Write(taskhost.Properties+"ExecStart", "{ path=/test/bin/k3s ; argv[]=k3s server }\n")
		h.Remove("/test/bin/sleep")
		for program, script := range map[string]string{"ip": ip, "k3s": k3s, "sleep": record + `step "sleep $1"`, "ss": "#!/bin/sh\n"} {
			h.Write("/test/bin/"+program, script)
			require.NoError(t, os.Chmod(h.Path("/test/bin/"+program), 0o755))
		}
		for _, h.Shell = range taskhost.Shells {
			h.Run("sh", "-c", "rm -f /test/released; : >/test/steps\nexport CP_ENABLE=true ADDRESS=192.0.2.10 HELD=192.0.2.10/32 "+tc.variables+"\n"+Function+scenario)
			assert.Equal(t, tc.want, h.Read("/test/steps"), "%s with %s", name, h.Shell)
		}
	}
}

func TestConfigured_NeedsAManifestThatNoCommandRemoves(t *testing.T) {
	t.Parallel()
	manifest := []bootstrapv1.File{{Path: "/var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml"}}
	assert.True(t, Configured(manifest, []string{`if [ "true" = false ]; then rm kube-vip.yaml; fi`}))
	assert.False(t, Configured(manifest, []string{`if [ "false" = false ]; then rm kube-vip.yaml; fi`}))
	assert.False(t, Configured([]bootstrapv1.File{{Path: "/etc/motd"}}, nil))
}
