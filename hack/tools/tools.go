//go:build tools

// Package tools pins the tools that generate code, manifests and documentation, and that lint the workflows.
package tools

import (
	_ "github.com/elastic/crd-ref-docs"
	_ "github.com/rhysd/actionlint/cmd/actionlint"
	_ "sigs.k8s.io/controller-tools/cmd/controller-gen"
)
