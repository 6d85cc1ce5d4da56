package bootdata

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"

	// Use yaml.v2, because K3s parses registries.yaml with that library version.
	yamlv2 "go.yaml.in/yaml/v2"

	"github.com/capk3s/capk3s/internal/input/nesting"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// registries is the schema of the K3s registries file.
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

var lineNumber = regexp.MustCompile(`line [0-9]+`)

// lineOf extracts the line number from a YAML error. The rest of the error is dropped because it may contain a registry password.
func lineOf(err error) string { return cmp.Or(lineNumber.FindString(err.Error()), "the file") }

// registriesFile returns the registries.yaml file, placed at the path given by the private-registry setting. It returns an error
// if K3s would be unable to parse the content.
func registriesFile(config k3s.Config, content []byte) (File, error) {
	if err := nesting.Check(content); err != nil {
		return File{}, fmt.Errorf("agentConfig.registries %w. Simplify it", err)
	}
	if err := yamlv2.Unmarshal(content, &registries{}); err != nil {
		return File{}, fmt.Errorf("agentConfig.registries: %s is not valid in a K3s registries file. The supported keys are %s", lineOf(err), registriesKeys)
	}
	at := config.Effective("private-registry")
	if !plainPath.MatchString(at) || at == k3s.ConfigPath {
		return File{}, errors.New("agentConfig.privateRegistry must be an absolute path of letters, digits, dots, dashes and " +
			"underscores, and must not be the path of config.yaml. agentConfig.registries is written to that path")
	}
	return SecretFile(at, content), nil
}

// SkippedRegistryKeys returns a warning if the registries file contains a key that K3s would silently ignore. Without the
// warning, a typo would go unnoticed until an image pull fails.
func SkippedRegistryKeys(content []byte) []string {
	err := yamlv2.UnmarshalStrict(content, &registries{})
	if err == nil || yamlv2.Unmarshal(content, &registries{}) != nil {
		return nil
	}
	return []string{fmt.Sprintf("agentConfig.registries: %s has an unknown or repeated key, which K3s skips. The supported keys are %s",
		lineOf(err), registriesKeys)}
}
