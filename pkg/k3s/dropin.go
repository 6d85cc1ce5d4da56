package k3s

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	// K3s parses its configuration with YAML v2, which reads yes and off as booleans.
	yamlv2 "go.yaml.in/yaml/v2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/input/nesting"
)

// DropInDir is the directory whose files K3s merges into config.yaml.
const DropInDir = ConfigPath + ".d"

// maxDropInSize limits the decompressed size of a drop-in file that the operator parses.
const maxDropInSize = 1 << 20

// IsDropIn reports whether K3s reads the file at that path as part of its configuration.
func IsDropIn(file string) bool {
	extension := strings.ToLower(path.Ext(file))
	return path.Dir(file) == DropInDir && (extension == ".yaml" || extension == ".yml")
}

// dropIn is an entry of spec.files that K3s reads as configuration.
type dropIn struct {
	// index is the file's index in spec.files.
	index int
	path  string

	// secret is true if the content comes from a Secret, in which case messages must not quote any part of it.
	secret bool

	// opaque is true if the file's settings are unknown, because its content was not read, cannot be parsed, or is generated on
	// the machine.
	opaque bool

	// err is set if the file is invalid and would prevent K3s from starting. The message has no subject, as in "is not a YAML map
	// of settings", so prepend the file's path.
	err error

	settings []dropInSetting
}

// dropInSetting is one key and its value in a drop-in file. The value is a string, a bool, an int64 or a []string, or nil for an
// empty list.
type dropInSetting struct {
	name    string
	value   any
	appends bool

	// short is true if the file has the one-letter form of name.
	short bool
}

// field returns the prefix for messages about the file, in the form "files[index]: path".
func (d *dropIn) field() string { return fmt.Sprintf("files[%d]: %s", d.index, d.path) }

// dropInsOf parses the drop-in files of a spec, and returns them in the order in which K3s reads them. The settings of a file
// with contentFrom are unknown, unless the caller has copied the Secret's value into the file's content field.
func dropInsOf(spec *bootstrapv1.KThreesConfigSpec) []dropIn {
	var files []dropIn
	for i := range spec.Files {
		file := &spec.Files[i]
		if !IsDropIn(file.Path) {
			continue
		}
		d := dropIn{index: i, path: file.Path, secret: file.ContentFrom.Secret.Name != "", opaque: true}
		if content, known := dropInContent(file); known {
			d.settings, d.err = parseDropIn(content)
			d.opaque = d.err != nil
			if hasExpression(content) {
				// Ignore a parse error, because the file may become valid once its template expressions are rendered on the
				// machine.
				d.err = nil
			}
		}
		files = append(files, d)
	}
	slices.SortFunc(files, func(a, b dropIn) int { return strings.Compare(a.path, b.path) })
	return files
}

// dropInContent returns the decoded content of a file. It returns false if the content that K3s will read cannot be determined.
func dropInContent(file *bootstrapv1.File) (string, bool) {
	fromSecret := file.ContentFrom.Secret.Name != ""
	if fromSecret && file.Content == "" {
		return "", false
	}
	content := []byte(file.Content)
	var err error
	if file.Encoding == bootstrapv1.Base64 || file.Encoding == bootstrapv1.GzipBase64 {
		content, err = base64.StdEncoding.DecodeString(strings.Join(strings.Fields(file.Content), ""))
	}
	if err == nil && (file.Encoding == bootstrapv1.Gzip || file.Encoding == bootstrapv1.GzipBase64) {
		content, err = gunzip(content)
	}
	text := string(content)
	// Encoded files and files from Secrets are not rendered as templates, so K3s reads any {{ }} in them literally. parseDropIn
	// would misread those braces as a template expression, so report the content as unknown.
	literalBraces := (fromSecret || file.Encoding != "") && hasExpression(text)
	return text, err == nil && !literalBraces && !strings.Contains(text, "{%") && !strings.Contains(text, "{#")
}

func gunzip(data []byte) ([]byte, error) {
	reader, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	data, err = io.ReadAll(io.LimitReader(reader, maxDropInSize+1))
	if len(data) > maxDropInSize {
		return nil, errors.New("the file is too large")
	}
	return data, err
}

var yamlLine = regexp.MustCompile(`line [0-9]+`)

// parseDropIn parses a drop-in file in the same way as K3s does (readConfigFile in pkg/configfilearg). Errors never quote the
// content.
func parseDropIn(content string) ([]dropInSetting, error) {
	masked, unmask := maskExpressions(content)
	if err := nesting.Check([]byte(masked)); err != nil {
		return nil, err
	}
	var document yamlv2.MapSlice
	if err := yamlv2.Unmarshal([]byte(masked), &document); err != nil {
		where := ""
		if line := yamlLine.FindString(err.Error()); line != "" {
			where = " (" + line + ")"
		}
		return nil, fmt.Errorf("is not a YAML map of settings%s", where)
	}
	var settings []dropInSetting
	for _, item := range document {
		name, appends := strings.CutSuffix(unmask(yamlText(item.Key)), "+")
		long, short := longName(name)
		if short {
			name = long
		}
		elements, isList := item.Value.([]any)
		if !isList {
			elements = []any{item.Value}
		}
		texts := make([]string, 0, len(elements))
		for _, element := range elements {
			if element != nil || !appends {
				texts = append(texts, unmask(yamlText(element)))
			}
		}
		value, err := flagValue(name, texts)
		if err != nil {
			return nil, fmt.Errorf("has an invalid value: %s %w", name, err)
		}
		settings = append(settings, dropInSetting{name: name, value: value, appends: appends, short: short})
	}
	return settings, nil
}

// yamlText returns a YAML value as K3s passes it to a flag.
func yamlText(value any) string {
	if value == nil {
		return ""
	}
	return strings.TrimSpace(fmt.Sprint(value))
}

// flagValue returns the value that K3s uses for a setting, given the setting's values in a drop-in file. K3s passes each value as
// a separate flag. A list setting therefore keeps all values, and any other setting keeps only the last value.
func flagValue(name string, texts []string) (any, error) {
	key, known := lookupKey(name)
	switch {
	case len(texts) == 0:
		return nil, nil
	case !known || key.Type == List:
		return texts, nil
	}
	return convertScalar(texts[len(texts)-1], key.Type)
}

// expression is the pattern for template expressions, which are replaced before K3s reads a file. It matches Jinja's {{ ... }},
// which is rendered on the machine, and [[[ ... ]]], which an infrastructure provider such as Scaleway replaces.
var expression = regexp.MustCompile(`\{\{.*?\}\}|\[\[\[.*?\]\]\]`)

func hasExpression(text string) bool { return expression.MatchString(text) }

// maskExpressions replaces each template expression with a plain word, so that a parser will not interpret its braces, quotes and
// commas. The returned function restores the expressions in any substring of the masked text.
func maskExpressions(text string) (masked string, unmask func(string) string) {
	var pairs []string
	masked = expression.ReplaceAllStringFunc(text, func(found string) string {
		// A long expression gets a long word, so that repeating the word cannot multiply the size of the restored text.
		word := "capk3sExpression" + strconv.Itoa(len(pairs)) + strings.Repeat("x", max(1, len(found)/16))
		pairs = append(pairs, word, found)
		return word
	})
	return masked, strings.NewReplacer(pairs...).Replace
}

// commandsEditConfig reports whether a command that runs before K3s starts mentions config.yaml. If so, the machine may have settings that
// are not in the spec.
func commandsEditConfig(spec *bootstrapv1.KThreesConfigSpec) bool {
	mentions := func(text string) bool { return strings.Contains(text, path.Base(ConfigPath)) }
	return slices.ContainsFunc(spec.PreK3sCommands, mentions) || mentions(spec.CloudConfig.AdditionalConfig) ||
		mentions(spec.Ignition.AdditionalConfig)
}
