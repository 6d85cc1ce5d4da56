package legacy

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"net/url"
	"strings"

	"sigs.k8s.io/yaml"
)

// maxUnpacked limits decompression. It is the most that the files of a spec may have together.
const maxUnpacked = 16 << 20

// The errors are fixed texts because those of the parsers quote the data, which contains secrets.
var (
	errFormat   = errors.New("it is neither a cloud-config nor an Ignition config")
	errEncoding = errors.New("its encoding is unknown or invalid")
	errTooLarge = errors.New("it is too large to decompress")
)

// document is parsed bootstrap data.
type document struct {
	// gzipped reports that the data is compressed as a whole, and templated that cloud-init renders it with Jinja.
	gzipped, templated bool

	// json is the whole document, with sorted keys.
	json []byte

	// files are the entries of write_files or storage.files, in order.
	files []file
}

// file has the fields of both formats.
type file struct {
	Path string `json:"path"`

	// Encoding and Content are those of a cloud-config.
	Encoding string `json:"encoding"`
	Content  string `json:"content"`

	// Contents is that of an Ignition config.
	Contents resource `json:"contents"`
}

// resource is content in an Ignition config.
type resource struct {
	Source      string `json:"source"`
	Compression string `json:"compression"`
}

func parseDocument(data []byte) (*document, error) {
	doc := &document{gzipped: bytes.HasPrefix(data, []byte{0x1f, 0x8b})}
	var err error
	if doc.gzipped {
		if data, err = gunzip(data); err != nil {
			return nil, err
		}
	}
	doc.templated = bytes.HasPrefix(data, []byte("## template: jinja\n"))
	// Ignition's JSON is YAML too.
	if doc.json, err = yaml.YAMLToJSON(data); err != nil {
		return nil, errFormat
	}
	var parsed struct {
		WriteFiles []file `json:"write_files"`
		Storage    struct {
			Files []file `json:"files"`
		} `json:"storage"`
	}
	if json.Unmarshal(doc.json, &parsed) != nil {
		return nil, errFormat
	}
	doc.files = append(parsed.WriteFiles, parsed.Storage.Files...)
	return doc, nil
}

// unescapeJinja restores the text that the operator escaped in a template.
var unescapeJinja = strings.NewReplacer("{{ '{{' }}", "{{", "{{ '{%' }}", "{%", "{{ '{#' }}", "{#")

// contentOf returns the decoded content of a file, or nil if the document does not write it. Jinja expressions stay as they are.
func (d *document) contentOf(path string) ([]byte, error) {
	for _, f := range d.files {
		if f.Path != path {
			continue
		}
		if d.templated && f.Encoding == "" {
			f.Content = unescapeJinja.Replace(f.Content)
		}
		return f.decode()
	}
	return nil, nil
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
