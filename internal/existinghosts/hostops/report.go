package hostops

import (
	"cmp"
	"net"
	"strings"
	"unicode"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/hostreport"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Report is the state of a host after an operation.
type Report struct {
	// Claim is empty if the host has none. Owner names the machine for people.
	Claim, Owner string

	HostName  string
	Addresses []string
	CgroupV1  bool

	// Started is true if the operation has started its job, and Running is true while that job runs.
	Started, Running, Bootstrapped bool

	// Failure says why the operation or its job has failed. It is one of the scripts' own messages, never a command's output.
	Failure string

	// Warnings has the findings of the checks that do not make the host unfit.
	Warnings []string

	// Volumes is the zero value unless the host keeps local volumes for a cluster.
	Volumes KeptVolumes

	// Membership is empty unless the operation has read it.
	Membership Membership

	// changed is true if the operation has changed authorized_keys. authorized is the result of [ReadAuthorized].
	changed    bool
	authorized map[string]string
}

const (
	maxAddresses = 16
	maxWarnings  = 8
)

// ParseReport ignores other output, such as that of a login script.
func ParseReport(output string) (Report, *refusal.Error) {
	var r Report
	for line := range strings.Lines(output) {
		line = text.Truncate(printable(line), 500)
		if _, message, found := strings.Cut(line, "k3s-bootstrap: FAILED: "); found {
			r.Failure = message
		} else if _, message, found := strings.Cut(line, "k3s-bootstrap: WARNING: "); found && len(r.Warnings) < maxWarnings {
			r.Warnings = append(r.Warnings, message)
		} else if key, value, found := hostreport.Cut(line); key == "kept" {
			r.Volumes.add(value)
		} else if found {
			r.set(key, text.Truncate(value, 250))
		}
	}
	// The name is the last entry. An incomplete report would look like a host without a claim.
	if r.HostName == "" {
		return r, refusal.New(infrav1.LoginFailedReason, "The host did not run the operator's script. Check that the key has no forced command")
	}
	return r, nil
}

// printable replaces the control characters in a line with spaces, and omits those at its ends.
func printable(line string) string {
	return strings.Join(strings.FieldsFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }), " ")
}

func (r *Report) set(key, value string) {
	switch key {
	case "status":
		if value != "0" {
			r.Failure = cmp.Or(r.Failure, "a step ended with status "+value+". Check that the disks are writable, and read the logs in /run/cluster-api-k3s")
		}
	case "started":
		r.Started = true
	case "job":
		r.Running = value == "running"
	case "claim":
		r.Claim = cmp.Or(value, "unknown")
	case "owner":
		r.Owner = value
	case "address":
		if net.ParseIP(value) != nil && len(r.Addresses) < maxAddresses {
			r.Addresses = append(r.Addresses, value)
		}
	case "cgroup":
		r.CgroupV1 = value == "1"
	case "bootstrapped":
		r.Bootstrapped = true
	case "cluster":
		r.Membership.ClusterID, r.Membership.ClusterName, _ = strings.Cut(value, " ")
	case "key":
		r.Membership.Keys = withKey(r.Membership.Keys, value)
	case "authorized":
		r.authorized = withKey(r.authorized, value)
	case "kept-for":
		r.Volumes.Cluster = value
	case "kept-away":
		r.Volumes.AwayDisk = value
	case "changed":
		r.changed = true
	case "name":
		r.HostName = value
	}
}
