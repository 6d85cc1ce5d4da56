package bootdata

import (
	_ "embed"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// This file implements how cluster-api-k3s handles files and commands. That provider pasted each file into a YAML block and each
// command into runcmd, and rendered the whole cloud-config as a Jinja template.

//go:embed clusterapik3s.sh
var oneScriptSource []byte

// OneScript reports whether the commands of each list are the lines of one script, so that an if statement or a here-document
// can span several of them. An explicit commandFailurePolicy Fail or commandShell Separate keeps them apart.
func (m Machine) OneScript() bool {
	return m.ClusterAPIK3s && m.IgnoreFailures && m.sharesShell()
}

func (m Machine) sharesShell() bool {
	return m.SharedShell || m.ClusterAPIK3s && !m.separateShell
}

// userFiles returns the files from the spec, with the rules of cluster-api-k3s applied if compatibility requires them.
func (m Machine) userFiles() []File {
	if !m.ClusterAPIK3s {
		return m.Files
	}
	files := slices.Clone(m.Files)
	for i := range files {
		file := &files[i]
		var source bootstrapv1.File
		if i < len(m.specFiles) {
			source = m.specFiles[i]
			// cluster-api-k3s used cloud-init's default mode even for files from Secrets.
			file.Permissions = source.Permissions
		}
		if source.Encoding == "" && utf8.Valid(file.Content) {
			file.Content = []byte(BlockText(string(file.Content)))
			m.asTemplate(file, BlockTemplate)
		}
	}
	return files
}

// asTemplate marks a file as a Jinja template, except on the Docker provider, which writes Jinja tags literally.
func (m Machine) asTemplate(file *File, template Template) {
	file.Rendered, file.Inline = false, true
	if !m.DockerProvider {
		file.Template = template
	}
}

// BlockText returns text as it comes out of a literal YAML block: with exactly one newline at its end, with LF for CRLF, and
// without the indentation of its first line.
func BlockText(text string) string {
	const indent = "\n      "
	var block map[string]string
	err := yaml.Unmarshal([]byte("content: |"+indent+strings.ReplaceAll(text, "\n", indent)+"\n"), &block)
	if err != nil || len(block) != 1 {
		return strings.TrimRight(text, "\n") + "\n"
	}
	return block["content"]
}

// scriptFile returns the commands of a list as one file; nil if there are none.
func scriptFile(dir string, commands []string) []File {
	if len(commands) == 0 {
		return nil
	}
	// With set -e, a last line such as "test -e a && rm a" would make the dot command fail.
	return []File{SecretFile(dir+"/000", []byte(strings.Join(commands, "\n")+"\n:\n"))}
}
