// Command record builds releases and records their flags, commands and file names for the compatibility tests.
package main

import (
	"context"
	"flag"
	"log"

	"github.com/capk3s/capk3s/test/compatibility"
	"github.com/capk3s/capk3s/test/releases"
)

func main() {
	version := flag.String("release", "", "The release to record. Empty means every release.")
	flag.Parse()
	selected, err := releases.Select(*version)
	if err != nil {
		log.Fatal(err)
	}
	for _, release := range selected {
		if err := compatibility.Record(context.Background(), release); err != nil {
			log.Fatalf("recording release %s: %v", release.Version, err)
		}
	}
}
