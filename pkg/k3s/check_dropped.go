package k3s

import (
	"path"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// notManifests lists the names that users put into the setting "disable" although no manifest has them, each with the correct form.
// The names have no dashes.
var notManifests = []struct {
	names  []string
	advice string
}{
	{[]string{"kubeproxy"}, "Use serverConfig.disableKubeProxy"},
	{[]string{"networkpolicy", "networkpolicies", "networkpolicycontroller", "kuberouter"}, "Use serverConfig.disableNetworkPolicy"},
	{[]string{"flannel", "cni"}, "Set serverConfig.flannelBackend to none"},
	{[]string{"cloudcontroller", "cloudcontrollermanager", "cloudprovider"}, "Use serverConfig.disableCloudController"},
	{[]string{"helm", "helmcontroller"}, "Use serverConfig.disableHelmController"},
	{[]string{"scheduler", "kubescheduler"}, "Use disable-scheduler in serverConfig.extraConfig"},
	{[]string{"localpath", "localpathprovisioner", "localpathstorage"}, "Write local-storage"},
	{[]string{"klipper", "klipperlb", "svclb"}, "Write servicelb"},
	{[]string{"dns", "kubedns"}, "Write coredns"},
	{[]string{"metrics"}, "Write metrics-server"},
}

// checkDropped warns about server settings that K3s accepts and then does not use.
func (c *checker) checkDropped() {
	c.checkDisabled()
	for _, arg := range literals(c.effective.Strings("etcd-arg")) {
		if name, _, found := strings.Cut(arg, "="); !found || strings.ContainsAny(name, " \t") {
			c.warn("%s has an entry that is not name=value, which K3s skips. Write name=value, or name=true for a switch", c.sourceOfEntry("etcd-arg", arg))
		}
	}
	if c.incomplete {
		return
	}
	for _, name := range c.effective.WithoutDefaults().Keys() {
		if cause := c.whyDropped(name); cause != "" {
			c.warn("%s has no effect, because %s", c.source(name), cause)
		}
	}
}

func (c *checker) checkDisabled() {
	for _, name := range literals(splitEntries(c.effective.Strings("disable"))) {
		ownManifest := func(file bootstrapv1.File) bool { return strings.Contains(file.Path, "/manifests/"+name) }
		if slices.ContainsFunc(c.spec.Files, ownManifest) {
			continue
		}
		if strings.ContainsAny(name, " \t=") || path.Ext(name) == ".yaml" {
			c.warn("%s has an entry that is not a single name, so K3s does not uninstall it. Write each name as its own entry, such as traefik",
				c.source("disable"))
		}
		for _, mistake := range notManifests {
			if slices.Contains(mistake.names, strings.ToLower(strings.NewReplacer("-", "", "_", "").Replace(name))) {
				c.warn("%s has %s, which is not a packaged manifest, so K3s ignores it. %s", c.source("disable"), name, mistake.advice)
			}
		}
	}
}

// whyDropped returns the cause and the action if a different setting makes K3s ignore the named one, and otherwise "".
func (c *checker) whyDropped(name string) string {
	unless := func(used bool, other, state string) string {
		if used {
			return ""
		}
		return c.source(other) + " is " + state + ". Change one of them"
	}
	switch name {
	case "etcd-arg", "etcd-expose-metrics":
		return unless(!UsesDatastore(c.spec), "datastore-endpoint", "set")
	case "etcd-s3-config-secret", "etcd-s3-bucket":
		if c.effective["etcd-s3"] != true {
			return "etcd-s3 is not enabled. Set etcd-s3 to true"
		}
		if other := c.otherS3Setting(); other != "" && name == "etcd-s3-config-secret" {
			return "K3s reads that Secret only if no other S3 setting is set. Move " + other + " into the Secret, or use serverConfig.etcdSnapshots.s3.secret"
		}
	case "flannel-conf", "flannel-cni-conf", "flannel-ipv6-masq":
		return unless(c.effective["flannel-backend"] != "none", "flannel-backend", "none")
	case "kube-proxy-arg":
		// K3s applies the conntrack flags itself.
		conntrack := strings.Contains(c.effective.text(name), "conntrack")
		return unless(conntrack || c.effective["disable-kube-proxy"] != true, "disable-kube-proxy", "true")
	case "kube-scheduler-arg":
		return unless(c.effective["disable-scheduler"] != true, "disable-scheduler", "true")
	case "secrets-encryption-provider":
		return unless(c.effective["secrets-encryption"] == true, "secrets-encryption", "not enabled")
	}
	return ""
}

// otherS3Setting returns a setting that makes K3s ignore etcd-s3-config-secret, or "".
func (c *checker) otherS3Setting() string {
	for _, name := range c.effective.Keys() {
		// The flag for the lookup type is empty by default, so even "auto" counts.
		changed := c.effective.Effective(name) != c.effective.defaultOf(name) || name == "etcd-s3-bucket-lookup-type"
		if _, known := lookupKey(name); known && changed && strings.HasPrefix(name, "etcd-s3-") && name != "etcd-s3-config-secret" && name != "etcd-s3-retention" {
			return name
		}
	}
	return ""
}
