package bootdata

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/envtest/computer"
)

func TestRestore_RefusesAnUnencryptedSnapshotIfK3sEncrypts(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		encrypts bool
		secret   string
		restored bool
	}{
		"aescbc":               {true, "k8s:enc:aescbc:v1:aescbckey:", true},
		"a KMS":                {true, "k8s:enc:kms:v2:vault:", true},
		"unencrypted snapshot": {true, "k8s", false},
		"no encryption":        {false, "k8s", true},
	} {
		t.Run(name, func(t *testing.T) {
			c, m := computer.New(t), testMachine(RestoredServer)
			m.Snapshot = "s"
			write(t, c, m)
			if tc.encrypts {
				c.Write(dataDir+"/server/cred/encryption-config.json", "{}", 0o600)
			}
			c.Command("k3s", `mkdir -p `+dataDir+`/server/db/etcd/member/snap
				printf '\0/registry/secrets/a/b\0`+tc.secret+`\0' >`+dataDir+`/server/db/etcd/member/snap/db; `+resets)
			out, err := restore(c, m)
			assert.Equal(t, tc.restored, err == nil, out)
			assert.Equal(t, tc.restored, c.Exists(dataDir+"/restored"))
		})
	}
}
