package cloudconfig

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/test/envtest/computer"
)

// vmwareTools stores each key of guestinfo in a file.
const vmwareTools = `[ "$1" != --cmd ] || shift
set -- $1
case $1 in
info-get) cat "/root/$2" ;;
info-set) [ ! -e /root/read-only ] && echo "$3" >"/root/$2" ;;
esac`

const (
	userDataKey  = "/root/guestinfo.userdata"
	keptSettings = "/etc/cloud/cloud.cfg.d/99-capk3s.cfg"
)

// newVSphereGuest returns a computer that has only one command of VMware Tools. It never runs those of the test's own machine.
func newVSphereGuest(t *testing.T, role bootdata.Role, tool string) (*computer.Computer, bootdata.Machine) {
	t.Helper()
	c, m := computer.New(t), testMachine(role)
	m.VSphere = true
	c.Command("vmware-rpctool", "exit 127")
	c.Command("vmtoolsd", "exit 127")
	c.Command(tool, vmwareTools)
	c.Write(userDataKey, "secret\n", 0o600)
	return c, m
}

func TestBoot_ClearsGuestInfoBeforeEachStartOfK3s(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		role       bootdata.Role
		tool, unit string
	}{
		{bootdata.FirstServer, "vmware-rpctool", "k3s"},
		{bootdata.Worker, "vmtoolsd", "k3s-agent"},
	} {
		t.Run(string(tc.role), func(t *testing.T) {
			t.Parallel()
			c, m := newVSphereGuest(t, tc.role, tc.tool)
			c.Command("systemctl", `[ "$1" != start ] || cp `+userDataKey+` /root/at-start`)
			log, err := c.Boot(render(t, m))
			require.NoError(t, err, log)
			assert.Equal(t, "---\n", c.Read("/root/at-start"))
			assert.False(t, c.Exists("/root/guestinfo.ignition.config.data"))
			assert.False(t, c.Exists(keptSettings))

			c.Write(userDataKey, "secret\n", 0o600)
			c.Write("/root/guestinfo.ignition.config.data", "secret\n", 0o600)
			_, command, found := strings.Cut(c.Read("/etc/systemd/system/"+tc.unit+".service.d/10-guestinfo.conf"), "ExecStartPre=-")
			require.True(t, found)
			log, err = c.Run(strings.Fields(command)...)
			require.NoError(t, err, log)
			assert.Equal(t, "---\n", c.Read(userDataKey))
			assert.Equal(t, "e30=\n", c.Read("/root/guestinfo.ignition.config.data"))
		})
	}
}

func TestBoot_InstallsNoK3sIfGuestInfoStaysReadable(t *testing.T) {
	t.Parallel()
	for name, oneScript := range map[string]bool{"separate commands": false, "one script that ignores failures": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, m := newVSphereGuest(t, bootdata.Worker, "vmware-rpctool")
			m.ClusterAPIK3s, m.IgnoreFailures, m.PreCommands = oneScript, oneScript, []string{"true"}
			c.Write("/root/read-only", "", 0o600)
			log, err := c.Boot(render(t, m))
			require.Error(t, err)
			assert.Contains(t, log, "cannot clear guestinfo.userdata")
			assert.False(t, c.Exists("/root/installed"))
			assert.False(t, c.Exists(computer.Sentinel))
		})
	}
}

// cloud-init reads guestinfo at each boot, so it gets no user data after the first.
func TestBoot_ResumesAndKeepsTheSettingsWithoutGuestInfo(t *testing.T) {
	t.Parallel()
	c, m := newVSphereGuest(t, bootdata.Worker, "vmware-rpctool")
	modules := strings.NewReplacer("[write-files,", "[bootcmd, write-files,", "scripts-user", "scripts-per-boot, scripts-user")
	c.Write("/etc/cloud/cloud.cfg", modules.Replace(c.Read("/etc/cloud/cloud.cfg")), 0o644)
	c.Command("curl", "exit 6")
	data, err := Render(m, "bootcmd:\n- |\n  echo booted >>/root/boots\n\n  # runcmd:\ntimezone: UTC\n")
	require.NoError(t, err)
	_, err = c.Boot(data)
	require.Error(t, err)
	require.Equal(t, "---\n", c.Read(userDataKey))

	c.Command("curl", "echo 'echo installed >>/root/installed'")
	for range 2 {
		require.NoError(t, os.RemoveAll(c.Path("/run")))
		require.NoError(t, os.Mkdir(c.Path("/run"), 0o755))
		// NoCloud would restore the user data from this cache. The VMware datasource never does.
		require.NoError(t, os.Remove(c.Path("/var/lib/cloud/instances/"+computer.InstanceID+"/obj.pkl")))
		log, err := c.Boot(nil)
		require.NoError(t, err, log)
		require.True(t, c.Exists(computer.Sentinel), log)
	}
	assert.Equal(t, "installed\n", c.Read("/root/installed"))
	assert.Equal(t, "booted\nbooted\nbooted\n", c.Read("/root/boots"))
	assert.NotRegexp(t, `(?m)^(write_files|runcmd):`, c.Read(keptSettings))
	info, err := os.Stat(c.Path(keptSettings))
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o600), info.Mode())
}
