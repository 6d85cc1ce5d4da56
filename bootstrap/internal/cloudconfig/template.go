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

// templates converts the files and K3s settings of one cloud-config to Jinja templates. Call its methods for each file and
// setting in cloud-config order, because a template may read a variable that an earlier template sets.
type templates struct {
	parser jinja.Parser

	// everySetting selects which K3s settings are parsed as templates. If it is true, all settings that contain a Jinja tag are
	// parsed. If it is false, only the settings that reference cloud-init instance data are parsed.
	everySetting bool
}

// parseSetting parses the value of a K3s setting as a Jinja template. It skips parsing and returns false if the value has only
// literal text and simple expressions such as {{ v1.region }}.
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

// setting converts a config.yaml value to a Jinja template. The second result is true if cloud-init needs to render the template,
// and false if the value can be written as is.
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

// translate prepares a file that is marked as a Jinja template. If the template has no expressions or statements, its output is
// stored in f.Content. Otherwise the template is stored in f.text, for cloud-init to render on the machine.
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

// compose converts a parsed template back to Jinja source, with expression values escaped for YAML. The levels argument is the
// number of double-quoted YAML strings that enclose the template.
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
