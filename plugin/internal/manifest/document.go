package manifest

import (
	"bytes"
	"fmt"
	"unicode/utf8"

	"github.com/capk3s/capk3s/internal/input"
)

// MaxDocument limits the size of one YAML document or JSON file, both before and after aliases are expanded. The API server rejects
// objects larger than 3 MiB.
const MaxDocument = 4 << 20

// Position identifies a line in an input file.
type Position struct {
	File string
	Line int
}

// String returns the position as file:line.
func (p Position) String() string { return fmt.Sprintf("%s:%d", p.File, p.Line) }

func (p Position) errorf(format string, args ...any) error {
	return fmt.Errorf("%s, line %d: %s", p.File, p.Line, fmt.Sprintf(format, args...))
}

// document is one YAML document in a file: the text between two "---" markers.
type document struct {
	start Position
	text  []byte
}

// at returns the position of a line of the document, counted from 1.
func (d document) at(line int) Position {
	return Position{File: d.start.File, Line: d.start.Line + line - 1}
}

// atOffset returns the position of a byte of the document.
func (d document) atOffset(offset int) Position {
	return d.at(1 + bytes.Count(d.text[:min(offset, len(d.text))], []byte("\n")))
}

// appendDocuments splits a file at the markers "---" and "...". It drops documents that have only comments and directives.
func appendDocuments(documents []document, file string, text []byte) ([]document, error) {
	start, from, empty := Position{File: file, Line: 1}, 0, true
	end := func(to int) error {
		if empty {
			return nil
		}
		documents = append(documents, document{start: start, text: text[from:to]})
		if len(documents) > input.MaxObjects {
			return tooManyObjects(start)
		}
		return documents[len(documents)-1].check()
	}
	offset, number := 0, 0
	for line := range bytes.Lines(text) {
		number++
		content := line
		if isMarker(line) {
			if err := end(offset); err != nil {
				return nil, err
			}
			start.Line, from, empty, content = number, offset+len("---"), true, line[len("---"):]
		}
		if trimmed := bytes.TrimSpace(content); len(trimmed) > 0 && trimmed[0] != '#' && !isDirective(content) {
			empty = false
		}
		offset += len(line)
	}
	err := end(offset)
	return documents, err
}

func isMarker(line []byte) bool {
	return (bytes.HasPrefix(line, []byte("---")) || bytes.HasPrefix(line, []byte("..."))) && (len(line) == 3 || line[3] <= ' ' || line[3] == '#')
}

func isDirective(line []byte) bool {
	return bytes.HasPrefix(line, []byte("%YAML ")) || bytes.HasPrefix(line, []byte("%TAG "))
}

// check rejects a document that is not text, or that would need too much memory to decode.
func (d document) check() error {
	for offset := 0; offset < len(d.text); {
		r, size := utf8.DecodeRune(d.text[offset:])
		if r == utf8.RuneError && size == 1 || r < ' ' && r != '\n' && r != '\t' {
			return d.atOffset(offset).errorf("%v", input.ErrEncoding)
		}
		offset += size
	}
	if len(d.text) > MaxDocument || input.CountValues(d.text) > input.MaxValues {
		return d.tooLarge("")
	}
	return nil
}

// tooLarge returns the error for a document above the size limits. how is empty, or a clause to insert after "the document" that
// says how the size was measured.
func (d document) tooLarge(how string) error {
	return d.start.errorf("the document%s exceeds the limit of %d MiB or %d values (map entries and list items). "+
		"Split the document, or remove it from the input", how, MaxDocument>>20, input.MaxValues)
}

func tooManyObjects(at Position) error {
	return limitError{at.errorf("the input exceeds the limit of %d objects. Pass only the manifests of this cluster", input.MaxObjects)}
}
