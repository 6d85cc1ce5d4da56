package cloudconfig

import (
	"regexp"
	"strings"

	"github.com/capk3s/capk3s/bootstrap/internal/jinja"
)

// jinjaHeader makes cloud-init render the document with its instance data before it reads it.
const jinjaHeader = "## template: jinja\n"

const byteOrderMark = "\ufeff"

// emptyExpression goes before a leading byte order mark. The YAML encoder escapes every character of a string that starts with
// this mark, including those of tags.
const emptyExpression = "{{ '' }}"

// The grammar of the expressions that are rendered in any text: a path into the instance data, with indices, method calls and
// filters whose arguments are literals. String literals hold neither quotes nor backslashes, so that an expression,
// written with single quotes, means the same inside the double quotes of YAML.
const (
	nameForm    = `[A-Za-z_][A-Za-z0-9_]*`
	stringForm  = `(?:'[ !#-&(-\[\]-~]*'|"[ !#-&(-\[\]-~]*")`
	literalForm = `(?:` + stringForm + `|-?[0-9]+|true|True|false|False)`
	argForm     = `(?:` + nameForm + `\s*=\s*)?` + literalForm
	argsForm    = `\(\s*(?:` + argForm + `(?:\s*,\s*` + argForm + `)*)?\s*\)`
	indexForm   = `\[\s*(?:` + literalForm + `|(?:-?[0-9]+)?:(?:-?[0-9]+)?)\s*\]`
	accessForm  = `(?:\.` + nameForm + `|` + indexForm + `|` + argsForm + `)`
	filterForm  = `\s*\|\s*` + nameForm + `(?:` + argsForm + `)?`
)

var (
	expression = regexp.MustCompile(`^\{\{\s*(` + jinja.Roots + accessForm + `*(?:` + filterForm + `)*)\s*\}\}`)
	// opening finds what Jinja takes for the start of an expression, a statement or a comment.
	opening       = regexp.MustCompile(`\{[{%#]`)
	escaped       = regexp.MustCompile(bracedPlaceholder + `|` + opening.String())
	stringLiteral = regexp.MustCompile(stringForm)
)

// HasExpression reports whether text holds an expression over the instance data, which cloud-init renders.
func HasExpression(text string) bool {
	found := false
	scan(text, func(string) {}, func(string) { found = true })
	return found
}

// escape returns a template whose rendering is text.
func escape(text string) string {
	return escaped.ReplaceAllStringFunc(text, func(found string) string {
		if strings.HasSuffix(found, "}}") {
			// A placeholder stays in one piece.
			return "{% raw %}" + found + "{% endraw %}"
		}
		return escapeOpening(found)
	})
}

func escapeOpening(brace string) string {
	return "{{ '" + brace + "' }}"
}

// template returns a template whose rendering is text with its expressions replaced by their values. Text will stand
// between the double quotes of YAML, and in a document that itself stands between double quotes, and so on, levels
// deep: values are escaped accordingly, so that no value can break out.
func template(text string, levels int) string {
	var out strings.Builder
	if strings.HasPrefix(text, byteOrderMark) {
		out.WriteString(emptyExpression)
	}
	scan(text, func(part string) { out.WriteString(escape(part)) }, func(path string) {
		value := forgiving(singleQuoted(path))
		tag, found := providerExpressions[value]
		if !found {
			tag = escapedValue(value, levels)
		}
		out.WriteString(tag)
	})
	return out.String()
}

// escapedValue returns the tag for an expression whose value is between double quotes, levels deep.
func escapedValue(value string, levels int) string {
	value += "|string"
	for range levels {
		value = "(" + value + "|tojson)[1:-1]"
	}
	return "{{ " + value + " }}"
}

// literals returns the parts of text between its expressions over the instance data.
func literals(text string) []string {
	var parts []string
	scan(text, func(part string) { parts = append(parts, part) }, func(string) {})
	return parts
}

// scan calls expr with the inside of each expression over the instance data, and literal with what is between them.
func scan(text string, literal, expr func(string)) {
	start := 0
	for end := 0; end < len(text); {
		at := opening.FindStringIndex(text[end:])
		if at == nil {
			break
		}
		end += at[0]
		found := expression.FindStringSubmatch(text[end:])
		if found == nil || !jinja.IsExpression(found[1]) {
			end += len("{{")
			continue
		}
		literal(text[start:end])
		expr(found[1])
		end += len(found[0])
		start = end
	}
	literal(text[start:])
}

var (
	root      = regexp.MustCompile(`^` + jinja.Roots + `\b`)
	access    = regexp.MustCompile(`^` + accessForm)
	plainName = regexp.MustCompile(`[A-Za-z0-9_-]+`)
)

// forgiving returns an expression that, where a part of its path isn't there, renders as cloud-init marks what is
// missing. Jinja would fail, and cloud-init would drop the whole document, say that all is well, and leave a machine
// that does nothing.
func forgiving(path string) string {
	out := root.FindString(path)
	rest := path[len(out):]
	name := out
	for step := access.FindString(rest); step != ""; step = access.FindString(rest) {
		rest = rest[len(step):]
		switch isCall := strings.HasPrefix(access.FindString(rest), "("); {
		case strings.HasPrefix(step, "("):
		case strings.HasPrefix(step, "[") && strings.Contains(stringLiteral.ReplaceAllString(step, ""), ":"): // a slice
			out = "(" + out + "|default(['" + jinja.Missing + name + "']))"
		case isCall:
			out = "(" + out + "|default('" + jinja.Missing + name + "'))"
		case out != "ds" && out != "v1": // these two are always there
			out = "(" + out + "|default({}))"
		}
		out += step
		name = plainName.FindString(step)
	}
	return out + rest
}

func singleQuoted(path string) string {
	return stringLiteral.ReplaceAllStringFunc(path, func(s string) string { return "'" + s[1:len(s)-1] + "'" })
}
