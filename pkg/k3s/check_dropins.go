package k3s

import (
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// choices lists the allowed values of the K3s settings that are enums. It is used to check drop-in files, because CRD validation
// covers only the typed fields.
var choices = map[string][]string{
	"egress-selector-mode":        {"agent", "cluster", "pod", "disabled"},
	"flannel-backend":             {"none", "vxlan", "host-gw", "wireguard-native", "tailscale"},
	"secrets-encryption-provider": {"aescbc", "secretbox"},
}

func (c *checker) checkDropIns() {
	for i, file := range c.spec.Files {
		if strings.HasPrefix(file.Path, DropInDir+"/") && !IsDropIn(file.Path) {
			c.warn("files[%d]: K3s skips %s. It reads only .yaml and .yml files directly in %s", i, file.Path, DropInDir)
		}
	}
	for i := range c.files {
		file := &c.files[i]
		if file.err != nil {
			c.fail("%s %v, so K3s will not start. Correct the file", file.field(), file.err)
		}
		for _, setting := range file.settings {
			c.checkShortKey(file, setting)
			if c.checkKey(file, setting) && !setting.appends {
				c.checkReplaced(file, setting.name)
			}
		}
	}
}

// checkShortKey reports a one-letter key whose long form is also used. [Config.WithKeysOfDropIns] resolves the other cases.
func (c *checker) checkShortKey(file *dropIn, setting dropInSetting) {
	key, _ := lookupKey(setting.name)
	hasLong := func(other dropIn) bool {
		return slices.ContainsFunc(other.settings, func(s dropInSetting) bool { return s.name == key.Name && !s.short })
	}
	if !setting.short {
		return
	}
	setByOperator := key.OperatorOwned() && c.config[key.Name] != nil
	if key.Name == "token" || setByOperator || slices.ContainsFunc(c.files, hasLong) {
		c.fail("%s has the key %s, and %s is also set. K3s does not start with both forms of a setting. Write %[3]s", file.field(), key.Short, key.Name)
	}
}

// checkKey validates one setting of a drop-in file and records any problem. It returns false if the file should not contain the
// setting.
func (c *checker) checkKey(file *dropIn, setting dropInSetting) bool {
	name := setting.name
	key, known := lookupKey(name)
	quoted := "the key " + name + didYouMean(nearestKey(name))
	if known {
		quoted = "the key " + name
	} else if file.secret || !keyForm.MatchString(strings.TrimLeft(name, "-")) {
		// Leave the setting's name out of the message. In a malformed file, the text that parses as a name may be part of a
		// secret.
		quoted = "a key"
	}
	agentOnly := c.server && !key.Server
	switch {
	case !known && newerThanKeys(c.version):
	case !c.server && !key.Agent:
		c.warn("%s has %s that a K3s agent does not support, so the agent may not start. Remove the key", file.field(), quoted)
	case agentOnly || !key.existsIn(c.version):
		c.warn("%s has %s that K3s %s does not support and will ignore. Correct or remove the key", file.field(), quoted, c.version)
	case strings.HasPrefix(name, "cluster-reset") && c.effective.Effective(name) != c.effective.defaultOf(name):
		c.fail("%s sets %s, which would reset etcd every time K3s starts. Remove it, and use spec.restore", file.field(), name)
	case key.OperatorOwned() && setting.value != false:
		c.warn("%s sets %s, which the operator manages, so the machine may not join the cluster. Remove it", file.field(), name)
	case name == "datastore-endpoint" && file.secret:
		c.fail("%s sets datastore-endpoint, but the operator cannot manage a datastore that is set only in a drop-in file from a Secret. "+
			"Use serverConfig.datastore.endpointFrom", file.field())
	default:
		if value := c.effective.Effective(name); choices[name] != nil && !hasExpression(value) && !slices.Contains(choices[name], value) {
			c.fail("%s must be one of %s", c.source(name), strings.Join(choices[name], ", "))
		}
		return true
	}
	return false
}

// checkReplaced warns if a setting in a drop-in file overrides a different value in config.yaml, or discards entries of a list in
// it. K3s replaces a list unless the key in the drop-in file ends with a plus sign.
func (c *checker) checkReplaced(file *dropIn, name string) {
	key, _ := lookupKey(name)
	before, after := c.config.Canonical(), c.effective.Canonical()
	if key.Type != List || key.Critical {
		explicit := name != "disable-cloud-controller" || c.spec.ServerConfig.DisableCloudController != nil
		if _, set := before[name]; set && explicit && before.text(name) != after.text(name) {
			c.warn("%s overrides %s with a different value for %s. Remove one of them", file.field(), sourceOf(c.spec, nil, name), name)
		}
		return
	}
	var lost []string
	for _, entry := range before.Strings(name) {
		if !slices.ContainsFunc(after.Strings(name), func(other string) bool { return sameEntry(name, entry, other) }) {
			lost = append(lost, c.origin(name, entry))
		}
	}
	if name == "tls-san" && c.endpoint.Host == "" {
		lost = append(lost, c.origin(name, ""))
	}
	if len(lost) > 0 {
		c.warn("%s replaces the list %s, so K3s ignores %s. To append to the list instead, rename the key to %s+",
			file.field(), name, strings.Join(withoutDuplicates(lost), ", "), name)
	}
}

// sameEntry reports whether two list entries are equivalent. Component flags are compared by name only.
func sameEntry(setting, a, b string) bool {
	return a == b || isArgs(setting) && argName(a) == argName(b)
}

// origin returns a phrase for a warning that names an entry of a list setting, or the source of that entry. Examples are the path
// of a spec field and "the flags that the cis profile adds".
func (c *checker) origin(setting, entry string) string {
	user := Config{}
	user.addFields("serverConfig", c.spec)
	user.addFields("agentConfig", c.spec)
	flag := argName(entry)
	switch {
	case setting == "tls-san" && entry == c.endpoint.Host:
		return "the name of the control plane endpoint"
	case setting == "node-taint" && !slices.Contains(splitEntries(user.Strings(setting)), entry):
		return "the taint " + entry
	case !isArgs(setting) || len(user.argValues(setting, flag)) > 0:
	case setting == "kubelet-arg" && flag == "provider-id":
		return "provider-id from agentConfig.providerID"
	case setting == "kubelet-arg" && flag == "cloud-provider":
		return "cloud-provider from agentConfig.cloudProvider"
	case setting == "kubelet-arg" && flag == "node-ip":
		return "the dual-stack addresses in node-ip"
	case c.spec.Profile == bootstrapv1.ProfileCIS && slices.Contains([]string{"kubelet-arg", "kube-apiserver-arg", "kube-controller-manager-arg"}, setting):
		return "the flags that the cis profile adds"
	}
	return sourceOf(c.spec, nil, setting)
}
