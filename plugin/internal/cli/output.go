package cli

import (
	"encoding/json"
	"fmt"
	"io"
)

// JSON is the value of --output that selects JSON.
const JSON = "json"

// CheckOutput validates the flag --output.
func (c *Env) CheckOutput() error {
	if c.Output == "" || c.Output == JSON {
		return nil
	}
	return fmt.Errorf("unknown output format %q: use -o json, or omit -o for text", c.Output)
}

// TextPrinter is a command result that can be printed as human-readable text.
type TextPrinter interface {
	Text(w io.Writer) error
}

// Report returns err if it is not nil, and otherwise prints the result.
func (c *Env) Report(result TextPrinter, err error) error {
	if err != nil {
		return err
	}
	return c.Print(result)
}

// Print prints a result in the format that --output selects.
func (c *Env) Print(result TextPrinter) error {
	if c.Output != JSON {
		return result.Text(c.Out)
	}
	encoder := json.NewEncoder(c.Out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(result)
}
