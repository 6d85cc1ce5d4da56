package existinghost

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/taskhost"
)

// listen returns a command that keeps a TCP port in use.
func listen(port string) string {
	return "busybox nc -l -p " + port + " -e true >/dev/null 2>&1 & until busybox netstat -ltn | grep -q :" + port + "; do :; done"
}

func onOverlay(h host, m *bootdata.Machine) {
	h.useRealNetwork()
	h.Write("/test/type", "overlay")
	m.PreCommands = []string{"cd /tmp; mkdir -p a b c /var/disk; mount -t overlay -o lowerdir=a,upperdir=b,workdir=c,userxattr disk /var/disk"}
	m.Config["data-dir"] = "/var/disk/k3s"
}

// withoutModule gives a host a modular kernel that lacks one module. The message is that of kmod 30.
func withoutModule(name string) func(host, *bootdata.Machine) {
	return func(h host, _ *bootdata.Machine) {
		h.Mounts = []string{"--dir", "/sys/module"}
		h.Write("/test/modules/modules.dep", "")
		h.Tool("lsmod", "")
		h.Tool("systemd-detect-virt", "exit 1")
		h.Tool("modprobe", `[ $2 != `+name+` ] || { echo "modprobe: FATAL: Module $2 not found in directory /test/modules" >&2; exit 1; }`)
	}
}

func TestRender_NamesWhyAHostIsUnfitUnlessTheSpecAllowsIt(t *testing.T) {
	t.Parallel()
	type change = func(host, *bootdata.Machine)
	command := func(text string) change { return func(_ host, m *bootdata.Machine) { m.PreCommands = []string{text} } }
	mounts := func(arguments ...string) change {
		return func(h host, _ *bootdata.Machine) { h.Mounts = arguments }
	}
	setting := func(name, value string) change { return func(_ host, m *bootdata.Machine) { m.Config[name] = value } }
	for name, tc := range map[string]struct {
		prepare change
		want    string
		allow   change
	}{
		"the API's port": {command(listen("6443")), "port 6443/tcp is in use", setting("bind-address", "192.0.2.11")},
		"etcd's port":    {command(listen("2380")), "port 2380/tcp is in use", setting("datastore-endpoint", "postgres://db")},
		"cgroup v1": {
			func(h host, m *bootdata.Machine) {
				h.Write("/test/cgroup/cpu/tasks", "")
				mounts("--ro-bind", h.Path("/test/cgroup"), "/sys/fs/cgroup")(h, m)
			},
			"has cgroup v1", func(_ host, m *bootdata.Machine) { m.Kubelet = []byte(`{"failCgroupV1":false}`) },
		},
		"no downloader": {
			command(`mkdir -p /test/tools; ln -sf /usr/bin/* /test/tools; rm -f /test/tools/curl /test/tools/wget; export PATH=/usr/local/sbin:/test/tools`),
			"neither curl nor wget", func(_ host, m *bootdata.Machine) {
				m.Install.AirGapped = new(true)
				m.Files = []bootdata.File{{Path: "/test/bin/k3s", Permissions: "0755", Content: []byte("#!/bin/sh\necho k3s version " + m.Version)}}
			},
		},
		"a read-only directory": {
			func(_ host, m *bootdata.Machine) { m.Install.Environment["INSTALL_K3S_BIN_DIR"] = "/usr/bin" },
			"/usr/bin is read-only", func(_ host, m *bootdata.Machine) { m.Install.Environment["INSTALL_K3S_BIN_DIR"] = "/test/bin" },
		},
		"no kernel log": {
			command("rm /dev/kmsg"),
			"has no /dev/kmsg", func(_ host, m *bootdata.Machine) {
				m.Kubelet = []byte(`{"featureGates":{"KubeletInUserNamespace":true}}`)
			},
		},
		"a data directory with noexec": {
			func(h host, m *bootdata.Machine) {
				h.useRealNetwork()
				m.PreCommands = []string{"mkdir -p /var/disk; mount -t tmpfs -o noexec disk /var/disk"}
				m.Config["data-dir"] = "/var/disk/k3s"
			},
			"is mounted with noexec", setting("data-dir", dataDir),
		},
		"a data directory on an overlay": {onOverlay, "(overlay) cannot hold containerd's overlay mounts", setting("snapshotter", "native")},
		"an overlay with a volume for containerd": {onOverlay, "cannot hold", func(_ host, m *bootdata.Machine) {
			m.PreCommands = append(m.PreCommands, "mkdir -p /var/disk/k3s/agent/containerd; mount -t tmpfs volume /var/disk/k3s/agent/containerd")
		}},
		"a missing module": {withoutModule("vxlan"), "lacks the modules vxlan,", setting("flannel-backend", "host-gw")},
		"a kernel without WireGuard": {
			func(h host, m *bootdata.Machine) {
				h.Tool("unshare", "echo 'Error: Unknown device type.'")
				m.Config["flannel-backend"] = "wireguard-native"
			},
			"lacks the module wireguard", setting("flannel-backend", "vxlan"),
		},
		"a missing module of a container": {
			withoutModule("xt_conntrack"), "lacks the modules xt_conntrack,", func(h host, _ *bootdata.Machine) { h.Tool("systemd-detect-virt", "exit 0") },
		},
		"a kernel without its index": {
			withoutModule("overlay"), "lacks the modules overlay,", func(h host, _ *bootdata.Machine) { h.Remove("/test/modules/modules.dep") },
		},
		"a module that a worker may not need": {
			withoutModule("xt_conntrack"), "install kernel-modules-extra", func(_ host, m *bootdata.Machine) { m.Role = bootdata.Worker },
		},
		"a nearly full disk": {
			func(h host, _ *bootdata.Machine) {
				h.Write("/test/disk", "/dev/sda 100000000 97000000 3000000 97% /\n")
			},
			"is nearly full", func(_ host, m *bootdata.Machine) { m.Kubelet = []byte(`{"evictionHard":{"nodefs.available":"1%"}}`) },
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h, m := newHost(t), sshMachine()
			tc.prepare(h, &m)
			assert.Contains(t, h.bootstrap(m, "own"), tc.want)
			assert.Empty(t, h.Read(taskhost.Starts))

			h, m = newHost(t), sshMachine()
			tc.prepare(h, &m)
			tc.allow(h, &m)
			assert.Empty(t, h.bootstrap(m, "own"))
		})
	}
}

func TestChecks_WarnIfTraefikWouldTakeThePortOfAProgram(t *testing.T) {
	t.Parallel()
	for disabled, warns := range map[string]bool{"coredns": true, "traefik": false, "servicelb": false} {
		h, m := newHost(t), sshMachine()
		h.useRealNetwork()
		m.Config["disable"] = []string{disabled}
		h.Write("/test/checks.sh", "machine=any\n"+settings(m)+hostscript.Common+hostscript.Preflight+Checks(&bootstrapv1.KThreesConfigSpec{}, m))
		require.Empty(t, h.sh(listen("443")+"; sh /test/checks.sh >/test/checks.log"))
		output := h.Read("/test/checks.log")
		assert.Equal(t, warns, strings.Contains(output, "a program listens on port 443/tcp"), "without %s: %s", disabled, output)
		assert.NotContains(t, output, "port 80/tcp")
	}
}

// A recovery checks a previous server before it becomes a worker, whose spec does not allow cgroup v1.
func TestChecks_IgnoreTheSettingsOfAPreviousMachine(t *testing.T) {
	t.Parallel()
	h, m := newHost(t), sshMachine()
	h.Write("/test/cgroup/cpu/tasks", "")
	h.Mounts = []string{"--ro-bind", h.Path("/test/cgroup"), "/sys/fs/cgroup"}
	h.Write(dataDir+"/agent/etc/kubelet.conf.d/50.conf", `{"failCgroupV1":false}`)
	h.Write("/test/checks.sh", "machine=any\n"+settings(m)+hostscript.Common+hostscript.Preflight+Checks(&bootstrapv1.KThreesConfigSpec{}, m))
	require.Empty(t, h.sh("sh /test/checks.sh >/test/checks.log || true"))
	assert.Contains(t, h.Read("/test/checks.log"), "has cgroup v1")
}

// Two commands of "up" can check a host before one of them reserves it.
func TestChecks_PassWhileADifferentCommandRunsThem(t *testing.T) {
	t.Parallel()
	h := newHost(t)
	checks := Checks(&bootstrapv1.KThreesConfigSpec{}, sshMachine())
	h.Write("/test/checks.sh", "machine=any\n"+settings(sshMachine())+hostscript.Common+hostscript.Preflight+checks)
	h.Tool("rm", `[ -n "${nested:-}" ] || nested=true sh /test/checks.sh >>/test/nested.log || echo failed >>/test/nested.log; exec /bin/rm "$@"`)
	assert.Empty(t, h.sh("sh /test/checks.sh"))
	assert.NotContains(t, h.Read("/test/nested.log"), "failed")
}

func TestRender_RunsKubeVIPOnlyForAnUnusedAddress(t *testing.T) {
	t.Parallel()
	const (
		pod = dataDir + "/agent/pod-manifests/kube-vip.yaml"
		// The neighbor is in a network namespace of its own.
		network = `PATH=$PATH:/usr/sbin:/sbin
unshare -n sh -c ': >/test/neighbor; exec /usr/bin/sleep 100' >/dev/null 2>&1 &
until [ -e /test/neighbor ]; do :; done
ip link add eth0 up type veth peer eth1 netns $!; ip address add 192.0.2.11/24 dev eth0; ip address add 2001:db8::11/64 dev eth0 nodad
nsenter -n -t $! sh -c 'ip link set eth1 up; ip address add 192.0.2.12/24 dev eth1'`
	)
	for name, tc := range map[string]struct {
		role               bootdata.Role
		endpoint, command  string
		refusal, wantedPod string
	}{
		"an unused address":           {role: bootdata.FirstServer, endpoint: "192.0.2.10", wantedPod: `vip_subnet "32"`},
		"a different device":          {role: bootdata.FirstServer, endpoint: "192.0.2.12", refusal: "192.0.2.12 is the address of a different device"},
		"a load balancer":             {role: bootdata.FirstServer, endpoint: "192.0.2.12", command: "rm " + pod},
		"a host that is down":         {role: bootdata.FirstServer, endpoint: "192.0.2.13", command: "export ENDPOINT_HOST=pi3", refusal: "address of pi3"},
		"the virtual IP of a server":  {role: bootdata.JoiningServer, endpoint: "192.0.2.12", wantedPod: `vip_subnet "32"`},
		"the own address of a server": {role: bootdata.JoiningServer, endpoint: "192.0.2.12", command: "export ENDPOINT_HOST=pi2"},
		"its own address":             {role: bootdata.FirstServer, endpoint: "2001:DB8:0::11"},
		"an unused IPv6 address":      {role: bootdata.JoiningServer, endpoint: "2001:db8::10", wantedPod: `vip_subnet "128"`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h, m := newHost(t), sshMachine()
			h.useRealNetwork()
			m.Role, m.Endpoint.Host, m.PreCommands = tc.role, tc.endpoint, []string{network, tc.command}
			m.Files = []bootdata.File{{Path: pod, Content: []byte(`vip_subnet "32"`)}}
			output := h.bootstrap(m, "own")
			if tc.refusal != "" {
				assert.Contains(t, output, tc.refusal)
				return
			}
			require.Empty(t, output)
			assert.Equal(t, tc.wantedPod, h.files()[pod])
		})
	}
}
