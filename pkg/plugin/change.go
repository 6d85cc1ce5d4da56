package plugin

import (
	"context"
	"fmt"
	"io"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// change is the result of a command that writes one field.
type change struct {
	Action string `json:"action"`

	// Kind, Namespace and Name are those of the object that was written to.
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`

	// Field is what was set or removed.
	Field string `json:"field"`
	Value string `json:"value,omitempty"`

	// Note says what follows.
	Note string `json:"note"`
}

func (c *change) text(w io.Writer) error {
	did := "set to " + c.Value
	if c.Value == "" {
		did = "removed"
	}
	_, err := fmt.Fprintf(w, "%s %s/%s: %s %s.\n%s\n", c.Kind, c.Namespace, c.Name, c.Field, did, c.Note)
	return err
}

// patch writes what mutate changes in obj, and names the object in the result.
func patch(ctx context.Context, c client.Client, obj client.Object, result *change, mutate func(), options ...client.PatchOption) error {
	result.Namespace, result.Name = obj.GetNamespace(), obj.GetName()
	before, ok := obj.DeepCopyObject().(client.Object)
	if !ok {
		return fmt.Errorf("%T is no object", obj)
	}
	mutate()
	if err := c.Patch(ctx, obj, client.MergeFrom(before), options...); err != nil {
		return fmt.Errorf("changing %s of %s %s: %w", result.Field, result.Kind, client.ObjectKeyFromObject(obj), err)
	}
	return nil
}
