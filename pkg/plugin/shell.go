package plugin

import (
	"regexp"
	"strings"
)

// plainWord matches words that need no quoting in common shells. A leading "=" is excluded because zsh expands it.
var plainWord = regexp.MustCompile(`^[\w./:+-][\w./:+@=,-]*$`)

// shellWords quotes and joins words into a command line for a POSIX shell. Use it for every printed command that contains user input.
func shellWords(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = word
		if !plainWord.MatchString(word) {
			quoted[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(quoted, " ")
}
