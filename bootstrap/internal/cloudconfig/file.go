package cloudconfig

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"unicode/utf8"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
)

// file is an entry of write_files.
type file struct {
	bootdata.File

	// text is the Jinja template that cloud-init renders to produce the file. If it is empty, the Content field is written
	// instead.
	text string
}

// isTemplate reports whether cloud-init must render the file.
func (f file) isTemplate() bool {
	return f.text != "" || f.Rendered && HasExpression(string(f.Content))
}

// content returns the values of the "content" and "encoding" keys for a file in write_files. An empty encoding means plain text.
func (d document) content(f file) (content, encoding string, err error) {
	if f.text != "" {
		return f.text, "", nil
	}
	if f.Gzipped {
		return base64.StdEncoding.EncodeToString(f.Content), "gz+b64", nil
	}
	if d.templated && f.Rendered && HasExpression(string(f.Content)) {
		return template(string(f.Content), 1), "", nil
	}
	best := base64.StdEncoding.EncodeToString(f.Content)
	encoding = "b64"
	visible := d.mustStayUnencoded(f)
	// Valid UTF-8 can stay unencoded even if it contains control characters, because a double-quoted YAML string can escape them.
	if isText(f.Content) || visible && utf8.Valid(f.Content) && !bytes.HasPrefix(f.Content, []byte(byteOrderMark)) {
		best, encoding = string(f.Content), ""
		if d.templated {
			best = escape(best)
		}
	}
	if d.plain || visible {
		return best, encoding, nil
	}
	// Compression is allowed for this file. Use it only if it saves more than minCompressionSaving bytes.
	compressed, err := bootdata.Compress(f.Content)
	if err != nil {
		return "", "", fmt.Errorf("compressing file %s: %w", f.Path, err)
	}
	if packed := base64.StdEncoding.EncodeToString(compressed); len(packed)+minCompressionSaving < textSize(best) {
		return packed, "gz+b64", nil
	}
	return best, encoding, nil
}

// mustStayUnencoded reports whether a file must stay unencoded, so that the infrastructure provider can replace its placeholders.
func (d document) mustStayUnencoded(f file) bool {
	return (f.Inline || f.Rendered) && (!d.packInline || knownPlaceholder.Match(f.Content))
}

// minCompressionSaving is the minimum number of bytes that compression must save. For smaller savings, the file is kept readable.
const minCompressionSaving = 64

// textSize estimates how many bytes text takes up in the cloud-config, including the indentation of each line.
func textSize(text string) int {
	const indent = 6
	return len(text) + indent*bytes.Count([]byte(text), []byte("\n"))
}

// isText reports whether data contains only printable characters, tabs and newlines.
func isText(data []byte) bool {
	if !utf8.Valid(data) {
		return false
	}
	for _, r := range string(data) {
		if !isTextRune(r) {
			return false
		}
	}
	return true
}

func isTextRune(r rune) bool {
	const lineSeparator, paragraphSeparator = 0x2028, 0x2029
	printableASCII := r >= ' ' && r <= '~'
	switch {
	case r == '\t', r == '\n', printableASCII:
		return true
	case r == lineSeparator, r == paragraphSeparator:
		return false
	}
	const firstLatin1, lastBeforeSurrogates = 0xa1, 0xd7ff
	return r >= firstLatin1 && r <= lastBeforeSurrogates
}
