package legacy

import (
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
)

// Passphrase returns the passphrase that releases after v0.6.0, up to v0.10.0, derived from a passphrase file. The result is
// invalid UTF-8 only for a binary file, for which it is the [RawPassphrase].
func Passphrase(content []byte) string {
	text := strings.Join(slices.DeleteFunc(SecretLines(content), func(line string) bool { return line == "" }), "\n")
	if !utf8.ValidString(text) {
		return RawPassphrase(content)
	}
	return text
}

// RawPassphrase returns the passphrase that releases up to v0.6.0 derived from a passphrase file: its bytes without trailing newlines.
func RawPassphrase(content []byte) string { return strings.TrimRight(string(content), "\r\n") }

// RawPassphrasesOf returns the [RawPassphrase] of each file in which a common editor or shell would have saved the text.
func RawPassphrasesOf(text string) []string {
	all := []string{byteOrderMark + text, text + " "} // "echo text > file" in cmd.exe adds the space.
	for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
		for _, end := range []string{"\r\n", "\n", ""} {
			saved, _ := unicode.UTF16(order, unicode.UseBOM).NewEncoder().Bytes([]byte(text + end)) // Encoding valid UTF-8 cannot fail.
			all = append(all, RawPassphrase(saved))
		}
	}
	return all
}
