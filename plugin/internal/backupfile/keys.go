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
	"golang.org/x/text/unicode/norm"

	"github.com/capk3s/capk3s/internal/input"
)

// ParseRecipients returns the public keys in the content of a file or a flag. It accepts post-quantum and X25519 keys.
func ParseRecipients(content []byte) ([]age.Recipient, error) {
	//nolint:staticcheck // The replacement rejects X25519 keys, which scheduled backups use and older versions of age-keygen create.
	return parseKeys(content, age.ParseRecipients, "age public key (age1...)")
}

// ParseIdentities returns the private keys in the content of a file.
func ParseIdentities(content []byte) ([]age.Identity, error) {
	return parseKeys(content, age.ParseIdentities, "age private key (AGE-SECRET-KEY-...)")
}

// parseKeys parses one line at a time, so that an error can give the line number instead of age's message, which may quote a key.
func parseKeys[Key any](content []byte, parse func(io.Reader) ([]Key, error), keyType string) ([]Key, error) {
	var keys []Key
	for i, line := range input.Lines(content) {
		// Accept the "Public key: " prefix, because age-keygen prints it and users often copy the whole line.
		line = strings.TrimPrefix(line, "Public key: ")
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		parsed, err := parse(strings.NewReader(line))
		if err != nil {
			return nil, fmt.Errorf("line %d is not an %s", i+1, keyType)
		}
		keys = append(keys, parsed...)
	}
	if len(keys) == 0 {
		return nil, errors.New("it contains no " + keyType)
	}
	return keys, nil
}

// Passphrase returns the passphrase for new backups from the content of a passphrase file: its text, without blank lines and without white
// space around lines. A binary file is used unchanged, apart from trailing newlines. The result is empty for a blank file.
func Passphrase(content []byte) string {
	if text := input.Text(content); !utf8.Valid(text) {
		return legacyPassphrase(content)
	}
	return strings.Join(slices.DeleteFunc(input.Lines(content), func(line string) bool { return line == "" }), "\n")
}

// legacyPassphrase returns the passphrase that releases up to v0.6.0 derived from a passphrase file.
func legacyPassphrase(content []byte) string { return strings.TrimRight(string(content), "\r\n") }

// Passphrases takes the content of a passphrase file and returns the passphrases to try on a backup, most likely first.
//
// There are several because systems write accents in composed or decomposed form, and because releases up to v0.6.0 used the file's
// raw bytes as the passphrase. An old backup may therefore need a different encoding, such as UTF-16 or UTF-8 with a byte order mark.
func Passphrases(content []byte) []string {
	plain := Passphrase(content)
	all := []string{plain, legacyPassphrase(content)}
	if plain != "" && utf8.ValidString(plain) {
		all = append(all, norm.NFC.String(plain), norm.NFD.String(plain))
		all = append(all, input.BOM+plain, plain+" ") // "echo text > file" in cmd.exe adds the space.
		for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
			for _, end := range []string{"\r\n", "\n", ""} {
				saved, _ := unicode.UTF16(order, unicode.UseBOM).NewEncoder().Bytes([]byte(plain + end)) // Encoding valid UTF-8 cannot fail.
				all = append(all, legacyPassphrase(saved))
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
