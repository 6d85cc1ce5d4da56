package cloudconfig

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/jinja"
)

// This file contains warnings for specs that rely on cluster-api-k3s behavior that this operator does not emulate, even when
// spec.compatibility is ClusterAPIK3s.

// meantAsJinja matches tags that the user probably intended as Jinja, so that a warning can be given if they are unsupported. It
// does not match other uses of braces, such as {{ .Name }} or ${#list}, which cluster-api-k3s never rendered either.
var meantAsJinja = regexp.MustCompile(`^\{%.*%\}$|^\{[{%][-+]?\s*[A-Za-z_('"]`)

func (n *notices) checkFilesAsTemplates() {
	for _, f := range n.files {
		n.checkTemplate(bootdata.BlockText(f.value), jinja.Block, []field{f})
	}
	for i, file := range n.spec.Files {
		for _, f := range []field{{"path", file.Path}, {"owner", file.Owner}} {
			if tagOpening.MatchString(f.value) {
				n.add(fmt.Sprintf("files[%d].%s", i, f.path), "contains Jinja, which cluster-api-k3s rendered but this operator does not. "+
					"Use a literal value. If the path or owner must vary by machine, run mv or chown in preK3sCommands")
			}
		}
	}
}

// checkTemplate warns if a file or script contains Jinja that will not be rendered. A script can consist of several commands, so
// the fields argument lists the spec fields that the warning may refer to.
func (n *notices) checkTemplate(text string, layout jinja.Layout, fields []field) {
	parsed := n.templates.parser.Parse(text, layout)
	report := func(part, message string) {
		i := slices.IndexFunc(fields, func(f field) bool { return strings.Contains(f.value, part) })
		n.add(fields[max(i, 0)].path, message)
	}
	if static, ok := staticText(parsed); n.spec.Format == bootstrapv1.Ignition && (!ok || static != text) {
		report(opening.FindString(text), noJinja)
	}
	for _, tag := range parsed.Skipped {
		if meantAsJinja.MatchString(tag) {
			report(tag, "contains Jinja that cluster-api-k3s rendered but this operator does not. Only instance data, built-in "+
				"filters and the statements if, for, set (with a value), do and raw are supported. An if or for block must end in "+
				"the same file or command list in which it starts")
		}
	}
}

var (
	// installerControl matches assignments to the install script variables that change the K3s service's name or startup. They
	// conflict with the bootstrap script, which starts the service itself.
	installerControl = regexp.MustCompile(`\bINSTALL_K3S_(?:SKIP_START|SKIP_ENABLE|NAME)=`)

	namesConfig = regexp.MustCompile(`\bconfig\.yaml(?:$|[^.\w])`)
)

func (n *notices) checkCommandsAsTemplates() {
	oneScript := bootdata.FromSpec(n.spec).OneScript()
	for _, list := range [][]field{n.pre, n.post} {
		var lines []string
		for _, f := range list {
			lines = append(lines, f.value)
			if !oneScript {
				n.checkTemplate(f.value, jinja.Quoted, []field{f})
			}
			n.checkEditOfConfig(f)
			if strings.Contains(f.value, "etcd-proxy.yaml") {
				n.add(f.path, "uses the etcd proxy manifest, which only cluster-api-k3s writes. Remove the command")
			}
		}
		if oneScript && len(list) > 0 {
			n.checkTemplate(strings.Join(lines, "\n"), jinja.Quoted, list)
		}
	}
	for _, f := range n.pre {
		if installerControl.MatchString(f.value) {
			n.add(f.path, "sets INSTALL_K3S_SKIP_START, INSTALL_K3S_SKIP_ENABLE or INSTALL_K3S_NAME, but this operator always starts the "+
				"k3s or k3s-agent service before postK3sCommands run. Remove the variable, and move any steps that must run before "+
				"K3s starts to preK3sCommands")
		}
	}
}

// checkEditOfConfig warns if a command appears to edit a config.yaml value that contains braces. This operator quotes such values
// but cluster-api-k3s did not, so an edit written for cluster-api-k3s may break the quoting.
func (n *notices) checkEditOfConfig(command field) {
	if !namesConfig.MatchString(command.value) {
		return
	}
	for _, setting := range n.settings {
		name, value, _ := strings.Cut(setting.value, "=")
		if strings.Contains(value, "{") && strings.Contains(command.value, name+"=") {
			n.add(command.path, "edits the value of "+setting.path+" in config.yaml. Unlike cluster-api-k3s, this operator puts that value "+
				"in double quotes. Make sure that the command keeps the quotes")
		}
	}
}

// needsOneScript matches a command that only works if all commands run as one script. Such a command defines a shell function, or
// leaves an if statement, a loop or a here-document open.
var needsOneScript = regexp.MustCompile(`\w\s*\(\)\s*\{|\b(?:then|do)\s*$|<<-?\s*['"]?\w+['"]?[^\n]*$`)

var statement = regexp.MustCompile(`\{%.*%\}`)

// checkConvertedEarlier warns if a spec appears to come from the cluster-api-k3s provider but does not set spec.compatibility.
// Release v0.6.0 of this operator converted such specs without setting the field, so their files and commands may no longer work
// as intended.
func (n *notices) checkConvertedEarlier() {
	commands := slices.Concat(n.pre, n.post)
	converted := n.spec.CommandFailurePolicy == bootstrapv1.IgnoreCommandFailure ||
		len(commands) == 0 && slices.Contains(n.spec.ServerConfig.KubeAPIServerArg, "anonymous-auth=true")
	if !converted || n.spec.Compatibility != "" {
		return
	}
	// n.add puts the field's path, such as preK3sCommands[0], in front of the message.
	const message = "may rely on cluster-api-k3s behavior (such as Jinja statements, added final newlines or one script " +
		"for all commands), but the compatibility field is not set. " +
		"If the manifest was written for cluster-api-k3s, set compatibility to ClusterAPIK3s. Otherwise, set it to None"
	for _, f := range slices.Concat(n.files, commands) {
		if statement.MatchString(f.value) {
			n.add(f.path, message)
		}
	}
	for _, f := range commands {
		appends := slices.ContainsFunc(n.spec.Files, func(file bootstrapv1.File) bool {
			return file.Encoding == "" && !strings.HasSuffix(file.Content, "\n") && strings.Contains(f.value, ">>") && strings.Contains(f.value, file.Path)
		})
		if appends || needsOneScript.MatchString(f.value) || namesConfig.MatchString(f.value) {
			n.add(f.path, message)
		}
	}
}
