package plugin

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// specDiff is the result of "diff": the effect that applying the manifests would have on a cluster.
type specDiff struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`

	// Objects lists the compared objects, starting with the control plane and the MachineDeployments.
	Objects []objectDiff `json:"objects"`

	// Skipped lists the objects that were not compared, or only partly compared.
	Skipped []skippedObject `json:"skipped"`
}

type objectDiff struct {
	Kind string `json:"kind"`
	Name string `json:"name"`

	// Source is the file and line of the manifest.
	Source string `json:"source"`

	// Changed lists the paths of the changed fields. The values are omitted, because they may be secret.
	Changed []string `json:"changedFields"`

	// Ignored lists warnings about K3s settings in the manifest that would be ignored or would not work as intended.
	Ignored  []string          `json:"ignoredSettings,omitempty"`
	Warnings []string          `json:"warnings,omitempty"`
	Replaced []replacedMachine `json:"machinesToReplace"`

	// Deleted is the number of Machines that a lower spec.replicas would delete.
	Deleted int64 `json:"machinesToDelete,omitempty"`

	// TokenRotation describes the effect of a changed spec.rollout.rotateTokensAfter.
	TokenRotation string `json:"tokenRotation,omitempty"`
}

type replacedMachine struct {
	Machine string   `json:"machine"`
	Reasons []string `json:"reasons"`
}

// skippedObject is an object, file or directory that "diff" lists under "Not compared". Source is its location in the input, or
// empty for an object that exists only in the management cluster. For a file or directory, only Source and Reason are set.
type skippedObject struct {
	Kind      string `json:"kind,omitempty"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
	Source    string `json:"source,omitempty"`
	Reason    string `json:"reason"`

	// Undetermined is true if applying the object might replace or delete Machines, but "diff" cannot predict which ones. The
	// command then exits with code 2.
	Undetermined bool `json:"undetermined,omitempty"`
}

func (o skippedObject) String() string {
	name := strings.TrimSpace(o.Kind + " " + strings.TrimPrefix(o.Namespace+"/"+o.Name, "/"))
	if name != "" && o.Source != "" {
		return fmt.Sprintf("%s (%s): %s", name, o.Source, o.Reason)
	}
	return name + o.Source + ": " + o.Reason
}

// summarize describes the first few objects in one line.
func summarize(skipped []skippedObject) string {
	const shown = 5
	var parts []string
	for _, o := range skipped[:min(shown, len(skipped))] {
		parts = append(parts, o.String())
	}
	if len(skipped) > shown {
		parts = append(parts, fmt.Sprintf("and %d more", len(skipped)-shown))
	}
	return strings.Join(parts, "; ")
}

func (d *specDiff) text(to io.Writer) error {
	w := bufio.NewWriter(to)
	for _, o := range d.Objects {
		changed := "no changes"
		if len(o.Changed) > 0 {
			changed = "changes " + strings.Join(o.Changed, ", ")
		}
		fmt.Fprintf(w, "%s %s/%s: %s.\n", o.Kind, d.Namespace, o.Name, changed)
		for _, ignored := range o.Ignored {
			fmt.Fprintf(w, "Ignored: %s.\n", ignored)
		}
		for _, machine := range o.Replaced {
			fmt.Fprintf(w, "Machine %s would be replaced: %s.\n", machine.Machine, strings.Join(machine.Reasons, ", "))
		}
		if o.Deleted > 0 {
			fmt.Fprintf(w, "Machines to delete: %d.\n", o.Deleted)
		}
		if o.TokenRotation != "" {
			fmt.Fprintf(w, "%s.\n", o.TokenRotation)
		}
		for _, warning := range o.Warnings {
			fmt.Fprintf(w, "Warning: %s.\n", warning)
		}
	}
	for _, o := range d.Skipped {
		fmt.Fprintf(w, "Not compared: %s.\n", o)
	}
	switch {
	case d.removes() || len(d.undetermined()) > 0:
	case len(d.Skipped) > 0:
		fmt.Fprintf(w, "The compared objects would not replace any machine. Objects that were not compared: %d (listed above).\n", len(d.Skipped))
	default:
		fmt.Fprintln(w, "No machine would be replaced.")
	}
	return w.Flush()
}

func (d *specDiff) removes() bool {
	return slices.ContainsFunc(d.Objects, func(o objectDiff) bool { return len(o.Replaced) > 0 || o.Deleted > 0 })
}

func (d *specDiff) undetermined() []skippedObject {
	return slices.DeleteFunc(slices.Clone(d.Skipped), func(o skippedObject) bool { return !o.Undetermined })
}

func (o *objectDiff) replace(machine *clusterv1.Machine, reasons []string) {
	if len(reasons) > 0 && machine.DeletionTimestamp.IsZero() {
		o.Replaced = append(o.Replaced, replacedMachine{Machine: machine.Name, Reasons: reasons})
	}
}

// changedFields returns the paths at which two JSON values differ. It descends into objects but not into lists. The result is never nil.
func changedFields(path string, before, after any) []string {
	paths := []string{}
	if equality.Semantic.DeepEqual(before, after) {
		return paths
	}
	old, isObject := before.(map[string]any)
	changed, stillObject := after.(map[string]any)
	if !isObject || !stillObject {
		return []string{path}
	}
	for _, key := range sets.List(sets.KeySet(old).Union(sets.KeySet(changed))) {
		paths = append(paths, changedFields(path+"."+key, old[key], changed[key])...)
	}
	return paths
}
