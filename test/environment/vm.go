//go:build linux

package environment

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"
	polling "k8s.io/apimachinery/pkg/util/wait"

	"github.com/capk3s/capk3s/test/programs"
)

const (
	// VMName is the name of a site's first host.
	VMName = "host-1"

	// VMAddress is its address.
	VMAddress = "192.0.2.11"

	// AcceleratorVariable selects QEMU's accelerator. By default, that is KVM if there is one, and otherwise emulation.
	AcceleratorVariable = "VM_ACCELERATOR"

	vmInterface = "vm0"

	// The processor has neither AES nor AVX, and the kernel no mitigations of speculative execution, because those are slow to emulate.
	vmProcessor     = "Nehalem"
	vmKernelOptions = "root=/dev/vda rw console=ttyS0 net.ifnames=0 quiet mitigations=off tsc=reliable " + vmRebootOnCrash

	// vmRebootOnCrash reboots the guest after a kernel crash. The kubelet configures that too, but only once it runs. QEMU 7.2's
	// emulation can crash a boot with "Oops: int3", by running stale instructions while the kernel patches its own code.
	vmRebootOnCrash = "oops=panic panic=1"

	// bootPatience is enough for emulation on a busy computer.
	bootPatience = 10 * time.Minute
)

// VM is a host with its own kernel, which runs Debian 13 in QEMU. Its cgroups, AppArmor and firewall have Debian's defaults.
type VM struct {
	// HostKey is the public key of its sshd.
	HostKey ssh.PublicKey

	engine *Engine
	dir    string
	login  ssh.Signer
	qemu   *Process
}

// StartVM boots the first host of a site that has no hosts. It accepts the key for root, and for admin, who may use sudo. Call Stop even
// after an error.
func (s *Site) StartVM(ctx context.Context, login ssh.Signer) (*VM, error) {
	vm := &VM{engine: s.engine, dir: filepath.Join(s.engine.data, "vm"), login: login}
	if err := vm.createDisk(ctx); err != nil {
		return vm, fmt.Errorf("creating the disk of the virtual machine: %w", err)
	}
	if err := ip(ctx, "tuntap add "+vmInterface+" mode tap", "link set "+vmInterface+" master "+siteBridge+" up"); err != nil {
		return vm, err
	}
	qemu, err := exec.LookPath("qemu-system-x86_64")
	if err != nil {
		return vm, err
	}
	vm.qemu = &Process{Name: "QEMU", LogPath: filepath.Join(s.engine.env.LogDir, "docker", "console.log"), path: qemu, args: []string{
		"-machine", "q35,accel=" + cmp.Or(os.Getenv(AcceleratorVariable), "kvm:tcg"), "-cpu", vmProcessor, "-smp", "2", "-m", "4G",
		"-nodefaults", "-display", "none", "-serial", "stdio", "-device", "virtio-rng-pci",
		"-kernel", vm.path("vmlinuz"), "-initrd", vm.path("initrd.img"), "-append", vmKernelOptions,
		// A killed QEMU leaves its writes in this computer's cache, so no flush is needed. The guest's own cache is lost.
		"-drive", "if=virtio,format=raw,cache=unsafe,file=" + vm.path("disk"),
		"-netdev", "tap,id=site,script=no,downscript=no,ifname=" + vmInterface, "-device", "virtio-net-pci,romfile=,netdev=site",
	}}
	return vm, vm.Boot(ctx)
}

func (vm *VM) path(name string) string { return filepath.Join(vm.dir, name) }

// createDisk adds the site's settings to the cached root file system.
func (vm *VM) createDisk(ctx context.Context) error {
	cache, err := programs.CacheDir()
	if err != nil {
		return err
	}
	gateway := Subnet.Addr().Next()
	err = writeFiles(vm.path("settings"), map[string][]byte{
		"etc/hostname":                      []byte(VMName + "\n"),
		"etc/hosts":                         fmt.Appendf(nil, "127.0.0.1 localhost %s\n%s %s\n", VMName, gateway, strings.Join(downloadHosts, " ")),
		"etc/resolv.conf":                   fmt.Appendln(nil, "nameserver", gateway),
		"etc/systemd/network/site.network":  fmt.Appendf(nil, "[Match]\nName=eth0\n[Network]\nAddress=%s/24\nGateway=%s\n", VMAddress, gatewayInside),
		"etc/ssl/certs/ca-certificates.crt": vm.engine.downloadCA,
		"etc/sudoers.d/admin":               []byte("admin ALL=(ALL) NOPASSWD: ALL\n"),
		"root/.ssh/authorized_keys":         ssh.MarshalAuthorizedKey(vm.login.PublicKey()),
		"home/admin/.ssh/authorized_keys":   ssh.MarshalAuthorizedKey(vm.login.PublicKey()),
	})
	if err != nil {
		return err
	}
	// The archive's device files are omitted, because the kernel provides /dev.
	const create = `mkdir root && tar -xf "$0" -C root --numeric-owner --exclude='./dev/*'
chmod -R a+rX settings && cp -r --remove-destination settings/. root/ && chown -R --reference=root/home/admin root/home/admin
cp root/boot/vmlinuz-* vmlinuz && cp root/boot/initrd.img-* initrd.img && cp root/etc/ssh/ssh_host_ed25519_key.pub host-key
mkfs.ext4 -q -d root disk 12G && rm -r root`
	cmd := exec.CommandContext(ctx, "sh", "-ec", create, filepath.Join(cache, "vm", "rootfs.tar"))
	cmd.Dir = vm.dir
	if printed, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, printed)
	}
	hostKey, err := os.ReadFile(vm.path("host-key"))
	if err == nil {
		vm.HostKey, _, _, _, err = ssh.ParseAuthorizedKey(hostKey)
	}
	return err
}

// Boot starts QEMU, and waits until the host accepts a login.
func (vm *VM) Boot(ctx context.Context) error {
	if err := vm.qemu.Start(); err != nil {
		return err
	}
	return vm.await(ctx, "true")
}

// Reboot shuts the host down in order, and waits for its next boot.
func (vm *VM) Reboot(ctx context.Context) error {
	const bootID = "cat /proc/sys/kernel/random/boot_id"
	previous, err := vm.Run(ctx, bootID+"; systemd-run --quiet --on-active=1 systemctl reboot")
	if err != nil {
		return err
	}
	return vm.await(ctx, `[ "$(`+bootID+`)" != `+previous+` ]`)
}

// Kill cuts the power, which loses all writes that the host has not sent to its disk.
func (vm *VM) Kill() { vm.qemu.Kill() }

func (vm *VM) await(ctx context.Context, condition string) error {
	var last error
	err := polling.PollUntilContextTimeout(ctx, time.Second, bootPatience, true, func(ctx context.Context) (bool, error) {
		if !vm.qemu.Running() {
			return false, fmt.Errorf("QEMU has exited: see %s", vm.qemu.LogPath)
		}
		// QEMU only pauses the guest after this error.
		if console, _ := os.ReadFile(vm.qemu.LogPath); bytes.Contains(console, []byte("KVM internal error")) {
			return false, fmt.Errorf("this computer's KVM cannot run the guest: set %s=tcg", AcceleratorVariable)
		}
		// A connection to a host that shuts down may never end.
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		_, last = vm.Run(ctx, condition)
		return last == nil, nil
	})
	if err != nil {
		return fmt.Errorf("waiting for the virtual machine: %w", errors.Join(err, last))
	}
	return nil
}

// Run runs shell commands as root, and returns their standard output without surrounding white space.
func (vm *VM) Run(ctx context.Context, commands string) (string, error) {
	address := net.JoinHostPort(VMAddress, "22")
	conn, err := (&net.Dialer{Timeout: 5 * time.Second}).DialContext(ctx, "tcp", address)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	connection, channels, requests, err := ssh.NewClientConn(conn, address, &ssh.ClientConfig{
		User: "root", Auth: []ssh.AuthMethod{ssh.PublicKeys(vm.login)},
		HostKeyCallback: ssh.FixedHostKey(vm.HostKey), HostKeyAlgorithms: []string{vm.HostKey.Type()},
	})
	if err != nil {
		return "", err
	}
	session, err := ssh.NewClient(connection, channels, requests).NewSession()
	if err != nil {
		return "", err
	}
	var stderr bytes.Buffer
	session.Stderr = &stderr
	printed, err := session.Output("set -e\n" + commands)
	if err != nil {
		err = fmt.Errorf("%s: %w: %s", commands, err, &stderr)
	}
	return strings.TrimSpace(string(printed)), err
}

// SaveLogs copies the journal of all boots and the logs of the current Pods into the environment's log directory.
func (vm *VM) SaveLogs(ctx context.Context) error {
	journal, err := vm.Run(ctx, "journalctl --no-pager")
	if err != nil {
		return err
	}
	logs := map[string][]byte{filepath.Base(vm.engine.MachineLog(VMName)): []byte(journal)}
	paths, err := vm.Run(ctx, "[ ! -d /var/log/pods ] || find /var/log/pods -name '*.log' -printf '%P\n'")
	if err != nil {
		return err
	}
	for path := range strings.FieldsSeq(paths) {
		// The kubelet can remove a log meanwhile.
		if log, err := vm.Run(ctx, "cat /var/log/pods/"+path); err == nil {
			logs[strings.ReplaceAll(path, "/", "_")] = []byte(log)
		}
	}
	return writeFiles(vm.engine.PodLogDir(), logs)
}

// Stop removes the host.
func (vm *VM) Stop() error {
	if vm.qemu == nil {
		return os.RemoveAll(vm.dir)
	}
	vm.Kill()
	return errors.Join(ip(context.Background(), "link delete "+vmInterface), os.RemoveAll(vm.dir))
}
