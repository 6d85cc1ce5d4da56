package snapshots

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestRestoreChecks_PassOnlyForASnapshotThatANewServerCanRead(t *testing.T) {
	oldHash := k3s.TokenHash("old")
	noBucket := func(c *Catalog) { c.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "" }
	for name, tc := range map[string]struct {
		requested, resolved string
		change              func(*Catalog)
		// reason is empty if the checks pass. fact is a part of the expected message.
		reason, fact string
	}{
		"a known snapshot":    {requested: "new", resolved: "new"},
		"an unknown snapshot": {requested: "other", resolved: "other"},
		"a file":              {requested: "/srv/s", resolved: "/srv/s", change: noBucket},
		"latest":              {requested: "latest", resolved: "new"},
		"latest without a snapshot in a bucket": {
			requested: "latest", change: func(c *Catalog) { c.Known = c.Known[:1] },
			reason: UnavailableReason, fact: "no snapshot in a bucket is known",
		},
		"no bucket":                      {requested: "new", resolved: "new", change: noBucket, reason: UnavailableReason, fact: "etcdSnapshots.s3"},
		"on a lost disk":                 {requested: "disk", resolved: "disk", reason: UnavailableReason, fact: "only on the disk of server m0"},
		"a file copied from a lost disk": {requested: "/srv/disk", resolved: "/srv/disk"},
		"a newer version":                {requested: "newer", resolved: "newer", reason: IncompatibleReason, fact: "set spec.version to v1.37.0+k3s1"},
		"a file of a newer version":      {requested: "/srv/newer", resolved: "/srv/newer", reason: IncompatibleReason, fact: "set spec.version to v1.37.0+k3s1"},
		"a previous token": {
			requested: "old", resolved: "old",
			reason: WrongTokenReason, fact: "copy data." + oldHash + " of Secret c1-snapshot-tokens to data.value of Secret c1-token",
		},
		"a previous token that the restore switches to": {
			requested: "old", resolved: "old", change: func(c *Catalog) { c.TokenHashes, c.SwitchesToken = []string{oldHash}, true },
		},
		"an unknown token that the restore cannot switch to": {
			requested: "old", resolved: "old", change: func(c *Catalog) { c.TokenHashes, c.SwitchesToken = []string{"other"}, true },
			reason: WrongTokenReason, fact: "different cluster",
		},
		"an ignored token hash": {
			requested: "old", resolved: "old", change: func(c *Catalog) { c.ControlPlane.Spec.Restore.IgnoreTokenHash = new(true) },
		},
		"an unknown token": {
			requested: "old", resolved: "old", change: func(c *Catalog) { c.TokenHashes = []string{"other"} },
			reason: WrongTokenReason, fact: "different cluster",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCatalog(
				snapshot.Snapshot{Name: "disk", Location: onDisk + "disk", Node: "m0"},
				snapshot.Snapshot{Name: "new", Location: inBucket + "new", Version: "v1.36.1+k3s1", TokenHash: k3s.TokenHash("secret")},
				snapshot.Snapshot{Name: "newer", Location: inBucket + "newer", Version: "v1.37.0+k3s1"},
				snapshot.Snapshot{Name: "old", Location: inBucket + "old", Version: "v1.35.0+k3s1", TokenHash: oldHash},
			)
			c.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: tc.requested, RequestedAt: metav1.NewTime(testTime)}
			c.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
			if tc.change != nil {
				tc.change(c)
			}
			assert.Equal(t, tc.resolved, c.Requested().Name)
			refused := cmp.Or(c.CheckRequest(), c.CheckToken(tc.requested))
			if tc.reason == "" {
				assert.Nil(t, refused)
				return
			}
			require.NotNil(t, refused)
			assert.Equal(t, tc.reason, refused.Reason)
			assert.Contains(t, refused.Message, tc.fact)
		})
	}
}
