package k3s

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/capk3s/capk3s/internal/spec/componentflags"
)

// forkFlags lists the flags that K3s' fork of Kubernetes may accept although upstream does not.
var forkFlags = []string{
	"advertise-port", "add-dir-header", "alsologtostderr", "log-backtrace-at", "log-dir", "log-file", "log-file-max-size", "logtostderr",
	"containerd", "one-output", "skip-headers", "skip-log-headers", "stderrthreshold",
}

// plainName matches the names that are checked and quoted. Other text may be computed on the machine, or be part of a value.
var plainName = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9-]{0,79}$`)

// flagSource is a place in the spec that configures a component.
type flagSource struct {
	component, field string

	// secret is true if the names may come from a Secret.
	secret bool

	// certain is false if the component may not run, or may not use the names.
	certain bool
}

// checkFlags compares the components' flags, feature gates and admission plugins with those of the Kubernetes version. The message of
// a fatal problem is the same in every version that has the problem, so that callers can tell whether an upgrade causes it.
func (c *checker) checkFlags() {
	c.checkComponent("kubelet", true)
	gates := c.kubelet.FeatureGates
	for _, name := range slices.Sorted(maps.Keys(gates)) {
		source := flagSource{component: "kubelet", field: c.kubeletSource("featureGates"), secret: c.kubelet.Sources["featureGates"].Secret, certain: true}
		c.checkName(source, componentflags.FeatureGates, name, strconv.FormatBool(gates[name]))
	}
	// A worker's kube-proxy is disabled by the servers, whose settings may be unknown.
	if disabled, known := c.cluster["disable-kube-proxy"]; disabled != true {
		c.checkComponent("kube-proxy", (c.server || known) && len(c.effective.argValues("kube-proxy-arg", "config")) == 0)
	}
	if !c.server {
		return
	}
	for _, name := range []string{"apiserver", "controller-manager", "scheduler"} {
		if c.effective["disable-"+name] != true {
			c.checkComponent("kube-"+name, true)
		}
	}
}

func (c *checker) checkComponent(component string, certain bool) {
	setting := component + "-arg"
	emulated := c.effective.lastArg(setting, "emulated-version") != ""
	for _, arg := range c.usedArgs(setting) {
		source := flagSource{component: component, field: c.sourceOfEntry(setting, arg), secret: c.secret[setting], certain: certain}
		name, value := parseArg(arg)
		if name = strings.TrimRight(name, "+-"); !slices.Contains(forkFlags, name) {
			c.checkName(source, component, name, "")
		}
		switch name {
		case "feature-gates":
			// An emulated version has the feature gates of that version.
			source.certain = certain && !emulated
			for _, entry := range splitEntries([]string{value}) {
				gate, enabled, _ := strings.Cut(strings.TrimPrefix(entry, "kube:"), "=")
				c.checkName(source, componentflags.FeatureGates, strings.TrimSpace(gate), strings.TrimSpace(enabled))
			}
		case "enable-admission-plugins", "disable-admission-plugins":
			for _, plugin := range splitEntries([]string{value}) {
				c.checkName(source, componentflags.AdmissionPlugins, plugin, "")
			}
		}
	}
}

// checkName checks one name of a group in the table. value is the value of a feature gate.
func (c *checker) checkName(source flagSource, group, name, value string) {
	if !plainName.MatchString(name) {
		return
	}
	kind := "flag"
	if group != source.component {
		kind = strings.ReplaceAll(group, "-", " ")
	}
	support := componentflags.Embedded().Lookup(componentflags.Name{Group: group, Name: name}, c.minor())
	switch enabled, err := strconv.ParseBool(value); {
	case support.RemovedIn > 0:
		c.failIf(source.certain, "%s has the %s %s, which %s 1.%d and later do not have, so K3s will not start. Remove it",
			source.field, kind, name, source.component, support.RemovedIn)
	case support.Locked != nil && err == nil && enabled != *support.Locked:
		c.failIf(source.certain, "%s sets the %s %s, which this version locks to %t, so K3s will not start. Remove it",
			source.field, kind, name, *support.Locked)
	case support.AddedIn > 0:
		// Patch releases occasionally backport a name.
		c.warn("%s has the %s %s, which was added in %s 1.%d, so K3s may not start. Remove it until you upgrade",
			source.field, kind, name, source.component, support.AddedIn)
	case support.Unknown && source.secret:
		c.warn("%s has an unknown %s of %s, so K3s may not start. Check the spelling", source.field, kind, source.component)
	case support.Unknown:
		c.warn("%s has the %s %s, which %s is not known to have, so K3s may not start. Check the spelling", source.field, kind, name, source.component)
	}
}

// usedArgs returns the entries of a list of flags that K3s passes to the component. K3s drops the entry that follows a kubelet flag
// without an equals sign (extractConfigArgs in pkg/daemons/agent).
func (c *checker) usedArgs(setting string) (used []string) {
	args := c.effective.Strings(setting)
	for i := 0; i < len(args); i++ {
		used = append(used, args[i])
		name := argName(args[i])
		if setting != "kubelet-arg" || strings.Contains(args[i], "=") || !plainName.MatchString(name) || i+1 == len(args) {
			continue
		}
		if name != "config" && name != "config-dir" {
			c.warn("%s has a flag without an equals sign, so K3s drops the next kubelet flag. Write name=value or name=true", c.sourceOfEntry(setting, args[i]))
		}
		i++
	}
	return used
}
