package snapshots

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// Emptied is the last period in which the endpoint served different data than the cluster's. K3s keeps listing the snapshots of that
// period after the data is back, and they have the cluster's token. The zero value is no period.
type Emptied struct {
	// ClusterUID identifies the real data. The period is void once the user has accepted different data.
	ClusterUID types.UID `json:"clusterUID"`

	// After is the time of the last snapshot that is known to have the real data, or zero. Noticed is when the operator saw the loss.
	After   metav1.Time `json:"after,omitzero"`
	Noticed metav1.Time `json:"noticed"`

	// Until is when the operator saw the real data again. It is zero until then.
	Until metav1.Time `json:"until,omitzero"`
}

// Annotation returns the value of [controlplanev1.EmptiedAnnotation], or "" for no period.
func (e Emptied) Annotation() string {
	if e.ClusterUID == "" {
		return ""
	}
	// Marshaling a string and times from JSON or from the clock cannot fail.
	value, _ := json.Marshal(e)
	return string(value)
}

func (e Emptied) lasts() bool { return e.ClusterUID != "" && e.Until.IsZero() }

// Contains reports whether a snapshot may have been saved by the emptied cluster.
func (e Emptied) Contains(s snapshot.Snapshot) bool {
	return e.ClusterUID != "" && s.Created.After(e.After.Time) && (e.lasts() || s.Created.Before(&e.Until))
}

// emptied returns the recorded period. An invalid record counts as none.
func (c *Catalog) emptied() (period Emptied) {
	value := c.ControlPlane.Annotations[controlplanev1.EmptiedAnnotation]
	if value == "" || json.Unmarshal([]byte(value), &period) != nil {
		return Emptied{}
	}
	if accepted := c.Record.ClusterUID != "" && c.Record.ClusterUID != period.ClusterUID; accepted {
		return Emptied{}
	}
	return period
}

// Observe returns the period to record, given the UID of the cluster that the endpoint serves now. genuine is true unless that cluster's
// data differs from the recorded one, or may differ because its UID is empty.
func (c *Catalog) Observe(served types.UID) (period Emptied, genuine bool) {
	period = c.emptied()
	recorded := c.Record.ClusterUID
	genuine = recorded == "" || recorded == served
	switch {
	case served == "":
	case genuine && period.lasts():
		period.Until = metav1.NewTime(c.Now)
	case !genuine && !period.lasts():
		period = Emptied{ClusterUID: recorded, Noticed: metav1.NewTime(c.Now)}
		if len(c.Known) > 0 {
			period.After = c.Known[0].Created
		}
	}
	return period, genuine
}
