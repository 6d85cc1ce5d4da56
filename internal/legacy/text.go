package legacy

import (
	"bytes"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

const byteOrderMark = "\ufeff"

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// SecretLines returns the lines of a Secret's value as releases up to v0.10.0 decoded them, without surrounding white space and
// byte order marks. Blank lines are kept, so that an index gives the line number. Bytes in an unknown encoding pass unchanged.
//
// The result must never change, because running clusters and existing backups depend on it. Read files with internal/input.
func SecretLines(value []byte) []string {
	decoder := encodingOf(string(value[:min(len(value), 4)])).NewDecoder()
	text, _ := decoder.Bytes(bytes.TrimPrefix(value, []byte(byteOrderMark))) // The decoders replace invalid input and never fail.
	lines := strings.Split(lineEnds.Replace(string(text)), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimSpace(strings.TrimPrefix(strings.TrimSpace(line), byteOrderMark))
	}
	return lines
}

// SecretText returns the [SecretLines] of a value as one text, without leading and trailing blank lines.
func SecretText(value []byte) string {
	return strings.TrimSpace(strings.Join(SecretLines(value), "\n"))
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
