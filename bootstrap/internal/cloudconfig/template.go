package cloudconfig

import (
	"regexp"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/jinja"
)

var tagOpening = regexp.MustCompile(`\{[{%]`)

// readsInstanceData finds a tag that names instance data.
var readsInstanceData = regexp.MustCompile(`\{[{%](?:.*[^\w.$])?` + jinja.Roots + `\b`)

// templates translates the texts of one document that may use all of Jinja, in the document's order.
type templates struct {
	parser jinja.Parser

	// everySetting says that each setting is a Jinja template, even one that reads no instance data.
	everySetting bool
}

// parseSetting returns false for a setting that needs no more than [template].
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
	// A value is in config.yaml, which is in the cloud-config.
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

// compose is [template] for a parsed text.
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
				// The brace would become a part of the next delimiter.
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
