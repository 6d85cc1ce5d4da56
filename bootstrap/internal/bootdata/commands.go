package bootdata

import (
	_ "embed"
	"fmt"
)

//go:embed shared.sh
var sharedShellSource []byte

// beforeIgnored and afterIgnored are shell snippets that wrap each user command when commandFailurePolicy is Ignore. The first
// exports the variables that the command sets, so that later commands can read them. The second logs a non-zero exit status.
const (
	beforeIgnored = "set -a\n"
	afterIgnored  = `
boot_status=$?
[ $boot_status -eq 0 ] || boot_say "$boot_command ended with status $boot_status, which is ignored" >&2
`
)

// shellFiles returns the helper script that runs the user's commands in the same shell as the bootstrap script. It returns nil if
// each command runs in its own shell.
func (m Machine) shellFiles() []File {
	if !m.sharesShell() || len(m.PreCommands)+len(m.PostCommands) == 0 {
		return nil
	}
	source := sharedShellSource
	if m.OneScript() {
		source = oneScriptSource
	}
	return []File{SecretFile(Dir+"/shared.sh", compact(source))}
}

// commandFiles returns the script files for preK3sCommands or postK3sCommands. The files are numbered, because the bootstrap
// script runs them in name order.
func (m Machine) commandFiles(dir string, commands []string) []File {
	var files []File
	if m.OneScript() {
		files = scriptFile(dir, commands)
	} else {
		for i, command := range commands {
			if m.IgnoreFailures {
				command = beforeIgnored + command + afterIgnored
			}
			files = append(files, SecretFile(fmt.Sprintf("%s/%03d", dir, i), []byte(command)))
		}
	}
	for i := range files {
		files[i].Rendered = true
		if m.ClusterAPIK3s {
			m.asTemplate(&files[i], QuotedTemplate)
		}
	}
	return files
}
