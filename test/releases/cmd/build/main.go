// Command build builds releases into the cache, for the upgrade tests.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"

	"github.com/capk3s/capk3s/test/releases"
)

func main() {
	version := flag.String("release", "", "The release to build. Empty means every release.")
	flag.Parse()
	selected, err := releases.Select(*version)
	if err != nil {
		log.Fatal(err)
	}
	for _, release := range selected {
		fmt.Printf("building release %s unless it is cached; the first time this takes several minutes\n", release.Version)
		if _, err := release.Build(context.Background()); err != nil {
			log.Fatal(err)
		}
	}
}
