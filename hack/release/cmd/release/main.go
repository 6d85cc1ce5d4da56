// Command release writes the files of a release into a directory.
package main

import (
	"flag"
	"fmt"
	"os"
	"strings"

	"github.com/capk3s/capk3s/hack/release"
)

func main() {
	var o release.Options
	flag.StringVar(&o.Version, "version", release.NextVersion, "The version of the release.")
	flag.StringVar(&o.Image, "image", "ghcr.io/capk3s/capk3s", "The operator's image, without a tag.")
	platforms := flag.String("plugin-platforms", strings.Join(release.Platforms, ","), "The comma-separated platforms to build the clusterctl plugins for.")
	out := flag.String("out", "", "The directory to write to.")
	flag.Parse()
	if *out == "" {
		fmt.Fprintln(os.Stderr, "release: --out is required")
		os.Exit(2)
	}
	o.Platforms = strings.FieldsFunc(*platforms, func(r rune) bool { return r == ',' })
	if err := run(o, *out); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func run(o release.Options, out string) error {
	files, err := release.Build(o)
	if err != nil {
		return err
	}
	return files.WriteTo(out)
}
