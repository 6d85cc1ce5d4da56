package jinja

import (
	"regexp"
	"slices"
	"strings"
)

// Kind specifies whether a [Part] is text, an expression or a statement.
type Kind int

// These are the possible values of [Kind].
const (
	Text Kind = iota
	Expression
	Statement
)

// Part is one element of a Jinja template: literal text, an expression or a statement. For an expression or a statement, the
// Source field holds the code without delimiters such as {{ and }}.
type Part struct {
	Kind   Kind
	Source string
}

// Template is a parsed Jinja template. Comments have been removed, raw blocks converted to text, and whitespace control applied.
type Template struct {
	// Parts never contains two consecutive Text parts.
	Parts []Part

	// Skipped lists the tags that were kept as plain text because they are invalid, unsupported or unbalanced, or read an unknown
	// variable. If a tag is not closed on the same line, only its opening delimiter is listed.
	Skipped []string
}

// Layout is the YAML style in which the cluster-api-k3s provider embedded a template in its cloud-config. Jinja ran before the
// YAML was parsed, so the style affected the whitespace around tags. The parser reproduces that whitespace.
type Layout int

const (
	// Quoted is the layout of a template in a double-quoted YAML string. In this layout, the delimiters {%- and -%} strip only
	// spaces. Newlines and tabs are kept, because Jinja received them as the escape sequences \n and \t, which are not
	// whitespace.
	Quoted Layout = iota

	// Block is the layout of a template in an indented YAML literal block. In this layout, the line after a statement can gain
	// the block's indentation (six spaces).
	//
	// In cluster-api-k3s, those spaces appeared because Jinja removes the newline after a statement. The next line's indentation
	// was then in the middle of a line, so YAML kept it as content.
	Block
)

const (
	whitespace  = " \t\r\n"
	blockIndent = "      "
)

var (
	opening  = regexp.MustCompile(`\{[{%#]`)
	closings = map[string]string{"{{": "}}", "{%": "%}", "{#": "#}"}
	rawStart = regexp.MustCompile(`^\{%[-+]?\s*raw\s*-?%\}`)
	rawEnd   = regexp.MustCompile(`\{%[-+]?\s*endraw\s*[-+]?%\}`)
)

// Parser parses the Jinja templates of one cloud-config in order. It remembers the variables that each template sets, so that
// later templates can read them. The zero value is ready to use.
type Parser struct {
	assigned []string
}

// Parse parses text as a Jinja template. It never fails: a tag that cloud-init would be unable to render is kept as plain text
// and listed in [Template.Skipped].
func (p *Parser) Parse(text string, layout Layout) Template {
	s := scanner{text: text, layout: layout, assigned: slices.Clone(p.assigned)}
	if s.scan(); !balanced(s.Parts) {
		s = scanner{text: text, layout: layout, assigned: p.assigned, noStatements: true}
		s.scan()
	}
	p.assigned = s.assigned
	return s.Template
}

// scanner splits a Jinja template into literal text, expressions and statements in a single pass.
type scanner struct {
	Template

	text         string
	layout       Layout
	assigned     []string
	noStatements bool

	// at is the offset of the next byte to read. pending holds literal text that has been read but not yet added to Parts.
	at      int
	pending []byte
}

func (s *scanner) scan() {
	for {
		found := opening.FindStringIndex(s.text[s.at:])
		if found == nil {
			break
		}
		s.keep(found[0])
		if !s.raw() && !s.comment() && !s.tag() {
			s.skip()
		}
	}
	s.keep(len(s.text) - s.at)
	s.flush()
}

func (s *scanner) keep(length int) {
	s.pending = append(s.pending, s.text[s.at:s.at+length]...)
	s.at += length
}

func (s *scanner) flush() {
	if len(s.pending) > 0 {
		s.Parts, s.pending = append(s.Parts, Part{Text, string(s.pending)}), nil
	}
}

func (s *scanner) skip() {
	line, _, _ := strings.Cut(s.text[s.at:], "\n")
	tag := line[:2]
	if end := strings.Index(line[2:], closings[tag]); end >= 0 {
		tag = line[:end+4]
	}
	s.Skipped = append(s.Skipped, tag)
	s.keep(2)
}

func (s *scanner) raw() bool {
	start := rawStart.FindString(s.text[s.at:])
	if start == "" || !rawEnd.MatchString(s.text[s.at:]) {
		return false
	}
	s.consume(len(start), false)
	end := rawEnd.FindStringIndex(s.text[s.at:])
	s.keep(end[0])
	s.consume(end[1]-end[0], true)
	return true
}

func (s *scanner) comment() bool {
	inside, isComment := strings.CutPrefix(s.text[s.at:], "{#")
	if !isComment {
		return false
	}
	end := strings.Index(inside, "#}")
	if end >= 0 {
		s.consume(end+4, true)
	}
	return end >= 0
}

// tag parses the Jinja expression or statement at the current offset, adds it to s.Parts and advances past it. It returns false
// and does not advance if the text there is not a supported expression or statement.
func (s *scanner) tag() bool {
	open, rest := s.text[s.at:s.at+2], s.text[s.at+2:]
	if open == "{#" || open == "{%" && s.noStatements {
		return false
	}
	inside := rest
	if strings.HasPrefix(rest, "-") || strings.HasPrefix(rest, "+") {
		inside = rest[1:]
	}
	tokens, length, closed := tokenize(inside, closings[open])
	c := code{tokens: tokens, failed: !closed}
	var part Part
	var assigned []string
	if open == "{%" {
		part.Kind = Statement
		part.Source, assigned = c.statement()
	} else {
		part = Part{Expression, c.expression()}
		// An unknown variable can make rendering fail. Accept it only if the expression handles undefined values, for example
		// with Jinja's "default" filter.
		//
		// Never accept an unknown variable in an expression that subtracts, because the minus sign may be a hyphen in a name. For
		// example, Jinja reads {{ v1.local-hostname|default(1) }} as "v1.local minus hostname|default(1)". The filter does not
		// cover the undefined v1.local, so rendering would fail.
		c.require(c.guarded && !c.subtracts || !slices.ContainsFunc(c.variables, s.unknown))
		if c.indents && s.layout == Block {
			// The cluster-api-k3s provider embedded files in an indented YAML block, so users applied the indent filter to
			// multi-line values. This operator does not use such a block, so remove the extra indentation from the value.
			part.Source = "(" + part.Source + ")|string|replace(" + quote("\n"+blockIndent) + ", " + quote("\n") + ")"
		}
	}
	if !c.complete() {
		return false
	}
	s.assigned = append(s.assigned, assigned...)
	length += len(open) + len(rest) - len(inside)
	s.before()
	s.flush()
	s.Parts = append(s.Parts, part)
	s.consume(length, part.Kind == Statement)
	return true
}

func (s *scanner) unknown(variable string) bool {
	return !root.MatchString(variable) && !slices.Contains(s.assigned, variable)
}

// stripped returns the set of characters to trim next to a Jinja delimiter with a minus sign, such as {%- or -%}. The set depends
// on the layout; see [Quoted].
func (s *scanner) stripped() string {
	if s.layout == Block {
		return whitespace
	}
	return " "
}

// before is called at the start of a Jinja tag. If the tag opens with a minus sign, such as {%-, the method trims the whitespace
// that precedes the tag.
func (s *scanner) before() {
	if s.text[s.at+2] == '-' {
		s.pending = []byte(strings.TrimRight(string(s.pending), s.stripped()))
	}
}

// consume advances past a tag and strips the surrounding whitespace as Jinja would. trims is true for statements and comments:
// Jinja removes the newline after those, because cloud-init enables the trim_blocks option.
func (s *scanner) consume(length int, trims bool) {
	s.before()
	start := s.at
	s.at += length
	rest, control := s.text[s.at:], s.text[s.at-3]
	switch {
	case s.layout == Block && rest == "\n":
		// Only a newline remains after this Jinja tag. The rendered text must end with exactly one newline.
		//
		// A statement or comment alone on the last line renders as nothing. Skip the remaining newline in that case, because the
		// previous line already ends with one. The exception is a tag that opens with a minus sign, which has stripped the
		// previous line's newline.
		if trims && start > 0 && s.text[start-1] == '\n' && s.text[start+2] != '-' {
			s.at++
		}
	case control == '-':
		s.at += len(rest) - len(strings.TrimLeft(rest, s.stripped()))
	case s.layout == Block && trims && control != '+' && strings.HasPrefix(rest, "\n"):
		s.at++
		// Jinja removes the newline after a statement or comment, so the next line keeps the YAML block's indentation (see
		// [Block]).
		//
		// The exception is a template whose first line is only a statement or comment. There, the kept spaces would start the
		// block's first line. YAML would count them as part of the block's indentation and strip them.
		if !s.startsWithTag() {
			s.pending = append(s.pending, blockIndent...)
		}
	}
}

var tagLine = regexp.MustCompile(`^(?:\{%[^\n%]*%\}|\{#[^\n#]*#\})\n`)

// startsWithTag reports whether the first line consists of a single Jinja statement or comment, and so produces no output.
func (s *scanner) startsWithTag() bool {
	return tagLine.MatchString(s.text) && !rawStart.MatchString(s.text)
}

// balanced reports whether each if and for block is closed, and has its branches in a valid order.
func balanced(parts []Part) bool {
	type block struct {
		keyword string
		hasElse bool
	}
	var open []block
	for _, part := range parts {
		keyword, _, _ := strings.Cut(part.Source, " ")
		last := len(open) - 1
		switch {
		case part.Kind != Statement || keyword == "set" || keyword == "do":
		case keyword == "if" || keyword == "for":
			open = append(open, block{keyword: keyword})
		case last < 0:
			return false
		case keyword == "end"+open[last].keyword:
			open = open[:last]
		case !open[last].hasElse && (keyword == "else" || keyword == "elif" && open[last].keyword == "if"):
			open[last].hasElse = keyword == "else"
		default:
			return false
		}
	}
	return len(open) == 0
}
