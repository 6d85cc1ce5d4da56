package jinja

import (
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

type tokenKind int

const (
	endToken tokenKind = iota
	nameToken
	numberToken
	stringToken
	operatorToken
)

type token struct {
	kind tokenKind
	text string
}

var tokenForms = []struct {
	kind tokenKind
	form *regexp.Regexp
}{
	{nameToken, regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*`)},
	{numberToken, regexp.MustCompile(`^(?:0|[1-9][0-9]*)(?:\.[0-9]+)?`)},
	{stringToken, regexp.MustCompile(`^(?s:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")`)},
	{operatorToken, regexp.MustCompile(`^(?:\*\*|//|[=!<>]=|[-+*/%~<>=|.,:()\[\]{}])`)},
}

// maxTokens limits the number of tokens in a tag, which also bounds the parser's recursion depth.
const maxTokens = 1000

// tokenize splits the contents of a Jinja tag into tokens. text must start just after the opening delimiter. length is the number
// of bytes consumed, including the closing delimiter. ok is false if the tag is unclosed or contains an invalid token.
func tokenize(text, closing string) (tokens []token, length int, ok bool) {
	braces := 0
	for rest := text; len(tokens) < maxTokens; {
		rest = strings.TrimLeft(rest, whitespace)
		for _, end := range []string{closing, "-" + closing, "+" + closing} {
			if braces == 0 && strings.HasPrefix(rest, end) && end != "+}}" {
				return tokens, len(text) - len(rest) + len(end), true
			}
		}
		next := nextToken(rest)
		switch next.text {
		case "":
			return nil, 0, false
		case "{":
			if strings.HasPrefix(rest, "{{") { // A new tag starts before this one is closed.
				return nil, 0, false
			}
			braces++
		case "}":
			braces--
		}
		tokens, rest = append(tokens, next), rest[len(next.text):]
	}
	return nil, 0, false
}

func nextToken(text string) token {
	for _, candidate := range tokenForms {
		if found := candidate.form.FindString(text); found != "" {
			return token{candidate.kind, found}
		}
	}
	return token{}
}

// unquote returns the value of a string literal. As in Python, a backslash that starts no escape sequence is kept.
func unquote(literal string) string {
	var value strings.Builder
	for rest := literal[1 : len(literal)-1]; rest != ""; {
		if strings.HasPrefix(rest, `\'`) || strings.HasPrefix(rest, `\"`) {
			rest = rest[1:]
		}
		r, _, tail, err := strconv.UnquoteChar(rest, 0)
		if err != nil {
			var size int
			r, size = utf8.DecodeRuneInString(rest)
			tail = rest[size:]
		}
		value.WriteRune(r)
		rest = tail
	}
	return value.String()
}

// quote returns a Jinja expression that evaluates to the given string. Characters that would need escaping in YAML are written as
// numeric character codes.
func quote(value string) string {
	var format strings.Builder
	var codes []string
	for _, r := range value {
		switch {
		case r < ' ' || r > '~' || strings.ContainsRune(`'"\`, r):
			format.WriteString("%c")
			codes = append(codes, strconv.Itoa(int(r)))
		case r == '%':
			format.WriteString("%%")
		default:
			format.WriteRune(r)
		}
	}
	if len(codes) == 0 {
		return "'" + value + "'"
	}
	return "('" + format.String() + "' % (" + strings.Join(codes, ",") + ",))"
}
