//go:build tools

// Package tools pins the tools that build and push a release, and crane for the release tests. They are not in hack/tools, so that "make test" does
// not download them.
package tools

import (
	_ "github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod"
	_ "github.com/google/go-containerregistry/cmd/crane"
	_ "github.com/google/ko"
	_ "oras.land/oras/cmd/oras"
)
