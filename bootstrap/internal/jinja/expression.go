package jinja

import (
	"regexp"
	"slices"
	"strings"
)

// Missing is the prefix that cloud-init outputs for an undefined Jinja variable. For example, {{ foo }} renders as
// CI_MISSING_JINJA_VAR/foo.
const Missing = "CI_MISSING_JINJA_VAR/"

// Roots is a regular expression that matches the top-level variables in cloud-init's instance data. These include shortcuts for
// the keys under v1, such as region for v1.region.
const Roots = `(?:ds|v1|sys_info|merged_cfg|merged_system_cfg|features|availability_zone|cloud_id|cloud_name|distro|` +
	`distro_release|distro_version|instance_id|kernel_release|local_hostname|machine|platform|public_ssh_keys|` +
	`python_version|region|subplatform|system_platform|variant)`

var root = regexp.MustCompile(`^` + Roots + `$`)

// These lists hold the Jinja 3.1 built-ins that the parser accepts. cloud-init adds no filters or tests of its own.
var (
	// filters lists the names of Jinja filters, such as lower in {{ name|lower }}.
	filters = strings.Fields(`abs attr batch capitalize center count d default dictsort e escape filesizeformat first float
		forceescape format groupby indent int items join last length list lower map max min pprint random reject rejectattr replace
		reverse round safe select selectattr slice sort string striptags sum title tojson trim truncate unique upper urlencode urlize
		wordcount wordwrap xmlattr`)

	// tests lists the names of Jinja tests, such as defined in {% if name is defined %}.
	tests = strings.Fields(`boolean callable defined divisibleby eq equalto escaped even false filter float ge greaterthan gt in
		integer iterable le lessthan lower lt mapping ne none number odd sameas sequence string test true undefined upper`)

	// functions lists the global Jinja functions that a template may call, such as range in range(3).
	functions = strings.Fields(`range dict namespace cycler joiner`)

	// constants lists Jinja's boolean and null literals.
	constants = strings.Fields(`true True false False none None`)

	// keywords lists the words of Jinja's expression syntax. The parser rejects them as variable names in an expression.
	keywords = strings.Fields(`and or not in is if else`)

	// operators lists Jinja's binary operators.
	operators = strings.Fields(`+ - * / // % ** ~ == != < <= > >= in and or`)
)

// code is a recursive descent parser for the tokens in one Jinja tag. Each parsing method consumes one grammar rule and returns
// the rewritten Jinja source for it.
type code struct {
	tokens []token
	failed bool

	// variables lists the variables that the tag reads, excluding Jinja built-ins.
	variables []string

	// guarded is true if the tag handles undefined variables, for example with the default filter. indents is true if the tag uses
	// the indent filter. subtracts is true if the tag contains a subtraction.
	guarded, indents, subtracts bool
}

func (c *code) peek(ahead int) token {
	if c.failed || ahead >= len(c.tokens) {
		return token{}
	}
	return c.tokens[ahead]
}

func (c *code) next() token {
	next := c.peek(0)
	if next.kind == endToken {
		c.failed = true
		return next
	}
	c.tokens = c.tokens[1:]
	return next
}

func (c *code) at(texts ...string) bool { return slices.Contains(texts, c.peek(0).text) }

func (c *code) accept(text string) bool { return c.at(text) && c.next().text == text }

func (c *code) require(ok bool) { c.failed = c.failed || !ok }

func (c *code) name() string {
	next := c.next()
	c.require(next.kind == nameToken)
	return next.text
}

// complete reports whether all tokens were consumed without an error.
func (c *code) complete() bool { return !c.failed && len(c.tokens) == 0 }

func (c *code) expression() string {
	var out strings.Builder
	out.WriteString(c.operation())
	for c.accept("if") {
		out.WriteString(" if " + c.operation())
		if c.accept("else") {
			out.WriteString(" else " + c.expression())
		}
	}
	return out.String()
}

// operation parses a sequence of operands and binary operators. Operator precedence can be ignored, because the tokens are
// written back in their original order.
func (c *code) operation() string {
	out, before := "", "and"
	for {
		for (before == "and" || before == "or") && c.accept("not") {
			out += "not "
		}
		operand, after := c.operand(), ""
		switch {
		case c.at(operators...):
			after = c.next().text
			c.subtracts = c.subtracts || after == "-"
		case c.accept("not"):
			c.require(c.accept("in"))
			after = "not in"
		}
		if (before == "+" || after == "+") && !strings.HasPrefix(operand, "'") {
			// Jinja fails if an operand of + is undefined. Use Jinja's "default" filter to replace an undefined operand with a
			// marker string.
			operand = "((" + operand + ")|default('" + Missing + "operand'))"
		}
		if out += operand; after == "" {
			return out
		}
		out, before = out+" "+after+" ", after
	}
}

func (c *code) operand() string {
	var out strings.Builder
	for c.at("-", "+") {
		out.WriteString(c.next().text)
	}
	out.WriteString(c.accesses(c.primary()))
	for {
		switch {
		case c.accept("|"):
			out.WriteString("|" + c.builtin(filters))
		case c.accept("is"):
			out.WriteString(" is " + c.test())
		default:
			return out.String()
		}
	}
}

// builtin parses the name of a Jinja filter or test, and its arguments if there are any. Parsing fails if the name is not in the
// given list.
func (c *code) builtin(known []string) string {
	name := c.name()
	c.require(slices.Contains(known, name))
	c.guarded = c.guarded || slices.Contains([]string{"default", "d", "defined", "undefined"}, name)
	c.indents = c.indents || name == "indent"
	if c.at("(") {
		return name + c.arguments()
	}
	return name
}

func (c *code) test() string {
	out := ""
	if c.accept("not") {
		out = "not "
	}
	out += c.builtin(tests)
	if strings.HasSuffix(out, ")") {
		return out
	}
	// A Jinja test may take one argument without parentheses.
	if kind := c.peek(0).kind; c.at("[", "{") || kind != endToken && kind != operatorToken && !c.at("else", "or", "and") {
		return out + "(" + c.accesses(c.primary()) + ")"
	}
	return out
}

func (c *code) primary() string {
	switch next := c.next(); {
	case next.kind == numberToken, slices.Contains(constants, next.text):
		return next.text
	case next.kind == stringToken:
		var value strings.Builder
		value.WriteString(unquote(next.text))
		for c.peek(0).kind == stringToken {
			value.WriteString(unquote(c.next().text))
		}
		return quote(value.String())
	case next.kind == nameToken && c.at("("):
		c.require(slices.Contains(functions, next.text))
		return next.text + c.arguments()
	case next.kind == nameToken:
		c.require(!slices.Contains(keywords, next.text))
		c.variables = append(c.variables, next.text)
		return next.text
	case next.text == "(":
		return "(" + c.list(")", c.expression)
	case next.text == "[":
		return "[" + c.list("]", c.expression)
	case next.text == "{":
		return "{" + c.list("}", c.pair)
	}
	c.failed = true
	return ""
}

func (c *code) pair() string {
	key := c.expression()
	c.require(c.accept(":"))
	return key + ": " + c.expression()
}

// list parses comma-separated items up to and including the closing bracket.
func (c *code) list(closing string, item func() string) string {
	var out strings.Builder
	for !c.failed && !c.at(closing) {
		out.WriteString(item())
		if !c.accept(",") {
			break
		}
		out.WriteString(", ")
	}
	c.require(c.accept(closing))
	return out.String() + closing
}

func (c *code) arguments() string {
	c.require(c.accept("("))
	var named []string
	return "(" + c.list(")", func() string {
		if c.peek(1).text != "=" {
			c.require(len(named) == 0)
			return c.expression()
		}
		name := c.name()
		c.require(c.accept("=") && !slices.Contains(named, name))
		named = append(named, name)
		return name + "=" + c.expression()
	})
}

// accesses parses the attribute lookups, indices, slices and method calls that follow a value. It inserts a default filter before
// each one, because Jinja would fail if the value were undefined.
func (c *code) accesses(out string) string {
	name := "value"
	if nextToken(out).text == out && nextToken(out).kind == nameToken {
		name = out
	}
	for !c.failed && c.at(".", "[") {
		step, fallback, attribute := "", "{}", name
		switch {
		case c.accept("["):
			var slice bool
			if step, slice = c.subscript(); slice {
				fallback = "['" + Missing + name + "']"
			}
		case c.peek(1).kind == numberToken:
			c.next()
			step = "." + c.next().text
		default:
			c.next()
			attribute = c.name()
			if step = "." + attribute; c.at("(") {
				step, fallback = step+c.arguments(), "'"+Missing+name+"'"
			}
		}
		if out != "ds" && out != "v1" { // ds and v1 always exist.
			out = "(" + out + "|default(" + fallback + "))"
		}
		out, name = out+step, attribute
	}
	return out
}

// subscript parses an index or a slice after its opening bracket.
func (c *code) subscript() (out string, slice bool) {
	for colons := 0; ; colons++ {
		if !c.at(":", "]") {
			out += c.expression()
		}
		if colons == 2 || !c.accept(":") {
			c.require(c.accept("]") && out != "")
			return "[" + out + "]", colons > 0
		}
		out += ":"
	}
}

// statement parses the inside of a statement tag. It also returns the variables that the statement assigns.
func (c *code) statement() (out string, assigned []string) {
	switch keyword := c.name(); keyword {
	case "if", "elif":
		return keyword + " " + c.operation(), nil
	case "else", "endif", "endfor":
		return keyword, nil
	case "do":
		return "do " + c.expression(), nil
	case "for":
		assigned = c.targets()
		c.require(c.accept("in"))
		out = "for " + strings.Join(assigned, ", ") + " in " + c.operation()
		if c.accept("if") {
			out += " if " + c.expression()
		}
		return out, append(assigned, "loop")
	case "set":
		assigned = c.targets()
		out = "set " + strings.Join(assigned, ", ")
		if len(assigned) == 1 && c.accept(".") {
			out += "." + c.name()
		}
		c.require(c.accept("="))
		out += " = " + c.expression()
		for c.accept(",") {
			out += ", " + c.expression()
		}
		return out, assigned
	}
	c.failed = true
	return "", nil
}

func (c *code) targets() []string {
	var names []string
	for more := true; more; more = c.accept(",") {
		name := c.name()
		c.require(!slices.Contains(constants, name) && name != "loop")
		names = append(names, name)
	}
	return names
}

// IsExpression reports whether source, given without the surrounding {{ and }}, is a valid Jinja expression.
func IsExpression(source string) bool {
	tokens, _, ok := tokenize(source+" }}", "}}")
	c := code{tokens: tokens}
	c.expression()
	return ok && c.complete()
}
