package bootdata

import (
	_ "embed"
	"fmt"
)

//go:embed shared.sh
var sharedShellSource []byte

// beforeIgnored and afterIgnored wrap a command whose failure is ignored. They export its variables for later commands.
const (
	beforeIgnored = "set -a\n"
	afterIgnored  = `
boot_status=$?
[ $boot_status -eq 0 ] || boot_say "$boot_command ended with status $boot_status, which is ignored" >&2
`
)

// shellFiles returns the script that runs commands in the bootstrap script's shell, or nil if each command has its own shell.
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

// commandFiles returns the files of a list of commands. The bootstrap script runs them in the order of their names.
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
