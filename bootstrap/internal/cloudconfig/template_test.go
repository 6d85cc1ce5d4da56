package cloudconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/computer"
)

func TestBoot_RendersJinjaInSettings(t *testing.T) {
	t.Parallel()
	const host, odd = computer.Hostname, computer.OddValue
	settings := []text{
		{"{{ ds.meta_data.name | default(v1.local_hostname) }}", host},
		{"site={{ v1.local_hostname ~ '-' ~ ds.meta_data.odd }}", "site=" + host + "-" + odd},
		{`{{ v1.local_hostname + "'\"\\\n%é" }}`, host + "'\"\\\n%é"},
		{"{{ 'a' if v1.local_hostname.startswith('node') and not ds.no.such else 'b' }}", "a"},
		{"{{ ds.no.such is defined }} {{ v1.local_hostname is not in ['a'] }} {{ 6 is divisibleby 3 }}", "False True True"},
		{"a {{- v1.local_hostname[-1:]|int * 2 + 1 -}} b", "a3b"},
		{`{% if v1.local_hostname == "x" %}a{% elif ds.meta_data.odd %}"{{ ds.meta_data.odd }}"{% else %}c{% endif %}`, `"` + odd + `"`},
		{"{% for part in v1.local_hostname.split('-') if part %}{{ loop.index }}={{ part }},{% endfor %}", "1=node,2=1,"},
		{"{% set zones = {'node-1': {'a': 'north'}} %}{{ zones[v1.local_hostname].a }}{# comment #}", "north"},
		{"{ {{- v1.local_hostname ~ '' }}}{% raw %}{{ a }}{% endraw %}", "{" + host + "}{{ a }}"},
		{"{{ v1.local_hostname | b64encode }} {{ .Values.a }}", "{{ v1.local_hostname | b64encode }} {{ .Values.a }}"},
	}
	var written, want []string
	for _, setting := range settings {
		written, want = append(written, setting.written), append(want, setting.arrives)
	}
	c, m := computer.New(t), testMachine(bootdata.JoiningServer)
	m.Config["node-label"], m.Config["etcd-snapshot-dir"] = written, "/opt/{{ v1.local_hostname ~ '$(a)' }}"
	m.Files = []bootdata.File{{Path: "/root/kept", Content: []byte(settings[1].written), Rendered: true}}
	data := render(t, m)
	require.NoError(t, yaml.UnmarshalStrict(data, &parsed{}), "providers decode the data before it is rendered")

	log, err := c.Boot(data)
	require.NoError(t, err, log)
	var config struct {
		Labels []string `json:"node-label"`
	}
	require.NoError(t, yaml.Unmarshal([]byte(c.Read(k3s.ConfigPath)), &config))
	assert.Equal(t, want, config.Labels)
	assert.True(t, c.Exists("/opt/"+host+"$(a)"), "the snapshot directory")
	assert.Equal(t, settings[1].written, c.Read("/root/kept"), "a file keeps its bytes")
}
