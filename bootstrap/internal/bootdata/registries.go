package bootdata

import (
	"errors"

	"github.com/capk3s/capk3s/internal/spec/documents"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// registriesFile returns the registries.yaml file, placed at the path given by the private-registry setting. It returns an error
// if K3s would be unable to parse the content.
func registriesFile(config k3s.Config, content []byte) (File, error) {
	if found := checkRegistries(content); len(found) > 0 && found[0].Fatal {
		return File{}, errors.New(found[0].Message)
	}
	at := config.Effective("private-registry")
	if !plainPath.MatchString(at) || at == k3s.ConfigPath {
		return File{}, errors.New("agentConfig.privateRegistry must be an absolute path of letters, digits, dots, dashes and " +
			"underscores, and must not be the path of config.yaml. agentConfig.registries is written to that path")
	}
	return SecretFile(at, content), nil
}

// SkippedRegistryKeys returns warnings about the keys of a registries file that K3s or containerd would silently ignore. Without
// them, a typo would go unnoticed until an image pull fails.
func SkippedRegistryKeys(content []byte) (warnings []string) {
	for _, finding := range checkRegistries(content) {
		if !finding.Fatal {
			warnings = append(warnings, finding.Message)
		}
	}
	return warnings
}

func checkRegistries(content []byte) []documents.Finding {
	return documents.CheckRegistries(documents.Document{Source: "agentConfig.registries", Content: content})
}
