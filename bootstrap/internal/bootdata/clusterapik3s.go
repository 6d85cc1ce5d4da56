package bootdata

import (
	_ "embed"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// This file emulates how the cluster-api-k3s provider handles files and commands. That provider pasted each file into a YAML
// block and each command into runcmd, and then had cloud-init render the whole cloud-config as a Jinja template.

//go:embed clusterapik3s.sh
var oneScriptSource []byte

// OneScript reports whether preK3sCommands run as one shell script, and postK3sCommands as another. An if statement or a
// here-document can then span several commands, as it could with the cluster-api-k3s provider. This mode requires
// spec.compatibility to be ClusterAPIK3s.
func (m Machine) OneScript() bool {
	return m.ClusterAPIK3s && m.IgnoreFailures && m.sharesShell()
}

func (m Machine) sharesShell() bool {
	return m.SharedShell || m.ClusterAPIK3s && !m.separateShell
}

// userFiles returns the files from spec.files. If spec.compatibility is ClusterAPIK3s, it adjusts their permissions and
// whitespace to match cluster-api-k3s, and marks text files as Jinja templates.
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
			// Do not default to 0600 for files from Secrets, because cluster-api-k3s used cloud-init's default mode for all files.
			file.Permissions = source.Permissions
		}
		if source.Encoding == "" && utf8.Valid(file.Content) {
			file.Content = []byte(BlockText(string(file.Content)))
			m.asTemplate(file, BlockTemplate)
		}
	}
	return files
}

// asTemplate marks a file as a Jinja template. With the Docker provider the file stays plain text, because that provider does not
// render Jinja.
func (m Machine) asTemplate(file *File, template Template) {
	file.Rendered, file.Inline = false, true
	if !m.DockerProvider {
		file.Template = template
	}
}

// BlockText normalizes text the way a YAML literal block does. The result ends with exactly one newline, uses LF instead of CRLF,
// and has the first line's indentation removed from all lines.
func BlockText(text string) string {
	const indent = "\n      "
	var block map[string]string
	err := yaml.Unmarshal([]byte("content: |"+indent+strings.ReplaceAll(text, "\n", indent)+"\n"), &block)
	if err != nil || len(block) != 1 {
		return strings.TrimRight(text, "\n") + "\n"
	}
	return block["content"]
}

// scriptFile joins the commands into a single script file in dir. It returns nil if there are no commands.
func scriptFile(dir string, commands []string) []File {
	if len(commands) == 0 {
		return nil
	}
	// End the script with the no-op ":". Otherwise, with set -e, sourcing the script would fail if its last line is a conditional
	// such as "test -e a && rm a".
	return []File{SecretFile(dir+"/000", []byte(strings.Join(commands, "\n")+"\n:\n"))}
}
