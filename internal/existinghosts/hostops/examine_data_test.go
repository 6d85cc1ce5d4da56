package hostops

import (
	"cmp"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestExamineData_NamesOnlyAMissingMountOfTheDatabase(t *testing.T) {
	t.Parallel()
	const recorded = "/var/lib/cluster-api-k3s/mounts"
	for name, tc := range map[string]struct {
		file, content, link, directory, want string
		isMounted                            bool
	}{
		"no disk":             {file: recorded, content: "/\n/proc\n/mnt/usb\n/var/lib/ranch\n" + taskhost.DataDir + "/storage\n"},
		"a recorded disk":     {file: recorded, content: "/\n" + taskhost.DataDir + "\n", want: taskhost.DataDir},
		"a mounted disk":      {file: recorded, content: taskhost.DataDir + "\n", isMounted: true},
		"a parent in fstab":   {file: "/etc/fstab", content: "\nUUID=1 / ext4\nUUID=2 /var/lib/rancher/ ext4 nofail\n", want: "/var/lib/rancher"},
		"a comment in fstab":  {file: "/etc/fstab", content: "#UUID=2 /var/lib/rancher ext4\n"},
		"a path with a space": {file: recorded, content: `/var/my\040disk` + "\n", directory: "/var/my disk/k3s", want: "/var/my disk"},
		"a dangling link":     {file: recorded, link: "/var/ssd/k3s", directory: "/var/link", want: "/var/ssd/k3s"},
		"a link to the disk":  {file: recorded, content: "/var/lib/rancher\n", link: "/var/lib", directory: "/var/link/rancher/k3s", want: "/var/lib/rancher"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := taskhost.NewUnused(t)
			h.Write(tc.file, tc.content)
			if tc.link != "" {
				require.NoError(t, os.Symlink(tc.link, h.Path("/var/link")))
			}
			if tc.isMounted {
				h.Write("/test/ssd/file", "")
				h.Mounts = []string{"--bind", h.Path("/test/ssd"), taskhost.DataDir}
			}
			for _, h.Shell = range taskhost.Shells {
				found, err := shellOf(h).ExamineData(t.Context(), cmp.Or(tc.directory, taskhost.DataDir))
				require.NoError(t, err)
				assert.Equal(t, tc.want, found.MissingMount, h.Shell)
			}
		})
	}
}

func certificateFrom(t *testing.T, notBefore time.Time, isCA bool) string {
	public, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	template := &x509.Certificate{NotBefore: notBefore, NotAfter: notBefore.AddDate(1, 0, 0), IsCA: isCA, BasicConstraintsValid: true}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	require.NoError(t, err)
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed}))
}

func TestExamineData_ReadsTheDatabaseTheCertificatesAndTheSpace(t *testing.T) {
	t.Parallel()
	future := time.Now().AddDate(1, 0, 0).Truncate(time.Second).UTC()
	h, ca := taskhost.NewUnused(t), certificateFrom(t, future.Add(time.Hour), true)
	h.Write(taskhost.DataDir+"/server/db/etcd/member/snap/db", "")
	h.Write(taskhost.DataDir+"/server/tls/server-ca.crt", ca+"a key\n")
	h.Write(taskhost.DataDir+"/server/tls/damaged.crt", "\x00")
	h.Write(taskhost.DataDir+"/server/tls/etcd/client.crt", certificateFrom(t, future, false)+ca)
	h.Write(taskhost.DataDir+"/agent/client-kubelet.crt", certificateFrom(t, time.Now(), false))
	for _, h.Shell = range taskhost.Shells {
		found, err := shellOf(h).ExamineData(t.Context(), taskhost.DataDir)
		require.NoError(t, err)
		assert.WithinDuration(t, time.Now(), found.Now, time.Minute)
		assert.Equal(t, DataDirectory{HasDatabase: true, ServerCA: []byte(ca), ValidFrom: future, Now: found.Now}, found, h.Shell)
	}
	for _, tc := range []struct {
		blocks, inodes string
		isFull         bool
	}{
		{"9000000 8990000 10000", "1000 1 999", true},
		{"9000000 1 8999999", "1000 1000 0", true},
		{"9000000 1 8999999", "0 0 0", false},
	} {
		h.Tool("df", "if [ $1 = -Pi ]; then echo /dev/sda "+tc.inodes+" 1% /; else echo /dev/sda "+tc.blocks+" 1% /; fi")
		found, err := shellOf(h).ExamineData(t.Context(), taskhost.DataDir)
		require.NoError(t, err)
		assert.Equal(t, tc.isFull, found.IsFull, tc)
	}
}
