package main

import (
	"bytes"
	"errors"
	"io"
	"slices"

	"go.yaml.in/yaml/v3"
)

// encode returns a node as YAML in the style of the templates, in which lists are not indented.
func encode(node *yaml.Node) []byte {
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	encoder.CompactSeqIndent()
	if err := encoder.Encode(node); err != nil {
		panic(err) // The node was decoded from YAML, so encoding cannot fail.
	}
	return out.Bytes()
}

// decodeAll returns the root of each document in a manifest.
func decodeAll(manifest []byte) (roots []*yaml.Node, err error) {
	decoder := yaml.NewDecoder(bytes.NewReader(manifest))
	for {
		document := yaml.Node{}
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			return roots, nil
		} else if err != nil {
			return nil, err
		}
		roots = append(roots, document.Content[0])
	}
}

// find returns the value of a key, or nil.
func find(mapping *yaml.Node, key string) *yaml.Node {
	for i := 0; i < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			return mapping.Content[i+1]
		}
	}
	return nil
}

// set adds a key to a mapping, or replaces its value.
func set(mapping *yaml.Node, key string, value *yaml.Node) {
	if old := find(mapping, key); old != nil {
		*old = *value
		return
	}
	mapping.Style &^= yaml.FlowStyle
	mapping.Content = append(mapping.Content, text(key), value)
}

// remove deletes a key from a mapping.
func remove(mapping *yaml.Node, key string) {
	for i := 0; i < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			mapping.Content = slices.Delete(mapping.Content, i, i+2)
			return
		}
	}
}

// at returns the mapping at a path, and creates any missing mappings along it.
func at(mapping *yaml.Node, path ...string) *yaml.Node {
	for _, key := range path {
		if find(mapping, key) == nil {
			set(mapping, key, object())
		}
		mapping = find(mapping, key)
	}
	return mapping
}

func text(value string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: value}
}

// object returns a mapping of keys and values.
func object(content ...*yaml.Node) *yaml.Node {
	node := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Content: content}
	if len(content) == 0 {
		node.Style = yaml.FlowStyle
	}
	return node
}
