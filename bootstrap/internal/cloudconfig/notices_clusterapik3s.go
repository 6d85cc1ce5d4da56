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

// meantAsJinja matches unsupported tags that look like real Jinja, which cluster-api-k3s may have rendered. Other tags, such as
// {{ .Name }} or ${#list}, need no warning. With cluster-api-k3s they worked only on machines without cloud-init, where they were
// also left as plain text.
var meantAsJinja = regexp.MustCompile(`^\{%.*%\}$|^\{[{%][-+]?\s*[A-Za-z_('"]`)

func (n *notices) checkFilesAsTemplates() {
	for _, f := range n.files {
		n.checkTemplate(bootdata.BlockText(f.value), jinja.Block, []field{f})
	}
	for i, file := range n.spec.Files {
		for _, f := range []field{{"path", file.Path}, {"owner", file.Owner}} {
			if tagOpening.MatchString(f.value) {
				n.add(fmt.Sprintf("files[%d].%s", i, f.path), "contains Jinja, which cluster-api-k3s rendered but this operator does not. "+
					"Use a fixed value, and move the file or change its owner in preK3sCommands")
			}
		}
	}
}

// checkTemplate warns if text contains Jinja that will not be rendered. fields lists the spec fields that make up text, so that
// the warning can name the right one.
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
				"filters and the statements if, for, set (with a value), do and raw are supported. Close each block in the file or "+
				"command list that opens it")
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

// needsOneScript matches a shell function, or a command that ends inside an if statement, a loop or a here-document.
var needsOneScript = regexp.MustCompile(`\w\s*\(\)\s*\{|\b(?:then|do)\s*$|<<-?\s*['"]?\w+['"]?[^\n]*$`)

var statement = regexp.MustCompile(`\{%.*%\}`)

// checkConvertedEarlier warns if the object appears to have been converted from a cluster-api-k3s API version by release v0.6.0.
// That release did not set spec.compatibility, so the object's files and commands may not behave as they did with
// cluster-api-k3s.
func (n *notices) checkConvertedEarlier() {
	commands := slices.Concat(n.pre, n.post)
	converted := n.spec.CommandFailurePolicy == bootstrapv1.IgnoreCommandFailure ||
		len(commands) == 0 && slices.Contains(n.spec.ServerConfig.KubeAPIServerArg, "anonymous-auth=true")
	if !converted || n.spec.Compatibility != "" {
		return
	}
	const message = "behaves differently than under cluster-api-k3s, because compatibility is not set. Set compatibility to ClusterAPIK3s " +
		"if the manifest was written for that provider, and otherwise to None"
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
