package tokentask

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	earlierDropIn = taskhost.Config + ".d/50-user.yaml"
	laterDropIn   = taskhost.Config + ".d/99-user.YML"
	execStart     = taskhost.Properties + "ExecStart"
	envFile       = "/etc/systemd/system/k3s.service.env"
)

type files map[string]string

func (s server) writeAll(files files) {
	for path, content := range files {
		s.Write(path, content)
	}
}

func TestStage_RefusesWhatWouldDefeatTheSelector(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		files files
		want  string
	}{
		"token flag":            {files{execStart: taskhost.ExecStart("server --token hidden")}, "ExecStart of k3s.service passes a token flag"},
		"short flag":            {files{execStart: taskhost.ExecStart("server -t=hidden")}, "passes a token flag"},
		"agent-token-file flag": {files{execStart: taskhost.ExecStart("server --agent-token-file=/hidden")}, "passes a token flag"},
		"flag in a variable":    {files{execStart: taskhost.ExecStart("server $ARGS"), envFile: "ARGS='--token hidden'"}, envFile + " passes a token flag"},
		"config flag":           {files{execStart: taskhost.ExecStart("server -c /etc/hidden.yaml")}, "passes --config"},
		"log flag":              {files{execStart: taskhost.ExecStart("server --log /hidden")}, "passes --log"},
		"wrapper":               {files{execStart: "{ path=/opt/start ; argv[]=/opt/start /usr/bin/k3s ; }"}, "through a different program"},
		"wrapper script":        {files{execStart: "{ path=/etc/k3s ; argv[]=/etc/k3s server ; }", "/etc/k3s": "#!/bin/sh\n"}, "through a different program"},
		"environment":           {files{taskhost.Properties + "Environment": "A=b K3S_TOKEN_FILE=/hidden"}, "Environment of k3s.service sets K3S_TOKEN_FILE"},
		"environment file":      {files{envFile: "K3S_AGENT_TOKEN_FILE='/hidden'\n"}, envFile + " sets K3S_TOKEN_FILE or"},
		"systemd's environment": {files{taskhost.Properties + "manager": "K3S_CONFIG_FILE=/hidden\n"}, "of systemd sets K3S_CONFIG_FILE"},
		"no notification":       {files{taskhost.Properties + "Type": "simple"}, "Set Type=notify"},
		"no unit":               {files{taskhost.Properties + "LoadState": "not-found"}, "has no k3s.service"},
		"later unit drop-in":    {files{dropIns + "/zzz.conf": "[Service]\nExecStartPre=\n"}, "zzz.conf could disable"},
		"token-file":            {files{earlierDropIn: "'token-file' : /hidden"}, earlierDropIn + " sets token-file"},
		"short key":             {files{taskhost.Config: "t: hidden\n"}, "config.yaml sets t,"},
		"appended token":        {files{earlierDropIn: "token+: hidden\n"}, "sets token+"},
		"log file":              {files{taskhost.Config: "log: /hidden\n"}, "config.yaml sets log"},
		"later drop-in":         {files{laterDropIn: "agent-token: hidden\n"}, laterDropIn + " sets agent-token"},
		"JSON drop-in":          {files{laterDropIn: `{"token":"hidden"}`}, laterDropIn + " cannot be edited"},
		"foreign override":      {files{override: "debug: true\n"}, "is reserved"},
		"flow style":            {files{taskhost.Config: "{token: hidden}\n"}, "cannot be edited"},
		"indented keys":         {files{taskhost.Config: "  token: hidden\n"}, "cannot be edited"},
		"two documents":         {files{taskhost.Config: "debug: true\n---\ntoken: hidden\n"}, "cannot be edited"},
		"anchor":                {files{taskhost.Config: "token: &a hidden\nnode-name: *a\n"}, "YAML anchor"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newServer(t)
			s.writeAll(tc.files)
			message := s.refuse(Stage("", previous, next), UnsupportedConfigReason)
			assert.Contains(t, message, tc.want)
			assert.NotContains(t, message+s.Read(taskhost.Journal), "hidden")
		})
	}
}

func TestStage_RefusesAConfigurationThatItCannotReplace(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.Mounts = []string{"--ro-bind", s.Path("/etc/rancher"), "/etc/rancher"}
	assert.Contains(t, s.refuse(Stage("", previous, next), UnsupportedConfigReason), "config.yaml cannot be replaced")
	s.Mounts = nil
	s.Run("sh", "-c", "cd /etc/rancher/k3s && mv config.yaml target && ln -s target config.yaml")
	assert.Contains(t, s.refuse(Stage("", previous, next), UnsupportedConfigReason), "config.yaml cannot be replaced")
}

func TestFinish_ChangesOnlyTheTokens(t *testing.T) {
	t.Parallel()
	const serverLine, agentLine = "token: \"K10abc::server:new\"\n", "agent-token: \"K10abc::node:agent-new\"\n"
	render := func(pair Pair) string {
		rendered, err := k3s.Config{
			"token": pair.Server, "agent-token": pair.Agent, "cluster-init": true, "node-name": "a \\ $b `c` ü",
			"kube-apiserver-arg": []string{"token-auth-file=/x", "log: t: y"}, "node-taint": []string{"t:NoSchedule"},
		}.YAML()
		require.NoError(t, err)
		return string(rendered)
	}
	const clusterAPIK3s = "cluster-init: true\nkubelet-arg:\n- cloud-provider=external\ntls-san:\n- example.com\n"
	const comments = "# token-file: /x\r\n---\r\nlog: \"\"\n\n"
	for name, tc := range map[string]struct{ before, after files }{
		"this operator":    {files{taskhost.Config: render(pairOf("old"))}, files{taskhost.Config: render(next)}},
		"cluster-api-k3s":  {files{taskhost.Config: clusterAPIK3s + "token: old\n"}, files{taskhost.Config: clusterAPIK3s + serverLine + agentLine}},
		"no final newline": {files{taskhost.Config: "token: old\ndebug: true"}, files{taskhost.Config: serverLine + "debug: true\n" + agentLine}},
		"value on further lines": {
			files{taskhost.Config: comments + "\"token\": >-\n  old\n  too\n# kept\ntls-san:\n  - a\nagent-token: x"},
			files{taskhost.Config: comments + serverLine + "# kept\ntls-san:\n  - a\n" + agentLine[:len(agentLine)-1]},
		},
		"drop-ins and harmless settings": {
			files{
				taskhost.Config: "", earlierDropIn: "debug: true\ntoken: old\n", laterDropIn: `{"node-label": ["a=b"]}`,
				taskhost.Config + ".d/90-join.yaml": "server: \"https://example.com:6443\"\n", taskhost.Config + ".d/99.yaml.bak": "token: unread\n",
				dropIns + "/zzz.conf": "[Service]\nLimitNOFILE=1\n", envFile: "#K3S_TOKEN_FILE=/x\nK3S_CONFIG_FILE='" + taskhost.Config + "'\n",
				execStart: taskhost.ExecStart("server --config " + taskhost.Config + " --tls-san=t --kube-apiserver-arg=token-auth-file=/x"),
			},
			files{taskhost.Config: serverLine + agentLine, earlierDropIn: "debug: true\n" + serverLine, laterDropIn: `{"node-label": ["a=b"]}`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newServer(t)
			s.writeAll(tc.before)
			require.NoError(t, os.Chmod(s.Path(taskhost.Config), 0o640))
			s.reencrypt("new")
			s.succeed(Stage("", previous, next), Restart("", next), Finish("", next))
			for path, want := range tc.after {
				assert.Equal(t, want, s.Read(path))
			}
			info, err := os.Stat(s.Path(taskhost.Config))
			require.NoError(t, err)
			assert.Equal(t, os.FileMode(0o640), info.Mode())
		})
	}
}

func TestStage_KeepsEveryCharacterOfAToken(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	pair := pairOf("a\"b\\n 'c' $(d) `e` #f: & %s ü")
	s.succeed(Stage("", pair, next))
	var parsed map[string]string
	require.NoError(t, yaml.Unmarshal([]byte(s.Read(stateDir+"/"+pair.Hash+".yaml")), &parsed))
	assert.Equal(t, map[string]string{"token": pair.Server, "agent-token": pair.Agent}, parsed)
}
