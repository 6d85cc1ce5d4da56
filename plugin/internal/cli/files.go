package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/internal/input"
)

// Files holds the flags that select manifests.
type Files struct {
	Paths     []string
	Recursive bool
}

// AddFlags adds --filename and --recursive to a command.
func (f *Files) AddFlags(cmd *cobra.Command) {
	cmd.Flags().VarP(f, "filename", "f", "A file, a directory, or - for standard input. Can be repeated.")
	cmd.Flags().BoolVarP(&f.Recursive, "recursive", "R", false, "Also read the subdirectories of each directory.")
}

// Type implements pflag.Value. It returns the type name that the help text shows.
func (*Files) Type() string { return "string" }

// Set implements pflag.Value. It appends a path.
func (f *Files) Set(path string) error {
	f.Paths = append(f.Paths, path)
	return nil
}

// String returns the paths for a message.
func (f *Files) String() string {
	names := make([]string, len(f.Paths))
	for i, path := range f.Paths {
		names[i] = input.DisplayName(path)
	}
	return strings.Join(names, ", ")
}
