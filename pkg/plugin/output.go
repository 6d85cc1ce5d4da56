package plugin

import (
	"encoding/json"
	"fmt"
	"io"
)

const outputJSON = "json"

func (c *command) checkOutput() error {
	if c.output == "" || c.output == outputJSON {
		return nil
	}
	return fmt.Errorf("unknown output format %q: use -o json, or omit -o for text", c.output)
}

// textPrinter is a command result that can be printed as human-readable text.
type textPrinter interface {
	text(w io.Writer) error
}

// report returns err if it is not nil, and otherwise prints the result.
func (c *command) report(result textPrinter, err error) error {
	if err != nil {
		return err
	}
	return c.print(result)
}

// print prints a result in the format that --output selects.
func (c *command) print(result textPrinter) error {
	if c.output != outputJSON {
		return result.text(c.out)
	}
	encoder := json.NewEncoder(c.out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(result)
}
