package nesting

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCheckJSON_LimitsTheDepthOfAllThatEncodingJSONAccepts(t *testing.T) {
	nested := func(depth int) string { return strings.Repeat("[", depth) + strings.Repeat("]", depth) }
	for text, want := range map[string]error{
		nested(maxDepth):                            nil,
		nested(maxDepth + 1):                        errDepth,
		`["\"` + nested(maxDepth+1) + `"]`:          nil,
		`{"a":1,"a":` + nested(maxDepth) + `}`:      errDepth,
		"[\"\xff\"," + nested(maxDepth) + "]":       errDepth,
		`["\ud800",1e999,` + nested(maxDepth) + `]`: errDepth,
		`{"a":`: nil,
	} {
		assert.Equal(t, want, CheckJSON([]byte(text)), "%q", text)
	}
}
