package clusterspec

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/crdschema"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// Comparison has the flags that apply only to a new cluster, and the running cluster to compare them with.
type Comparison struct {
	Name, Namespace string
	// Manifest and Version are flags, and may be empty.
	Manifest, Version string
	Stdin             io.Reader
	// Kubeconfig is the file of Client, which is nil if that is missing.
	Kubeconfig string
	Client     *target.Management
	Progress   *progress.Printer
}

// Report warns if --version or --filename differs from the live cluster, and names the commands that would apply the change.
// It changes nothing. A failed comparison is also only a warning, because it must not prevent a backup or a repair.
func (c Comparison) Report(ctx context.Context) error {
	var err error
	switch {
	case c.Version == "" && c.Manifest == "":
	case c.Client == nil:
		err = fmt.Errorf("%s is missing", c.Kubeconfig)
	case c.Manifest != "":
		err = c.reportManifest(ctx)
	default:
		err = c.reportVersion(ctx)
	}
	if err != nil && ctx.Err() == nil {
		c.Progress.Warn("--filename and --version apply only to a new cluster, and could not be compared with this one: %v", err)
	}
	return ctx.Err()
}

func (c Comparison) reportVersion(ctx context.Context) error {
	if _, err := k3s.ParseVersion(c.Version); err != nil {
		return err
	}
	live, err := livecluster.Read(ctx, c.Client, c.Name)
	if err != nil {
		return err
	}
	// The workers are behind the servers after an interrupted upgrade.
	subject, current := "the servers", live.KThrees().Spec.Version
	for _, d := range live.Deployments.Items {
		if version := d.Spec.Template.Spec.Version; current == c.Version && version != "" {
			subject, current = "the workers of MachineDeployment "+d.Name, version
		}
	}
	if current != c.Version {
		c.Progress.Warn("--version %s is not applied, because the cluster exists. %s", c.Version, c.versionAdvice(subject, current, c.Version))
	}
	return nil
}

// versionAdvice says how to get from one version to a different one.
func (c Comparison) versionAdvice(subject, current, wanted string) string {
	state := fmt.Sprintf("The version of %s is %s", subject, current)
	if k3s.Compare(wanted, current) < 0 {
		return state + ", and a downgrade is not possible"
	}
	action := ". To upgrade, run: "
	if k3s.SkipsMinor(current, wanted) {
		action = ". Upgrade to each minor version in between first, and then run: "
	}
	return state + action + c.withCluster("clusterctl", "k3s", "upgrade", c.Name, "--version", wanted)
}

// withCluster returns a command line with the cluster's namespace and kubeconfig.
func (c Comparison) withCluster(words ...string) string {
	return output.ShellWords(append(words, "-n", c.Namespace, "--kubeconfig", c.Kubeconfig)...)
}

// manifestComparison collects the differences between a manifest and the cluster. No line has a value of a Secret.
type manifestComparison struct {
	Comparison
	wanted *files.Blueprint

	// differences has one line for each object. versions and removals are advice for the differences that kubectl apply must not or
	// cannot apply.
	differences, versions, removals []string

	// edits are the changes to the manifest without which kubectl apply would undo the work of "up" or "upgrade".
	edits []string

	// appliable is true if kubectl apply is the way to apply some difference.
	appliable bool
}

func (c Comparison) reportManifest(ctx context.Context) error {
	set, err := manifest.Read([]string{c.Manifest}, false, c.Stdin)
	if err != nil {
		return err
	}
	o, err := DecodeSet(set)
	if err == nil {
		err = Normalize(o, c.Namespace)
	}
	if err != nil {
		return err
	}
	found := &manifestComparison{Comparison: c}
	if found.wanted, err = files.NewBlueprint(o, c.Name); err != nil {
		return fmt.Errorf("the manifest cannot be used: %w", err)
	}
	for i := range o {
		if err := found.compare(ctx, &o[i]); err != nil {
			return err
		}
	}
	found.print()
	return nil
}

func (c *manifestComparison) print() {
	if len(c.differences) == 0 {
		return
	}
	lines := func(indent string, lines ...string) {
		for _, line := range lines {
			fmt.Fprintln(c.Progress, indent+output.OneLine(line))
		}
	}
	c.Progress.Warn("--filename is not applied, because the cluster exists. The manifest differs from the cluster:")
	lines("  ", c.differences...)
	lines("", c.versions...)
	lines("", c.removals...)
	if !c.appliable {
		return
	}
	action := "To apply the manifest, run: "
	if c.Manifest == input.Stdin {
		action = "To apply the manifest, pass it to: "
	}
	if len(c.edits) > 0 {
		lines("", "Edit the manifest before you apply it:")
		lines("  ", c.edits...)
	}
	lines("", action+c.withCluster("kubectl", "apply", "-f", c.Manifest))
}

func (c *manifestComparison) compare(ctx context.Context, given *unstructured.Unstructured) error {
	name := given.GetKind() + " " + given.GetName()
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(given.GroupVersionKind())
	switch err := c.Client.Get(ctx, client.ObjectKeyFromObject(given), live); {
	case apierrors.IsNotFound(err) && given.GetKind() == infrav1.HostKind:
		// A host needs the cluster's SSH key, which only "up" gives it.
		c.edits = append(c.edits, fmt.Sprintf("Remove %s, which is not in the cluster. To add the host, name it in --servers or --workers.", name))
		return nil
	case apierrors.IsNotFound(err):
		c.differences = append(c.differences, name+": not in the cluster")
		c.appliable = true
		return nil
	case err != nil:
		return fmt.Errorf("reading %s: %w", name, err)
	}
	wanted, err := c.asCreated(ctx, given, live)
	if err != nil {
		return err
	}
	var fields, removed []string
	for _, path := range differingFields(nil, wanted.Object, comparedFields(wanted, live)) {
		field := strings.Join(path, ".")
		fields = append(fields, field)
		switch value := fieldOf(given, path); {
		case value == nil:
			removed = append(removed, field)
		case field == "spec.version" || field == "spec.template.spec.version":
			c.compareVersion(name, field, fmt.Sprint(fieldOf(live, path)), fmt.Sprint(value))
		default:
			c.appliable = true
		}
	}
	if len(fields) > 0 {
		c.differences = append(c.differences, name+": "+strings.Join(fields, ", "))
	}
	if len(removed) > 0 {
		c.removals = append(c.removals, fmt.Sprintf("The manifest omits %s, which kubectl apply may keep. To change that, run: %s",
			strings.Join(removed, ", "), c.withCluster("kubectl", "edit", strings.ToLower(given.GetKind()), given.GetName())))
	}
	return nil
}

// compareVersion leaves an upgrade to the command that checks it, and upgrades the servers before the workers.
func (c *manifestComparison) compareVersion(name, field, current, wanted string) {
	if k3s.Compare(wanted, current) < 0 {
		c.edits = append(c.edits, fmt.Sprintf("In %s, set %s to %s, because a downgrade is not possible.", name, field, current))
	} else {
		c.edits = append(c.edits, fmt.Sprintf("In %s, set %s to %s, unless you have upgraded the cluster first.", name, field, current))
	}
	if advice := c.versionAdvice("the cluster", current, wanted); !slices.Contains(c.versions, advice) {
		c.versions = append(c.versions, advice)
	}
}

// setByCommands has the fields of a control plane that "up" and the other commands set if the manifest omits them.
var setByCommands = []string{
	"spec.kthreesConfigSpec.serverConfig.secretsEncryption", "spec.kthreesConfigSpec.serverConfig.flannelBackend",
	"spec.rollout.after", "spec.rollout.rotateCAsAfter", "spec.rollout.rotateTokensAfter", "spec.restore",
}

// asCreated returns the object that a creation would have stored: with the values that "up" decides, which it takes from the live
// object, and with the defaults. It records the edits that keep those values.
func (c *manifestComparison) asCreated(ctx context.Context, given, live *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	wanted := given.DeepCopy()
	var err error
	switch given.GetKind() {
	case "KThreesControlPlane":
		err = errors.Join(c.keep(wanted, live, "the cluster is scaled", "replicas"), c.keepImport(wanted, live, "spec", "kthreesConfigSpec", "preK3sCommands"))
		for _, field := range setByCommands {
			if path := strings.Split(field, "."); fieldOf(given, path) == nil && fieldOf(live, path) != nil {
				err = errors.Join(err, unstructured.SetNestedField(wanted.Object, fieldOf(live, path), path...))
			}
		}
	case "KThreesConfigTemplate":
		err = c.keepImport(wanted, live, "spec", "template", "spec", "preK3sCommands")
	case "MachineDeployment":
		if c.wanted.Workers != nil && c.wanted.Workers.Name == given.GetName() {
			err = c.keep(wanted, live, "the workers are scaled", "replicas")
		}
	case infrav1.HostKind:
		err = c.keep(wanted, live, "the host is changed", "address", "user", "secretName", "pool")
	}
	if err != nil || !strings.HasPrefix(given.GetKind(), "KThrees") {
		return wanted, err
	}
	validator, err := crdschema.For(given.GroupVersionKind())
	if err != nil {
		return nil, err
	}
	if problems := validator.Validate(ctx, wanted); len(problems) > 0 {
		return nil, fmt.Errorf("%s %s is invalid: %w", given.GetKind(), given.GetName(), manifest.Redact(problems.ToAggregate(), wanted))
	}
	return wanted, nil
}

// keep copies fields of the live spec that come from the hosts on the command line, and not from the manifest.
func (c *manifestComparison) keep(wanted, live *unstructured.Unstructured, effect string, fields ...string) (err error) {
	for _, field := range fields {
		path := []string{"spec", field}
		given, current := fieldOf(wanted, path), fieldOf(live, path)
		if current == nil || reflect.DeepEqual(given, current) {
			continue
		}
		if given != nil {
			c.edits = append(c.edits, fmt.Sprintf("In %s %s, set spec.%s to %v. Otherwise %s to %v.", wanted.GetKind(), wanted.GetName(), field, current, effect, given))
		}
		err = errors.Join(err, unstructured.SetNestedField(wanted.Object, current, path...))
	}
	return err
}

// keepImport adds the import command if the live object has it. kubectl apply replaces a list that the manifest has.
func (c *manifestComparison) keepImport(wanted, live *unstructured.Unstructured, path ...string) error {
	commands, _, _ := unstructured.NestedStringSlice(wanted.Object, path...)
	current, _, _ := unstructured.NestedStringSlice(live.Object, path...)
	if !slices.Contains(current, hostops.ImportCommand) || slices.Contains(commands, hostops.ImportCommand) {
		return nil
	}
	if _, listed, _ := unstructured.NestedFieldNoCopy(wanted.Object, path...); listed {
		c.edits = append(c.edits, fmt.Sprintf("In %s %s, append %q to %s. Otherwise new machines lack the providers' image.",
			wanted.GetKind(), wanted.GetName(), hostops.ImportCommand, strings.Join(path, ".")))
	}
	at := min(slices.Index(current, hostops.ImportCommand), len(commands))
	return unstructured.SetNestedStringSlice(wanted.Object, slices.Insert(commands, at, hostops.ImportCommand), path...)
}

// fieldOf returns nil if the field is not set.
func fieldOf(object *unstructured.Unstructured, path []string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(object.Object, path...)
	return value
}

// comparedFields returns the live fields that count. A field that the manifest omits counts only in the specs of the control plane and the
// bootstrap templates, because Cluster API and the providers add fields to the other objects. It also removes the fields of wanted that do
// not count.
func comparedFields(wanted, live *unstructured.Unstructured) map[string]any {
	delete(wanted.Object, "status")
	metadata, _ := wanted.Object["metadata"].(map[string]any)
	maps.DeleteFunc(metadata, func(key string, _ any) bool { return key != "labels" && key != "annotations" })
	compared, _ := restrictedTo(wanted.Object, live.Object).(map[string]any)
	if kind := live.GetKind(); kind == "KThreesControlPlane" || kind == "KThreesConfigTemplate" {
		compared["spec"] = live.Object["spec"]
	}
	return compared
}

// restrictedTo returns a live value without the keys that the wanted value lacks, at any depth.
func restrictedTo(wanted, live any) any {
	switch live := live.(type) {
	case map[string]any:
		wanted, _ := wanted.(map[string]any)
		restricted := map[string]any{}
		for key, value := range wanted {
			if value != nil {
				restricted[key] = restrictedTo(value, live[key])
			}
		}
		return restricted
	case []any:
		wanted, _ := wanted.([]any)
		restricted := slices.Clone(live)
		for i := range min(len(wanted), len(live)) {
			restricted[i] = restrictedTo(wanted[i], live[i])
		}
		return restricted
	}
	return live
}

// differingFields returns the sorted paths of the fields that differ. A list is one field. An empty value equals a missing one, because
// controllers and webhooks drop it.
func differingFields(path []string, wanted, live any) (paths [][]string) {
	wantedFields, wantedIsObject := wanted.(map[string]any)
	liveFields, liveIsObject := live.(map[string]any)
	if !wantedIsObject && !liveIsObject {
		if isSameValue(wanted, live) {
			return nil
		}
		return [][]string{path}
	}
	keys := slices.Concat(slices.Collect(maps.Keys(wantedFields)), slices.Collect(maps.Keys(liveFields)))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		paths = append(paths, differingFields(append(slices.Clone(path), key), wantedFields[key], liveFields[key])...)
	}
	return paths
}

func isSameValue(wanted, live any) bool {
	wantedItems, wantedIsList := wanted.([]any)
	liveItems, liveIsList := live.([]any)
	switch {
	case wantedIsList || liveIsList:
		return slices.EqualFunc(wantedItems, liveItems, func(a, b any) bool { return len(differingFields(nil, a, b)) == 0 })
	case wanted == nil:
		return live == nil || reflect.ValueOf(live).IsZero()
	case live == nil:
		return reflect.ValueOf(wanted).IsZero()
	}
	return wanted == live
}
