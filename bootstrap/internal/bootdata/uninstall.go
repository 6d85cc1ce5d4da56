package bootdata

import (
	"path"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/spec/addons"
)

// uninstallFiles returns a script that creates empty manifests for [Machine.Disabled], so that K3s uninstalls the components that
// the previous servers installed. It runs after the user's preK3sCommands, which may mount the data directory.
func (m Machine) uninstallFiles() []File {
	// K3s identifies an add-on by its file name alone, so it would also uninstall a user's manifest with that name.
	files := slices.DeleteFunc(addons.Manifests(m.Disabled), func(name string) bool {
		return slices.ContainsFunc(m.Files, func(file File) bool { return path.Base(file.Path) == path.Base(name) })
	})
	hasPreviousServers := m.Role == JoiningServer || m.Role == RestoredServer
	if len(files) == 0 || !hasPreviousServers {
		return nil
	}
	command := "(umask 077; for f in " + strings.Join(files, " ") + "; do f=" + path.Join(m.Config.DataDir(), addons.ManifestDir) +
		`/$f; mkdir -p "${f%/*}" && touch "$f"; done) || true` + "\n"
	return []File{SecretFile(Dir+"/preK3sCommands/uninstall", []byte(command))}
}
