package envtest

import (
	"path/filepath"

	"github.com/capk3s/capk3s/test/programs"
)

// ProgramDir returns the directory of the last binary, or an error if any of them is missing.
//
// Deprecated: Use [programs.Find].
func ProgramDir(names ...string) (dir string, err error) {
	for _, name := range names {
		path, err := programs.Find(name)
		if err != nil {
			return "", err
		}
		dir = filepath.Dir(path)
	}
	return dir, nil
}

// Binaries returns the directory of kube-apiserver. It is empty if that binary is missing.
//
// Deprecated: Use [programs.Require].
func (e *Env) Binaries() string {
	dir, _ := ProgramDir("kube-apiserver")
	return dir
}
