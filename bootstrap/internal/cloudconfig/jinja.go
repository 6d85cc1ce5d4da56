package cloudconfig

import (
	"regexp"
	"strings"

	"github.com/capk3s/capk3s/bootstrap/internal/jinja"
)

// jinjaHeader makes cloud-init render the document as a Jinja template before parsing it.
const jinjaHeader = "## template: jinja\n"

const byteOrderMark = "\ufeff"

// emptyExpression is a Jinja expression that renders as nothing. It is prepended to text that starts with a byte order mark.
// Otherwise the YAML encoder would escape every character in the string, which would break its Jinja tags.
const emptyExpression = "{{ '' }}"

// These patterns define a simple instance data expression, such as {{ ds.meta_data.hostname }}. This package writes each match to
// the cloud-config as a Jinja tag, which cloud-init evaluates on the machine. Simple expressions work with every value of
// spec.compatibility.
//
// A simple expression may use indices, method calls and filters, but only with literal arguments. String literals must not
// contain quotes or backslashes, which would need escaping in YAML.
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
	// opening matches the start of a Jinja expression, statement or comment.
	opening       = regexp.MustCompile(`\{[{%#]`)
	escaped       = regexp.MustCompile(bracedPlaceholder + `|` + opening.String())
	stringLiteral = regexp.MustCompile(stringForm)
)

// HasExpression reports whether text contains a cloud-init instance data expression.
func HasExpression(text string) bool {
	found := false
	scan(text, func(string) {}, func(string) { found = true })
	return found
}

// escape escapes the Jinja delimiters in text, so that Jinja outputs the text unchanged.
func escape(text string) string {
	return escaped.ReplaceAllStringFunc(text, func(found string) string {
		if strings.HasSuffix(found, "}}") {
			// The match is a placeholder such as {{ .NodeIP }}, which the infrastructure provider replaces. Escaping its braces
			// would hide it from the provider, so wrap it in a Jinja raw block instead.
			return "{% raw %}" + found + "{% endraw %}"
		}
		return escapeOpening(found)
	})
}

func escapeOpening(brace string) string {
	return "{{ '" + brace + "' }}"
}

// template converts text to a Jinja template that evaluates only the cloud-init instance data expressions. The levels argument is
// the number of double-quoted YAML strings that enclose the text. Values are escaped that many times, so that a quote in a value
// cannot break the YAML.
func template(text string, levels int) string {
	var out strings.Builder
	if strings.HasPrefix(text, byteOrderMark) {
		out.WriteString(emptyExpression)
	}
	scan(text, func(part string) { out.WriteString(escape(part)) }, func(path string) {
		value := withMissingDefaults(singleQuoted(path))
		tag, found := providerExpressions[value]
		if !found {
			tag = escapedValue(value, levels)
		}
		out.WriteString(tag)
	})
	return out.String()
}

// escapedValue returns a Jinja tag that outputs the value of an expression, escaped for a double-quoted YAML string. The levels
// argument is the number of times to escape the value, once for each enclosing string.
func escapedValue(value string, levels int) string {
	value += "|string"
	for range levels {
		value = "(" + value + "|tojson)[1:-1]"
	}
	return "{{ " + value + " }}"
}

// literals splits text at its cloud-init instance data expressions, and returns the literal text around them.
func literals(text string) []string {
	var parts []string
	scan(text, func(part string) { parts = append(parts, part) }, func(string) {})
	return parts
}

// scan splits text at its instance data expressions. It calls expr for each expression, and literal for the text around them.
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

// withMissingDefaults adds default filters to an expression, so that missing instance data renders as cloud-init's
// CI_MISSING_JINJA_VAR marker. Without the defaults, Jinja would fail, and cloud-init would discard the whole cloud-config but
// still report success.
func withMissingDefaults(path string) string {
	out := root.FindString(path)
	rest := path[len(out):]
	name := out
	for step := access.FindString(rest); step != ""; step = access.FindString(rest) {
		rest = rest[len(step):]
		switch isCall := strings.HasPrefix(access.FindString(rest), "("); {
		case strings.HasPrefix(step, "("):
		case strings.HasPrefix(step, "[") && strings.Contains(stringLiteral.ReplaceAllString(step, ""), ":"): // The step is a slice.
			out = "(" + out + "|default(['" + jinja.Missing + name + "']))"
		case isCall:
			out = "(" + out + "|default('" + jinja.Missing + name + "'))"
		case out != "ds" && out != "v1": // ds and v1 always exist.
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
