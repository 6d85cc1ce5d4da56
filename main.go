// The manager runs the bootstrap, control plane and infrastructure providers for K3s.
package main

import (
	"fmt"
	"os"

	"github.com/capk3s/capk3s/internal/setup"
)

func main() {
	if err := setup.Run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}
