package bootdata

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
)

// airGappedScript is the default path of the install script on an air-gapped machine.
const airGappedScript = "/opt/install.sh"

// alwaysNoProxy lists the addresses that always bypass the proxy: loopback and the usual private node networks. etcd peers use
// HTTP, and would otherwise connect through the proxy. K3s adds the pod and Service CIDRs and the cluster domain itself.
var alwaysNoProxy = []string{"localhost", "127.0.0.1", "::1", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"}

// environment returns the install and proxy settings as shell variable assignments, which the bootstrap script sources at
// startup. The result is empty if all settings have their default values.
func (m Machine) environment() string {
	var lines strings.Builder
	set := func(prefix, name, value string) {
		if value != "" {
			lines.WriteString(prefix + name + "=" + quoted(value) + "\n")
		}
	}
	export := func(name, value string) { set("export ", name, value) }

	m.exportProxy(export)
	install := m.Install
	airGapped := ptr.Deref(install.AirGapped, false)
	if airGapped {
		export("INSTALL_K3S_SKIP_DOWNLOAD", "true")
	}
	export("INSTALL_K3S_ARTIFACT_URL", install.ArtifactURL)
	// Install scripts up to K3s 1.35 read GITHUB_URL instead of INSTALL_K3S_ARTIFACT_URL.
	export("GITHUB_URL", strings.TrimSuffix(install.ArtifactURL, "/download"))
	export("CURL_CA_BUNDLE", install.CAFile)
	for _, name := range slices.Sorted(maps.Keys(install.Environment)) {
		export(name, string(install.Environment[name]))
	}

	set("", "boot_script_url", install.ScriptURL)
	set("", "boot_script_sum", install.ScriptSHA256)
	set("", "boot_ca_file", install.CAFile)
	switch {
	case install.ScriptPath != "":
		set("", "boot_script", install.ScriptPath)
	case airGapped:
		set("", "boot_script", airGappedScript)
	}
	if m.OneScript() {
		// If a command reads cloud-init instance data that does not exist, log a message and continue the bootstrap. This matches
		// the cluster-api-k3s provider.
		set("", "boot_missing", "boot_say")
	}
	if m.ExistingHost != nil {
		// The provider resumes an interrupted bootstrap, so the host's own cloud-init must not.
		lines.WriteString("boot_again=\n")
	}
	return lines.String()
}

// exportProxy exports the proxy variables in upper and lower case, because tools differ in which form they read.
func (m Machine) exportProxy(export func(name, value string)) {
	proxy := m.Proxy
	if proxy.HTTPProxy == "" && proxy.HTTPSProxy == "" {
		return
	}
	for _, variable := range []struct{ name, value string }{
		{"http_proxy", proxy.HTTPProxy}, {"https_proxy", proxy.HTTPSProxy}, {"no_proxy", m.NoProxy()},
	} {
		export(strings.ToUpper(variable.name), variable.value)
		export(variable.name, variable.value)
	}
}

// NoProxy returns the comma-separated destinations that the machine must reach without a proxy.
func (m Machine) NoProxy() string {
	return strings.Join(slices.Concat(m.Proxy.NoProxy, []string{m.Endpoint.Host}, alwaysNoProxy), ",")
}

var plainWord = regexp.MustCompile(`^[A-Za-z0-9_./+-]+$`)

// CommandLine returns [Plan.Command] as a shell command line, with arguments quoted where necessary.
func (p Plan) CommandLine() string {
	words := slices.Clone(p.Command)
	for i, word := range words {
		if !plainWord.MatchString(word) {
			words[i] = quoted(word)
		}
	}
	return strings.Join(words, " ")
}

// quoted escapes text as one literal shell word.
func quoted(text string) string {
	return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
}
