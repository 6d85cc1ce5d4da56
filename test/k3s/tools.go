//go:build tools

// Package k3s pins the etcd server that the tests run. The emulator embeds the same one, so it is compiled once.
package k3s

import (
	_ "go.etcd.io/etcd/server/v3"
)
