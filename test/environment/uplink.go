package environment

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// onlineVariable gives the environment access to the internet if it is not empty. Only "make test-docker ONLINE=1" sets it.
const onlineVariable = "CAPK3S_ONLINE"

// The uplink is slirp4netns, a NAT in user space. It needs no change to the host's interfaces or firewall.
const (
	uplinkDevice = "tap0"
	uplinkDNS    = "10.0.2.3"
)

// startUplink connects the network namespace of a process to the caller's network, except for its loopback addresses.
// The connection lasts until stop is called or the caller exits.
func startUplink(pid int) (stop func(), err error) {
	control, theirs, err := socketPair()
	if err != nil {
		return nil, err
	}
	var output bytes.Buffer
	cmd := exec.Command("slirp4netns", "--configure", "--disable-host-loopback", "--ready-fd=3", "--exit-fd=4", strconv.Itoa(pid), uplinkDevice)
	cmd.ExtraFiles, cmd.Stderr = []*os.File{theirs, theirs}, &output
	err = cmd.Start()
	theirs.Close()
	if err != nil {
		control.Close()
		return nil, fmt.Errorf("starting the uplink: %w", err)
	}
	stop = func() {
		control.Close()
		_ = cmd.Wait() // It has no work left, whatever its status is.
	}
	if _, err := control.Read(make([]byte, 1)); err != nil {
		stop()
		return nil, fmt.Errorf("slirp4netns exited before the uplink was ready: %s", &output)
	}
	return stop, nil
}

// useUplink routes the bridge and DNS through the uplink. It runs inside the environment.
func useUplink(dir string) error {
	if err := os.WriteFile("/proc/sys/net/ipv4/ip_forward", []byte("1"), 0o600); err != nil {
		return fmt.Errorf("enabling IP forwarding: %w", err)
	}
	masquerade := exec.Command("iptables", "-t", "nat", "-A", "POSTROUTING", "-o", uplinkDevice, "-j", "MASQUERADE")
	if out, err := masquerade.CombinedOutput(); err != nil {
		return fmt.Errorf("enabling NAT: %w: %s", err, out)
	}
	const path = "/etc/resolv.conf"
	content := []byte("nameserver " + uplinkDNS + "\n")
	// systemd-resolved links the file into /run, which is empty in the environment.
	if link, err := os.Readlink(path); err == nil {
		if !filepath.IsAbs(link) {
			link = filepath.Join(filepath.Dir(path), link)
		}
		if strings.HasPrefix(link, "/run/") {
			return writeFiles(filepath.Dir(link), map[string][]byte{filepath.Base(link): content})
		}
	}
	if err := writeFiles(dir, map[string][]byte{"resolv.conf": content}); err != nil {
		return err
	}
	if err := syscall.Mount(filepath.Join(dir, "resolv.conf"), path, "", syscall.MS_BIND, ""); err != nil {
		return fmt.Errorf("replacing %s: %w", path, err)
	}
	return nil
}
