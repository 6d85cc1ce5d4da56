package redact

import (
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
)

func TestText_RemovesSecretsByTheirForm(t *testing.T) {
	t.Parallel()
	const key = "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\n-----END EC PRIVATE KEY-----"
	for text, want := range map[string]string{
		"token K10" + strings.Repeat("ab", 32) + "::server:hunter is wrong": "token # is wrong",
		"using abcdef.0123456789abcdef":                                     "using #",
		"before " + key + " after":                                          "before # after",
		"cut " + key[:36]:                                                   "cut #",
		`open "postgres://k3s:p@ss/word@db:5432/k3s": refused`:              `open "postgres://#@db:5432/k3s": refused`,
		"mysql://k3s:hunter@tcp(db:3306)/k3s":                               "mysql://#@tcp(db:3306)/k3s",
		"dsn k3s:hunter@tcp(db:3306)/k3s":                                   "dsn #@tcp(db:3306)/k3s",
		"GET https://hunter@github.com/a":                                   "GET https://#@github.com/a",
		"host=db password='two words' user=k3s":                             "host=db password=# user=k3s",
		"GITHUB_TOKEN=hunter --etcd-s3-secret-key=hunter --port=1":          "GITHUB_TOKEN=# --etcd-s3-secret-key=# --port=1",
		"/blob?X-Amz-Signature=0a1b&part=1":                                 "/blob?X-Amz-Signature=#&part=1",
		`{"password":"hunter","user":"k3s"}`:                                `{"password":#,"user":"k3s"}`,
		"ghp_" + strings.Repeat("a", 36):                                    "#",
		"Authorization: Bearer " + strings.Repeat("a", 16):                  "Authorization: Bearer #",
		"eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln":                         "#",
		"\x1b[31mred\x1b[0m\r\a\u202e\tand\nmore":                           "red\tand\nmore",
		"pass\x00word=hunter":                                               "password=#",
	} {
		assert.Equal(t, strings.ReplaceAll(want, "#", Mark), new(Redactor).Text(text))
	}
}

func TestText_KeepsOrdinaryMessages(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"failed to validate token: token CA hash does not match the Cluster CA certificate hash",
		"sudo needs a password: run this command",
		"clusterctl k3s up lab --servers pi1=admin@192.0.2.11:2222 --ssh-key=id --passphrase-file=file",
		`Get "https://192.0.2.10:6443/api": dial tcp 192.0.2.10:6443: connect: no route to host`,
		"ssh://admin@pi1 has the image registry:5000/kube-vip@sha256:0a1b",
	} {
		assert.Equal(t, text, new(Redactor).Text(text))
	}
}

func TestText_RemovesKnownValues(t *testing.T) {
	t.Parallel()
	var r Redactor
	for _, data := range []map[string]string{
		{"value": "K10ab::server:the-password\n"},
		{"username": "administrator", "password": "pw12", "etcd-s3-bucket": "lab-snapshots", "other": `a"b c&d/e`, "mode": "fast"},
		{"registries.yaml": "configs:\n  mirror:\n    auth:\n      password: sesame\nunrecognizable-line-of-a-file\n"},
		{"format": "cloud-config", "value": "#!/bin/sh\nthe host has a different claim\n"},
	} {
		secret := &corev1.Secret{Data: map[string][]byte{}}
		for key, value := range data {
			secret.Data[key] = []byte(value)
		}
		r.AddSecret(secret)
	}
	r.AddSettings("httpsProxy: http://user:sword%2Ffish@proxy\nautomountServiceAccountToken: false\nsecret: {name: bucket}\ntoken=$TOKEN\n")
	r.AddEnvironment([]string{"GITHUB_TOKEN=from-the-shell", "HTTPS_PROXY=http://user:letmein@proxy", "HOME=/home/somebody", "USE_TOKEN=true"})
	for text, want := range map[string]string{
		"invalid the-password":                   "invalid #",
		"dGhlLXBhc3N3b3Jk":                       "#",
		"the-pass\x00word":                       "#",
		"pw12, but not apw123":                   "#, but not apw123",
		`a"b c&d/e, a\"b c&d/e, a%22b+c%26d%2Fe`: "#, #, #",
		"sesame, unrecognizable-line-of-a-file":  "#, #",
		"sword/fish from-the-shell letmein":      "# # #",

		"administrator lab-snapshots fast cloud-config mirror": "",
		"the host has a different claim":                       "",
		"false true bucket $TOKEN /home/somebody":              "",
	} {
		if want == "" {
			want = text
		}
		assert.Equal(t, strings.ReplaceAll(want, "#", Mark), r.Text(text))
	}
}

func TestError_KeepsTheCause(t *testing.T) {
	t.Parallel()
	var r Redactor
	err := r.Error(fmt.Errorf("token=hunter is unknown: %w", fs.ErrPermission))
	assert.EqualError(t, err, "token="+Mark+" is unknown: permission denied")
	assert.ErrorIs(t, err, fs.ErrPermission)
	assert.NoError(t, r.Error(nil))
}
