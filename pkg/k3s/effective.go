package k3s

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// WithDropIns returns the settings that K3s reads from this config.yaml and the spec's drop-in files together. Files whose
// content is unknown are skipped.
func (c Config) WithDropIns(spec *bootstrapv1.KThreesConfigSpec) Config {
	return c.merge(dropInsOf(spec))
}

// WithLeadingDropIns merges the spec's drop-in files into the config in order, and stops at the first file whose content the
// operator cannot evaluate. It returns the merged config and the paths of the merged files.
//
// To compare two specs, compare their merged configs, and then their remaining files one by one. Merging those files would give a
// result that depends on the file that cannot be evaluated.
func (c Config) WithLeadingDropIns(spec *bootstrapv1.KThreesConfigSpec) (merged Config, paths []string) {
	files := dropInsOf(spec)
	if i := slices.IndexFunc(files, func(d dropIn) bool { return d.opaque }); i >= 0 {
		files = files[:i]
	}
	for _, file := range files {
		paths = append(paths, file.path)
	}
	return c.merge(files), paths
}

// WithKeysOfDropIns returns the config as it must be written beside the given files. A key has its one-letter form if a drop-in file
// uses that form, because K3s does not start with both. Keys that the operator manages keep their names.
func (c Config) WithKeysOfDropIns(files []bootstrapv1.File) Config {
	renamed := maps.Clone(c)
	for _, file := range dropInsOf(&bootstrapv1.KThreesConfigSpec{Files: files}) {
		for _, setting := range file.settings {
			if key, _ := lookupKey(setting.name); setting.short && c[key.Name] != nil && !key.OperatorOwned() {
				renamed[key.Short] = c[key.Name]
				delete(renamed, key.Name)
			}
		}
	}
	return renamed
}

// merge returns the config with the drop-in files applied, following K3s' rules. A later value replaces an earlier one, unless
// its key ends with a plus sign, in which case it is appended.
func (c Config) merge(files []dropIn) Config {
	merged := maps.Clone(c)
	for _, file := range files {
		for _, setting := range file.settings {
			merged.apply(setting)
		}
	}
	// kube-controller-arg is an alias of kube-controller-manager-arg, and K3s combines both lists.
	merged.setList("kube-controller-manager-arg", slices.Concat(merged.Strings("kube-controller-manager-arg"), merged.Strings("kube-controller-arg")))
	delete(merged, "kube-controller-arg")
	return merged
}

func (c Config) apply(setting dropInSetting) {
	list, isList := setting.value.([]string)
	switch {
	case setting.appends && isList:
		c[setting.name] = slices.Concat(c.Strings(setting.name), list)
	case setting.value != nil:
		c[setting.name] = setting.value
	case !setting.appends:
		delete(c, setting.name)
	}
}

var plainPath = regexp.MustCompile(`^(/[A-Za-z0-9_.-]+)+$`)

// adoptDropIns copies settings such as data-dir from the drop-in files into config.yaml. The rest of the bootstrap data, for
// example the CA file paths, is generated from config.yaml alone and would otherwise miss them. The effective K3s configuration
// is unchanged.
func (c Config) adoptDropIns(files []dropIn, server bool) {
	if len(files) == 0 {
		return
	}
	effective := c.merge(files)
	for _, name := range []string{"data-dir", "private-registry"} {
		// Skip a path with special characters, because the bootstrap script does not support them.
		if dir := path.Clean(effective.text(name)); effective[name] != c[name] && plainPath.MatchString(dir) {
			c[name] = dir
		}
	}
	for _, name := range []string{"datastore-endpoint", "etcd-s3", "etcd-s3-bucket", "etcd-snapshot-dir"} {
		if value, set := effective[name]; set && server {
			c[name] = value
		}
	}
}

// UsesDatastore reports whether servers with this spec use an external datastore, by a field, extraConfig or a drop-in file.
func UsesDatastore(spec *bootstrapv1.KThreesConfigSpec) bool {
	c := Config{}
	if spec.ServerConfig.HasDatastore() {
		c["datastore-endpoint"] = "set"
	}
	return c.WithDropIns(spec).HasDatastore()
}

// AcceptsBootstrapTokens reports whether an agent can join servers with this spec by a bootstrap token. K3s lets kube-apiserver
// authenticate such a token, so a flag in a field or a drop-in file can disable it.
func AcceptsBootstrapTokens(spec *bootstrapv1.KThreesConfigSpec) bool {
	c := Config{}
	c.setList("kube-apiserver-arg", spec.ServerConfig.KubeAPIServerArg)
	enabled, err := strconv.ParseBool(c.WithDropIns(spec).lastArg("kube-apiserver-arg", "enable-bootstrap-token-auth"))
	return enabled || err != nil
}

// MaySetElsewhere reports whether the named K3s setting might be set in a way that the operator cannot evaluate. This is the case
// if a command or a script mentions the setting, or if the content of any drop-in file is unknown.
func MaySetElsewhere(spec *bootstrapv1.KThreesConfigSpec, name string) bool {
	texts := slices.Concat(spec.PreK3sCommands, []string{spec.CloudConfig.AdditionalConfig, spec.Ignition.AdditionalConfig})
	for i := range spec.Files {
		if file := &spec.Files[i]; !IsDropIn(file.Path) {
			texts = append(texts, file.Content)
		}
	}
	return slices.ContainsFunc(dropInsOf(spec), func(d dropIn) bool { return d.opaque }) ||
		slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, name+":") || strings.Contains(text, "--"+name) })
}

// Conflict checks whether two specs agree on the K3s settings that must be the same on all servers. It returns the field path of
// the first setting that differs, or "" if they agree.
func Conflict(a, b *bootstrapv1.KThreesConfigSpec) string {
	key, _ := ConflictingKey(a, b)
	return key.Owner
}

// ConflictingKey returns the first K3s setting that must be the same on all servers but differs between two specs. found is false
// if there is none.
func ConflictingKey(a, b *bootstrapv1.KThreesConfigSpec) (key Key, found bool) {
	if equality.Semantic.DeepEqual(a, b) {
		return Key{}, false
	}
	first, err := ServerConfig(Server{}, a)
	second, nextErr := ServerConfig(Server{}, b)
	if err != nil || nextErr != nil {
		return Key{}, false
	}
	first, second = first.WithDropIns(a).Canonical(), second.WithDropIns(b).Canonical()
	// Check service-cidr first. The default of cluster-dns is derived from it, so a change of service-cidr would otherwise be
	// reported as a change of cluster-dns.
	serviceCIDR, _ := lookupKey("service-cidr")
	for _, key := range append([]Key{serviceCIDR}, keys...) {
		if key.Critical && first.Effective(key.Name) != second.Effective(key.Name) {
			return key, true
		}
	}
	return Key{}, false
}
