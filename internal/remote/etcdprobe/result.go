// Package etcdprobe reads the health of each etcd member from that member. It connects through the control plane endpoint and
// K3s' tunnel, so it needs no Pod and no open port.
package etcdprobe

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// State is the outcome of a probe. It is empty for a member that was not probed.
type State string

const (
	// Healthy means that the member has completed a linearizable read, which needs a quorum. It may still report alarms.
	Healthy State = "Healthy"

	// CutOff means that the member responds, but cannot reach a quorum. Its server serves stale data.
	CutOff State = "CutOff"

	// Down means that the member does not respond to a different server, or to its own.
	Down State = "Down"

	// Unsupported means that the route or the credentials do not permit a probe. It says nothing about the member.
	Unsupported State = "Unsupported"

	// Interrupted means that the connection failed before the member's state was known. The next probe may succeed.
	Interrupted State = "Interrupted"
)

// Result describes one member.
type Result struct {
	State State

	// Cause explains any state but Healthy, in lower case. It never quotes a response, so it is stable and safe to show.
	Cause string

	// EtcdOnly is true if the member works, but its server refuses connections to K3s' own port. State is then Down, because K3s
	// is either stopping, or will interrupt the member with its next attempt to start.
	EtcdOnly bool

	// K3sListens is true if K3s' own port was checked, and accepted the connection.
	K3sListens bool

	// TokenHashes holds the [k3s.TokenHash] of each token that opens the datastore of a healthy member. It is empty if they are unknown.
	TokenHashes []string

	// At is when a healthy member responded, by the system clock.
	At time.Time

	// CertificateExpiry is when the certificate of a healthy member expires.
	CertificateExpiry time.Time

	// The remaining fields are zero unless the member is Healthy or CutOff.
	Leader bool

	// Alarms holds the names of the cluster's active alarms, such as NOSPACE. etcd rejects writes while any alarm is active.
	Alarms []string

	// Size is the size of the database file in bytes, which Quota limits. InUse is the part that a defragmentation would keep.
	// Quota is not positive if it is disabled or unknown.
	Size, InUse, Quota int64
}

// Failing reports whether the probe showed that the member does not contribute to the quorum.
func (r Result) Failing() bool { return r.State == CutOff || r.State == Down }

// Usage returns the size as a fraction of the quota, or 0 without a quota.
func (r Result) Usage() float64 {
	if r.Quota <= 0 {
		return 0
	}
	return float64(r.Size) / float64(r.Quota)
}

// Results holds the result of each voter by its member name.
type Results map[string]Result

// Skipped returns the results for voters that cannot be probed for the given cause.
func Skipped(members []k3s.Member, cause string) Results {
	results := Results{}
	for _, member := range voters(members) {
		results[member.Name] = Result{State: Unsupported, Cause: cause}
	}
	return results
}

// voters omits learners, because they reject linearizable reads and do not count toward the quorum.
func voters(members []k3s.Member) []k3s.Member {
	return slices.DeleteFunc(slices.Clone(members), func(m k3s.Member) bool { return m.IsLearner || !m.Started() })
}

// Count returns the number of members in any of the given states.
func (rs Results) Count(states ...State) int {
	count := 0
	for _, r := range rs {
		if slices.Contains(states, r.State) {
			count++
		}
	}
	return count
}

// Alarms returns the sorted names of the active alarms. It ignores members that are cut off, because their list may be stale.
func (rs Results) Alarms() []string {
	var alarms []string
	for _, r := range rs {
		if r.State == Healthy {
			alarms = append(alarms, r.Alarms...)
		}
	}
	slices.Sort(alarms)
	return slices.Compact(alarms)
}

// LacksToken reports whether the datastore is known to be encrypted only with other tokens than the given short-form server token.
// The latest response decides.
func (rs Results) LacksToken(token string) bool {
	var latest Result
	for _, r := range rs {
		if len(r.TokenHashes) > 0 && !r.At.Before(latest.At) {
			latest = r
		}
	}
	return len(latest.TokenHashes) > 0 && !slices.Contains(latest.TokenHashes, k3s.TokenHash(token))
}

// Fullest returns the member that is closest to its quota, because one full member stops all writes. The result is zero if no
// member has reported its size.
func (rs Results) Fullest() Result {
	var fullest Result
	for _, r := range rs {
		larger := r.Usage() == fullest.Usage() && r.Size > fullest.Size
		if larger || r.Usage() > fullest.Usage() {
			fullest = r
		}
	}
	return fullest
}

// Age returns the time since the earliest response of a healthy member, or 0 if there is none.
func (rs Results) Age() time.Duration {
	var age time.Duration
	for _, r := range rs {
		if !r.At.IsZero() {
			age = max(age, time.Since(r.At))
		}
	}
	return age
}

// defaultQuota is etcd's default for quota-backend-bytes. K3s does not change it.
const defaultQuota = 2 << 30

// DefaultQuota sets the quota of a member that reported none, as before etcd 3.6, from the K3s settings of its server.
func (rs Results) DefaultQuota(member string, settings func() k3s.Config) {
	r := rs[member]
	if r.Size == 0 || r.Quota != 0 {
		return
	}
	for _, arg := range settings().Strings("etcd-arg") {
		if value, found := strings.CutPrefix(strings.TrimLeft(arg, "-"), "quota-backend-bytes="); found {
			r.Quota, _ = strconv.ParseInt(value, 10, 64) // etcd does not start with an invalid value.
		}
	}
	if r.Quota == 0 {
		r.Quota = defaultQuota
	}
	rs[member] = r
}

// PodEgress is the cause of skipping the probes of several members with egress-selector-mode pod. K3s forwards the connection
// to the member's agent in that mode, which rejects it.
const PodEgress = "the K3s setting egress-selector-mode is pod"

// AlarmNames lists the alarms that etcd can raise.
func AlarmNames() []string {
	return []string{etcdserverpb.AlarmType_CORRUPT.String(), etcdserverpb.AlarmType_NOSPACE.String()}
}

// resultOf converts a member's status. The alarms are taken from it, because listing them would append to etcd's log.
func resultOf(status *etcdserverpb.StatusResponse) Result {
	r := Result{Leader: status.Leader == status.Header.GetMemberId(), Size: status.DbSize, InUse: status.DbSizeInUse, Quota: status.DbSizeQuota}
	for _, name := range AlarmNames() {
		if slices.ContainsFunc(status.Errors, func(text string) bool { return strings.Contains(text, name) }) {
			r.Alarms = append(r.Alarms, name)
		}
	}
	return r
}
