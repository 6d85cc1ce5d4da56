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

// templates converts the files and settings of one cloud-config to Jinja templates. They must be passed in the order in which
// they appear in the cloud-config, because a later one may read a variable that an earlier one sets.
type templates struct {
	parser jinja.Parser

	// everySetting is true if all K3s settings are parsed as Jinja templates. If it is false, only settings that read instance data
	// are parsed.
	everySetting bool
}

// parseSetting parses a K3s setting as a full Jinja template. It returns false if the value does not need the full parser,
// because it has only literal text and simple instance data expressions.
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

// setting converts a config.yaml value to a Jinja template. rendered is true if rendering the template will change the value.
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

// translate parses a file that is a Jinja template. If the output is the same on every machine, it stores that output in
// f.Content. Otherwise it stores the template in f.text, to be rendered on the machine.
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

// staticText returns a template's output and true if the template has no expressions or statements. Otherwise it returns false.
func staticText(parsed jinja.Template) (string, bool) {
	if len(parsed.Parts) == 0 {
		return "", true
	}
	return parsed.Parts[0].Source, len(parsed.Parts) == 1 && parsed.Parts[0].Kind == jinja.Text
}

// compose converts a parsed template back to Jinja source. Each expression's value is escaped for use inside double-quoted YAML
// strings, and levels is the nesting depth of those strings.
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
				// Escape a trailing "{", which would otherwise combine with the opening delimiter of the next Jinja tag.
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
