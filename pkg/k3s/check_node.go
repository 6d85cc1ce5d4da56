package k3s

import (
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

func (c *checker) checkNode() {
	c.checkArgs()
	c.checkDocuments()
	c.checkValues()
	c.checkFlags()
	c.checkLabels()
	c.checkTaints()
	c.checkReplacedTaints()
	c.checkBindAddress()
	c.checkFiles()
}

func (c *checker) checkArgs() {
	for _, setting := range c.effective.Keys() {
		if key, _ := lookupKey(setting); !isArgs(setting) || key.Type != List || setting == "etcd-arg" {
			continue
		}
		for _, arg := range c.effective.Strings(setting) {
			masked, _ := maskExpressions(arg)
			if name := argName(masked); !strings.Contains(arg, "{%") && (name == "" || name[0] == '-' || strings.ContainsAny(name, " \t")) {
				c.fail("%s has an entry that is not a flag, so the component will not start. Write name=value or --name=value", c.source(setting))
			}
		}
	}
	// Warn if kubelet-arg sets a flag that agentConfig.providerID or agentConfig.cloudProvider also sets. CRD validation does not
	// catch this if the flag is written with leading dashes.
	for _, field := range []struct{ name, flag, value string }{
		{"providerID", "provider-id", c.spec.AgentConfig.ProviderID},
		{"cloudProvider", "cloud-provider", c.spec.AgentConfig.CloudProvider},
	} {
		if field.value != "" && len(withoutDuplicates(c.effective.argValues("kubelet-arg", field.flag))) > 1 {
			c.warn("agentConfig.%s and %s both set the kubelet's %s, and only the last value is used. Remove one of them",
				field.name, c.source("kubelet-arg"), field.flag)
		}
	}
}

var (
	// kubernetesLabel matches the labels that a kubelet may not set. kubeletLabel matches the exceptions to that rule.
	kubernetesLabel = regexp.MustCompile(`^([^/]*\.)?(kubernetes|k8s)\.io/`)
	kubeletLabel    = regexp.MustCompile(`^([^/]*\.)?(kubelet|node)\.kubernetes\.io/|^kubernetes\.io/(hostname|arch|os)$|` +
		`^beta\.kubernetes\.io/(arch|os|instance-type)$|^(topology|failure-domain\.beta)\.kubernetes\.io/(zone|region)$`)
)

func (c *checker) checkLabels() {
	for _, label := range c.values("node-label") {
		name, value, found := strings.Cut(label.text, "=")
		if label.fromFlag {
			name, value = strings.TrimSpace(name), strings.TrimSpace(value)
			found = true // Unlike K3s, the kubelet accepts a label without a value.
		}
		switch {
		case isComputed(name):
			continue
		case isComputed(value):
		case !found || strings.Contains(value, ",") || len(validation.IsQualifiedName(name)) > 0:
			c.fail("%s has an entry that is not a single key=value, so the Node will not become ready. Write each label as its own entry", label.source)
			continue
		case len(validation.IsValidLabelValue(value)) > 0:
			c.fail("%s has a label with an invalid value, so the kubelet will not start. "+labelRule, label.source)
		}
		c.checkLabelName(label.source, name)
	}
}

const labelRule = "Use at most 63 letters, digits, dots, dashes and underscores, and begin and end with a letter or digit"

func (c *checker) checkLabelName(source, name string) {
	if kubernetesLabel.MatchString(name) && !kubeletLabel.MatchString(name) {
		c.fail("%s has a restricted kubernetes.io or k8s.io label, so the kubelet will not start. "+
			"Set the label in the machine template's metadata instead", source)
	}
}

var taintForm = regexp.MustCompile(`^([^=:,]+)(?:=[^=:,]*)?:(NoSchedule|PreferNoSchedule|NoExecute)$`)

func (c *checker) checkTaints() {
	seen := map[settingValue]bool{}
	for _, taint := range c.literalValues("node-taint") {
		parts := taintForm.FindStringSubmatch(taint.text)
		if parts == nil {
			c.fail("%s has an entry that is not a single key=value:effect, so K3s will not start. Write each taint as its own entry", taint.source)
			continue
		}
		_, value, _ := strings.Cut(strings.TrimSuffix(taint.text, ":"+parts[2]), "=")
		if len(validation.IsQualifiedName(parts[1]))+len(validation.IsValidLabelValue(value)) > 0 {
			c.fail("%s has a taint with an invalid key or value, so K3s will not start. "+labelRule, taint.source)
		}
		// Each form is a list of its own.
		identity := settingValue{text: parts[1] + ":" + parts[2], fromFlag: taint.fromFlag, fromFile: taint.fromFile}
		if seen[identity] {
			c.fail("%s has two taints with the same key and effect, so K3s will not start. Remove one of them", taint.source)
		}
		seen[identity] = true
	}
}

// checkReplacedTaints warns if the kubelet gets its own list of taints, which replaces the list that K3s builds from node-taint.
func (c *checker) checkReplacedTaints() {
	var source string
	var kept, lost []string
	for _, taint := range c.kubelet.RegisterWithTaints {
		source, kept = c.kubeletSource("registerWithTaints"), append(kept, taint.Key+":"+string(taint.Effect))
	}
	for _, arg := range c.usedArgs("kubelet-arg") {
		if flag, value := parseArg(arg); strings.TrimRight(flag, "+-") == "register-with-taints" {
			source, kept = c.sourceOfEntry("kubelet-arg", arg)+": register-with-taints", nil
			for _, taint := range splitEntries([]string{value}) {
				kept = append(kept, taintForm.ReplaceAllString(taint, "$1:$2"))
			}
		}
	}
	for _, taint := range c.effective.Strings("node-taint") {
		switch identity := taintForm.ReplaceAllString(taint, "$1:$2"); {
		case source == "" || slices.Contains(kept, identity):
		case c.secret["node-taint"] || !taintForm.MatchString(taint):
			lost = append(lost, "a taint of "+c.sourceOfEntry("node-taint", taint))
		default:
			lost = append(lost, identity)
		}
	}
	if len(lost) > 0 {
		c.warn("%s replaces the Node's other taints, so the Node registers without %s. Move all taints to agentConfig.nodeTaints",
			source, strings.Join(withoutDuplicates(lost), ", "))
	}
}

// literals returns the non-empty entries that contain no expression or placeholder.
func literals(entries []string) []string {
	return slices.DeleteFunc(slices.Clone(entries), func(entry string) bool { return entry == "" || isComputed(entry) })
}

// placeholder matches the words that infrastructure providers replace, such as PROVIDER_ID, ${NODE_IP} and %NODE_IP%.
var placeholder = regexp.MustCompile(`[A-Z0-9]+_[A-Z0-9]+|[$%<@]`)

// isComputed reports whether a value contains a template expression or a placeholder, and so is not final until the machine
// boots.
func isComputed(value string) bool { return hasExpression(value) || placeholder.MatchString(value) }
