package plugin

import (
	"regexp"
	"strings"
)

// plainWord matches the words that no common shell interprets. zsh expands a leading "=".
var plainWord = regexp.MustCompile(`^[\w./:+-][\w./:+@=,-]*$`)

// shellWords joins words to a command line that a POSIX shell splits into the same words. Use it for every printed command that contains
// the user's text.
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
