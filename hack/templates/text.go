package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// textNotice explains the expressions of [keepText] to the readers of a template. It is followed by the list of their variables,
// because clusterctl takes a variable's default, or the lack of one, from its first occurrence.
const textNotice = `# Each long expression below yields "|-", so that the variable in the next line is text even if it looks like 123, yes or a: b.
# It yields nothing if that variable is empty, or begins with a quote of its own. These are the variables:
`

// rangeList matches a field whose only item is an address range in quotes.
var rangeList = regexp.MustCompile(`( +)(\w+): \["(\$\{(?:POD|SERVICE)_CIDR[^}]*\})"\]`)

// keepText makes each text variable that is a whole unquoted value in a template a block scalar. Quotes would be simpler, but would break
// the values that users have quoted themselves, and an empty value could no longer omit its field.
func (p *provider) keepText(template []byte) ([]byte, error) {
	if p.QuotedRanges {
		template = rangeList.ReplaceAll(template, []byte("$1$2:\n$1- $3"))
	}
	documents, err := decodeAll(template)
	if err != nil {
		return nil, err
	}
	lines := strings.Split(string(template), "\n")
	var listed []string
	for _, document := range documents {
		p.visitText(document, func(value *yaml.Node, indent int) {
			name := expression.FindStringSubmatch(value.Value)[1]
			// The innermost expression is the value without its opening quote, so the next one is that quote or nothing.
			header := strings.ReplaceAll(`${V/${V:=-}/${_UNSET_/#${V/${V#["']}/}/|-}}`, "${V", "${"+name)
			before, comment, _ := strings.Cut(lines[value.Line-1], value.Value)
			lines[value.Line-1] = before + header + comment + "\n" + strings.Repeat(" ", indent) + value.Value
			if line := "#   " + name + ": " + value.Value + "\n"; !slices.Contains(listed, line) {
				listed = append(listed, line)
			}
		})
	}
	if len(listed) == 0 {
		return template, nil
	}
	first := slices.IndexFunc(lines, func(line string) bool { return !strings.HasPrefix(line, "#") })
	lines[first] = "#\n" + textNotice + strings.Join(listed, "") + lines[first]
	return []byte(strings.Join(lines, "\n")), nil
}

// visitText calls visit for each value below a node that is a text variable without quotes, with the indentation of its continuation lines.
func (p *provider) visitText(node *yaml.Node, visit func(value *yaml.Node, indent int)) {
	for i, inner := range node.Content {
		isValue := node.Kind == yaml.SequenceNode || i%2 == 1
		isVariable := inner.Style == 0 && inner.Value != "" && expression.FindString(inner.Value) == inner.Value
		if isValue && isVariable && p.isText(inner.Value) {
			visit(inner, node.Column+1)
		}
		p.visitText(inner, visit)
	}
}

// isText reports whether a clusterctl expression stands for a string that can have any form. Versions always begin with v.
func (p *provider) isText(found string) bool {
	parts := expression.FindStringSubmatch(found)
	return parts[1] != "KUBERNETES_VERSION" && p.typeOf(parts[1], parts[2]) == "string"
}

// textInPatch returns a Go template for a ClusterClass variable that is a whole value in a patch. Like [keepText], it keeps a value's own quotes.
func textInPatch(name string) string {
	return fmt.Sprintf("{{ ternary .%s (toJson .%[1]s) (regexMatch `^[\"']` .%[1]s) }}", name)
}
