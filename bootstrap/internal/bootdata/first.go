package bootdata

import (
	_ "embed"

	"github.com/capk3s/capk3s/pkg/k3s"
)

//go:embed first.sh
var firstSource []byte

var firstScript = compact(firstSource)

// firstServerFiles returns the files that keep the first server from initializing a second cluster: a check before the installation,
// and the setting with which it joins afterwards.
func (m Machine) firstServerFiles() ([]File, error) {
	if m.Role != FirstServer || m.Config.HasDatastore() {
		return nil, nil
	}
	join, err := k3s.Config{"server": m.Endpoint.URL()}.YAML()
	if err != nil {
		return nil, err
	}
	return []File{SecretFile(Dir+"/90-join.yaml", join), SecretFile(Dir+"/first.sh", firstScript)}, nil
}
