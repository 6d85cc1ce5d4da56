package existinghost

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/programs"
)

// cleanUpAsProvider sends the current cleanup for the claim "own".
func (h host) cleanUpAsProvider() string { return h.sh("sh " + h.writeCleanup() + " --force") }

func (h host) writeCleanup() (path string) {
	h.Write("/test/cleanup.sh", "machine=own\ndata="+dataDir+"\nbin=/usr/local/bin\nendpoint=\n"+hostscript.Common+hostscript.Cleanup)
	return "/test/cleanup.sh"
}

func TestCleanup_KeepsAK3sThatWasInstalledAfterTheMachines(t *testing.T) {
	t.Parallel()
	eachInstaller(t, func(t *testing.T, h host) {
		require.Empty(t, h.bootstrap(sshMachine(), "own"))
		const uninstall = "K3S_DATA_DIR=" + dataDir + " sh /test/bin/k3s-uninstall.sh; true"
		h.Run("sh", "-c", uninstall+"; INSTALL_K3S_BIN_DIR=/test/bin sh /test/install.sh")
		h.Write(dataDir+"/storage/pvc-1/photo", "the data of a different cluster")
		before := h.Files("/etc", dataDir)
		for range 2 {
			assert.Contains(t, h.cleanUpAsProvider(), "nothing was removed, because the host has a K3s without")
		}
		assert.Equal(t, before, h.Files("/etc", dataDir))

		h.Run("sh", "-c", uninstall)
		assert.Empty(t, h.cleanUpAsProvider())
	})
}

// writeLater writes a file that is newer than all others, whatever the resolution of the file system's clock.
func (h host) writeLater(path string) {
	h.Write(path, "later")
	require.NoError(h.t, os.Chtimes(h.Path(path), time.Time{}, time.Now().Add(time.Minute)))
}

func TestCleanup_KeepsADifferentKubernetesThatWasInstalledLater(t *testing.T) {
	t.Parallel()
	const kubeletState = "/var/lib/kubelet/cpu_manager_state"
	for name, tc := range map[string]struct {
		file       string
		uninstalls bool
	}{
		"any kubelet instead of K3s": {kubeletState, true},
		"RKE2 beside K3s":            {"/var/lib/rancher/rke2/agent/client-kubelet.crt", false},
		"kubeadm beside K3s":         {"/etc/kubernetes/kubelet.conf", false},
	} {
		t.Run(name, func(t *testing.T) {
			eachInstaller(t, func(t *testing.T, h host) {
				require.Empty(t, h.bootstrap(sshMachine(), "own"))
				if tc.uninstalls {
					h.Run("sh", "-c", "K3S_DATA_DIR="+dataDir+" sh /test/bin/k3s-uninstall.sh; true")
					// An earlier cleanup has failed.
					h.Write(state+"/uninstall.log", "")
				}
				h.writeLater(tc.file)
				for _, directory := range []string{"/var/lib/kubelet/pods/1", "/var/lib/cni/networks/a", "/var/log/pods/default_a_1"} {
					h.Write(directory+"/file", "of a different cluster")
				}
				before := h.files()
				assert.Contains(t, h.cleanUpAsProvider(), "nothing was removed, because the host has a different Kubernetes")
				assert.Equal(t, before, h.files())

				h.Remove(tc.file)
				assert.Empty(t, h.cleanUpAsProvider())
			})
		})
	}
}

func TestCleanup_KeepsTheFilesOfARunningKubelet(t *testing.T) {
	t.Parallel()
	eachInstaller(t, func(t *testing.T, h host) {
		require.Empty(t, h.bootstrap(sshMachine(), "own"))
		h.Write("/var/lib/kubelet/pods/1/file", "of a different cluster")
		assert.Contains(t, h.sh("printf kubelet >/proc/$$/comm; sh "+h.writeCleanup()+" --force; exit $?"), "a different Kubernetes")
		assert.FileExists(t, h.Path("/var/lib/kubelet/pods/1/file"))
	})
}

func TestCleanup_ErasesTheKubeletOfItsOwnK3s(t *testing.T) {
	t.Parallel()
	for _, interrupted := range []bool{false, true} {
		h := newHost(t)
		h.Write("/etc/kubernetes/kubelet.conf", "of an installation from before the claim")
		require.NoError(t, os.Chtimes(h.Path("/etc/kubernetes/kubelet.conf"), time.Time{}, time.Now().Add(-time.Hour)))
		before := h.files()
		require.Empty(t, h.bootstrap(sshMachine(), "own"))
		h.Write("/var/lib/kubelet/cpu_manager_state", "")
		if interrupted {
			h.Run("sh", "-c", "K3S_DATA_DIR="+dataDir+" sh /test/bin/k3s-uninstall.sh")
			h.writeLater(state + "/uninstall.log")
		}
		require.Empty(t, h.cleanUpAsProvider())
		assert.Equal(t, before, h.files())
	}
}

func TestCleanup_RemovesTheFilesOfAnInterruptedUpdate(t *testing.T) {
	t.Parallel()
	const update = dataDir + "/capk3s-update"
	for _, phase := range []string{"staged", "trying-next", "done", "rolled-back"} {
		t.Run(phase, func(t *testing.T) {
			eachInstaller(t, func(t *testing.T, h host) {
				h.Write("/etc/own", "own")
				h.Write("/etc/replaced", "own")
				before := h.files()
				m := sshMachine()
				m.Files = []bootdata.File{{Path: "/etc/replaced", Content: []byte("of the bootstrap")}}
				require.Empty(t, h.bootstrap(m, "own"))

				h.Write(update+"/id", "a")
				h.Write(update+"/phase."+phase, "")
				for number, path := range []string{"/etc/own", "/etc/replaced", "/etc/new/it's added", "/var/pods/agent/pod-manifests/vip.yaml"} {
					h.Write(fmt.Sprintf("%s/files/%d/path", update, number), path+"\n")
					stem := strings.Replace(path, "pod-manifests/", "pod-manifests/.", 1)
					h.Write(stem+".capk3s-next", "of the update")
					if previous, exists := h.files()[path]; exists && phase != "staged" {
						h.Write(stem+".capk3s-previous", previous)
						h.Write(stem+".capk3s-revert", previous)
					}
					if phase == "trying-next" || phase == "done" {
						h.Write(path, "of the update")
					}
				}
				for _, path := range []string{"/test/bin/k3s.capk3s-next", "/etc/systemd/system/capk3s-task.service.capk3s-new", "/run/capk3s-image-file"} {
					h.Write(path, "")
				}
				require.Empty(t, h.cleanUpAsProvider())
				assert.Equal(t, before, h.files())
				assert.NoFileExists(t, h.Path("/test/bin/k3s.capk3s-next"), "the state of its update is lost")
			})
		})
	}
}

func TestCleanup_KeepsTheFilesFromBeforeTheClaim(t *testing.T) {
	t.Parallel()
	own := map[string]string{
		"/var/log/containers/shop.log": "order 1041 paid", "/var/log/pods/old_pod_1/main/0.log": "old", "/var/lib/cni/networks/podman/it's last": "10.88.0.2",
		"/run/flannel/subnet.env": "own",
	}
	for name, hasList := range map[string]bool{"a new claim": true, "a claim of v0.8.0": false} {
		t.Run(name, func(t *testing.T) {
			eachInstaller(t, func(t *testing.T, h host) {
				for path, content := range own {
					h.Write(path, content)
				}
				before := h.files()
				require.Empty(t, h.bootstrap(sshMachine(), "own"))
				later := []string{"/var/log/pods/default_a_1", "/var/lib/cni/networks/cbr0", "/run/k3s/containerd"}
				for _, directory := range later {
					h.Write(directory+"/file", "of the Machine")
					for _, path := range []string{directory, directory + "/file"} {
						require.NoError(t, os.Chtimes(h.Path(path), time.Time{}, time.Now().Add(time.Minute)))
					}
				}
				if hasList {
					require.NoError(t, os.Symlink("/var/log/pods/default_a_1/file", h.Path("/var/log/containers/a_default_main-1.log")))
				} else {
					h.Remove(state + "/existing")
				}
				h.Write("/var/log/containers/shop.log.1", "rotated")
				before["/var/log/containers/shop.log.1"] = "rotated"
				require.Empty(t, h.cleanUpAsProvider())
				assert.Equal(t, before, h.files())
			})
		})
	}
}

func TestCleanup_UninstallsAWorkerWithItsOwnToken(t *testing.T) {
	t.Parallel()
	eachInstaller(t, func(t *testing.T, h host) {
		before := h.files()
		m := sshMachine()
		m.Role, m.PerMachineToken = bootdata.Worker, true
		require.Empty(t, h.bootstrap(m, "own"))
		h.Write("/etc/systemd/system/k3s-agent-unlock.service", "the unit of v0.8.0")
		require.Empty(t, h.cleanUpAsProvider())
		assert.Equal(t, before, h.files())
	})
}

func TestCleanup_RemovesOnlyTheInterfacesAndRulesOfTheCNI(t *testing.T) {
	t.Parallel()
	programs.Skip(t, programs.Installed("ip", "iptables"))
	const (
		own = `ip link add lxcbr0 type veth peer calibration0
iptables -A INPUT -i cilium_host -m comment --comment California -j ACCEPT; iptables -t nat -N OWN
`
		cni = `ip link add cilium_host type veth peer cilium_net; ip address add 10.42.0.77/32 dev cilium_host
ip link add lxc0123456789ab type veth peer eth9; ip link add cali0123456789a type veth peer eth8
for table in filter nat; do for tables in iptables ip6tables; do
	$tables -t $table -N CILIUM_INPUT; $tables -t $table -I INPUT -j CILIUM_INPUT; $tables -t $table -A CILIUM_INPUT -j ACCEPT
	$tables -t $table -N cali-INPUT; $tables -t $table -I INPUT -g cali-INPUT; $tables -t $table -A OUTPUT -m comment --comment cali:abc -j ACCEPT
done; done
`
		list = `list() { ip -br link | cut -d ' ' -f 1; { iptables-save; ip6tables-save; } | grep -E '^-A|^:[^ ]* - '; }
`
	)
	h := newHost(t)
	require.Empty(t, h.bootstrap(sshMachine(), "own"))
	h.useRealNetwork()
	h.Write("/test/cleanup.sh", "machine=own\ndata="+dataDir+"\nbin=/usr/local/bin\nendpoint=\n"+hostscript.Common+hostscript.Cleanup)
	h.Run("sh", "-ec", "PATH=$PATH:/usr/sbin:/sbin\n"+list+own+"list >/test/before\n"+cni+"sh /test/cleanup.sh --force; list >/test/after")
	assert.Contains(t, h.Read("/test/before"), "California")
	assert.Equal(t, h.Read("/test/before"), h.Read("/test/after"))
}

// useRealNetwork gives each later command an empty network, and the real programs for it.
func (h host) useRealNetwork() {
	h.Remove("/test/bin/ip")
	h.Mounts = []string{"--cap-add", "ALL", "--ro-bind-try", "/etc/alternatives", "/etc/alternatives"}
}
