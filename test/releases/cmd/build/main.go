// Command build builds every release into the cache, for the upgrade tests.
package main

import (
	"context"
	"fmt"
	"os"

	"github.com/capk3s/capk3s/test/releases"
)

func main() {
	for _, release := range releases.All() {
		fmt.Printf("building release %s unless it is cached; the first time this takes several minutes\n", release.Version)
		if _, err := release.Build(context.Background()); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
	}
}
