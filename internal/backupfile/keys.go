package backupfile

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"filippo.io/age"
	"golang.org/x/text/encoding/unicode"

	"github.com/capk3s/capk3s/internal/input"
)

// ParseRecipients returns the public keys in the content of a file or a flag.
func ParseRecipients(content []byte) ([]age.Recipient, error) {
	return parseKeys(content, age.ParseRecipients, "public key of age (age1...)")
}

// ParseIdentities returns the private keys in the content of a file.
func ParseIdentities(content []byte) ([]age.Identity, error) {
	return parseKeys(content, age.ParseIdentities, "private key of age (AGE-SECRET-KEY-1...)")
}

// parseKeys parses one line at a time, to name the line without age's error, which may quote it.
func parseKeys[Key any](content []byte, parse func(io.Reader) ([]Key, error), what string) ([]Key, error) {
	var keys []Key
	for i, line := range input.Lines(content) {
		// age-keygen prints the public key with this label, and users copy the whole line.
		line = strings.TrimPrefix(line, "Public key: ")
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		parsed, err := parse(strings.NewReader(line))
		if err != nil {
			return nil, fmt.Errorf("line %d is not a %s", i+1, what)
		}
		keys = append(keys, parsed...)
	}
	if len(keys) == 0 {
		return nil, errors.New("it contains no " + what)
	}
	return keys, nil
}

// Passphrase returns the passphrase that new backups use for the content of a file: its text, without blank lines and without white
// space around lines. A binary file is used as it is, apart from trailing line ends. The result is empty for a blank file.
func Passphrase(content []byte) string {
	if text := input.Text(content); !utf8.Valid(text) {
		return releasedPassphrase(content)
	}
	return strings.Join(slices.DeleteFunc(input.Lines(content), func(line string) bool { return line == "" }), "\n")
}

// releasedPassphrase returns the passphrase that releases up to v0.6.0 used for the content of a file.
func releasedPassphrase(content []byte) string { return strings.TrimRight(string(content), "\r\n") }

// Passphrases returns the passphrases with which a backup may have been encrypted, the most likely first. Releases did not decode
// the file, so the list includes what they made of this file, and of the same text as common editors and shells save it.
func Passphrases(content []byte) []string {
	plain := Passphrase(content)
	all := []string{plain, releasedPassphrase(content)}
	if plain != "" && utf8.ValidString(plain) {
		all = append(all, input.BOM+plain, plain+" ") // "echo text > file" in cmd.exe adds the space.
		for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
			for _, end := range []string{"\r\n", "\n", ""} {
				saved, _ := unicode.UTF16(order, unicode.UseBOM).NewEncoder().Bytes([]byte(plain + end)) // Valid UTF-8 can be encoded.
				all = append(all, releasedPassphrase(saved))
			}
		}
	}
	var unique []string
	for _, passphrase := range all {
		if passphrase != "" && !slices.Contains(unique, passphrase) {
			unique = append(unique, passphrase)
		}
	}
	return unique
}
