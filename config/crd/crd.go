// Package crd embeds the CRDs, so that objects can be validated without an API server.
package crd

import "embed"

// Bases is an embedded file system that contains the generated CRD manifests, as bases/*.yaml.
//
//go:embed bases/*.yaml
var Bases embed.FS
