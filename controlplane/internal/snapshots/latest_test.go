package snapshots

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// At testTime, a scheduled snapshot is due. The recorded one is from the previous run.
func TestResolve_UsesTheRecordForLatestOnlyIfItIsComplete(t *testing.T) {
	errNoCredentials := errors.New("no credentials")
	found := func(newest *snapshot.Snapshot) func(*Catalog) {
		return func(c *Catalog) { c.Search = &BucketSearch{Newest: newest} }
	}
	restoredFromBackup := func(c *Catalog) { c.ControlPlane.CreationTimestamp = metav1.NewTime(testTime.Add(-2 * time.Hour)) }
	for name, tc := range map[string]struct {
		now    time.Duration
		change func(*Catalog)
		want   string
	}{
		"the bucket has a newer one":          {time.Hour, found(new(taken("newer", inBucket, 0))), "newer"},
		"the recorded one was deleted":        {-time.Hour, found(new(taken("older", inBucket, 24*time.Hour))), "older"},
		"the bucket has none":                 {-time.Hour, found(nil), ""},
		"a different folder has a newer one":  {-time.Hour, func(c *Catalog) { c.Search.Err = snapshot.ErrOtherFolder }, ""},
		"no snapshot was due":                 {-time.Hour, func(*Catalog) {}, "recorded"},
		"a snapshot was due":                  {time.Hour, func(*Catalog) {}, ""},
		"the list was seen after it was due":  {time.Hour, func(c *Catalog) { c.ListSeen = testTime.Add(time.Minute) }, "recorded"},
		"the list was seen before it was due": {time.Hour, func(c *Catalog) { c.ListSeen = testTime.Add(-time.Minute) }, ""},
		"it was due in a different time zone": {-time.Hour, func(c *Catalog) {
			c.Known[0].Created, c.ListSeen = metav1.NewTime(testTime.Add(-14*time.Hour)), testTime.Add(-3*time.Hour)
		}, ""},
		"the record is from a backup": {-time.Hour, restoredFromBackup, ""},
		"the cluster was reached after the backup": {-time.Hour, func(c *Catalog) {
			restoredFromBackup(c)
			c.ListSeen = c.Now
		}, "recorded"},
		"the cluster was emptied before it was due": {time.Hour, func(c *Catalog) {
			period := Emptied{ClusterUID: "a", Noticed: metav1.NewTime(testTime.Add(-time.Hour))}
			c.ControlPlane.Annotations = map[string]string{controlplanev1.EmptiedAnnotation: period.Annotation()}
		}, "recorded"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCatalog(taken("recorded", inBucket, 12*time.Hour))
			c.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "b"
			c.ControlPlane.Spec.Restore.Snapshot = controlplanev1.LatestSnapshot
			c.Now, c.Search = testTime.Add(tc.now), &BucketSearch{Err: errNoCredentials}
			tc.change(c)
			assert.Equal(t, tc.want, c.Requested().Name)
			refused := c.CheckRequest()
			require.Equal(t, tc.want == "", refused != nil)
			if refused != nil && errors.Is(c.Search.Err, errNoCredentials) {
				assert.Contains(t, refused.Message, "(no credentials). The newest recorded snapshot is recorded")
			}
		})
	}
}
