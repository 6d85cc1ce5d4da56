package main

import (
	"bytes"
	"embed"
	"fmt"
	"strings"
	"text/template"

	"go.yaml.in/yaml/v3"
)

//go:embed *.tmpl
var sources embed.FS

var functions = template.FuncMap{
	"comment": func(text string) string { return prefix("# ", text) },
	"indent":  func(spaces int, text string) string { return prefix(strings.Repeat(" ", spaces), text) },
	"yaml": func(spaces int, node yaml.Node) string {
		if node.IsZero() {
			return ""
		}
		return prefix(strings.Repeat(" ", spaces), string(encode(&node)))
	},
}

// render executes a template and drops blank lines from the result. The template's delimiters are [[ and ]], because the output contains
// {{ }} expressions for other tools.
func render(name string, data any) ([]byte, error) {
	name += ".yaml.tmpl"
	parsed := template.New(name).Delims("[[", "]]").Funcs(functions).Option("missingkey=error")
	// include is the template action with additional indentation.
	parsed.Funcs(template.FuncMap{"include": func(spaces int, name string, data any) (string, error) {
		var out strings.Builder
		err := parsed.ExecuteTemplate(&out, name, data)
		return prefix(strings.Repeat(" ", spaces), out.String()), err
	}})
	if _, err := parsed.ParseFS(sources, name, "shared.tmpl"); err != nil {
		return nil, fmt.Errorf("reading %s: %w", name, err)
	}
	var filled, out bytes.Buffer
	if err := parsed.Execute(&filled, data); err != nil {
		return nil, fmt.Errorf("rendering %s: %w", name, err)
	}
	for line := range strings.Lines(filled.String()) {
		if strings.TrimSpace(line) != "" {
			out.WriteString(line)
		}
	}
	return out.Bytes(), nil
}

func prefix(with, text string) string {
	return with + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+with)
}
