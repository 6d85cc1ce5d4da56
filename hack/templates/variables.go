package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// variable is one of clusterctl and of the ClusterClass.
type variable struct {
	// Name in the class, and the Expression that clusterctl replaces.
	Name, Expression string
	// Type of the value in OpenAPI.
	Type string
	// Default or Example, as YAML.
	Default, Example string
}

// expression finds a variable of clusterctl, with its default.
var expression = regexp.MustCompile(`\$\{([A-Z0-9_]+)(?::=([^}]*))?\}`)

// reference returns the variable of the class that stands for one of clusterctl.
func (c *class) reference(found string) string {
	if found == "${CLUSTER_NAME}" {
		return "builtin.cluster.name"
	}
	return c.variable(found).Name
}

// variable returns that of an expression, and adds it to the class if it is new.
func (c *class) variable(found string) *variable {
	parts := expression.FindStringSubmatch(found)
	name := c.nameOf(parts[1])
	if i := slices.IndexFunc(c.Variables, func(v *variable) bool { return v.Name == name }); i >= 0 {
		return c.Variables[i]
	}
	added := &variable{Name: name, Expression: found, Default: cmp.Or(c.Class.Defaults[parts[1]], parts[2])}
	value := yaml.Node{}
	if added.Default != "" {
		_ = yaml.Unmarshal([]byte(added.Default), &value) // A text in any case.
		value = *value.Content[0]
	} else {
		example, ok := c.Examples[parts[1]]
		if !ok {
			panic(fmt.Sprintf("%s needs an example of %s", c.provider.Name, parts[1]))
		}
		value, added.Example = example, strings.TrimSpace(string(encode(&example)))
	}
	added.Type = "string"
	for name, tag := range tags {
		if value.Tag == tag {
			added.Type = name
		}
	}
	c.Variables = append(c.Variables, added)
	return added
}

// tags of YAML by their types in OpenAPI.
var tags = map[string]string{"integer": "!!int", "boolean": "!!bool", "string": "!!str"}

// initialisms are written as in the fields of Kubernetes' API.
var initialisms = map[string]string{
	"id": "ID", "ami": "AMI", "ip": "IP", "vmid": "VMID", "dns": "DNS", "tls": "TLS", "ssh": "SSH", "url": "URL", "cidr": "CIDR",
	"cpus": "CPUs", "vcpus": "VCPUs", "gib": "GiB", "mib": "MiB", "gb": "GB", "vm": "VM",
}

// nameOf makes controlPlaneDiskGiB of AWS_CONTROL_PLANE_DISK_GIB.
func (c *class) nameOf(variable string) string {
	for _, prefix := range []string{strings.ToUpper(c.provider.Name) + "_", "HCLOUD_"} {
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

// fillIn puts defaults and examples in the place of variables.
func (c *class) fillIn(node *yaml.Node) {
	for _, inner := range node.Content {
		c.fillIn(inner)
	}
	if expression.FindString(node.Value) == node.Value && node.Value != "" && node.Value != "${CLUSTER_NAME}" {
		node.Tag = tags[c.variable(node.Value).Type]
	}
	node.Value = expression.ReplaceAllStringFunc(node.Value, func(found string) string {
		if found == "${CLUSTER_NAME}" {
			return "example"
		}
		v := c.variable(found)
		return strings.Trim(v.Default+v.Example, `"`)
	})
}
