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

// This file reports what compatibility ClusterAPIK3s cannot preserve.

// meantAsJinja matches the skipped tags that may have worked under cluster-api-k3s. Others, such as {{ .Name }} or ${#list},
// worked only without cloud-init, where they were text too.
var meantAsJinja = regexp.MustCompile(`^\{%.*%\}$|^\{[{%][-+]?\s*[A-Za-z_('"]`)

func (n *notices) checkFilesAsTemplates() {
	for _, f := range n.files {
		n.checkTemplate(bootdata.BlockText(f.value), jinja.Block, []field{f})
	}
	for i, file := range n.spec.Files {
		for _, f := range []field{{"path", file.Path}, {"owner", file.Owner}} {
			if tagOpening.MatchString(f.value) {
				n.add(fmt.Sprintf("files[%d].%s", i, f.path), "has Jinja, which cluster-api-k3s rendered and this operator does not: "+
					"write a fixed value, and move the file or change its owner in preK3sCommands")
			}
		}
	}
}

// checkTemplate checks a text that consists of the fields.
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
			report(tag, "has Jinja that the machine gets as text, unlike under cluster-api-k3s: use only the instance data, built-in "+
				"filters, if, for, set with a value, do and raw, and close each block in the same file or list of commands")
		}
	}
}

var (
	// installerControl are variables of the install script for steps that the bootstrap script does itself.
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
				n.add(f.path, "uses the manifest of the etcd proxy, which only cluster-api-k3s writes: remove the command")
			}
		}
		if oneScript && len(list) > 0 {
			n.checkTemplate(strings.Join(lines, "\n"), jinja.Quoted, list)
		}
	}
	for _, f := range n.pre {
		if installerControl.MatchString(f.value) {
			n.add(f.path, "sets INSTALL_K3S_SKIP_START, INSTALL_K3S_SKIP_ENABLE or INSTALL_K3S_NAME, but this operator always starts the "+
				"service k3s or k3s-agent before postK3sCommands: remove the variable, and prepare the machine in preK3sCommands")
		}
	}
}

// checkEditOfConfig reports a command that edits a flag in config.yaml that has quotes only under this operator.
func (n *notices) checkEditOfConfig(command field) {
	if !namesConfig.MatchString(command.value) {
		return
	}
	for _, setting := range n.settings {
		name, value, _ := strings.Cut(setting.value, "=")
		if strings.Contains(value, "{") && strings.Contains(command.value, name+"=") {
			n.add(command.path, "uses the line of "+setting.path+" in config.yaml, which is in double quotes, unlike under "+
				"cluster-api-k3s: make sure that the command keeps the quotes")
		}
	}
}

// needsOneScript finds a shell function, and a command that ends inside an if statement, a loop or a here-document.
var needsOneScript = regexp.MustCompile(`\w\s*\(\)\s*\{|\b(?:then|do)\s*$|<<-?\s*['"]?\w+['"]?[^\n]*$`)

var statement = regexp.MustCompile(`\{%.*%\}`)

// checkConvertedEarlier reports an object that v0.6.0 seems to have converted from cluster-api-k3s. That release did not record
// the origin, so the object keeps the meaning that it had there.
func (n *notices) checkConvertedEarlier() {
	commands := slices.Concat(n.pre, n.post)
	converted := n.spec.CommandFailurePolicy == bootstrapv1.IgnoreCommandFailure ||
		len(commands) == 0 && slices.Contains(n.spec.ServerConfig.KubeAPIServerArg, "anonymous-auth=true")
	if !converted || n.spec.Compatibility != "" {
		return
	}
	const message = "means something different than under cluster-api-k3s, because compatibility is not set: set it to ClusterAPIK3s " +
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
