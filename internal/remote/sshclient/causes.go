package sshclient

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/crypto/ssh"

	"github.com/capk3s/capk3s/internal/text"
)

// algorithms returns all algorithms that the library considers secure, followed by its other defaults.
func algorithms() ssh.Config {
	var defaults ssh.Config
	defaults.SetDefaults()
	supported := ssh.SupportedAlgorithms()
	union := func(first, second []string) []string {
		return append(first, slices.DeleteFunc(second, func(name string) bool { return slices.Contains(first, name) })...)
	}
	return ssh.Config{
		KeyExchanges: union(supported.KeyExchanges, defaults.KeyExchanges),
		Ciphers:      union(supported.Ciphers, defaults.Ciphers),
		MACs:         union(supported.MACs, defaults.MACs),
	}
}

// algorithmKind turns a text such as "client to server cipher" into "cipher algorithm".
func algorithmKind(what string) string {
	return strings.NewReplacer("client to server ", "", "server to client ", "").Replace(what) + " algorithm"
}

const (
	maxQuotedLines = 2
	maxQuotedLine  = 160

	// minOverlap is the length from which common text counts as a part of the script.
	minOverlap = 16
)

// lastWords returns a clause that quotes the end of a host's output, or "". It returns "" if that might be a part of the script,
// which can contain keys.
func lastWords(output, script string) string {
	lines := strings.FieldsFunc(output, func(r rune) bool { return r == '\n' || r == '\r' })
	lines = lines[max(0, len(lines)-maxQuotedLines):]
	for i, line := range lines {
		line = text.Truncate(strings.Join(strings.FieldsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }), " "), maxQuotedLine)
		for start, size := 0, min(minOverlap, len(line)); start+size <= len(line); start++ {
			if strings.Contains(script, line[start:start+size]) {
				return ""
			}
		}
		lines[i] = line
	}
	if len(lines) == 0 {
		return ""
	}
	return ", after it printed: " + strings.TrimRight(strings.Join(lines, " "), ". ")
}
