package jinja

import (
	"regexp"
	"slices"
	"strings"
)

// Kind is the kind of a [Part].
type Kind int

// Kinds of parts.
const (
	Text Kind = iota
	Expression
	Statement
)

// Part is a piece of a template. The source of an expression or a statement has no delimiters.
type Part struct {
	Kind   Kind
	Source string
}

// Template is a parsed text. Comments, raw blocks and whitespace control are already applied.
type Template struct {
	// Parts never contains two consecutive Text parts.
	Parts []Part

	// Skipped lists the tags that were treated as text because they are invalid, unsupported, unbalanced or read an unknown variable.
	// A tag that is not closed on its line is represented by its opening delimiter.
	Skipped []string
}

// Layout says how a text is embedded in the cloud-config of cluster-api-k3s, which decides how Jinja treats its whitespace.
type Layout int

const (
	// Quoted text has its newlines and tabs escaped, so Jinja removes only spaces.
	Quoted Layout = iota

	// Block text is indented in a YAML block. When Jinja removes the newline after a statement, the indentation of the next
	// line becomes content.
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

// Parser parses the texts of one document in order, so a text can read variables that an earlier text sets. The zero value is
// ready to use.
type Parser struct {
	assigned []string
}

// Parse never fails: a tag that cloud-init could not render becomes text, and is listed in [Template.Skipped].
func (p *Parser) Parse(text string, layout Layout) Template {
	s := scanner{text: text, layout: layout, assigned: slices.Clone(p.assigned)}
	if s.scan(); !balanced(s.Parts) {
		s = scanner{text: text, layout: layout, assigned: p.assigned, noStatements: true}
		s.scan()
	}
	p.assigned = s.assigned
	return s.Template
}

// scanner splits a text into parts in a single pass.
type scanner struct {
	Template

	text         string
	layout       Layout
	assigned     []string
	noStatements bool

	// at is the offset of the next byte to consume. pending is consumed text that is not yet in Parts.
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

// tag consumes a valid expression or statement, and reports whether it found one.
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
		// A default does not guard {{ v1.local-hostname|default(1) }}, because Jinja parses the hyphen as a subtraction.
		c.require(c.guarded && !c.subtracts || !slices.ContainsFunc(c.variables, s.unknown))
		if c.indents && s.layout == Block {
			// Under cluster-api-k3s, the indent filter compensated for the indentation of the YAML block, so that indentation is removed.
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

// stripped returns the characters that a minus sign in a delimiter removes.
func (s *scanner) stripped() string {
	if s.layout == Block {
		return whitespace
	}
	return " "
}

// before applies the whitespace control at the start of the current tag.
func (s *scanner) before() {
	if s.text[s.at+2] == '-' {
		s.pending = []byte(strings.TrimRight(string(s.pending), s.stripped()))
	}
}

// consume skips a tag and applies its whitespace control. trims is true if the tag is subject to Jinja's trim_blocks option, which
// cloud-init enables.
func (s *scanner) consume(length int, trims bool) {
	s.before()
	start := s.at
	s.at += length
	rest, control := s.text[s.at:], s.text[s.at-3]
	switch {
	case s.layout == Block && rest == "\n":
		// The file must end with exactly one newline. If the tag is on its own line, the previous line provides that newline.
		if trims && start > 0 && s.text[start-1] == '\n' && s.text[start+2] != '-' {
			s.at++
		}
	case control == '-':
		s.at += len(rest) - len(strings.TrimLeft(rest, s.stripped()))
	case s.layout == Block && trims && control != '+' && strings.HasPrefix(rest, "\n"):
		s.at++
		// YAML derives a block's indentation from its first line, so indentation after a leading tag does not become content.
		if !s.startsWithTag() {
			s.pending = append(s.pending, blockIndent...)
		}
	}
}

var tagLine = regexp.MustCompile(`^(?:\{%[^\n%]*%\}|\{#[^\n#]*#\})\n`)

// startsWithTag reports whether the first line of the text is a statement or a comment that leaves no text.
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
