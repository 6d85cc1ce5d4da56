package cloudconfig

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/test/envtest/computer"
)

// theirConfig contains values that would change if they were copied verbatim, or parsed and encoded again.
const theirConfig = `#cloud-config
# {% if comments.were.kept %}
users:
- name: ops
  gecos: "{{ v1.local_hostname }}: {{ .braces }} {% stay"
  no_create_home: yes
  lock_passwd: no
  uid: 01750
mounts: [['nfs:/data', /opt/data, nfs, ro, '0', "0"]]
`

func TestBoot_AddsTheUsersOwnConfig(t *testing.T) {
	t.Parallel()
	c := computer.New(t)
	c.MayWarn = true // The user has no password to unlock.
	c.Write("/etc/cloud/cloud.cfg", strings.Replace(c.Read("/etc/cloud/cloud.cfg"), "mounts]", "mounts, users-groups]", 1), 0o644)
	c.Command("useradd", `printf '%s\n' "$@" >>/root/users`)
	c.Command("passwd", "echo locked >>/root/users")
	data, err := Render(testMachine(bootdata.Worker), theirConfig)
	require.NoError(t, err)
	log, err := c.Boot(data)
	require.NoError(t, err, log)
	require.Equal(t, "ops\n--comment\n"+computer.Hostname+": {{ .braces }} {% stay\n--uid\n1000\n-M\n", c.Read("/root/users"))
	require.Contains(t, c.Read("/etc/fstab"), "nfs:/data\t/opt/data\tnfs\tro,")
	require.True(t, c.Exists(computer.Sentinel), log)
	schema, err := c.Run("cloud-init", "schema", "--system")
	require.NoError(t, err, schema)
}

// Cluster API's docker provider looks for keys with this expression, and fails if it finds one that it doesn't know.
func TestRender_HidesTheUsersKeysFromTheDockerProvider(t *testing.T) {
	data, err := Render(testMachine(bootdata.Worker), theirConfig)
	require.NoError(t, err)
	require.Contains(t, string(data), "users")
	require.Equal(t, []string{"write_files:", "runcmd:"}, regexp.MustCompile(`(?m)^[a-zA-Z_]*:`).FindAllString(string(data), -1))
}

func TestParse_RejectsInvalidAdditionalConfig(t *testing.T) {
	for name, tt := range map[string]struct{ additional, want string }{
		"no mapping":           {"hunter2", "cloudConfig.additionalConfig: line 1 is invalid"},
		"no YAML":              {"users:\n- name: [hunter2\n", "is invalid"},
		"a key twice":          {"ntp: {}\nhunter2: a\nhunter2: b\n", "line 3 is invalid"},
		"an expression":        {"ntp: {}\nfqdn: {{ v1.hunter2 }}\n", "quote expressions such as {{ v1.region }}"},
		"two documents":        {"ntp: {}\n---\nusers: [hunter2]\n", "one YAML mapping"},
		"files":                {"write_files: [{path: /hunter2}]\n", "write_files is written by the operator. Use files instead"},
		"commands":             {"{\"runcmd\": [hunter2]}", "runcmd is written by the operator. Use preK3sCommands or postK3sCommands instead"},
		"commands by an alias": {"a: &a {runcmd: [hunter2]}\n<<: *a\n", "runcmd is written by the operator"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Parse(tt.additional)
			require.ErrorContains(t, err, tt.want)
			require.NotContains(t, err.Error(), "hunter2")
		})
	}
}
