package reconfigure

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestRestartable_HasOnlySettingsThatServersMayDisagreeOn(t *testing.T) {
	assert.True(t, slices.IsSorted(restartable))
	for _, name := range restartable {
		key, known := k3s.ServerKey(name)
		assert.True(t, known && !key.Critical && !key.OperatorOwned(), name)
	}
}

func TestEdit_ChangesOnlyWhatDiffers(t *testing.T) {
	const id = "provider-id={{ v1.instance_id }}"
	args := func(values ...string) k3s.Config { return k3s.Config{"kubelet-arg": values} }
	for name, tc := range map[string]struct {
		host      string
		from, to  k3s.Config
		overwrite []string
		want      string
	}{
		"a new setting, beside a comment and a value that YAML 1.1 reads as a boolean": {
			host: "# mine\nnode-name: a\nselinux: yes\n", to: k3s.Config{"debug": true},
			want: "# mine\nnode-name: a\nselinux: yes\ndebug: true\n",
		},
		"a removed setting":    {host: "v: 2\ntoken: \"t\"\n", from: k3s.Config{"v": int64(2)}, want: "token: \"t\"\n"},
		"a changed number":     {host: "v: 2\n", from: k3s.Config{"v": int64(2)}, to: k3s.Config{"v": int64(3)}, want: "v: 3\n"},
		"text stays text":      {host: "a: b\n", to: k3s.Config{"etcd-snapshot-name": "1\nx: $(y)"}, want: "a: b\netcd-snapshot-name: \"1\\nx: $(y)\"\n"},
		"a setting not listed": {host: "data-dir: /a\n", from: k3s.Config{"data-dir": "/a"}, to: k3s.Config{"data-dir": "/a/"}, want: "data-dir: /a\n"},
		"an expanded element keeps its value, in the new order": {
			host: "kubelet-arg:\n- a=1\n- provider-id=i-7\n", from: args("a=1", id), to: args("b=1", id, "a=2"),
			want: "kubelet-arg:\n  - \"b=1\"\n  - \"provider-id=i-7\"\n  - \"a=2\"\n",
		},
		"an element that a command added": {
			host: "kubelet-arg: [a=1, mine=1]\n", from: args("a=1"), to: args("a=2"), want: "kubelet-arg:\n  - \"mine=1\"\n  - \"a=2\"\n",
		},
		"the last element": {host: "kubelet-arg: a=1\nv: 1\n", from: args("a=1"), want: "v: 1\n"},
		"values from a Secret": {
			host: "etcd-s3-access-key: old\netcd-s3-session-token: old\n", to: k3s.Config{"etcd-s3-access-key": "new"},
			overwrite: []string{"etcd-s3-access-key", "etcd-s3-session-token"}, want: "etcd-s3-access-key: \"new\"\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Edit([]byte(tc.host), tc.from, tc.to, tc.overwrite...)
			require.NoError(t, err)
			assert.Equal(t, tc.want, string(got))
			again, err := Edit(got, tc.from, tc.to, tc.overwrite...)
			require.NoError(t, err)
			assert.Equal(t, tc.want, string(again), "a second edit")
		})
	}
}

func TestEdit_RefusesAFileThatItCannotChangeSafely(t *testing.T) {
	from := k3s.Config{"tls-san": []string{"a"}, "etcd-snapshot-name": "a"}
	to := k3s.Config{"tls-san": []string{"b"}, "etcd-snapshot-name": "b"}
	const name = "etcd-snapshot-name: a\n"
	for host, want := range map[string]string{
		"":                                     "not a YAML map",
		"token: [hunter2":                      "not a YAML map",
		"- hunter2":                            "not a YAML map",
		"etcd-snapshot-name: hunter2\n":        "etcd-snapshot-name in /etc/rancher/k3s/config.yaml on the host differs",
		name + "tls-san: [hunter2]\n":          "tls-san in /etc/rancher/k3s/config.yaml on the host differs",
		name + "tls-san: {hunter2: a}\n":       "differs",
		name + "tls-san: a\ntls-san: hunter2":  "more than once",
		name + "tls-san: a\ntls-san+: hunter2": "plus sign",
	} {
		_, err := Edit([]byte(host), from, to)
		require.ErrorContains(t, err, want, host)
		assert.NotContains(t, err.Error(), "hunter2")
	}
}
