package encryption_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/encryption"
)

func TestEnabled_FollowsTheEffectiveConfiguration(t *testing.T) {
	const on, off = "serverConfig: {secretsEncryption: true}\n", "serverConfig: {secretsEncryption: false}\n"
	dropIn := func(source string) string {
		return "files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, " + source + "}]"
	}
	for name, c := range map[string]struct {
		spec string
		want bool
	}{
		"unset":                         {"{}", false},
		"field":                         {on, true},
		"field is false":                {off, false},
		"only a provider":               {"serverConfig: {secretsEncryptionProvider: secretbox}", false},
		"profile":                       {"profile: cis", true},
		"field overrides the profile":   {off + "profile: cis", false},
		"drop-in":                       {dropIn("content: 'secrets-encryption: true'"), true},
		"drop-in with a string":         {dropIn(`content: 'secrets-encryption: "true"'`), true},
		"drop-in overrides false":       {off + dropIn("content: 'secrets-encryption: true'"), true},
		"drop-in overrides true":        {on + dropIn("content: 'secrets-encryption: false'"), false},
		"drop-in from a Secret":         {dropIn("contentFrom: {secret: {name: s, key: k}}"), false},
		"field beside a Secret":         {on + dropIn("contentFrom: {secret: {name: s, key: k}}"), true},
		"file that K3s does not read":   {"files: [{path: /etc/a.yaml, content: 'secrets-encryption: true'}]", false},
		"field with a bucket":           {"serverConfig: {secretsEncryption: true, etcdSnapshots: {s3: {bucket: b, secret: {name: s}}}}", true},
		"field with a remote datastore": {"serverConfig: {secretsEncryption: true, datastore: {endpointFrom: {secret: {name: s, key: k}}}}", true},
		"invalid spec":                  {"serverConfig: {secretsEncryption: true, extraConfig: {token: t}}", false},
	} {
		t.Run(name, func(t *testing.T) {
			spec := &bootstrapv1.KThreesConfigSpec{}
			require.NoError(t, yaml.UnmarshalStrict([]byte(c.spec), spec))
			assert.Equal(t, c.want, encryption.Enabled(spec))
		})
	}
}
