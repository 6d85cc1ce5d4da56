package machines

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNewName_FollowsTheTemplate(t *testing.T) {
	cases := []struct {
		name, template, want string
	}{
		{name: "default", want: "^cp-[a-z0-9]{5}$"},
		{name: "all variables", template: "{{ .cluster.name }}.{{ .kthreesControlPlane.name }}-x-{{ .random }}", want: `^c1\.cp-x-[a-z0-9]{5}$`},
		{name: "without spaces", template: "{{.random}}-{{.cluster.name}}", want: "^[a-z0-9]{5}-c1$"},
		{name: "too long", template: strings.Repeat("x", 80) + "{{ .random }}", want: "^x{58}[a-z0-9]{5}$"},
		{name: "trimmed spaces", template: "{{ .cluster.name -}} - {{- .random }}", want: "^c1-[a-z0-9]{5}$"},
		{name: "functions", template: `{{ printf "%.1s" .cluster.name }}{{ slice .cluster.name 1 }}x-{{ .random }}`, want: "^c1x-[a-z0-9]{5}$"},
		{name: "condition", template: `{{ if eq .cluster.name "c1" }}one{{ else }}other{{ end }}-{{ .random }}`, want: "^one-[a-z0-9]{5}$"},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			g := newDesired(0).Group
			g.ControlPlane.Spec.MachineNaming.Template = tc.template
			assert.NoError(t, g.CheckNaming())
			first := g.NewName()
			assert.Regexp(t, tc.want, first)
			assert.NotEqual(t, first, g.NewName())
		})
	}
}

func TestCheckNaming_RejectsTemplatesThatFailOrAreUnbounded(t *testing.T) {
	for template, want := range map[string]string{
		"{{ .machine.name }}": `no entry for key "machine"`,
		"{{ .cluster.name":    "unclosed action",
		"CP":                  "is not a host name",
		"{{ with 1 }}{{- range 9 }}{{end}}{{end}}":               "are not supported",
		`{{ block "a" . }}a{{ end }}`:                            "are not supported",
		`{{ $a := printf "%4000d" 1 }}{{ $a = print $a $a }}`:    "longer than 4096 bytes",
		`{{ $a := printf "%4000d" 1 }}{{ $a = urlquery $a $a }}`: "longer than 4096 bytes",
	} {
		t.Run(template, func(t *testing.T) {
			g := newDesired(0).Group
			g.ControlPlane.Spec.MachineNaming.Template = "a{{ .random }}" + template
			assert.ErrorContains(t, g.CheckNaming(), want)
		})
	}
}
