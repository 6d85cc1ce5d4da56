package cloudconfig

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/jinja"
)

// Notices returns warnings about fields that will probably not have the effect that their author meant. Each starts with the
// path of the field below the spec, and never quotes its value. None of them keeps the bootstrap data from being rendered.
func Notices(spec *bootstrapv1.KThreesConfigSpec) []string {
	n := &notices{spec: spec, templates: templates{everySetting: spec.Compatibility == bootstrapv1.ClusterAPIK3sCompatibility}}
	n.collectFields()
	// This is the order of the document, in which a variable has to be set before it is read.
	n.checkFiles()
	n.checkSettings()
	n.checkCommands()
	n.checkPlaceholders()
	n.checkConvertedEarlier()
	return n.found
}

// field is a string of the spec.
type field struct{ path, value string }

type notices struct {
	spec      *bootstrapv1.KThreesConfigSpec
	templates templates

	// settings go into config.yaml, and verbatim settings into files that are never rendered. files are inline and not encoded.
	settings, verbatim, files, pre, post []field

	found []string
}

func (n *notices) add(path, message string) {
	if notice := path + " " + message; !slices.Contains(n.found, notice) {
		n.found = append(n.found, notice)
	}
}

func (n *notices) collectFields() {
	spec := *n.spec
	n.verbatim = []field{
		{"agentConfig.kubeletConfiguration", string(spec.AgentConfig.KubeletConfiguration.Raw)},
		{"agentConfig.registries.content", spec.AgentConfig.Registries.Content},
	}
	spec.AgentConfig.KubeletConfiguration.Raw, spec.AgentConfig.Registries.Content = nil, ""
	// This cannot fail for a spec that was decoded from JSON.
	tree, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec)
	below := func(name string) []field { return stringsIn(name, tree[name]) }
	n.settings = slices.Concat(below("serverConfig"), below("agentConfig"))
	n.verbatim = slices.Concat(n.verbatim, below("install"), below("proxy"))
	n.pre, n.post = below("preK3sCommands"), below("postK3sCommands")
	for i, file := range spec.Files {
		if file.Encoding == "" {
			n.files = append(n.files, field{fmt.Sprintf("files[%d].content", i), file.Content})
		}
	}
}

// stringsIn returns the strings in a decoded JSON value.
func stringsIn(path string, value any) []field {
	var found []field
	switch value := value.(type) {
	case string:
		found = append(found, field{path, value})
	case []any:
		for i, element := range value {
			found = append(found, stringsIn(fmt.Sprintf("%s[%d]", path, i), element)...)
		}
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			found = append(found, stringsIn(path+"."+name, value[name])...)
		}
	}
	return found
}

// namesInstanceData is stricter than readsInstanceData, because files are often templates for other programs.
var namesInstanceData = regexp.MustCompile(`\{[{%](?:[^}\n]*[^\w.$/-])?(?:ds|v1)[.\[]`)

// checkSimpleText reports Jinja in a text of which only simple expressions are rendered.
func (n *notices) checkSimpleText(f field, action string) {
	if slices.ContainsFunc(literals(f.value), namesInstanceData.MatchString) {
		n.add(f.path, "has Jinja that the machine gets as text, because only a path into the instance data with built-in filters and "+
			"literal arguments is rendered there: "+action)
	}
}

const simplify = "simplify it, or set compatibility to ClusterAPIK3s"

func (n *notices) checkFiles() {
	if n.spec.Compatibility == bootstrapv1.ClusterAPIK3sCompatibility {
		n.checkFilesAsTemplates()
	} else {
		for _, f := range n.files {
			n.checkSimpleText(f, simplify+". If the braces are meant as text, use encoding base64")
		}
	}
	n.checkSimpleText(field{"cloudConfig.additionalConfig", n.spec.CloudConfig.AdditionalConfig}, "simplify it")
}

func (n *notices) checkCommands() {
	if n.spec.Compatibility == bootstrapv1.ClusterAPIK3sCompatibility {
		n.checkCommandsAsTemplates()
		return
	}
	for _, f := range slices.Concat(n.pre, n.post) {
		n.checkSimpleText(f, simplify)
	}
}

func (n *notices) checkSettings() {
	for _, f := range n.settings {
		texts := literals(f.value)
		unrendered := texts
		parsed, isTemplate := n.templates.parseSetting(f.value)
		if isTemplate {
			texts, unrendered = textsOf(parsed), parsed.Skipped
		}
		switch {
		case slices.ContainsFunc(unrendered, tagOpening.MatchString):
			n.add(f.path, "has braces that K3s gets as text, because they are not valid Jinja over cloud-init's instance data: correct "+
				"the syntax and the names of variables and filters, unless the infrastructure provider replaces this text")
		case isTemplate && n.spec.Format == bootstrapv1.Ignition:
			n.add(f.path, noJinja)
		default:
			n.checkCharacters(f.path, texts)
		}
	}
	for _, f := range n.verbatim {
		if readsInstanceData.MatchString(f.value) {
			n.add(f.path, "has Jinja that the machine gets as text, because this field is never rendered: write the value itself, or use "+
				"files or preK3sCommands")
		}
	}
}

const noJinja = "has Jinja that the machine gets as text, because Ignition does not render it: remove it, or use format cloud-config"

func textsOf(parsed jinja.Template) []string {
	var texts []string
	for _, part := range parsed.Parts {
		if part.Kind == jinja.Text {
			texts = append(texts, part.Source)
		}
	}
	return texts
}

// alphabets are the characters that fields may have around their expressions and placeholders. The CRDs check these fields
// only if they have neither.
var alphabets = []struct {
	paths     *regexp.Regexp
	forbidden *regexp.Regexp
	of        string
}{
	{regexp.MustCompile(`^agentConfig\.nodeName$`), regexp.MustCompile(`[^A-Za-z0-9.-]`), "a Node's name"},
	{regexp.MustCompile(`^agentConfig\.nodeLabels\[`), regexp.MustCompile(`[^\w./=,-]`), "a label"},
	{regexp.MustCompile(`^agentConfig\.nodeTaints\[`), regexp.MustCompile(`[^\w./=:,-]`), "a taint"},
	{addressFields, regexp.MustCompile(`[^0-9A-Fa-f.:,]`), "an IP address"},
}

var addressFields = regexp.MustCompile(`^(?:serverConfig\.(?:bind|advertise)Address$|agentConfig\.node(?:External)?IPs\[)`)

// checkCharacters reports a value that is invalid whatever its expressions and placeholders become.
func (n *notices) checkCharacters(path string, texts []string) {
	for _, alphabet := range alphabets {
		if alphabet.paths.MatchString(path) && alphabet.forbidden.MatchString(settingPlaceholder.ReplaceAllString(strings.Join(texts, "."), "")) {
			n.add(path, "has a character that is not allowed in "+alphabet.of+", such as a space or a quote, so the machine cannot "+
				"become a Node: remove it")
		}
	}
}

// checkPlaceholders reports placeholders that the infrastructure provider cannot find in the text of the data.
func (n *notices) checkPlaceholders() {
	const cannot = "has a placeholder that the infrastructure provider cannot replace, because "
	commands := slices.Concat(n.pre, n.post)
	fields := slices.Concat(n.files, n.settings, n.verbatim, commands, []field{{"cloudConfig.additionalConfig", n.spec.CloudConfig.AdditionalConfig}})
	for _, f := range fields {
		placeholder := knownPlaceholder.FindString(f.value)
		if placeholder == "" && (addressFields.MatchString(f.path) || f.path == "agentConfig.nodeName") {
			// A command may replace the word on the machine.
			word := settingPlaceholder.FindString(f.value)
			if !slices.ContainsFunc(commands, func(command field) bool { return strings.Contains(command.value, word) }) {
				placeholder = word
			}
		}
		switch {
		case placeholder == "":
		case n.spec.Format == bootstrapv1.Ignition:
			n.add(f.path, cannot+"format ignition encodes all files: use format cloud-config, or set the value in preK3sCommands")
		case n.spec.Compression != "":
			n.add(f.path, cannot+"the bootstrap data is compressed: remove compression")
		case strings.HasPrefix(f.value, byteOrderMark):
			n.add(f.path, cannot+"a text that starts with a byte order mark is encoded: remove the mark")
		case strings.HasPrefix(placeholder, "[[[") && strings.ContainsAny(placeholder, `"\`):
			n.add(f.path, cannot+"YAML may escape its double quotes and backslashes: use backquotes")
		}
	}
}
