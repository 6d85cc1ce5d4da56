// Command record builds every release and records its flags, commands and file names for the compatibility tests.
package main

import (
	"context"
	"log"

	"github.com/capk3s/capk3s/test/compatibility"
	"github.com/capk3s/capk3s/test/releases"
)

func main() {
	for _, release := range releases.All() {
		if err := compatibility.Record(context.Background(), release); err != nil {
			log.Fatalf("recording release %s: %v", release.Version, err)
		}
	}
}
