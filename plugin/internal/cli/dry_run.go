package cli

import "github.com/spf13/cobra"

// AddDryRunFlag adds the flag --dry-run. With it, the management cluster validates the command's writes, but does not store them.
func (c *Env) AddDryRunFlag(cmd *cobra.Command, usage string) {
	cmd.Flags().BoolVar(&c.Access.DryRun, "dry-run", false, usage)
}

// DryRun reports whether the user has set --dry-run.
func (c *Env) DryRun() bool { return c.Access.DryRun }
