//go:build tools

// Package kine pins the kine that the K3s emulator runs for SQLite and external databases.
package kine

import (
	_ "github.com/k3s-io/kine"
)
