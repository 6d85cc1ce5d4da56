//go:build linux

package environment

import "github.com/capk3s/capk3s/test/programs"

// CacheDir returns the directory in which make keeps binaries and manifests.
//
// Deprecated: Use [programs.CacheDir].
func CacheDir() (string, error) { return programs.CacheDir() }

// Program returns the path of a test binary.
//
// Deprecated: Use [programs.Find].
func Program(name string) (string, error) { return programs.Find(name) }
