// Command record builds the latest release, and records its flags, commands and file names for the compatibility tests.
package main

import (
	"context"
	"log"

	"github.com/capk3s/capk3s/test/compatibility"
	"github.com/capk3s/capk3s/test/releases"
)

func main() {
	release := releases.Latest()
	if err := compatibility.Record(context.Background(), release); err != nil {
		log.Fatalf("recording release %s: %v", release.Version, err)
	}
}
