package release

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/capk3s/capk3s/hack/checkout"
)

// addTemplates adds the cluster templates and ClusterClasses unchanged, because clusterctl substitutes their variables.
func (f Files) addTemplates() error {
	directory := filepath.Join(checkout.Root(), "config", "templates")
	entries, err := os.ReadDir(directory)
	if err != nil {
		return fmt.Errorf("listing the templates: %w", err)
	}
	for _, entry := range entries {
		if f[entry.Name()], err = os.ReadFile(filepath.Join(directory, entry.Name())); err != nil {
			return fmt.Errorf("reading a template: %w", err)
		}
	}
	return nil
}
