package documents

import (
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	yamlv2 "go.yaml.in/yaml/v2"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/capk3s/capk3s/internal/input/nesting"
)

// registries is the schema of the K3s registries file. The package with K3s' own types would add k8s.io/kubernetes to the operator.
type registries struct {
	Mirrors map[string]struct {
		Endpoint []string          `yaml:"endpoint"`
		Rewrite  map[string]string `yaml:"rewrite"`
	} `yaml:"mirrors"`
	Configs map[string]struct {
		Auth registryAuth `yaml:"auth"`
		TLS  struct {
			CAFile             string `yaml:"ca_file"`
			CertFile           string `yaml:"cert_file"`
			KeyFile            string `yaml:"key_file"`
			InsecureSkipVerify bool   `yaml:"insecure_skip_verify"`
		} `yaml:"tls"`
	} `yaml:"configs"`

	// Auths maps registry names to credentials. It is deprecated in favor of the Configs field.
	Auths map[string]registryAuth `yaml:"auths"`
}

type registryAuth struct {
	Username      string `yaml:"username"`
	Password      string `yaml:"password"`
	Auth          string `yaml:"auth"`
	IdentityToken string `yaml:"identity_token"`
}

// registriesKeys lists the supported keys of registries.yaml, for use in error messages and warnings.
const registriesKeys = "mirrors (endpoint, rewrite), configs.auth (username, password, auth, identity_token) and " +
	"configs.tls (ca_file, cert_file, key_file, insecure_skip_verify)"

// CheckRegistries checks a registries file. A fatal finding is the only finding.
func CheckRegistries(d Document) []Finding {
	var f findings
	if err := nesting.Check(d.Content); err != nil {
		f.fail(fmt.Sprintf("%s %v. Simplify it", d.Source, err))
		return f
	}
	var r registries
	if err := yamlv2.Unmarshal(d.Content, &r); err != nil {
		f.fail(fmt.Sprintf("%s: %s is not valid in a K3s registries file. The supported keys are %s", d.Source, lineOf(err), registriesKeys))
		return f
	}
	if err := yamlv2.UnmarshalStrict(d.Content, &registries{}); err != nil {
		f.warn(fmt.Sprintf("%s: %s has an unknown or repeated key, which K3s skips. The supported keys are %s", d.Source, lineOf(err), registriesKeys))
	}
	if slices.ContainsFunc(slices.Collect(maps.Keys(r.Mirrors)), isNotAHost) {
		f.warn(d.Source + " has a key in mirrors that matches no image. Name a registry's host, without a scheme, a path or a partial wildcard")
	}
	if r.hasUnusedConfig() {
		f.warn(d.Source + " has an entry in configs that containerd will not use, because it needs the exact host. Name the mirror's host, with its port")
	}
	return f
}

func isNotAHost(key string) bool {
	return key != "*" && checkable(key) && strings.ContainsAny(key, "*/")
}

// hasUnusedConfig reports whether a key in configs cannot match, or lacks the port of the mirror that it seems to mean.
func (r registries) hasUnusedConfig() bool {
	needsPort := r.namesThatNeedAPort()
	for key, config := range r.Configs {
		// The wildcard works for TLS settings.
		wildcardAuth := key == "*" && config.Auth != registryAuth{}
		if wildcardAuth || isNotAHost(key) || needsPort.Has(key) {
			return true
		}
	}
	return false
}

// namesThatNeedAPort returns the host names that are used only with a port, and have no entry in configs with that port.
func (r registries) namesThatNeedAPort() sets.Set[string] {
	names := sets.New[string]()
	var hosts []string
	for name, mirror := range r.Mirrors {
		hosts = append(hosts, name)
		for _, endpoint := range mirror.Endpoint {
			if at, err := url.Parse(endpoint); err == nil {
				hosts = append(hosts, at.Host)
				if _, configured := r.Configs[at.Host]; !configured {
					names.Insert(at.Hostname())
				}
			}
		}
	}
	return names.Delete(hosts...)
}
