package cloudconfig

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// document is a cloud-config.
type document struct {
	// files are written in this order.
	files []file

	// run is the command line that runcmd starts. It is a string because several infrastructure providers cannot decode a list.
	run string

	// additional holds the top-level keys and values of cloudConfig.additionalConfig, alternating.
	additional []*yaml.Node

	// templated reports whether cloud-init renders the document with its instance data first.
	templated bool

	// plain disables the compression of individual files.
	plain bool

	// packInline allows compressing inline content. See [bootdata.Machine.PackInline].
	packInline bool
}

func (d document) encode() ([]byte, error) {
	files := &yaml.Node{Kind: yaml.SequenceNode}
	for _, file := range d.files {
		entry, err := d.fileNode(file)
		if err != nil {
			return nil, err
		}
		files.Content = append(files.Content, entry)
	}
	root := &yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{
		plain("write_files"), files,
		plain("runcmd"),
		{Kind: yaml.SequenceNode, Content: []*yaml.Node{d.quoted(d.run)}},
	}}
	d.prepareAdditional(d.additional)
	root.Content = append(root.Content, d.additional...)

	var out bytes.Buffer
	if d.templated {
		out.WriteString(jinjaHeader)
	}
	out.WriteString("#cloud-config\n")
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if err := encoder.Encode(root); err != nil {
		return nil, fmt.Errorf("encoding the cloud-config: %w", err)
	}
	if err := encoder.Close(); err != nil {
		return nil, fmt.Errorf("encoding the cloud-config: %w", err)
	}
	return out.Bytes(), nil
}

func (d document) fileNode(file file) (*yaml.Node, error) {
	content, encoding, err := d.content(file)
	if err != nil {
		return nil, err
	}
	entry := &yaml.Node{Kind: yaml.MappingNode}
	add := func(key string, value *yaml.Node) { entry.Content = append(entry.Content, plain(key), value) }
	add("path", d.quoted(file.Path))
	if file.Permissions != "" {
		add("permissions", d.quoted(file.Permissions))
	}
	yes := &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: "true"}
	if file.Append {
		add("append", yes)
	}
	if d.isMounted(file.Path) {
		// Without defer, cloud-init writes the file before it mounts the disk, and the mount hides the file.
		add("defer", yes)
	}
	if encoding != "" {
		add("encoding", plain(encoding))
		add("content", d.quoted(content))
		return entry, nil
	}
	add("content", textNode(content))
	return entry, nil
}

// isMounted reports whether a path is below a mount point in cloudConfig.additionalConfig.
func (d document) isMounted(path string) bool {
	for i := 0; i < len(d.additional); i += 2 {
		var mounts [][]string // Each entry lists the device, the mount point and options.
		if d.additional[i].Value != "mounts" || d.additional[i+1].Decode(&mounts) != nil {
			continue
		}
		return slices.ContainsFunc(mounts, func(mount []string) bool {
			return len(mount) > 1 && strings.HasPrefix(path, strings.TrimSuffix(mount[1], "/")+"/")
		})
	}
	return false
}

// quoted returns a double-quoted YAML string whose text Jinja does not change.
func (d document) quoted(text string) *yaml.Node {
	if d.templated {
		text = escape(text)
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Style: yaml.DoubleQuotedStyle, Value: text}
}

func plain(word string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: word}
}

// textNode returns a YAML literal block for plain lines of text. Other text, including templates, is double-quoted, so that every
// byte that YAML could change is escaped.
func textNode(text string) *yaml.Node {
	node := &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Style: yaml.DoubleQuotedStyle, Value: text}
	if isPlainLines(text) && !opening.MatchString(text) {
		node.Style = yaml.LiteralStyle
	}
	return node
}

// isPlainLines reports whether text is safe in a YAML literal block. It excludes the cases that YAML parsers handle differently:
// leading whitespace, trailing whitespace, and more than one final newline.
func isPlainLines(text string) bool {
	body, ended := strings.CutSuffix(text, "\n")
	if !ended || body == "" || !isText([]byte(text)) || strings.TrimSpace(body) != body {
		return false
	}
	return !slices.ContainsFunc(strings.Split(body, "\n"), func(line string) bool { return strings.TrimSpace(line) == "" && line != "" })
}
