package plugin

import (
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/cli"
)

// LeafCommands returns the words that select each command of "clusterctl k3s" that has no subcommands.
func LeafCommands() []string {
	var paths []string
	var visit func(cmd *cobra.Command)
	visit = func(cmd *cobra.Command) {
		if !cmd.HasSubCommands() {
			paths = append(paths, strings.TrimPrefix(cmd.CommandPath(), "clusterctl k3s "))
		}
		for _, child := range cmd.Commands() {
			visit(child)
		}
	}
	visit(newRoot(cli.K3sProgram, io.Discard))
	return paths
}
