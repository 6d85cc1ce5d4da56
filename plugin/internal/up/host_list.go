package up

import (
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/capk3s/capk3s/internal/input"
)

// hostList is a flag with hosts, separated by commas or white space. It also takes the content of a file with a host on each line, and
// ignores its comments.
type hostList []string

// Set implements [pflag.Value].
func (l *hostList) Set(value string) error {
	// A shell drops the zero bytes of UTF-16, and leaves its byte order mark.
	for _, mark := range []string{input.BOM, "\xff\xfe", "\xfe\xff"} {
		value = strings.TrimPrefix(value, mark)
	}
	for line := range strings.FieldsFuncSeq(value, func(r rune) bool { return r == '\n' || r == '\r' }) {
		hosts, _, _ := strings.Cut(line, "#")
		if !utf8.ValidString(hosts) {
			return errors.New("it is not UTF-8 text")
		}
		for host := range strings.FieldsFuncSeq(hosts, func(r rune) bool { return r == ',' || unicode.IsSpace(r) }) {
			*l = append(*l, strings.Trim(host, `"`))
		}
	}
	return nil
}

// String implements [pflag.Value].
func (l *hostList) String() string { return strings.Join(*l, ",") }

// Type implements [pflag.Value].
func (l *hostList) Type() string { return "stringSlice" }
