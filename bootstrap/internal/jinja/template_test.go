package jinja

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// The tests of package cloudconfig render valid tags with cloud-init.
func TestParse_TakesInvalidTagsForText(t *testing.T) {
	for _, text := range []string{
		"{{ .Values.a }}", "{{range .items}}", "{{ v1.region", "{{ v1.region }", "{{ }}", "{{ v1.a v1.b }}", "{{ v1.a | b64encode }}",
		"{{ v1.a is empty }}", "{{ v1.a ~ }}", "{{ (v1.a }}", "{{ v1.a[] }}", "{{ v1.a[1:2:3:4] }}", "{{ 'a }}", "{{ v1.a == not v1.b }}",
		"{{ lookup('a') }}", "{{ v1.a|default(a=1, 2) }}", "{{ v1.a|default(a=1, a=2) }}", "{{ unknown }}", "{{ v1.a ~ unknown.b }}",
		"{{ v1.local-hostname|default(1) }}",
		"{{ 010 }}", "{{ v1.a $ }}", "${#list[@]}", "{% raw %}", "{% endraw %}", "{% include 'a' %}", "{% if v1.a %}", "{% endfor %}",
		"{% if v1.a %}{% endfor %}", "{% if %}{% endif %}", "{% if v1.a %}{% else %}{% elif v1.b %}{% endif %}",
		"{% for a in v1.b %}{% elif a %}{% endfor %}", "{% set a %}b{% endset %}", "{% set true = 1 %}",
		"{{ " + strings.Repeat("(", 5000) + " }}", strings.Repeat("{", 1001),
	} {
		parsed := new(Parser).Parse(text, Quoted)
		assert.Equal(t, []Part{{Text, text}}, parsed.Parts)
		assert.NotEmpty(t, parsed.Skipped, text)
	}
}

func TestParse_SkipsOnlyTheInvalidTag(t *testing.T) {
	assert.Equal(t, Template{
		Parts:   []Part{{Text, "docker inspect -f '{{.Id}}' "}, {Expression, "v1.region ~ '-a'"}},
		Skipped: []string{"{{.Id}}"},
	}, new(Parser).Parse(`docker inspect -f '{{.Id}}' {{ v1.region~"-a" }}`, Quoted))
}

func TestParse_KnowsTheVariablesOfEarlierTexts(t *testing.T) {
	var parser Parser
	assert.NotEmpty(t, parser.Parse("{{ site }}", Quoted).Skipped)
	parser.Parse("{% set site = 'north' %}", Quoted)
	assert.Equal(t, Template{Parts: []Part{{Expression, "site"}}}, parser.Parse("{{ site }}", Quoted))
}
