package k3s

import (
	"bytes"
	"fmt"
	"regexp"
	"strconv"

	"go.yaml.in/yaml/v3"
)

// YAML encodes config.yaml with sorted keys. Every string is quoted, so that K3s cannot parse it as a number or a bool.
func (c Config) YAML() ([]byte, error) {
	return c.YAMLFunc(func(s string) string { return s })
}

// YAMLFunc encodes config.yaml with sorted keys, passing each string value through text first. Every string is double-quoted, so
// a template expression stays intact only if it contains no double quotes or backslashes.
func (c Config) YAMLFunc(text func(string) string) ([]byte, error) {
	return c.encode(text, false)
}

// CompactYAMLFunc encodes config.yaml in the format that cluster-api-k3s used, applying the given function to each string value
// first. Lists are not indented. A string is quoted only if necessary, for example if it contains braces or looks like a number.
func (c Config) CompactYAMLFunc(text func(string) string) ([]byte, error) {
	return c.encode(text, true)
}

func (c Config) encode(text func(string) string, compact bool) ([]byte, error) {
	root := &yaml.Node{Kind: yaml.MappingNode}
	for _, key := range c.Keys() {
		value, err := valueNode(c[key], text)
		if err != nil {
			return nil, fmt.Errorf("encoding config.yaml: %s: %w", key, err)
		}
		if compact {
			unquote(value)
		}
		root.Content = append(root.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: key}, value)
	}
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if compact {
		encoder.CompactSeqIndent()
	}
	if err := encoder.Encode(root); err != nil {
		return nil, fmt.Errorf("encoding config.yaml: %w", err)
	}
	if err := encoder.Close(); err != nil {
		return nil, fmt.Errorf("encoding config.yaml: %w", err)
	}
	return out.Bytes(), nil
}

// simpleText matches printable ASCII text that contains no braces, double quotes or backslashes.
var simpleText = regexp.MustCompile(`^[ !#-\[\]-z|~]+$`)

// unquote removes unnecessary double quotes from the strings in a YAML node and its children.
func unquote(node *yaml.Node) {
	for _, element := range node.Content {
		unquote(element)
	}
	var chosen yaml.Node
	if node.Style == yaml.DoubleQuotedStyle && simpleText.MatchString(node.Value) && chosen.Encode(node.Value) == nil && chosen.Style == 0 {
		node.Style = 0
	}
}

func valueNode(value any, text func(string) string) (*yaml.Node, error) {
	switch value := value.(type) {
	case string:
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Style: yaml.DoubleQuotedStyle, Value: text(value)}, nil
	case bool:
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: strconv.FormatBool(value)}, nil
	case int64:
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!int", Value: strconv.FormatInt(value, 10)}, nil
	case []string:
		list := &yaml.Node{Kind: yaml.SequenceNode}
		for _, element := range value {
			node, err := valueNode(element, text)
			if err != nil {
				return nil, err
			}
			list.Content = append(list.Content, node)
		}
		return list, nil
	}
	return nil, fmt.Errorf("unsupported value type %T", value)
}
