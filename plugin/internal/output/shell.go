package output

import (
	"regexp"
	"strings"
)

// PlainWord matches words that need no quoting in common shells. A leading "=" is excluded because zsh expands it.
var PlainWord = regexp.MustCompile(`^[\w./:+-][\w./:+@=,-]*$`)

// ShellWords quotes and joins words into a command line for a POSIX shell. Use it for every printed command that contains user input.
func ShellWords(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = word
		if !PlainWord.MatchString(word) {
			quoted[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(quoted, " ")
}
