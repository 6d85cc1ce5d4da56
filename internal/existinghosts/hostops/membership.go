package hostops

import (
	"cmp"
	_ "embed" // For the script.
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/refusal"
)

//go:embed membership.sh
var membership string

// reservationLifetime limits how long a killed command keeps other commands from a host.
const reservationLifetime = 10 * time.Minute

// Membership is what "clusterctl k3s up" has recorded on a host. It is empty on a host of v0.9.0.
type Membership struct {
	// ClusterID and ClusterName are empty unless the host is assigned to a cluster.
	ClusterID, ClusterName string

	// Keys maps each public key that may be authorized to the ID of its cluster.
	Keys map[string]string
}

// KeysOf returns the recorded keys of a cluster.
func (m Membership) KeysOf(clusterID string) (keys []string) {
	for key, id := range m.Keys {
		if id == clusterID {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// withKey adds a line of a value and a key to a map, which may be nil. It ignores a malformed line, because a part of a key would match
// other keys too.
func withKey(keys map[string]string, line string) map[string]string {
	value, text, _ := strings.Cut(line, " ")
	key, _, _, _, err := ssh.ParseAuthorizedKey([]byte(text))
	if err != nil {
		return keys
	}
	if keys == nil {
		keys = map[string]string{}
	}
	keys[KeyText(key)] = value
	return keys
}

// KeyText returns the type and the data of a public key, as authorized_keys has them. The functions of this package take that form.
func KeyText(key ssh.PublicKey) string {
	return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(key)))
}

// ReadMembership reports the host's [Membership].
func ReadMembership() string { return membershipScript("read_membership") }

// Reserve keeps commands with a different token from the host, and reports its [Membership]. The reservation ends with
// [EndReservation], with a reboot, or after ten minutes.
func Reserve(token, clusterName string) string {
	return membershipScript("reserve", token, lifetime(), clusterName)
}

// EndReservation does nothing if a different command has the host.
func EndReservation(token string) string { return membershipScript("end_reservation", token) }

// Assign gives the host to a cluster until [Leave], and extends the reservation. It fails unless the token still has the host.
func Assign(token, clusterID, clusterName string) string {
	return membershipScript("assign", token, lifetime(), clusterID, clusterName)
}

func lifetime() string { return strconv.Itoa(int(reservationLifetime.Seconds())) }

func membershipScript(command ...string) string {
	return scriptWith("none", membership, command...)
}

// Login is a connection to a host.
type Login interface {
	Run(script string) (string, *refusal.Error)
	RunAsUser(script string) (string, *refusal.Error)
}

// ReadAuthorized maps each key that "up" has authorized for the login's user to the name of its cluster.
func ReadAuthorized(login Login) (map[string]string, *refusal.Error) {
	report, refused := perform(login.RunAsUser, "read_authorized")
	return report.authorized, refused
}

// Authorize records a cluster's key on the host, and then adds it to the authorized_keys of the login's user, unless it is there.
func Authorize(login Login, clusterID, clusterName, key string) (added bool, _ *refusal.Error) {
	if _, refused := perform(login.Run, "record_key", clusterID, key); refused != nil {
		return false, refused
	}
	report, refused := perform(login.RunAsUser, "authorize", key, clusterName)
	return report.changed, refused
}

// Revoke reverses [Authorize], also that of v0.9.0. It keeps a key that the user has authorized.
func Revoke(login Login, keys ...string) (removed bool, _ *refusal.Error) {
	report, refused := perform(login.RunAsUser, append([]string{"revoke"}, keys...)...)
	if refused == nil {
		_, refused = perform(login.Run, append([]string{"forget_keys"}, keys...)...)
	}
	return report.changed, refused
}

// Leave revokes a key, and all others that the host has recorded for its cluster. It ends the host's assignment to that cluster, and
// removes the providers' image unless the host is still in use. The given key is revoked last, so a retry can log in with it.
func Leave(login Login, key string) (removed bool, _ *refusal.Error) {
	return LeaveCluster(login, "", key)
}

// LeaveCluster is like [Leave] for several keys, and also ends an assignment whose keys are already revoked. An empty ID stands for the
// cluster of the first key.
func LeaveCluster(login Login, clusterID string, keys ...string) (removed bool, _ *refusal.Error) {
	found, refused := perform(login.Run, "read_membership")
	if refused != nil {
		return false, refused
	}
	clusterID = cmp.Or(clusterID, found.Membership.Keys[keys[0]], "none")
	others := slices.DeleteFunc(found.Membership.KeysOf(clusterID), func(key string) bool { return slices.Contains(keys, key) })
	if len(others) > 0 {
		if removed, refused = Revoke(login, others...); refused != nil {
			return removed, refused
		}
	}
	foreign, refused := ReadAuthorized(login)
	if refused != nil {
		return removed, refused
	}
	for _, key := range keys {
		delete(foreign, key)
	}
	if _, refused := perform(login.Run, append([]string{"leave", clusterID, strconv.Itoa(len(foreign))}, keys...)...); refused != nil {
		return removed, refused
	}
	report, refused := perform(login.RunAsUser, append([]string{"revoke"}, keys...)...)
	return removed || report.changed, refused
}

func perform(run func(string) (string, *refusal.Error), command ...string) (Report, *refusal.Error) {
	printed, refused := run(membershipScript(command...))
	if refused != nil {
		return Report{}, refused
	}
	report, refused := ParseReport(printed)
	if refused == nil && report.Failure != "" {
		refused = refusal.New(infrav1.CleanupFailedReason, "The cluster's SSH key could not be changed: %s", report.Failure)
	}
	return report, refused
}
