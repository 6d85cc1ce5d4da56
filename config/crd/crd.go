// Package crd embeds the CRDs, so that objects can be validated without an API server.
package crd

import "embed"

// Bases holds the generated CRDs in the directory bases.
//
//go:embed bases/*.yaml
var Bases embed.FS
