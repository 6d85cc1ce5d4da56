//go:build tools

// Package tools pins the tools that generate code, manifests and documentation, and that check the workflows and the dependencies.
package tools

import (
	_ "github.com/elastic/crd-ref-docs"
	_ "github.com/rhysd/actionlint/cmd/actionlint"
	_ "golang.org/x/vuln/cmd/govulncheck"
	_ "sigs.k8s.io/controller-tools/cmd/controller-gen"
)
