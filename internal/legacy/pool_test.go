package legacy

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSameWorker_IgnoresChangedSpellings(t *testing.T) {
	data := func(file, command string) []byte {
		return []byte("## template: jinja\n#cloud-config\nwrite_files:\n- {path: /a, " + file + "}\nruncmd:\n- " + command + "\n")
	}
	for released, current := range map[string]string{
		`content: "{{ ((ds.meta_data|default({})).hostname|string|tojson)[1:-1] }}"`:                     `content: "{{ ds.meta_data.hostname }}"`,
		`content: "{{ (((ds.meta_data|default({})).failuredomain|string|tojson)[1:-1]|tojson)[1:-1] }}"`: `content: "{{ ds.meta_data.failuredomain }}"`,
		`content: "{{ '{{' }} .NodeIP }}"`: `content: "{% raw %}{{ .NodeIP }}{% endraw %}"`,
		`encoding: b64, content: e3sNCg==`: `content: "{{ '{{' }}\r\n"`,
	} {
		assert.True(t, SameWorker(data(released, `["sh", "a"]`), data(current, `"sh a"`)), current)
		assert.False(t, SameWorker(data(released, `["sh", "a"]`), data(current, `"sh b"`)), current)
		assert.False(t, SameWorker(data(released, `["sh", "a"]`), data(`content: b`, `"sh a"`)), current)
	}
}
