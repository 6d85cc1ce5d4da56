package legacy

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"net/url"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

// maxUnpacked limits the size of decompressed data. It equals the limit on the total size of a spec's files.
const maxUnpacked = 16 << 20

// These errors replace the parsers' own errors, which could quote secrets from the bootstrap data.
var (
	errFormat   = errors.New("the data is neither a cloud-config nor an Ignition config")
	errEncoding = errors.New("the content has an unknown or invalid encoding")
	errTooLarge = errors.New("the content is too large to decompress")
)

// document is parsed bootstrap data.
type document struct {
	// gzipped is true if the whole document is compressed. templated is true if the document is a Jinja template for cloud-init.
	gzipped, templated bool

	// files lists the entries of write_files (cloud-config) or storage.files (Ignition), in order.
	files []file

	// rest is the document without its files, as JSON with sorted keys.
	rest []byte
}

// object is a JSON object whose values are not decoded.
type object map[string]json.RawMessage

// file is a file entry of a cloud-config or of an Ignition config. It has the fields of both formats.
type file struct {
	Path string `json:"path"`

	// Encoding and Content are fields of a cloud-config file entry. They are empty for an Ignition file entry.
	Encoding string `json:"encoding"`
	Content  string `json:"content"`

	// Contents is a field of an Ignition file entry. It is empty for a cloud-config file entry.
	Contents resource `json:"contents"`

	// entry is the whole file entry as JSON with sorted keys. attributes is the same JSON without the content.
	entry, attributes []byte
}

// resource is the content of a file in an Ignition config.
type resource struct {
	Source      string `json:"source"`
	Compression string `json:"compression"`
}

// UnmarshalJSON decodes an entry of write_files or storage.files.
func (f *file) UnmarshalJSON(entry []byte) (err error) {
	type plain file
	var fields object
	if err := errors.Join(json.Unmarshal(entry, (*plain)(f)), json.Unmarshal(entry, &fields)); err != nil {
		return err
	}
	// In Ignition, the append field holds the content to append. In cloud-config, it is a boolean. Normalize to the cloud-config
	// form: move the content to f.Contents, and set append to true.
	var appended []resource
	if json.Unmarshal(fields["append"], &appended) == nil && len(appended) == 1 && f.Contents.Source == "" {
		f.Contents, fields["append"] = appended[0], json.RawMessage("true")
	}
	delete(fields, "content")
	delete(fields, "contents")
	delete(fields, "encoding")
	f.entry = bytes.Clone(entry)
	f.attributes, err = json.Marshal(fields)
	return err
}

func parseDocument(data []byte) (*document, error) {
	doc := &document{gzipped: bytes.HasPrefix(data, []byte{0x1f, 0x8b})}
	var err error
	if doc.gzipped {
		if data, err = gunzip(data); err != nil {
			return nil, err
		}
	}
	if doc.templated = bytes.HasPrefix(data, []byte("## template: jinja\n")); doc.templated {
		data = normalizeTags(data)
	}
	// The YAML parser handles both formats, because an Ignition config is JSON, which is valid YAML.
	if data, err = yaml.YAMLToJSON(data); err != nil || doc.split(data) != nil {
		return nil, errFormat
	}
	return doc, nil
}

// split separates the file entries of a JSON document from its other fields, and stores the two parts in d.files and d.rest.
func (d *document) split(data []byte) (err error) {
	var top, storage object
	if err := json.Unmarshal(data, &top); err != nil {
		return err
	}
	files := top["write_files"]
	delete(top, "write_files")
	// v0.1.0 and v0.6.0 wrote the runcmd entry as a list of words, and the current release writes it as one string. Join the
	// words so that both forms compare equal. None of the words needs quoting.
	var commands [][]string
	if json.Unmarshal(top["runcmd"], &commands) == nil && len(commands) == 1 {
		if top["runcmd"], err = json.Marshal([]string{strings.Join(commands[0], " ")}); err != nil {
			return err
		}
	}
	if json.Unmarshal(top["storage"], &storage) == nil && files == nil {
		files = storage["files"]
		delete(storage, "files")
		if top["storage"], err = json.Marshal(storage); err != nil {
			return err
		}
	}
	if d.rest, err = json.Marshal(top); err != nil || files == nil {
		return err
	}
	return json.Unmarshal(files, &d.files)
}

var (
	// rawPlaceholder matches a placeholder such as {{ .NodeIP }} inside a Jinja raw block, which is how v0.1.0 and v0.6.0 escaped
	// it.
	rawPlaceholder = regexp.MustCompile(`\{% raw %\}\{\{([^{}]*\}\})\{% endraw %\}`)

	// escapedName matches the Jinja expressions that earlier releases wrote for the hostname and the failure domain. Those
	// releases added filters such as tojson. The current release does not, because some infrastructure providers replace the
	// expression themselves and recognize it only without filters.
	escapedName = regexp.MustCompile(`\{\{ \(+ds\.meta_data\|default\(\{\}\)\)\.(hostname|failuredomain)\|string(?:\|tojson\)\[1:-1\])+ \}\}`)
)

// normalizeTags normalizes the Jinja tags that differ between releases.
func normalizeTags(data []byte) []byte {
	data = rawPlaceholder.ReplaceAll(data, []byte("{{ '{{' }}$1"))
	return escapedName.ReplaceAll(data, []byte("{{ ds.meta_data.$1 }}"))
}

// unescapeJinja turns an escaped Jinja delimiter, such as {{ '{{' }}, back into the literal text.
var unescapeJinja = strings.NewReplacer("{{ '{{' }}", "{{", "{{ '{%' }}", "{%", "{{ '{#' }}", "{#")

// contentOf returns the decoded content of a file, or nil if the document does not write it. Jinja expressions stay as they are.
func (d *document) contentOf(path string) ([]byte, error) {
	for _, f := range d.files {
		if f.Path == path {
			return d.unescaped(f).decode()
		}
	}
	return nil, nil
}

// unescaped returns the file with the Jinja escapes removed from its content. Content is escaped only if the document is a Jinja
// template and the file has no encoding.
func (d *document) unescaped(f file) file {
	if d.templated && f.Encoding == "" {
		f.Content = unescapeJinja.Replace(f.Content)
	}
	return f
}

func (f file) decode() ([]byte, error) {
	if f.Contents.Source != "" {
		return f.Contents.decode()
	}
	switch f.Encoding {
	case "", "text/plain":
		return []byte(f.Content), nil
	case "b64", "base64":
		return unbase64(f.Content)
	case "gz", "gzip":
		return gunzip([]byte(f.Content))
	case "gz+b64", "gz+base64", "gzip+b64", "gzip+base64":
		packed, err := unbase64(f.Content)
		if err != nil {
			return nil, err
		}
		return gunzip(packed)
	}
	return nil, errEncoding
}

func (r resource) decode() ([]byte, error) {
	header, payload, found := strings.Cut(r.Source, ",")
	text, err := url.PathUnescape(payload)
	if !found || !strings.HasPrefix(header, "data:") || err != nil {
		return nil, errEncoding
	}
	content := []byte(text)
	if strings.HasSuffix(header, ";base64") {
		if content, err = unbase64(text); err != nil {
			return nil, err
		}
	}
	switch r.Compression {
	case "":
		return content, nil
	case "gzip":
		return gunzip(content)
	}
	return nil, errEncoding
}

func unbase64(text string) ([]byte, error) {
	decoded, err := base64.StdEncoding.DecodeString(strings.TrimSpace(text))
	if err != nil {
		return nil, errEncoding
	}
	return decoded, nil
}

func gunzip(packed []byte) ([]byte, error) {
	reader, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, errEncoding
	}
	unpacked, err := io.ReadAll(io.LimitReader(reader, maxUnpacked+1))
	switch {
	case err != nil:
		return nil, errEncoding
	case len(unpacked) > maxUnpacked:
		return nil, errTooLarge
	}
	return unpacked, nil
}
