package cloudconfig

import (
	"regexp"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/jinja"
)

var tagOpening = regexp.MustCompile(`\{[{%]`)

// readsInstanceData matches a Jinja tag that refers to instance data.
var readsInstanceData = regexp.MustCompile(`\{[{%](?:.*[^\w.$])?` + jinja.Roots + `\b`)

// templates translates the texts of one document that may use full Jinja. Callers must pass the texts in document order.
type templates struct {
	parser jinja.Parser

	// everySetting treats every setting as a Jinja template, even if the setting reads no instance data.
	everySetting bool
}

// parseSetting parses a setting as full Jinja. It returns false if [template] is sufficient for the setting.
func (t *templates) parseSetting(value string) (jinja.Template, bool) {
	needsParser := readsInstanceData
	if t.everySetting {
		needsParser = tagOpening
	}
	if !slices.ContainsFunc(literals(value), needsParser.MatchString) {
		return jinja.Template{}, false
	}
	return t.parser.Parse(value, jinja.Quoted), true
}

// setting returns a template for a value of config.yaml, and reports whether its rendering differs from the value.
func (t *templates) setting(value string) (text string, rendered bool) {
	// A setting is quoted twice: once in config.yaml, and again when config.yaml is embedded in the cloud-config.
	const levels = 2
	parsed, ok := t.parseSetting(value)
	if !ok {
		return template(value, levels), HasExpression(value)
	}
	static, isStatic := staticText(parsed)
	return compose(parsed, levels), !isStatic || static != value
}

// translate sets the text of a file that is a Jinja template, or replaces its content if the result is the same on all machines.
func (t *templates) translate(f *file) {
	layout := jinja.Quoted
	switch f.Template {
	case bootdata.NoTemplate:
		return
	case bootdata.SettingTemplate:
		if _, ok := t.parseSetting(string(f.Content)); !ok {
			return
		}
	case bootdata.BlockTemplate:
		layout = jinja.Block
	case bootdata.QuotedTemplate:
	}
	parsed := t.parser.Parse(string(f.Content), layout)
	if static, ok := staticText(parsed); ok {
		f.Content, f.Rendered, f.Inline = []byte(static), false, true
		return
	}
	f.text = compose(parsed, 1)
}

// staticText returns the rendering of a template that has neither expressions nor statements.
func staticText(parsed jinja.Template) (string, bool) {
	if len(parsed.Parts) == 0 {
		return "", true
	}
	return parsed.Parts[0].Source, len(parsed.Parts) == 1 && parsed.Parts[0].Kind == jinja.Text
}

// compose converts a parsed text back to a Jinja template, and escapes values as [template] does.
func compose(parsed jinja.Template, levels int) string {
	var out strings.Builder
	for _, part := range parsed.Parts {
		switch part.Kind {
		case jinja.Text:
			if strings.HasPrefix(part.Source, byteOrderMark) {
				out.WriteString(emptyExpression)
			}
			text := escape(part.Source)
			if before, found := strings.CutSuffix(text, "{"); found {
				// An unescaped trailing brace would merge with the next Jinja delimiter.
				text = before + escapeOpening("{")
			}
			out.WriteString(text)
		case jinja.Expression:
			if tag, found := providerExpressions[part.Source]; found {
				out.WriteString(tag)
				continue
			}
			out.WriteString(escapedValue("("+part.Source+")", levels))
		case jinja.Statement:
			out.WriteString("{% " + part.Source + " %}")
		}
	}
	return out.String()
}
