package k3s

import (
	"net"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/util/validation"
	netutils "k8s.io/utils/net"
)

// componentFlags maps a setting to the flag that K3s derives from it, which users can also set directly.
var componentFlags = map[string]struct{ setting, name string }{
	"advertise-address":       {"kube-apiserver-arg", "advertise-address"},
	"cluster-cidr":            {controllerArgs, "cluster-cidr"},
	"cloud-provider":          {"kubelet-arg", "cloud-provider"},
	"node-ip":                 {"kubelet-arg", "node-ip"},
	"node-label":              {"kubelet-arg", "node-labels"},
	"node-name":               {"kubelet-arg", "hostname-override"},
	"node-taint":              {"kubelet-arg", "register-with-taints"},
	"provider-id":             {"kubelet-arg", "provider-id"},
	"service-cidr":            {"kube-apiserver-arg", "service-cluster-ip-range"},
	"service-node-port-range": {"kube-apiserver-arg", "service-node-port-range"},
}

// settingValue is a value of a setting, or one entry of a list.
type settingValue struct {
	text, source string

	// fromFlag and fromFile are true if the value goes directly to a component, as a flag or in the kubelet's configuration.
	fromFlag, fromFile bool
}

// values returns the values of a setting in all its forms, so that a check does not depend on where the setting is written.
func (c *checker) values(name string) (values []settingValue) {
	key, _ := lookupKey(name)
	if key.Type == List {
		for _, entry := range c.effective.Strings(name) {
			values = append(values, settingValue{text: entry, source: c.sourceOfEntry(name, entry)})
		}
	} else if key.Type != "" && c.effective[name] != nil {
		values = append(values, settingValue{text: c.effective.text(name), source: c.source(name)})
	}
	values = slices.Concat(values, c.flagValues(name), c.fileValues(name))
	return slices.DeleteFunc(values, func(value settingValue) bool { return value.text == "" })
}

func (c *checker) flagValues(name string) (values []settingValue) {
	for _, flag := range c.flags(componentFlags[name].setting) {
		if flag.Name != componentFlags[name].name {
			continue
		}
		if name != "node-label" {
			values = nil // Only labels accumulate.
		}
		flag.Source += ": " + flag.Name
		if name == "provider-id" && flag.Value == c.spec.AgentConfig.ProviderID {
			flag.Source = "agentConfig.providerID"
		}
		for _, entry := range splitEntries([]string{flag.Value}) {
			values = append(values, settingValue{text: entry, source: flag.Source, fromFlag: true})
		}
	}
	return values
}

func (c *checker) fileValues(name string) (values []settingValue) {
	switch {
	case len(c.flagValues(name)) > 0:
	case name == "provider-id":
		values = append(values, settingValue{text: c.kubelet.ProviderID, source: c.kubeletSource("providerID"), fromFile: true})
	case name == "node-taint":
		for _, taint := range c.kubelet.RegisterWithTaints {
			values = append(values, settingValue{text: taint.ToString(), source: c.kubeletSource("registerWithTaints"), fromFile: true})
		}
	}
	return values
}

// literalValues omits the values that are computed on the machine.
func (c *checker) literalValues(name string) []settingValue {
	return slices.DeleteFunc(c.values(name), func(value settingValue) bool { return isComputed(value.text) })
}

// valueRule is the rule of a typed field, for the forms that the CRDs cannot check.
type valueRule struct {
	settings       []string
	valid          func(text string) bool
	wanted, advice string
}

var valueRules = []valueRule{
	{[]string{"node-ip", "node-external-ip", "advertise-address"}, isIPList, "an IP address", "Write an address without a prefix length or a port"},
	{[]string{"node-name"}, isNodeName, "a valid Node name", "Use letters, digits, dashes and dots"},
	{[]string{"https-listen-port", "apiserver-port"}, isPort, "a port", "Use a number from 1 to 65535"},
	{[]string{"service-node-port-range"}, isPortRange, "a valid port range", "Use a range such as 30000-32767"},
	{[]string{"cloud-provider"}, func(name string) bool { return name == "external" }, "a supported cloud-provider", "Use external"},
}

func (c *checker) checkValues() {
	for _, rule := range valueRules {
		for _, name := range rule.settings {
			for _, value := range c.literalValues(name) {
				switch {
				case rule.valid(value.text):
				case name == "node-ip" && value.fromFlag:
					c.warn("%s is not %s, so the kubelet ignores it. %s", value.source, rule.wanted, rule.advice)
				default:
					c.fail("%s is not %s, so K3s will not start. %s", value.source, rule.wanted, rule.advice)
				}
			}
		}
	}
	// checkNetwork checks the settings themselves.
	for _, value := range slices.Concat(c.flagValues("cluster-cidr"), c.flagValues("service-cidr")) {
		if _, _, err := netutils.ParseCIDRSloppy(value.text); err != nil && !isComputed(value.text) {
			c.failIf(c.allocatesNodeRanges(), "%s has an entry that is not a CIDR. Use a value such as 10.42.0.0/16", value.source)
		}
	}
	c.warnUnless("bind-address", isIPList, "is not an IP address, so K3s may not start. Write an address without a port")
	c.warnUnless("data-dir", func(dir string) bool { return plainPath.MatchString(path.Clean(dir)) },
		"is not a plain absolute path, so the operator writes its files to a different directory. Use letters, digits, dots, dashes and underscores")
	c.warnUnless("etcd-s3-bucket-lookup-type", bucketLookup.MatchString, "is not auto, dns or path, so K3s uses auto. Correct it")
	c.warnUnless("write-kubeconfig-mode", usualMode.MatchString,
		`is not a usual file mode, and may let every user change the admin kubeconfig. YAML reads 0640 as the number 416: write "0640" in quotes`)
}

func (c *checker) warnUnless(name string, valid func(string) bool, problem string) {
	for _, value := range c.literalValues(name) {
		if !valid(value.text) {
			c.warn("%s %s", value.source, problem)
		}
	}
}

var (
	bucketLookup = regexp.MustCompile(`(?i)^(auto|dns|path)$`)

	// usualMode matches the modes that allow nothing without allowing to read. The decimal form of no common mode matches.
	usualMode = regexp.MustCompile(`^0*[4-7][04-7][04-7]$`)
)

func isIPList(text string) bool {
	return !slices.ContainsFunc(splitEntries([]string{text}), func(entry string) bool { return net.ParseIP(entry) == nil })
}

// isNodeName accepts upper case, which K3s converts.
func isNodeName(name string) bool {
	return len(validation.IsDNS1123Subdomain(strings.ToLower(name))) == 0
}

func isPort(text string) bool {
	_, err := strconv.ParseUint(text, 10, 16)
	return err == nil
}

func isPortRange(text string) bool {
	_, err := utilnet.ParsePortRange(text)
	return err == nil
}
