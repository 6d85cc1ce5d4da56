package manifest

import (
	"bytes"
	"errors"
	"io"
	"regexp"
	"strconv"

	yamlv2 "go.yaml.in/yaml/v2"
	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/internal/input"
)

// maxNodes limits the number of YAML nodes in a document. It is twice [input.MaxValues], because a map entry counts as one value
// but has two nodes.
const maxNodes = 2*input.MaxValues + 1

var (
	// syntaxError matches the errors of YAML's scanner and parser. Their messages are constants; other errors quote the input.
	syntaxError = regexp.MustCompile(`^yaml: line (\d+): ([^\n]*)$`)

	// parserProblem matches the errors from the YAML library's parser, as opposed to its scanner. The parser counts lines from 0.
	// The scanner counts them from 1.
	parserProblem = regexp.MustCompile(`^(did not find expected (key|node content|'-' indicator|',' or|<)|found undefined tag handle)`)

	unknownAnchor = regexp.MustCompile(`^yaml: unknown anchor '(.*)' referenced$`)
)

// yamlToJSON converts a YAML document to JSON, as kubectl does. It also returns the position at which the document's content
// starts.
func yamlToJSON(d document) ([]byte, Position, error) {
	at, err := inspect(d)
	if err != nil {
		return nil, at, err
	}
	encoded, err := yaml.YAMLToJSON(d.text)
	if err != nil {
		return nil, at, at.errorf("the YAML document cannot be converted to JSON. " +
			"Look for an unquoted {{ }}, a key that is not a string, a wrong tag, or too many aliases")
	}
	return encoded, at, nil
}

// inspect checks a document's syntax tree for problems that the conversion to JSON does not report.
func inspect(d document) (start Position, err error) {
	decoder, root := yamlv3.NewDecoder(bytes.NewReader(d.text)), &yamlv3.Node{}
	if err := decoder.Decode(root); errors.Is(err, io.EOF) {
		return d.start, nil
	} else if err != nil {
		return d.start, d.syntaxError()
	}
	// Reject text after the first top-level YAML value, because yaml.YAMLToJSON silently drops that text.
	if err := decoder.Decode(&yamlv3.Node{}); !errors.Is(err, io.EOF) {
		return d.start, d.syntaxError()
	}
	top := root.Content[0]
	// Reject a repeated top-level key. If two objects have no "---" line between them, yaml.YAMLToJSON silently merges them.
	if line := repeatedKey(top); line > 0 {
		return d.start, d.at(line).errorf(`a top-level key is repeated. Separate objects with a line "---"`)
	}
	// Reject a document that is too large with its aliases expanded, because yaml.YAMLToJSON expands them without a size limit.
	left := budget{bytes: MaxDocument, nodes: maxNodes}
	if !left.spend(top) {
		return d.start, d.tooLarge(", once converted to JSON with its aliases expanded,")
	}
	return d.at(top.Line), nil
}

// syntaxError describes why the document cannot be parsed. It uses version 2 of the YAML library, which reports the line of the problem;
// version 3 reports the start of the enclosing block.
func (d document) syntaxError() error {
	// Prepend a newline, because the YAML library omits the line number for an error on the first line. Decode into an empty
	// struct, so that aliases are not expanded.
	decoder := yamlv2.NewDecoder(io.MultiReader(bytes.NewReader([]byte("\n")), bytes.NewReader(d.text)))
	err := decoder.Decode(&struct{}{})
	if _, mismatch := errors.AsType[*yamlv2.TypeError](err); err == nil || mismatch {
		err = decoder.Decode(&struct{}{})
	}
	if err == nil {
		return d.start.errorf("invalid YAML")
	}
	if match := unknownAnchor.FindStringSubmatch(err.Error()); match != nil {
		return d.atOffset(max(bytes.Index(d.text, []byte("*"+match[1])), 0)).errorf("invalid YAML: unknown alias. Quote a value that starts with *")
	}
	match := syntaxError.FindStringSubmatch(err.Error())
	if match == nil {
		return d.start.errorf("invalid YAML")
	}
	line, _ := strconv.Atoi(match[1]) // The pattern admits only digits.
	if !parserProblem.MatchString(match[2]) {
		line--
	}
	return d.at(line).errorf("invalid YAML: %s%s", match[2], d.hint(line))
}

// hint returns advice if the given line or the one before it has a tab, a code fence or a non-breaking space, or if the document
// starts with a // comment. Otherwise it returns "".
func (d document) hint(line int) string {
	if bytes.HasPrefix(bytes.TrimSpace(d.text), []byte("//")) {
		return ". Remove the // comment, which neither JSON nor YAML allows"
	}
	number := 0
	for text := range bytes.Lines(d.text) {
		switch number++; {
		case number < line-1 || number > line:
		case bytes.HasPrefix(bytes.TrimLeft(text, " "), []byte("\t")):
			return ". Indent with spaces, not tabs"
		case bytes.HasPrefix(text, []byte("```")):
			return ". Remove the Markdown code fence"
		case bytes.ContainsRune(text, '\u00a0'):
			return ". Replace the non-breaking space with a regular space"
		}
	}
	return ""
}

// repeatedKey returns the line of the first key that a mapping has twice, or 0.
func repeatedKey(node *yamlv3.Node) int {
	seen := map[string]bool{}
	for i := 0; node.Kind == yamlv3.MappingNode && i < len(node.Content); i += 2 {
		key := node.Content[i]
		if seen[key.Value] && key.Value != "<<" {
			return key.Line
		}
		seen[key.Value] = true
	}
	return 0
}

// budget is the remaining size and node count that a document may expand to.
type budget struct {
	bytes, nodes int
}

// spend subtracts the size of a YAML node, with its aliases expanded, from the budget. It returns false if the budget is
// exceeded. It uses a queue instead of recursion, so that a self-referencing alias cannot overflow the stack.
func (b *budget) spend(top *yamlv3.Node) bool {
	b.nodes--
	for queue := []*yamlv3.Node{top}; len(queue) > 0; queue = queue[1:] {
		node := queue[0]
		if node.Alias != nil {
			node = node.Alias
		}
		b.bytes, b.nodes = b.bytes-jsonSize(node), b.nodes-len(node.Content)
		if b.bytes < 0 || b.nodes < 0 {
			return false
		}
		queue = append(queue, node.Content...)
	}
	return true
}

// jsonSize estimates the size of a scalar in JSON, which writes some characters as escapes of six bytes.
func jsonSize(node *yamlv3.Node) int {
	size := len(node.Value)
	for _, r := range node.Value {
		if r == '<' || r == '>' || r == '&' || r < ' ' && r != '\n' && r != '\t' || node.Tag == "!!binary" {
			size += 5
		}
	}
	return size
}
