package backupfile_test

import (
	"bytes"
	"io"
	"strings"
	"testing"

	"filippo.io/age"
	"filippo.io/age/armor"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/plugin/internal/backupfile"
)

const (
	secret = "5ec2e7"
	item   = `{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"},"data":{"key":"` + secret + `"}}`
	list   = `{"apiVersion":"v1","items":[` + item + `,` + item + `],"kind":"List"}` + "\n"
)

func writeAll(t *testing.T, to io.WriteCloser, content string) {
	t.Helper()
	_, err := io.WriteString(to, content)
	require.NoError(t, err)
	require.NoError(t, to.Close())
}

func encrypt(t *testing.T, content string, recipient age.Recipient) string {
	t.Helper()
	encrypted := &bytes.Buffer{}
	to, err := age.Encrypt(encrypted, recipient)
	require.NoError(t, err)
	writeAll(t, to, content)
	return encrypted.String()
}

// utf16LE and utf16BE encode ASCII text with a byte order mark.
func utf16LE(text string) string {
	return "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
}

func utf16BE(text string) string {
	return "\xfe\xff\x00" + strings.Join(strings.Split(text, ""), "\x00")
}

// savedForms returns a text as editors and shells save it.
func savedForms(text string) map[string]string {
	crlf := strings.ReplaceAll(text, "\n", "\r\n")
	return map[string]string{
		"plain": text, "BOM": input.BOM + crlf, "CR": strings.ReplaceAll(text, "\n", "\r"), "UTF-16LE": utf16LE(crlf), "UTF-16BE": utf16BE(text),
		"white space": "\n" + strings.ReplaceAll(text, "\n", " \t\n") + "  \n\n",
	}
}

func countObjects(file string, identities ...age.Identity) (int, error) {
	f, err := backupfile.Open(input.Stdin, strings.NewReader(file))
	if err != nil {
		return 0, err
	}
	defer f.Close()
	if err := f.Unlock(identities...); err != nil {
		return 0, err
	}
	count := 0
	err = f.Each(func(*unstructured.Unstructured) error { count++; return nil })
	return count, err
}

func TestFile_OpensArmorAndKeysAsEditorsSaveThem(t *testing.T) {
	postQuantum, err := age.GenerateHybridIdentity()
	require.NoError(t, err)
	classic, err := age.GenerateX25519Identity() //nolint:staticcheck // Users still have such keys.
	require.NoError(t, err)
	for kind, key := range map[string]struct {
		private, public string
		recipient       age.Recipient
	}{
		"post-quantum": {postQuantum.String(), postQuantum.Recipient().String(), postQuantum.Recipient()},
		"X25519":       {classic.String(), classic.Recipient().String(), classic.Recipient()},
	} {
		t.Run(kind, func(t *testing.T) {
			armored := &bytes.Buffer{}
			writeAll(t, armor.NewWriter(armored), encrypt(t, list, key.recipient))
			for name, file := range savedForms(armored.String() + "\n") {
				identities, err := backupfile.ParseIdentities([]byte(savedForms("# created: today\n" + key.private + "\n")[name]))
				require.NoError(t, err, name)
				count, err := countObjects(file, identities...)
				require.NoError(t, err, name)
				assert.Equal(t, 2, count, name)

				recipients, err := backupfile.ParseRecipients([]byte(savedForms(key.public + "\n")[name]))
				require.NoError(t, err, name)
				assert.Equal(t, []age.Recipient{key.recipient}, recipients, name)
			}
		})
	}
	_, err = backupfile.ParseRecipients([]byte("\nage1" + secret))
	assert.EqualError(t, err, "line 2 is not an age public key (age1...)")
}

func TestFile_NamesTheDefectAndQuotesNothing(t *testing.T) {
	identity, err := age.GenerateHybridIdentity()
	require.NoError(t, err)
	to := identity.Recipient()
	good := encrypt(t, list, to)
	for name, tc := range map[string]struct{ file, want string }{
		"empty":           {"", "is not a backup"},
		"a passphrase":    {secret + "\n", "is not a backup"},
		"broken header":   {"age-encryption.org/v1\n" + secret + "\n", "is damaged"},
		"broken armor":    {armor.Header + "\nAAAA\n" + secret + "\n", "is damaged"},
		"truncated":       {good[:len(good)-1], "is damaged"},
		"no JSON":         {encrypt(t, secret, to), "does not contain a list of objects"},
		"no kind":         {encrypt(t, `{"items":[{"a":"`+secret+`"}]}`, to), "does not contain a list of objects"},
		"a large object":  {encrypt(t, `{"items":["`+strings.Repeat("a", 11<<20)+`"]}`, to), "an object exceeds the limit"},
		"too many values": {encrypt(t, `{"items":[[`+strings.Repeat("0,", 300_000)+`0]]}`, to), "an object exceeds the limit"},
	} {
		_, err := countObjects(tc.file, identity)
		require.ErrorContains(t, err, tc.want, name)
		assert.NotContains(t, err.Error(), secret, name)
	}
}

func passphraseOf(t *testing.T, file string) string {
	t.Helper()
	passphrase, err := backupfile.Passphrase([]byte(file))
	require.NoError(t, err)
	return passphrase
}

func TestPassphrase_RefusesAnEncodingThatStillOpensExistingBackups(t *testing.T) {
	for name, file := range map[string]string{
		"UTF-16LE without BOM": "c\x00l\x00\xe9\x00\n\x00",
		"UTF-16BE without BOM": "\x00c\x00l\x00\xe9",
		"UTF-32LE":             "\xff\xfe\x00\x00c\x00\x00\x00l\x00\x00\x00\xe9\x00\x00\x00",
	} {
		_, err := backupfile.Passphrase([]byte(file))
		require.ErrorIs(t, err, input.ErrEncoding, name)
		assert.Equal(t, []string{"cl\u00e9", file}, backupfile.Passphrases([]byte(file))[:2], name)
		_, err = backupfile.ParseIdentities([]byte(file))
		assert.ErrorIs(t, err, input.ErrEncoding, name)
	}
}

func TestPassphrases_IncludeThoseOfEarlierReleases(t *testing.T) {
	const plain = "correct horse"
	released := func(file string) string { return strings.TrimRight(file, "\r\n") } // As v0.6.0 read the file.
	for name, file := range savedForms(plain + "\n") {
		assert.Equal(t, plain, passphraseOf(t, file), name)
		assert.Contains(t, backupfile.Passphrases([]byte(file)), released(file), name)
		if name != "white space" {
			assert.Contains(t, backupfile.Passphrases([]byte(plain)), released(file), "%s, opened with the plain passphrase", name)
		}
	}
	const random = " \xf6\r\x80 "
	assert.Equal(t, random, passphraseOf(t, random+"\n"), "a binary file is not decoded")
}

func TestUnlockWithPassphrase_RefusesAWorkFactorAboveTheMemoryLimit(t *testing.T) {
	recipient, err := age.NewScryptRecipient(secret)
	require.NoError(t, err)
	recipient.SetWorkFactor(1)
	f, err := backupfile.Open(input.Stdin, strings.NewReader(strings.Replace(encrypt(t, list, recipient), " 1\n", " 22\n", 1)))
	require.NoError(t, err)
	defer f.Close()
	assert.ErrorContains(t, f.UnlockWithPassphrase(secret), "memory limit of 512 MiB")
}

func TestPassphrases_IncludeBothFormsOfAccents(t *testing.T) {
	forms := []string{"cl\u00e9", "cle\u0301"}
	for _, typed := range forms {
		assert.Equal(t, typed, passphraseOf(t, typed), "the age CLI needs the same bytes")
		assert.ElementsMatch(t, forms, backupfile.Passphrases([]byte(typed))[:2])
	}
}
