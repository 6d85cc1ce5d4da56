package existinghost

import (
	"cmp"
	_ "embed"
	"path"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/internal/spec/k3srelease"
	"github.com/capk3s/capk3s/pkg/k3s"
)

//go:embed check.sh
var checkFunctions string

// checkFile returns the script with which the bootstrap checks a host for this machine.
func checkFile(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine) bootdata.File {
	script := "machine=any\n" + settings(m) + hostscript.Common + hostscript.Preflight + `
# After an earlier attempt, K3s itself has the ports and the virtual IP.
[ -z "$(first_service)" ] || exit 0
exec >"$state/unfit" 2>&1
has_own_files=true
` + Checks(spec, m)
	switch m.Role {
	case bootdata.FirstServer:
		script += "check_virtual_ip first\n"
	case bootdata.JoiningServer, bootdata.RestoredServer:
		script += "check_virtual_ip joining\n"
	}
	return bootdata.SecretFile(bootdata.Dir+"/check.sh", []byte(script))
}

// Checks returns shell code that fails if a host without K3s does not suit the machine. It changes nothing, and needs the functions of
// package hostscript.
func Checks(spec *bootstrapv1.KThreesConfigSpec, m bootdata.Machine) string {
	config := m.Config.WithDropIns(spec)
	var checks []string
	add := func(words ...string) { checks = append(checks, hostscript.Words(words...)) }
	environment := m.Install.Environment
	binIsReadOnly := environment["INSTALL_K3S_BIN_DIR_READ_ONLY"] == "true"
	airGapped := m.Install.AirGapped != nil && *m.Install.AirGapped
	if !airGapped && !binIsReadOnly && environment["INSTALL_K3S_SKIP_DOWNLOAD"] == "" {
		add("require_downloader")
	}
	if !binIsReadOnly {
		add("require_writable_bin")
	}
	add("require_writable", config.DataDir(), "Set agentConfig.dataDir to a writable directory")
	add("require_writable", path.Dir(k3s.ConfigPath), "K3s reads its configuration there. Use a system on which that directory is writable")
	if environment["INSTALL_K3S_SYSTEMD_DIR"] == "" {
		add("require_writable_units")
	}
	add("require_space", freePercent(m, config))
	add("require_executable_data")
	add("warn_about_volatile_data")
	hasKubelet := config.Effective("disable-agent") != "true"
	if hasKubelet && k3srelease.NeedsCgroupV2(m.Version, spec) {
		add("require_cgroup_v2")
	}
	if hasKubelet && !mayDoWithoutKernelLog(m, config) {
		add("require_kernel_log")
	}
	if hasKubelet {
		required, expected := kernelModules(m, config)
		add("check_modules", strings.Join(required, " "), strings.Join(expected, " "))
	}
	if hasKubelet && usesOverlay(config) {
		add("require_overlay")
	}
	for _, port := range tcpPorts(m, config, hasKubelet) {
		add("require_free_port", "tcp", port)
	}
	if hasKubelet {
		// A worker's settings do not show whether the servers disable Traefik.
		for _, port := range config.IngressPorts() {
			add("warn_about_ingress_port", port)
		}
	}
	// A worker gets the backend from the servers, so it is unknown here.
	if m.Role != bootdata.Worker && hasKubelet {
		switch config.Effective("flannel-backend") {
		case "vxlan":
			add("require_free_vxlan_port")
		case "wireguard-native":
			add(append([]string{"require_wireguard"}, wireGuardPorts(config)...)...)
		}
	}
	return settings(m) + checkFunctions + strings.Join(checks, "\n") + "\n"
}

// wireGuardPorts returns Flannel's port for each family of the Pods' ranges.
func wireGuardPorts(config k3s.Config) (ports []string) {
	ranges := config.Effective("cluster-cidr")
	if strings.Contains(ranges, ".") {
		ports = append(ports, "51820")
	}
	if strings.Contains(ranges, ":") {
		ports = append(ports, "51821")
	}
	return ports
}

// mayDoWithoutKernelLog reports whether the spec could create /dev/kmsg, or lets the kubelet start without it.
func mayDoWithoutKernelLog(m bootdata.Machine, config k3s.Config) bool {
	texts := slices.Concat([]string{string(m.Kubelet)}, config.Strings("kubelet-arg"))
	for _, file := range m.Files {
		texts = append(texts, string(file.Content))
	}
	return slices.ContainsFunc(texts, func(text string) bool {
		return strings.Contains(text, "kmsg") || strings.Contains(text, "KubeletInUserNamespace")
	})
}

// usesOverlay reports whether K3s starts its own containerd with the default snapshotter.
func usesOverlay(config k3s.Config) bool {
	hasOwnRuntime := config.Effective("container-runtime-endpoint") != "" || config.Effective("docker") == "true"
	return !hasOwnRuntime && config.Effective("snapshotter") == "overlayfs"
}

// kernelModules returns the modules without which the machine cannot run Pods, and those that it probably needs. A worker gets its
// network settings from the servers, so they are unknown here.
func kernelModules(m bootdata.Machine, config k3s.Config) (required, expected []string) {
	if usesOverlay(config) {
		required = append(required, "overlay")
	}
	if m.Role == bootdata.Worker {
		return required, []string{"br_netfilter", "xt_conntrack", "vxlan"}
	}
	backend := cmp.Or(config.Effective("flannel-backend"), "vxlan")
	if backend == "vxlan" {
		required = append(required, "vxlan")
	}
	if backend != "none" {
		expected = append(expected, "br_netfilter")
	}
	setsProxyMode := strings.Contains(strings.Join(config.Strings("kube-proxy-arg"), " "), "proxy-mode")
	if config.Effective("disable-kube-proxy") != "true" && !setsProxyMode {
		required = append(required, "xt_conntrack")
	}
	return required, expected
}

// freePercent returns the share of a disk below which the kubelet evicts Pods, or "0" if the spec sets its own thresholds.
func freePercent(m bootdata.Machine, config k3s.Config) string {
	if strings.Contains(string(m.Kubelet)+strings.Join(config.Strings("kubelet-arg"), " "), "eviction") {
		return "0"
	}
	return "5"
}

// tcpPorts returns the ports on which K3s listens. With bind-address, a load balancer on the host may use a port on a different address.
func tcpPorts(m bootdata.Machine, config k3s.Config, hasKubelet bool) (ports []string) {
	setsPort := func(flag string) bool { return strings.HasPrefix(strings.TrimLeft(flag, "-"), "port=") }
	if hasKubelet && !slices.ContainsFunc(config.Strings("kubelet-arg"), setsPort) {
		ports = append(ports, "10250")
	}
	if m.Role == bootdata.Worker {
		return append(ports, cmp.Or(config.Effective("lb-server-port"), "6444"))
	}
	if config["bind-address"] == nil {
		ports = append(ports, cmp.Or(config.Effective("https-listen-port"), "6443"))
	}
	if !config.HasDatastore() && config.Effective("disable-etcd") != "true" {
		ports = append(ports, "2379", "2380")
	}
	return ports
}
