package output

import (
	"context"
	"fmt"
	"io"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// DryRunNote is the last line that a dry run prints.
const DryRunNote = "This was a dry run. Nothing was changed."

// Change is the result of a command that writes one field.
type Change struct {
	Action string `json:"action"`

	// Kind, Namespace and Name identify the changed object.
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`

	// Field names the field or annotation that the command changed. Value is its new value, or empty if it was removed.
	Field string `json:"field"`
	Value string `json:"value,omitempty"`

	// Note describes the effect of the change to the user.
	Note string `json:"note"`

	// DryRun is true if the change was only validated.
	DryRun bool `json:"dryRun,omitempty"`
}

// Text prints the change and its note.
func (c *Change) Text(w io.Writer) error {
	action := "set to " + c.Value
	if c.Value == "" {
		action = "removed"
	}
	note := c.Note
	if c.DryRun {
		action = "would be " + action
		note += "\n" + DryRunNote
	}
	_, err := fmt.Fprintf(w, "%s %s/%s: %s %s.\n%s\n", c.Kind, c.Namespace, c.Name, c.Field, action, note)
	return err
}

// Patch calls mutate, sends the resulting changes to obj as a merge patch, and records the object's namespace and name in result.
func Patch(ctx context.Context, c client.Client, obj client.Object, result *Change, mutate func(), options ...client.PatchOption) error {
	result.Namespace, result.Name = obj.GetNamespace(), obj.GetName()
	before, ok := obj.DeepCopyObject().(client.Object)
	if !ok {
		return fmt.Errorf("%T is not a Kubernetes object", obj)
	}
	mutate()
	if err := c.Patch(ctx, obj, client.MergeFrom(before), options...); err != nil {
		return fmt.Errorf("changing %s of %s %s: %w", result.Field, result.Kind, client.ObjectKeyFromObject(obj), err)
	}
	return nil
}
