package cloudconfig

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/conversion"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest/computer"
	"github.com/capk3s/capk3s/test/tier"
)

// converted returns a spec of v1beta2 as the operator reads it.
func converted(t *testing.T, spec string) *bootstrapv1.KThreesConfigSpec {
	t.Helper()
	var fields map[string]any
	require.NoError(t, yaml.Unmarshal([]byte(spec), &fields))
	object, err := conversion.Convert(&unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "bootstrap.cluster.x-k8s.io/v1beta2", "kind": "KThreesConfig", "metadata": map[string]any{}, "spec": fields,
	}}, "v1beta4")
	require.NoError(t, err)
	config := &bootstrapv1.KThreesConfig{}
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, config))
	return &config.Spec
}

// theirUserData embeds files and commands as pkg/cloudinit of cluster-api-k3s does, without the installation of K3s.
func theirUserData(spec *bootstrapv1.KThreesConfigSpec, secret, config string) []byte {
	var out strings.Builder
	out.WriteString("## template: jinja\n#cloud-config\n\nwrite_files:")
	for _, file := range append(spec.Files[:len(spec.Files):len(spec.Files)], bootstrapv1.File{Path: k3s.ConfigPath, Content: config}) {
		fmt.Fprintf(&out, "\n-   path: %s\n", file.Path)
		if file.Encoding != "" {
			fmt.Fprintf(&out, "    encoding: %q\n", file.Encoding)
		}
		if file.ContentFrom.Secret.Name != "" {
			file.Content = secret
		}
		out.WriteString("    content: |\n      " + strings.ReplaceAll(file.Content, "\n", "\n      "))
	}
	out.WriteString("\nruncmd:")
	for _, commands := range [][]string{spec.PreK3sCommands, {"mkdir -p /run/cluster-api && echo success > " + computer.Sentinel}, spec.PostK3sCommands} {
		for _, command := range commands {
			fmt.Fprintf(&out, "\n  - %q", command)
		}
	}
	return []byte(out.String() + "\n")
}

const oldSpec = `
serverConfig: {cloudProviderName: ""}
agentConfig: {kubeletArgs: ["provider-id={{ v1.instance_id }}", "v=2"]}
files:
- {path: /root/out/containerd, content: "{% raw %}{{ template \"base\" . }}{% endraw %}\n"}
- {path: /root/out/site.env, content: SITE=north}
- {path: /root/out/newlines, content: "\n  a\r\n    b\n\n\n"}
- {path: /root/out/empty}
- {path: /root/out/encoded, encoding: base64, content: e3sgdjEucmVnaW9uIH19}
- {path: /root/out/secret, contentFrom: {secret: {name: s, key: k}}}
- {path: /root/out/variable, content: "{% set site = 'north' %}{# comment #}{{ site ~ \"-1\" }} {{ '{{' }} a }}"}
- {path: /root/out/branch, content: "{% if v1.local_hostname %}\nyes\n{% else %}\nno\n{% endif %}\n"}
- {path: /root/out/loop, content: "list:\n{% for i in range(2) %}\n- {{ i }}\n{% endfor %}\nend\n"}
- {path: /root/out/trimmed, content: "list:\n{% for i in range(2) -%}\n- {{ i }}\n{% endfor -%}\nend\n"}
- {path: /root/out/indented, content: "{{ ['a', 'b'] | join('\\n') | indent(6) }}\n"}
preK3sCommands:
- cd /root/out
- echo RACK=7 >> site.env
- 'note() { echo "$1" >> notes; }'
- note prepared
- '{% if v1.local_hostname %}echo named > named{% endif %}'
- '{% if not v1.local_hostname %}'
- note unnamed
- '{% endif %}'
- if false; then
- note never
- fi
- cat <<EOF >> notes
- '{{ site }} {{ ds.meta_data.missing }}'
- EOF
- LOCAL=a; sh -c 'echo "local=$LOCAL"' >> notes
- "false"
- sed -i 's/^kubelet-arg:$/&\n- max-pods=200/; s/^- v=2$/- v=4/' /etc/rancher/k3s/config.yaml
- set -e
- test -e missing && note never
postK3sCommands:
- note "after $LOCAL $(cat /run/cluster-api/bootstrap-success.complete)"
- "false"
- note never
`

func TestBoot_OldManifestGivesWhatClusterAPIK3sGave(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	const secret = "host={{ v1.local_hostname }}"
	spec := converted(t, oldSpec)
	require.Empty(t, Notices(spec))
	config, err := yaml.Marshal(map[string][]string{"kubelet-arg": spec.AgentConfig.KubeletArgs})
	require.NoError(t, err)
	theirs, ours := computer.New(t), computer.New(t)
	theirs.MayWarn, ours.MayWarn = true, true // The spec uses missing instance data.
	theirLog, _ := theirs.Boot(theirUserData(spec, secret, string(config)))
	log, err := ours.Boot(render(t, machineOf(t, spec, secret)))
	require.NoError(t, err, log)
	require.Contains(t, log, "this machine is a K3s server")

	files := func(c *computer.Computer) map[string]string {
		entries, err := os.ReadDir(c.Path("/root/out"))
		require.NoError(t, err, theirLog)
		found := map[string]string{}
		for _, entry := range entries {
			info, err := entry.Info()
			require.NoError(t, err)
			found[entry.Name()] = info.Mode().String() + " " + c.Read("/root/out/"+entry.Name())
		}
		var settings struct {
			Args []string `json:"kubelet-arg"`
		}
		require.NoError(t, yaml.Unmarshal([]byte(c.Read(k3s.ConfigPath)), &settings))
		found["kubelet-arg"] = strings.Join(settings.Args, " ")
		return found
	}
	want := files(theirs)
	// Under cluster-api-k3s, a file that ends with a statement keeps the trailing indentation of the YAML block.
	require.Equal(t, "-rw-r--r-- {{ template \"base\" . }}      \n", want["containerd"])
	want["containerd"] = "-rw-r--r-- {{ template \"base\" . }}\n"
	assert.Equal(t, want, files(ours))
	assert.Equal(t, "SITE=north\nRACK=7\n", ours.Read("/root/out/site.env"))
	assert.Equal(t, "prepared\nnorth CI_MISSING_JINJA_VAR/missing\nlocal=\nafter a success\n", ours.Read("/root/out/notes"))
	assert.Equal(t, "max-pods=200 provider-id="+computer.InstanceID+" v=4", want["kubelet-arg"])
}

func TestRender_CurrentVersionKeepsItsBytes(t *testing.T) {
	spec := converted(t, oldSpec)
	spec.Compatibility, spec.AgentConfig.KubeletArgs = "", []string{"v=2"}
	spec.Files, spec.PreK3sCommands = spec.Files[:2], nil
	m := machineOf(t, spec, "")
	got := parse(t, m)
	for _, file := range spec.Files {
		assert.Equal(t, file.Content, got.content(t, file.Path))
	}
	assert.Contains(t, got.content(t, k3s.ConfigPath), "kubelet-arg:\n  - \"v=2\"\n")
}

func TestRender_OldManifestOnDockerKeepsItsTags(t *testing.T) {
	m := machineOf(t, converted(t, `files: [{path: /a, content: "{% raw %}{{ v1.region }}{% endraw %}"}]`), "")
	m.DockerProvider = true
	assert.Equal(t, "{% raw %}{{ v1.region }}{% endraw %}\n", parse(t, m).content(t, "/a"))
}
