package access

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// releaseTimeout limits the time for ending the reservations, because the user may have interrupted the command.
const releaseTimeout = 5 * time.Second

// Reservations are those that one command has on hosts. A reservation expires, and the same token can take it over at once.
type Reservations struct {
	// Token identifies the commands of one cluster in one directory.
	Token, Cluster string

	hosts []*Host
}

// IsEmpty reports whether the command has not tried to reserve a host.
func (r *Reservations) IsEmpty() bool { return len(r.hosts) == 0 }

// Covers reports whether the command has reserved an inspected host, under any name or address.
func (r *Reservations) Covers(h *Host) bool {
	return slices.ContainsFunc(r.hosts, func(other *Host) bool { return other.Report.HostName == h.Report.HostName })
}

// Reserve reserves inspected hosts, or extends their reservations, and reads their claims and memberships again. It begins with the
// first host name, so that one of two commands with the same hosts gets all of them.
func (r *Reservations) Reserve(ctx context.Context, hosts []*Host) error {
	if len(hosts) == 0 {
		return nil
	}
	sorted := slices.SortedFunc(slices.Values(hosts), func(a, b *Host) int { return strings.Compare(a.Report.HostName, b.Report.HostName) })
	for _, group := range [][]*Host{sorted[:1], sorted[1:]} {
		for _, h := range group {
			if !slices.Contains(r.hosts, h) {
				r.hosts = append(r.hosts, h)
			}
		}
		err := OnEach(group, func(h *Host) error {
			err := h.Perform(ctx, hostops.Reserve(r.Token, r.Cluster))
			if err == nil {
				h.Membership = h.Report.Membership
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// End ignores errors, because a reservation expires.
func (r *Reservations) End(h *Host) {
	ctx, cancel := context.WithTimeout(context.Background(), releaseTimeout)
	defer cancel()
	// The connection of a host that has died meanwhile would not end in time.
	if connection := h.Connection; connection != nil {
		defer context.AfterFunc(ctx, connection.Close)()
	}
	_ = h.Operate(ctx, hostops.EndReservation(r.Token))
	h.Disconnect()
}

// EndAll ends the reservations of [Reservations.Reserve].
func (r *Reservations) EndAll() {
	ErrorsOnEach(r.hosts, func(h *Host) error {
		r.End(h)
		return nil
	})
}
