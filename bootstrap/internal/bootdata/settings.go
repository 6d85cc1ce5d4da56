package bootdata

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"

	"github.com/capk3s/capk3s/internal/input/nesting"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	kubeletAPIVersion = "kubelet.config.k8s.io/v1beta1"
	kubeletKind       = "KubeletConfiguration"
)

// AgentFiles returns the registries file and the kubelet's configuration file, if the machine has them.
func (m Machine) AgentFiles() ([]File, error) {
	var files []File
	if len(m.Registries) > 0 {
		file, err := registriesFile(m.Config, m.Registries)
		if err != nil {
			return nil, err
		}
		files = append(files, inline(file))
	}
	if len(m.Kubelet) > 0 {
		file, err := kubeletFile(m.Config, m.Kubelet)
		if err != nil {
			return nil, err
		}
		files = append(files, inline(file))
	}
	return files, nil
}

// KubeletPath returns the path of the file that holds agentConfig.kubeletConfiguration.
func KubeletPath(config k3s.Config) string {
	return path.Join(config.DataDir(), "agent/etc/kubelet.conf.d/50-kubelet-configuration.conf")
}

// kubeletFile converts a JSON KubeletConfiguration to a file in the kubelet's drop-in directory.
func kubeletFile(config k3s.Config, raw []byte) (File, error) {
	const field = "agentConfig.kubeletConfiguration"
	if err := nesting.CheckJSON(raw); err != nil {
		return File{}, fmt.Errorf("%s %w. Simplify it", field, err)
	}
	fields := map[string]any{}
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	if err := decoder.Decode(&fields); err != nil || fields == nil {
		return File{}, errors.New(field + " must be an object with fields of a KubeletConfiguration")
	}
	for _, own := range []struct{ name, value string }{{"apiVersion", kubeletAPIVersion}, {"kind", kubeletKind}} {
		if given, set := fields[own.name]; set && given != own.value {
			return File{}, fmt.Errorf("%s.%s must be %s or omitted", field, own.name, own.value)
		}
		fields[own.name] = own.value
	}
	content, err := json.MarshalIndent(fields, "", "  ")
	if err != nil {
		return File{}, fmt.Errorf("encoding %s: %w", field, err)
	}
	return File{Path: KubeletPath(config), Content: append(content, '\n')}, nil
}
