package nodetask

import (
	"strings"

	yamlv2 "go.yaml.in/yaml/v2"
	"k8s.io/utils/ptr"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const defaultRepository = "rancher/k3s-upgrade"

// Image returns the Pod image for a K3s version, with the digest that spec has for that version. server is the configuration of the
// cluster's servers, whose system-default-registry applies to the default repository.
func Image(spec controlplanev1.NodeTasksSpec, server k3s.Config, version string) string {
	repository := spec.ImageRepository
	if repository == "" {
		repository = defaultRepository
		if registry := server.Effective("system-default-registry"); registry != "" {
			repository = strings.TrimSuffix(registry, "/") + "/" + repository
		}
	}
	image := repository + ":" + strings.ReplaceAll(version, "+", "-")
	if digest := Digest(spec, version); digest != "" {
		image += "@" + digest
	}
	return image
}

// Digest returns the digest that spec has for a K3s version, or "".
func Digest(spec controlplanev1.NodeTasksSpec, version string) string {
	for _, pinned := range ptr.Deref(spec.ImageDigests, nil) {
		if pinned.Version == version {
			return pinned.Digest
		}
	}
	return ""
}

// WaitForDigest returns a message if a new operation must not use the result of [Image] on a host, and "" otherwise. That is so if
// the image has no digest, and the host may resolve its tag through K3s' embedded registry, where any Node can answer.
// registries is the host's registries file.
func WaitForDigest(spec controlplanev1.NodeTasksSpec, server k3s.Config, version string, registries bootstrapv1.RegistriesSpec) string {
	image := Image(spec, server, version)
	if Digest(spec, version) != "" || server.Effective("embedded-registry") != "true" || !mayMirror(registries, image) {
		return ""
	}
	return "Waiting for the digest of image " + image + ", because any Node could serve that tag through the embedded registry. Add version " +
		version + " and its digest to spec.nodeTasks.imageDigests of the KThreesControlPlane"
}

// mayMirror returns false if the inline registries file has no mirror entry for an image's registry. A file from any other source
// may have had such an entry when the host got it.
func mayMirror(registries bootstrapv1.RegistriesSpec, image string) bool {
	var file struct {
		Mirrors map[string]struct{} `yaml:"mirrors"`
	}
	if registries.Content == "" || yamlv2.Unmarshal([]byte(registries.Content), &file) != nil {
		return true
	}
	registry, _, found := strings.Cut(image, "/")
	if !found || !strings.ContainsAny(registry, ".:") && registry != "localhost" || registry == "index.docker.io" {
		registry = "docker.io"
	}
	for mirrored := range file.Mirrors {
		if mirrored == registry || mirrored == "*" || mirrored == "_default" {
			return true
		}
	}
	return false
}
