package reconfigure

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Edit returns a host's config.yaml with the restartable settings changed that differ between from and to. The settings named in
// overwrite get their value from to, whatever the host has. Edit is idempotent, and its errors never quote a value.
//
// The file cannot simply be rendered again. It holds values that were expanded when the machine was provisioned, and the user's
// commands may have edited it.
func Edit(content []byte, from, to k3s.Config, overwrite ...string) ([]byte, error) {
	var document yaml.Node
	if yaml.Unmarshal(content, &document) != nil || len(document.Content) != 1 || document.Content[0].Kind != yaml.MappingNode {
		return nil, errors.New(k3s.ConfigPath + " on the host is not a YAML map of settings. Repair the file, or replace the Machine")
	}
	host := file{document.Content[0]}
	for _, name := range slices.Concat(Changed(from, to), overwrite) {
		if !IsRestartable(name) {
			continue
		}
		value, err := to[name], error(nil)
		if !slices.Contains(overwrite, name) {
			value, err = host.merge(from, to, name)
		}
		if err == nil {
			err = host.set(name, k3s.Config{name: value})
		}
		if err != nil {
			return nil, fmt.Errorf("the setting %s in %s on the host %w. Correct the file, or replace the Machine", name, k3s.ConfigPath, err)
		}
	}
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if errors.Join(encoder.Encode(&document), encoder.Close()) != nil {
		return nil, errors.New(k3s.ConfigPath + " on the host cannot be encoded again. Repair the file, or replace the Machine")
	}
	return out.Bytes(), nil
}

var (
	errEdited   = errors.New("differs from the Machine's KThreesConfig, so a command or a user has changed it")
	errRepeated = errors.New("appears more than once, or with a plus sign")
)

// file is the top-level mapping of a config.yaml.
type file struct{ *yaml.Node }

// find returns the index of a setting's key in the mapping, or -1.
func (f file) find(name string) (int, error) {
	found := -1
	for i := 0; i < len(f.Content); i += 2 {
		key := f.Content[i].Value
		repeated := key == name && found >= 0
		switch {
		case key == name+"+" || repeated:
			return 0, errRepeated
		case key == name:
			found = i
		}
	}
	return found, nil
}

// values returns a setting's values as K3s passes them to its flag.
func (f file) values(name string) ([]string, error) {
	i, err := f.find(name)
	if err != nil || i < 0 {
		return nil, err
	}
	nodes := []*yaml.Node{f.Content[i+1]}
	if nodes[0].Kind == yaml.SequenceNode {
		nodes = nodes[0].Content
	}
	values := make([]string, 0, len(nodes))
	for _, node := range nodes {
		if node.Kind != yaml.ScalarNode {
			return nil, errEdited
		}
		values = append(values, node.Value)
	}
	return values, nil
}

// merge returns the value that a setting must have on the host, as an element of a [k3s.Config]. In a list, it keeps the elements
// that the change does not concern.
func (f file) merge(from, to k3s.Config, name string) (any, error) {
	current, err := f.values(name)
	previous, next := texts(from, name), texts(to, name)
	if err != nil || slices.Equal(current, previous) || slices.Equal(current, next) {
		return to[name], err
	}
	if key, _ := k3s.ServerKey(name); key.Type != k3s.List {
		return nil, errEdited
	}
	if expanded, matches := expansions(previous, current); matches {
		// Keep the new order, because the last of two equal flags wins.
		merged := slices.Clone(next)
		for i, value := range merged {
			if !cloudconfig.IsLiteral(value) {
				merged[i] = expanded[value]
			}
		}
		return merged, nil
	}
	if _, applied := expansions(next, current); applied {
		return current, nil
	}
	removed, added := changedValues(from, to, name)
	if len(without(removed, current)) > 0 && (len(added) == 0 || len(without(added, current)) > 0) {
		return nil, errEdited
	}
	return slices.Concat(without(current, removed), without(added, current)), nil
}

// expansions matches a list from the spec with the host's list, and returns the host's value for each element of the spec. matches
// is false if the lists differ in more than the expansion of expressions.
func expansions(spec, host []string) (expanded map[string]string, matches bool) {
	expanded = map[string]string{}
	for i, value := range spec {
		if len(spec) != len(host) || value != host[i] && cloudconfig.IsLiteral(value) {
			return nil, false
		}
		expanded[value] = host[i]
	}
	return expanded, len(spec) == len(host)
}

// texts returns a setting's values as they are written in config.yaml.
func texts(config k3s.Config, name string) []string {
	if value, set := config[name]; set && config.Strings(name) == nil {
		return []string{fmt.Sprint(value)}
	}
	return config.Strings(name)
}

// set copies a setting from config into the file. It removes the setting if it is nil or an empty list.
func (f file) set(name string, config k3s.Config) error {
	i, err := f.find(name)
	if err != nil {
		return err
	}
	maps.DeleteFunc(config, func(_ string, value any) bool {
		list, isList := value.([]string)
		return value == nil || isList && len(list) == 0
	})
	var encoded yaml.Node
	text, err := config.YAML()
	if err != nil || yaml.Unmarshal(text, &encoded) != nil {
		return errors.New("cannot be encoded")
	}
	if pair := encoded.Content[0].Content; i < 0 {
		f.Content = append(f.Content, pair...)
	} else {
		f.Content = slices.Replace(f.Content, i, i+2, pair...)
	}
	return nil
}
