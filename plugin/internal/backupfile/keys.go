package backupfile

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"filippo.io/age"
	"golang.org/x/text/unicode/norm"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/internal/legacy"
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
	lines, err := input.Lines(content)
	if err != nil {
		return nil, err
	}
	var keys []Key
	for i, line := range lines {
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
// space around lines. The result is empty for a blank file. Text in an unsupported encoding gives [input.ErrEncoding].
//
// A binary file, such as random bytes, is used unchanged, apart from trailing newlines. Its owner could not convert it to text without
// changing the passphrase.
func Passphrase(content []byte) (string, error) {
	lines, err := input.Lines(content)
	if err == nil {
		return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n"), nil
	}
	if binary := legacy.Passphrase(content); !utf8.ValidString(binary) {
		return binary, nil
	}
	return "", err
}

// Passphrases takes the content of a passphrase file and returns the passphrases to try on a backup, most likely first. There are
// several because systems write accents in composed or decomposed form, and because earlier releases read the file differently.
func Passphrases(content []byte) []string {
	current, _ := Passphrase(content) // A file that is refused for new backups still opens existing backups.
	plain := legacy.Passphrase(content)
	all := []string{current, plain, legacy.RawPassphrase(content)}
	if plain != "" && utf8.ValidString(plain) {
		all = append(all, norm.NFC.String(plain), norm.NFD.String(plain))
		all = append(all, legacy.RawPassphrasesOf(plain)...)
	}
	var unique []string
	for _, passphrase := range all {
		if passphrase != "" && !slices.Contains(unique, passphrase) {
			unique = append(unique, passphrase)
		}
	}
	return unique
}
