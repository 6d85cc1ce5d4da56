package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// variable is a clusterctl variable and the ClusterClass variable that corresponds to it.
type variable struct {
	// Name is the variable's name in the ClusterClass. Expression is the text that clusterctl replaces.
	Name, Expression string
	// Type is the OpenAPI type of the value.
	Type string
	// Default is the default value, as YAML. Example is set instead if there is no default.
	Default, Example string
}

// expression matches a clusterctl variable and its optional default.
var expression = regexp.MustCompile(`\$\{([A-Z0-9_]+)(?::=([^}]*))?\}`)

// reference returns the name of the ClusterClass variable that replaces a clusterctl expression.
func (c *class) reference(found string) string {
	if found == "${CLUSTER_NAME}" {
		return "builtin.cluster.name"
	}
	return c.variable(found).Name
}

// variable returns the variable for a clusterctl expression, and adds it to the class if it is new.
func (c *class) variable(found string) *variable {
	parts := expression.FindStringSubmatch(found)
	name := c.nameOf(parts[1])
	if i := slices.IndexFunc(c.Variables, func(v *variable) bool { return v.Name == name }); i >= 0 {
		return c.Variables[i]
	}
	added := &variable{Name: name, Expression: found, Type: c.typeOf(parts[1], parts[2]), Default: cmp.Or(c.Class.Defaults[parts[1]], parts[2])}
	if added.Default == "" {
		example, ok := c.Examples[parts[1]]
		if !ok {
			panic(fmt.Sprintf("%s needs an example of %s", c.provider.Name, parts[1]))
		}
		added.Example = strings.TrimSpace(string(encode(&example)))
	}
	if slices.Contains(c.Class.WithoutDefault, parts[1]) {
		added.Default, added.Example = "", added.Default
	}
	c.Variables = append(c.Variables, added)
	return added
}

// typeOf returns the OpenAPI type of a clusterctl variable, which is that of its default or its example. The items of an array are strings.
func (p *provider) typeOf(name, defaultValue string) string {
	value := p.Examples[name]
	if defaultValue != "" {
		_ = yaml.Unmarshal([]byte(defaultValue), &value) // Every default is valid YAML.
		value = *value.Content[0]
	}
	for openAPIType, tag := range tags {
		if value.Tag == tag {
			return openAPIType
		}
	}
	return "string"
}

// tags maps OpenAPI types to YAML tags.
var tags = map[string]string{"integer": "!!int", "boolean": "!!bool", "string": "!!str", "array": "!!seq"}

// initialisms maps words to their capitalization in Kubernetes API fields.
var initialisms = map[string]string{
	"id": "ID", "ami": "AMI", "ip": "IP", "vmid": "VMID", "dns": "DNS", "tls": "TLS", "ssh": "SSH", "url": "URL", "cidr": "CIDR",
	"cpus": "CPUs", "vcpus": "VCPUs", "gib": "GiB", "mib": "MiB", "gb": "GB", "vm": "VM",
}

// nameOf converts a clusterctl variable name such as AWS_CONTROL_PLANE_DISK_GIB to a name such as controlPlaneDiskGiB.
func (c *class) nameOf(variable string) string {
	for _, prefix := range []string{strings.ToUpper(strings.TrimSuffix(c.provider.Name, "-hosted")) + "_", "HCLOUD_"} {
		variable = strings.TrimPrefix(variable, prefix)
	}
	var name strings.Builder
	for i, word := range strings.Split(strings.ToLower(variable), "_") {
		switch initialism := initialisms[word]; {
		case i == 0:
			name.WriteString(word)
		case initialism != "":
			name.WriteString(initialism)
		default:
			name.WriteString(strings.ToUpper(word[:1]) + word[1:])
		}
	}
	return name.String()
}

// fillIn replaces the variables in a node with their defaults or examples.
func (c *class) fillIn(node *yaml.Node) {
	for _, inner := range node.Content {
		c.fillIn(inner)
	}
	if expression.FindString(node.Value) == node.Value && node.Value != "" && node.Value != "${CLUSTER_NAME}" {
		node.Tag = tags[c.variable(node.Value).Type]
	}
	if node.Tag == tags["array"] && node.Kind == yaml.ScalarNode {
		*node = yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle}
	}
	node.Value = expression.ReplaceAllStringFunc(node.Value, func(found string) string {
		if found == "${CLUSTER_NAME}" {
			return "example"
		}
		v := c.variable(found)
		return strings.Trim(v.Default+v.Example, `"`)
	})
}
