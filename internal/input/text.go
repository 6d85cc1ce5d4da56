// Package input reads user-supplied files within size limits. A text file is UTF-8, or UTF-16 with a byte order mark.
// Its errors never quote the content.
package input

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// BOM is the byte order mark in UTF-8.
const BOM = "\ufeff"

// ErrEncoding means that a file is not text in a supported encoding.
var ErrEncoding = errors.New("the file is not UTF-8 text. Windows-1252, UTF-32 and UTF-16 without a byte order mark are not supported. " +
	"Save it as UTF-8, or unpack it if it is compressed")

// lineEnds converts line endings to LF. A byte order mark follows one if files were concatenated.
var lineEnds = strings.NewReplacer("\r\n"+BOM, "\n", "\n"+BOM, "\n", "\r\n", "\n", "\r", "\n")

// NewTextReader removes the byte order mark of r, and converts UTF-16 to UTF-8. Other bytes pass unchanged.
func NewTextReader(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop))
}

// Text decodes content with [NewTextReader], and converts its line endings to LF. It does not validate the result; [Decode] does.
func Text(content []byte) []byte {
	text, _ := io.ReadAll(NewTextReader(bytes.NewReader(content))) // The decoder replaces invalid UTF-16 and never fails.
	return []byte(lineEnds.Replace(string(text)))
}

// Decode is like [Text], but returns [ErrEncoding] with a line number if the result has invalid UTF-8 or a zero byte.
func Decode(content []byte) ([]byte, error) {
	text := Text(content)
	number := 0
	for line := range bytes.Lines(text) {
		number++
		if !utf8.Valid(line) || bytes.IndexByte(line, 0) >= 0 {
			return nil, fmt.Errorf("line %d: %w", number, ErrEncoding)
		}
	}
	return text, nil
}

// ReadText returns the result of [Decode] for a file that [Read] reads.
func ReadText(name string, stdin io.Reader, limit int64) ([]byte, error) {
	content, err := Read(name, stdin, limit)
	if err != nil {
		return nil, err
	}
	text, err := Decode(content)
	if err != nil {
		return nil, fmt.Errorf("%s, %w", DisplayName(name), err)
	}
	return text, nil
}

// Lines returns the lines of [Decode] without surrounding white space. Blank lines are kept, so that an index gives the line number.
func Lines(content []byte) ([]string, error) {
	text, err := Decode(content)
	if err != nil {
		return nil, err
	}
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimSpace(line)
	}
	return lines, nil
}
