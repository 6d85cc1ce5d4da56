package diff

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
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
	Replaced []affectedMachine `json:"machinesToReplace"`

	// MayUpdateInPlace is true if Cluster API might update the workers in Replaced in place instead.
	MayUpdateInPlace bool `json:"mayUpdateInPlace,omitempty"`

	// Restarted lists the servers that would be updated in place. Outage describes the API outage that this causes, if any.
	Restarted []affectedMachine `json:"machinesToRestart,omitempty"`
	Outage    string            `json:"apiOutage,omitempty"`

	// BlockedFields lists the fields that require a replacement which the strategy forbids. Waiting lists the servers that would
	// stay outdated as a result.
	BlockedFields []string          `json:"blockedFields,omitempty"`
	Waiting       []affectedMachine `json:"machinesWaiting,omitempty"`

	// allowReplacement tells the user how to end that wait.
	allowReplacement string

	// Deleted is the number of Machines that a lower spec.replicas would delete.
	Deleted int64 `json:"machinesToDelete,omitempty"`

	// TokenRotation describes the effect of a changed spec.rollout.rotateTokensAfter.
	TokenRotation string `json:"tokenRotation,omitempty"`
}

type affectedMachine struct {
	Machine string   `json:"machine"`
	Reasons []string `json:"reasons"`

	// RestartFields lists the outdated fields that a restart of K3s can apply, and ReplaceFields those that require a new Machine.
	// Both are set only for the servers of a control plane with the strategy InPlace.
	RestartFields []string `json:"restartFields,omitempty"`
	ReplaceFields []string `json:"replaceFields,omitempty"`
}

// printMachines prints the effect on each Machine, followed by the effect of its outdated fields.
func printMachines(w io.Writer, effect string, machines []affectedMachine) {
	for _, machine := range machines {
		fmt.Fprintf(w, "Machine %s would %s: %s.\n", machine.Machine, effect, strings.Join(machine.Reasons, ", "))
		if len(machine.RestartFields) > 0 {
			fmt.Fprintf(w, "  Requires a restart of K3s: %s\n", strings.Join(machine.RestartFields, ", "))
		}
		if len(machine.ReplaceFields) > 0 {
			fmt.Fprintf(w, "  Requires a new Machine: %s\n", strings.Join(machine.ReplaceFields, ", "))
		}
	}
}

// inPlaceText prints the notes that qualify the lists of Machines.
func (o *objectDiff) inPlaceText(w io.Writer) {
	if o.Outage != "" {
		fmt.Fprintf(w, "%s.\n", o.Outage)
	}
	if len(o.Waiting) > 0 {
		fmt.Fprintln(w, "No server would be updated, because the rollout strategy forbids replacing Machines.")
	}
	if o.MayUpdateInPlace {
		fmt.Fprintln(w, "Only the version changes, so Cluster API may update these machines in place instead. That requires a matching "+
			"ExtensionConfig whose extension accepts the change, and a maxSurge above 0 can still create new machines.")
	}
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

// Text implements [cli.TextPrinter].
func (d *specDiff) Text(to io.Writer) error {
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
		printMachines(w, "be replaced", o.Replaced)
		printMachines(w, "be updated in place", o.Restarted)
		printMachines(w, "wait", o.Waiting)
		o.inPlaceText(w)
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
	case d.removes() || len(d.undetermined()) > 0 || d.blockedError() != nil:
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

// mayRemove reports whether the change may replace or delete a Machine. Scaling down can select any Machine of the object.
func (o *objectDiff) mayRemove(machine *clusterv1.Machine) bool {
	switch {
	case o.Deleted == 0:
		return slices.ContainsFunc(o.Replaced, func(replaced affectedMachine) bool { return replaced.Machine == machine.Name })
	case o.Kind == controlPlaneKind.Kind:
		return util.IsControlPlaneMachine(machine)
	}
	return machine.Labels[clusterv1.MachineDeploymentNameLabel] == o.Name
}

func (o *objectDiff) replace(machine *clusterv1.Machine, reasons []string) {
	if len(reasons) > 0 && machine.DeletionTimestamp.IsZero() {
		o.Replaced = append(o.Replaced, affectedMachine{Machine: machine.Name, Reasons: reasons})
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
