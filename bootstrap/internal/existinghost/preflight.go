package existinghost

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
)

// hostChecks returns the shell function check_host. It omits each check whose cause the spec may correct or make harmless.
func hostChecks(m bootdata.Machine) string {
	texts := slices.Concat(m.PreCommands, m.Config.Keys(), m.Config.Strings("kubelet-arg"), slices.Collect(maps.Keys(m.Install.Environment)))
	for _, file := range m.Files {
		texts = append(texts, file.Path, string(file.Content))
	}
	lines := []string{"check_host() {", ":"}
	for _, check := range []struct{ command, unless string }{
		{"require_cgroups", `cgroup_enable|cmdline|grub`},
		{"require_host_name", `hostnamectl|/etc/hostname|\bhostname |node-name|NODE_NAME|hostname-override`},
		{fmt.Sprint("require_clock ", m.ExistingHost.NotBefore.Unix()), `timedatectl|timesync|chrony|\bs?ntp|hwclock|date (-s|--set)`},
		{"warn_about_interface", `flannel-iface|node-ip`},
	} {
		if !slices.ContainsFunc(texts, regexp.MustCompile(check.unless).MatchString) {
			lines = append(lines, check.command)
		}
	}
	return strings.Join(append(lines, "}"), "\n")
}
