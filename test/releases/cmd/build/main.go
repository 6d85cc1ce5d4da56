// Command build builds releases into the cache, for the upgrade tests. It can also download only their Go modules.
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
	modulesOnly := flag.Bool("modules-only", false, `Only download the Go modules that the release's "make up" needs.`)
	flag.Parse()
	selected, err := releases.Select(*version)
	if err != nil {
		log.Fatal(err)
	}
	for _, release := range selected {
		if *modulesOnly {
			if err := release.DownloadModules(context.Background()); err != nil {
				log.Fatal(err)
			}
			continue
		}
		fmt.Printf("building release %s unless it is cached; the first time this takes several minutes\n", release.Version)
		if _, err := release.Build(context.Background()); err != nil {
			log.Fatal(err)
		}
	}
}
