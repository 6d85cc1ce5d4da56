package output

import "strings"

var bullets = strings.NewReplacer(": * ", ": ", " * ", "; ")

// Unbulleted returns a condition's message on one line, without its bullets: "* a: * b * c" becomes "a: b; c".
func Unbulleted(message string) string {
	return bullets.Replace(strings.TrimPrefix(OneLine(message), "* "))
}
