package cloudconfig

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/capk3s/capk3s/internal/input/nesting"
)

// generatedKeys lists the cloud-config keys that additionalConfig must not contain because the operator generates them. Each
// entry also names the spec fields to use instead.
var generatedKeys = []struct{ key, fields string }{
	{"write_files", "files"},
	{"runcmd", "preK3sCommands or postK3sCommands"},
}

var lineNumber = regexp.MustCompile(`line [0-9]+`)

// Parse parses cloudConfig.additionalConfig and returns its top-level YAML nodes, in the order key, value, key, value. Errors
// never include the config's content.
func Parse(additional string) ([]*yaml.Node, error) {
	if err := nesting.Check([]byte(additional)); err != nil {
		return nil, fmt.Errorf("cloudConfig.additionalConfig %w. Simplify it", err)
	}
	decoder := yaml.NewDecoder(strings.NewReader(additional))
	var userConfig yaml.Node
	err := decoder.Decode(&userConfig)
	if errors.Is(err, io.EOF) { // The config is empty or has only comments.
		return nil, nil
	}
	var values map[string]any
	if err == nil {
		// Decoding into a map resolves aliases. It also rejects invalid keys, such as those that an unquoted Jinja expression produces.
		err = userConfig.Decode(&values)
	}
	if err == nil && !errors.Is(decoder.Decode(&yaml.Node{}), io.EOF) {
		err = errors.New("the config contains more than one YAML document")
	}
	if err != nil {
		where := cmp.Or(lineNumber.FindString(err.Error()), "the text")
		return nil, fmt.Errorf("cloudConfig.additionalConfig: %s is invalid. Provide one YAML mapping without duplicate "+
			"keys, and quote expressions such as {{ v1.region }}", where)
	}
	for _, taken := range generatedKeys {
		if _, found := values[taken.key]; found {
			return nil, fmt.Errorf("cloudConfig.additionalConfig: %s is written by the operator. Use %s instead", taken.key, taken.fields)
		}
	}
	return userConfig.Content[0].Content, nil
}

// prepareAdditional rewrites the YAML nodes of cloudConfig.additionalConfig for inclusion in the cloud-config. Afterwards, Jinja
// will evaluate their instance data expressions and leave all other text unchanged.
func (d document) prepareAdditional(userConfig []*yaml.Node) {
	for _, node := range nodes(userConfig) {
		// Remove YAML comments, because Jinja would evaluate any tags in them.
		node.HeadComment, node.LineComment, node.FootComment = "", "", ""
		switch {
		case node.Kind != yaml.ScalarNode:
			node.Style = 0
		case node.Style != 0 || opening.MatchString(node.Value): // Other unquoted scalars may be numbers or booleans.
			if d.templated {
				node.Value = template(node.Value, 1)
			}
			node.Style = textNode(node.Value).Style
		}
	}
	// Quote the top-level keys of additionalConfig. The Cluster API Docker provider has its own cloud-config parser, which fails
	// on unknown keys unless they are quoted.
	for i := 0; i < len(userConfig); i += 2 {
		if userConfig[i].ShortTag() == "!!str" {
			userConfig[i].Style = yaml.DoubleQuotedStyle
		}
	}
}

// nodes returns the given YAML nodes and all their descendants.
func nodes(roots []*yaml.Node) []*yaml.Node {
	var all []*yaml.Node
	for _, node := range roots {
		all = append(append(all, node), nodes(node.Content)...)
	}
	return all
}
