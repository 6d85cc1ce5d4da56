// Package input reads user-supplied files within size limits, in the encodings that common editors and shells produce.
// Its errors never quote the content.
package input

import (
	"bufio"
	"bytes"
	"io"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
)

// BOM is the byte order mark in UTF-8.
const BOM = "\ufeff"

// NewTextReader converts r to UTF-8 without a byte order mark, with LF line ends. It detects UTF-16 and UTF-32 in both byte
// orders. Other bytes pass unchanged, so the result is not necessarily valid UTF-8.
func NewTextReader(r io.Reader) io.Reader {
	buffered := bufio.NewReader(r)
	head, _ := buffered.Peek(4) // The next Read reports a failure.
	decoder := encodingOf(string(head)).NewDecoder()
	if bytes.HasPrefix(head, []byte(BOM)) {
		_, _ = buffered.Discard(len(BOM)) // Peek has buffered these bytes.
	}
	return &lineEnds{from: transform.NewReader(buffered, decoder)}
}

// Text converts content to UTF-8 with LF line endings and no byte order mark. See [NewTextReader] for the supported encodings.
func Text(content []byte) []byte {
	text, _ := io.ReadAll(NewTextReader(bytes.NewReader(content))) // The decoders replace invalid input and never fail.
	return text
}

// Lines returns the lines of [Text] without surrounding white space and byte order marks. Blank lines are kept, so that an index
// gives the line number.
func Lines(content []byte) []string {
	lines := strings.Split(string(Text(content)), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimSpace(strings.TrimPrefix(strings.TrimSpace(line), BOM))
	}
	return lines
}

// encodingOf detects the encoding from the first four bytes. UTF-16 without a byte order mark is recognized by its zero bytes.
func encodingOf(head string) encoding.Encoding {
	switch {
	case head == "\xff\xfe\x00\x00", head == "\x00\x00\xfe\xff":
		return utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)
	case strings.HasPrefix(head, "\xff\xfe"), strings.HasPrefix(head, "\xfe\xff"):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case len(head) < 4:
		return encoding.Nop
	case head[0] != 0 && head[1] == 0 && head[2] != 0 && head[3] == 0:
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case head[0] == 0 && head[1] != 0 && head[2] == 0 && head[3] != 0:
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	}
	return encoding.Nop
}

// lineEnds is a reader that replaces CRLF and CR with LF.
type lineEnds struct {
	from    io.Reader
	afterCR bool
}

func (l *lineEnds) Read(p []byte) (int, error) {
	n, err := l.from.Read(p)
	kept := 0
	for _, b := range p[:n] {
		skip := l.afterCR && b == '\n'
		if l.afterCR = b == '\r'; l.afterCR {
			b = '\n'
		}
		if !skip {
			p[kept] = b
			kept++
		}
	}
	return kept, err
}
