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

// Notices returns warnings about spec fields that are unlikely to work as intended. Each warning starts with the field's path
// relative to the spec, and never includes the field's value. Warnings do not prevent rendering.
func Notices(spec *bootstrapv1.KThreesConfigSpec) []string {
	n := &notices{spec: spec, templates: templates{everySetting: spec.Compatibility == bootstrapv1.ClusterAPIK3sCompatibility}}
	n.collectFields()
	// Check the fields in the order in which they appear in the cloud-config, because a later field may read a Jinja variable that
	// an earlier field sets.
	n.checkFiles()
	n.checkSettings()
	n.checkCommands()
	n.checkPlaceholders()
	n.checkConvertedEarlier()
	return n.found
}

// field holds the value of a string field in the spec and its field path, such as files[0].content.
type field struct{ path, value string }

type notices struct {
	spec      *bootstrapv1.KThreesConfigSpec
	templates templates

	// These slices group the spec's string fields:
	//   - settings: fields that are written to config.yaml
	//   - verbatim: fields in which Jinja is never rendered
	//   - files: the inline content of unencoded files
	//   - pre and post: preK3sCommands and postK3sCommands
	settings, verbatim, files, pre, post []field

	found []string
}

// add records a warning unless it is a duplicate. The field path is the subject of the warning's first sentence, so message
// starts with a verb. For example: "files[0].content" and "contains Jinja ...".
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
	// The error is ignored, because ToUnstructured cannot fail for a spec that was decoded from JSON.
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

// namesInstanceData matches Jinja tags that read the cloud-init variables ds or v1. It ignores other instance data names, such as
// region, because files are often templates for other tools that use the same names.
var namesInstanceData = regexp.MustCompile(`\{[{%](?:[^}\n]*[^\w.$/-])?(?:ds|v1)[.\[]`)

// checkSimpleText warns if a field that supports only simple instance data expressions contains more complex Jinja.
func (n *notices) checkSimpleText(f field, action string) {
	if slices.ContainsFunc(literals(f.value), namesInstanceData.MatchString) {
		n.add(f.path, "contains Jinja that will not be rendered. This field supports only simple cloud-init instance data "+
			"expressions, optionally with built-in filters whose arguments are literals. "+action)
	}
}

const simplify = "Simplify the expression, or set compatibility to ClusterAPIK3s"

func (n *notices) checkFiles() {
	if n.spec.Compatibility == bootstrapv1.ClusterAPIK3sCompatibility {
		n.checkFilesAsTemplates()
	} else {
		for _, f := range n.files {
			n.checkSimpleText(f, simplify+". If the braces are not meant as Jinja, base64-encode the file and set its encoding to base64")
		}
	}
	n.checkSimpleText(field{"cloudConfig.additionalConfig", n.spec.CloudConfig.AdditionalConfig}, "Simplify the expression")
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
			n.add(f.path, "contains braces that are not a valid instance data expression, so K3s will receive them as plain text. Check "+
				"the syntax and the variable and filter names. Ignore this warning if the infrastructure provider replaces the text")
		case isTemplate && n.spec.Format == bootstrapv1.Ignition:
			n.add(f.path, noJinja)
		default:
			n.checkCharacters(f.path, texts)
		}
	}
	for _, f := range n.verbatim {
		if readsInstanceData.MatchString(f.value) {
			n.add(f.path, "contains Jinja, but this field is never rendered. Use a literal value, or use files or preK3sCommands")
		}
	}
}

const noJinja = "contains Jinja, which Ignition does not render. Remove the Jinja, or use format cloud-config"

func textsOf(parsed jinja.Template) []string {
	var texts []string
	for _, part := range parsed.Parts {
		if part.Kind == jinja.Text {
			texts = append(texts, part.Source)
		}
	}
	return texts
}

// characterRules lists the characters that are invalid in the literal text of certain fields. This check complements the CRD
// validation, which skips values that contain an expression or a placeholder.
var characterRules = []struct {
	paths     *regexp.Regexp
	forbidden *regexp.Regexp
	of        string
}{
	{regexp.MustCompile(`^agentConfig\.nodeName$`), regexp.MustCompile(`[^A-Za-z0-9.-]`), "a Node name"},
	{regexp.MustCompile(`^agentConfig\.nodeLabels\[`), regexp.MustCompile(`[^\w./=,-]`), "a label"},
	{regexp.MustCompile(`^agentConfig\.nodeTaints\[`), regexp.MustCompile(`[^\w./=:,-]`), "a taint"},
	{addressFields, regexp.MustCompile(`[^0-9A-Fa-f.:,]`), "an IP address"},
}

var addressFields = regexp.MustCompile(`^(?:serverConfig\.(?:bind|advertise)Address$|agentConfig\.node(?:External)?IPs\[)`)

// checkCharacters warns if a node name, label, taint or IP address contains an invalid character. It ignores Jinja expressions
// and placeholders, whose values are not known yet.
func (n *notices) checkCharacters(path string, texts []string) {
	for _, alphabet := range characterRules {
		if alphabet.paths.MatchString(path) && alphabet.forbidden.MatchString(settingPlaceholder.ReplaceAllString(strings.Join(texts, "."), "")) {
			n.add(path, "contains a character that is not allowed in "+alphabet.of+", such as a space or a quote. The Node will fail to "+
				"register unless you remove the character")
		}
	}
}

// checkPlaceholders warns about placeholders that the infrastructure provider will be unable to replace, because they are
// encoded, compressed or escaped in the bootstrap data.
func (n *notices) checkPlaceholders() {
	const cannot = "contains a placeholder that the infrastructure provider cannot replace, because "
	commands := slices.Concat(n.pre, n.post)
	fields := slices.Concat(n.files, n.settings, n.verbatim, commands, []field{{"cloudConfig.additionalConfig", n.spec.CloudConfig.AdditionalConfig}})
	for _, f := range fields {
		placeholder := knownPlaceholder.FindString(f.value)
		if placeholder == "" && (addressFields.MatchString(f.path) || f.path == "agentConfig.nodeName") {
			// The user may replace the placeholder in preK3sCommands or postK3sCommands. If a command mentions it, do not warn.
			word := settingPlaceholder.FindString(f.value)
			if !slices.ContainsFunc(commands, func(command field) bool { return strings.Contains(command.value, word) }) {
				placeholder = word
			}
		}
		switch {
		case placeholder == "":
		case n.spec.Format == bootstrapv1.Ignition:
			n.add(f.path, cannot+"Ignition configs store all files base64-encoded. Set format to cloud-config, or remove the "+
				"placeholder and set the real value in preK3sCommands")
		case n.spec.Compression != "":
			n.add(f.path, cannot+"the bootstrap data is compressed. Remove the compression field")
		case strings.HasPrefix(f.value, byteOrderMark):
			n.add(f.path, cannot+"the content starts with a byte order mark and will therefore be base64-encoded. Remove the byte order mark")
		case strings.HasPrefix(placeholder, "[[[") && strings.ContainsAny(placeholder, `"\`):
			n.add(f.path, cannot+"the placeholder's double quotes and backslashes may be escaped in YAML. Use backquotes in the placeholder instead")
		}
	}
}
