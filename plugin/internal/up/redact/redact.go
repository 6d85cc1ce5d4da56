// Package redact removes secrets and control characters from the text that "up" prints or logs.
package redact

import (
	"cmp"
	"encoding/base64"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	corev1 "k8s.io/api/core/v1"
)

// Mark replaces each secret.
const Mark = "[redacted]"

const (
	// minLength is the length from which any value of a Secret is replaced, even inside a word. A shorter password is replaced as a whole
	// word, unless it has less than minWordLength bytes. Such values occur in ordinary text, where the gaps would reveal them.
	minLength     = 8
	minWordLength = 4

	// minLineLength applies to the lines of a file, of which the short ones are mostly syntax.
	minLineLength = 16
)

// secretName matches the end of the name of a variable, a flag or a field whose value is secret.
const secretName = `(?i:password|passwd|passphrase|secret|token|credentials?|signature|(?:secret|access|api|private|join|auth)[-_]?key(?:_id)?)`

var (
	hasSecretName = regexp.MustCompile(secretName + `$`)

	// publicKey matches the keys of a Secret whose values messages must be able to name.
	publicKey = regexp.MustCompile(`^(known_hosts|(tls|ca)\.crt|username|etcd-s3-(bucket|endpoint|region|folder))$`)

	// setting matches a secret in YAML, JSON, a shell script or a flag. It skips references, such as $TOKEN and {name: token}.
	setting = regexp.MustCompile(`(?:` + secretName + `|\bauth)["']?(?:=|: *)(?:"([^"$\n][^"\n]*)"|'([^'\n]+)'|([^\s"'$&,{}\[|>][^\s"'&,}]*))`)

	// A password in a URL may have any character, because MySQL's form does not escape it.
	urlPassword = regexp.MustCompile(`://[^\s/:@"]*:([^\s"]+)@`)

	// tokenPassword matches the part of a K3s token that K3s also accepts alone.
	tokenPassword = regexp.MustCompile(`K10[0-9a-f]+::(?:[^\s:]+:)?([^\s"]+)`)

	terminalSequence = regexp.MustCompile(`\x1b\[[0-9;?]*[A-Za-z]`)
)

// forms are the secrets that can be recognized without knowing their values.
var forms = []struct {
	pattern     *regexp.Regexp
	replacement string
}{
	{regexp.MustCompile(`(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|$)`), Mark},
	{regexp.MustCompile(`K10[0-9a-f]+::[^\s"\\]+`), Mark},
	{regexp.MustCompile(`\b[a-z0-9]{6}\.[a-z0-9]{16}\b`), Mark}, // A bootstrap token.
	{regexp.MustCompile(`\b(gh[pousr]_|github_pat_|glpat-|AGE-SECRET-KEY-|tskey-)[\w-]{16,}`), Mark},
	{regexp.MustCompile(`\beyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*`), Mark}, // A JSON Web Token.
	{regexp.MustCompile(`\b(Bearer|Basic) [\w.~+/=-]{16,}`), "$1 " + Mark},
	{urlPassword, "://" + Mark + "@"},
	{regexp.MustCompile(`(https?|nats)://[^\s/@"]+@`), "$1://" + Mark + "@"},
	{regexp.MustCompile(`[^\s:/"]+:[^\s"/][^\s"]*@(tcp|unix)\(`), Mark + "@$1("},
	{regexp.MustCompile(`(` + secretName + `=)(\\?"[^"]*"|'[^']*'|[^\s&,"\\]+)`), "${1}" + Mark},
	{regexp.MustCompile(`(` + secretName + `\\?": ?)\\?"[^"]*"`), "${1}" + Mark},
}

// Redactor knows the secrets of one command. The zero value knows only their forms. It is safe for concurrent use.
type Redactor struct {
	mutex  sync.Mutex
	values map[string]bool

	// sorted has the longest value first, because it may contain a shorter one. It is nil after a change.
	sorted []string
}

// AddSecret adds the values of a Secret, and their lines.
func (r *Redactor) AddSecret(secret *corev1.Secret) {
	// Bootstrap data is a script with ordinary messages. Its secrets come from the other Secrets and from the spec.
	if secret.Data["format"] != nil && secret.Data["value"] != nil {
		return
	}
	for key, value := range secret.Data {
		r.addEntry(key, string(value))
	}
	for key, value := range secret.StringData {
		r.addEntry(key, value)
	}
}

func (r *Redactor) addEntry(key, value string) {
	r.AddSettings(value)
	value = strings.TrimSpace(value)
	switch {
	case publicKey.MatchString(key):
	case strings.Contains(value, "\n"):
		for line := range strings.Lines(value) {
			if line = strings.TrimSpace(line); len(line) >= minLineLength && !strings.HasPrefix(line, "-----") {
				r.add(line)
			}
		}
	case len(value) >= minLength || key == "value" || hasSecretName.MatchString(key):
		r.add(value)
	}
}

// AddSettings adds the passwords and the tokens in a text that is otherwise public, such as a spec or a configuration file.
func (r *Redactor) AddSettings(text string) {
	for _, pattern := range []*regexp.Regexp{setting, urlPassword, tokenPassword} {
		for _, match := range pattern.FindAllStringSubmatch(text, -1) {
			value := cmp.Or(match[1:]...)
			if value == "true" || value == "false" || value == "null" {
				continue
			}
			r.add(value)
			if decoded, err := url.PathUnescape(value); err == nil {
				r.add(decoded)
			}
		}
	}
}

// AddEnvironment adds the variables whose names indicate a secret, and the passwords in the URLs of the others. Each is NAME=VALUE.
func (r *Redactor) AddEnvironment(variables []string) {
	for _, variable := range variables {
		name, value, _ := strings.Cut(variable, "=")
		if hasSecretName.MatchString(name) && len(value) >= minLength {
			r.add(value)
		}
		if match := urlPassword.FindStringSubmatch(value); match != nil {
			r.add(match[1])
		}
	}
}

// add also adds the encodings in which programs quote a value.
func (r *Redactor) add(value string) {
	if len(value) < minWordLength {
		return
	}
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.values == nil {
		r.values = map[string]bool{}
	}
	quoted := strconv.Quote(value)
	for _, form := range []string{value, quoted[1 : len(quoted)-1], url.QueryEscape(value), base64.StdEncoding.EncodeToString([]byte(value))} {
		r.values[form] = true
	}
	r.sorted = nil
}

func (r *Redactor) known() []string {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.sorted == nil {
		r.sorted = slices.SortedFunc(maps.Keys(r.values), func(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) })
	}
	return r.sorted
}

// Text returns a text without secrets, and without control characters other than newlines and tabs. Shorten a text only afterwards,
// because a part of a secret is not recognized.
func (r *Redactor) Text(text string) string {
	text = strings.Map(func(c rune) rune {
		if unicode.IsGraphic(c) || c == '\n' || c == '\t' {
			return c
		}
		return -1
	}, terminalSequence.ReplaceAllString(text, ""))
	for _, value := range r.known() {
		switch {
		case !strings.Contains(text, value):
		case len(value) >= minLength:
			text = strings.ReplaceAll(text, value, Mark)
		default:
			text = regexp.MustCompile(`(^|[^\pL\pN])`+regexp.QuoteMeta(value)+`($|[^\pL\pN])`).ReplaceAllString(text, "${1}"+Mark+"${2}")
		}
	}
	for _, form := range forms {
		text = form.pattern.ReplaceAllString(text, form.replacement)
	}
	return text
}

// Error returns an error with a redacted message, which still wraps err. It returns nil for nil.
func (r *Redactor) Error(err error) error {
	if err == nil {
		return nil
	}
	return &redactedError{message: r.Text(err.Error()), cause: err}
}

type redactedError struct {
	message string
	cause   error
}

func (e *redactedError) Error() string { return e.message }
func (e *redactedError) Unwrap() error { return e.cause }
