package cloudconfig

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// document holds the parts of a cloud-config before it is encoded as YAML.
type document struct {
	// files lists the write_files entries, in order.
	files []file

	// run is the command for runcmd. It is a string rather than an argument list, because several infrastructure providers cannot
	// parse the list form.
	run string

	// additional holds the top-level YAML nodes of cloudConfig.additionalConfig, in the order key, value, key, value.
	additional []*yaml.Node

	// templated is true if the document is a Jinja template, which cloud-init renders with instance data before parsing it.
	templated bool

	// plain is true if the files in write_files must not be compressed.
	plain bool

	// packInline allows the compression of files that contain text written by the user in the KThreesConfig spec. Even if
	// packInline is true, such a file stays uncompressed if it contains a known placeholder, such as PROVIDER_ID. The
	// infrastructure provider could not replace a placeholder in compressed content.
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
		// The file is on a disk that cloud-init mounts. Set the write_files option "defer", or cloud-init would write the file
		// first and the mount would hide it.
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

// quoted returns text as a double-quoted YAML string. If the document is a Jinja template, Jinja delimiters in text are escaped.
func (d document) quoted(text string) *yaml.Node {
	if d.templated {
		text = escape(text)
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Style: yaml.DoubleQuotedStyle, Value: text}
}

func plain(word string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: word}
}

// textNode returns a YAML string node. It uses the readable literal block style if that is safe for the text. Otherwise, and for
// all Jinja templates, it uses double quotes, which preserve every byte.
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
