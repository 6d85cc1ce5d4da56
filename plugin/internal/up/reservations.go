package up

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// releaseTimeout limits the time for ending the reservations, because the user may have interrupted the command.
const releaseTimeout = 5 * time.Second

// reservations are those that one command has on hosts. A reservation expires, and the same token can take it over at once.
type reservations struct {
	// token identifies the commands of one cluster in one directory.
	token, cluster string

	hosts []*host
}

// isEmpty reports whether the command has not tried to reserve a host.
func (r *reservations) isEmpty() bool { return len(r.hosts) == 0 }

// covers reports whether the command has reserved an inspected host, under any name or address.
func (r *reservations) covers(h *host) bool {
	return slices.ContainsFunc(r.hosts, func(other *host) bool { return other.report.HostName == h.report.HostName })
}

// reserve reserves inspected hosts, or extends their reservations, and reads their claims and memberships again. It begins with the
// first host name, so that one of two commands with the same hosts gets all of them.
func (r *reservations) reserve(ctx context.Context, hosts []*host) error {
	if len(hosts) == 0 {
		return nil
	}
	sorted := slices.SortedFunc(slices.Values(hosts), func(a, b *host) int { return strings.Compare(a.report.HostName, b.report.HostName) })
	for _, group := range [][]*host{sorted[:1], sorted[1:]} {
		for _, h := range group {
			if !slices.Contains(r.hosts, h) {
				r.hosts = append(r.hosts, h)
			}
		}
		err := onEach(group, func(h *host) error {
			err := h.perform(ctx, hostops.Reserve(r.token, r.cluster))
			if err == nil {
				h.membership = h.report.Membership
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// endReservation ignores errors, because a reservation expires.
func (r *reservations) endReservation(h *host) {
	ctx, cancel := context.WithTimeout(context.Background(), releaseTimeout)
	defer cancel()
	// The connection of a host that has died meanwhile would not end in time.
	if connection := h.connection; connection != nil {
		defer context.AfterFunc(ctx, connection.Close)()
	}
	_ = h.operate(ctx, hostops.EndReservation(r.token))
	h.disconnect()
}

// endAll ends the reservations of [reservations.reserve].
func (r *reservations) endAll() {
	errorsOnEach(r.hosts, func(h *host) error {
		r.endReservation(h)
		return nil
	})
}
