package up

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/gofrs/flock"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// Three locks keep commands apart: one for the cluster's files, one for its endpoint on this computer, and a reservation on each host.
// The system releases the first two when the process ends. A reservation expires, and the same directory can take it over at once.

// releaseTimeout limits the time for ending the reservations, because the user may have interrupted the command.
const releaseTimeout = 5 * time.Second

// tryLock holds a file's lock until the command ends. It returns false if a different process has it.
func (s *session) tryLock(file string) (bool, error) {
	lock := flock.New(file)
	locked, err := lock.TryLock()
	if locked {
		s.locks = append(s.locks, lock)
	}
	return locked, err
}

func (s *session) lockFiles() error {
	file := filepath.Join(s.directory, "."+s.name+".lock")
	switch locked, err := s.tryLock(file); {
	case err != nil:
		return fmt.Errorf("nothing was changed, because the cluster's files cannot be locked: %w. Use a directory that you can write to", err)
	case !locked:
		return fmt.Errorf("nothing was changed, because a different command is using the files of cluster %s in this directory. Wait until it has ended", s.name)
	}
	return nil
}

// endpointFile returns the file that names the backup of an unfinished command whose server may start at an endpoint. It returns "" if the
// user has no cache directory; the hosts' reservations still apply then.
func (s *session) endpointFile(b *blueprint) string {
	directory := filepath.Join(s.cache, "clusterctl-k3s", "endpoints")
	if s.cache == "" || os.MkdirAll(directory, 0o700) != nil {
		return ""
	}
	return filepath.Join(directory, strings.NewReplacer(":", "_", "/", "_").Replace(k3s.EndpointOf(b.cluster).String()))
}

// lockEndpoint keeps this computer from starting two clusters at one endpoint, even if they have no host in common.
func (s *session) lockEndpoint(b *blueprint) error {
	file, endpoint := s.endpointFile(b), k3s.EndpointOf(b.cluster)
	if file == "" {
		return nil
	}
	if locked, err := s.tryLock(file + ".lock"); err == nil && !locked {
		return fmt.Errorf("a different command on this computer is starting a cluster at %s. Wait until it has ended, or choose a different endpoint", endpoint)
	}
	if other := s.unfinishedAt(b); other != "" && !s.isOwnFile(other) && fileExists(other) {
		return fmt.Errorf("the unfinished command that has written %s may still start a server at %s. In that directory, finish it, cancel it, or run "+
			"clusterctl k3s down. If its hosts are no longer in use, delete %s", other, endpoint, file)
	}
	return nil
}

func (s *session) unfinishedAt(b *blueprint) string {
	content, _ := os.ReadFile(s.endpointFile(b)) // A missing file names no backup.
	return string(content)
}

func (s *session) isOwnFile(backup string) bool {
	match := ownBackup.FindStringSubmatch(filepath.Base(backup))
	return filepath.Dir(backup) == s.absoluteDirectory() && match != nil && match[1] == s.name
}

// holdEndpoint outlasts the command, because a host continues a bootstrap by itself.
func (s *session) holdEndpoint(b *blueprint) error {
	file := s.endpointFile(b)
	if file == "" {
		return nil
	}
	return output.ReplaceFile(file, []byte(filepath.Join(s.absoluteDirectory(), filepath.Base(b.file))))
}

// releaseEndpoint is for a cluster whose server responds at the endpoint, or will never start.
func (s *session) releaseEndpoint(b *blueprint) {
	if s.isOwnFile(s.unfinishedAt(b)) {
		_ = os.Remove(s.endpointFile(b)) // The error of lockEndpoint names a file that is left.
	}
}

func (s *session) absoluteDirectory() string {
	directory, err := filepath.Abs(filepath.Join(s.directory, "."))
	if err != nil {
		return s.directory
	}
	if resolved, err := filepath.EvalSymlinks(directory); err == nil {
		return resolved
	}
	return directory
}

// token identifies the commands for this cluster in this directory, of which only one runs at a time.
func (s *session) token() string {
	computer, _ := os.Hostname() // The directory still distinguishes the commands on one computer.
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendln(nil, computer, s.absoluteDirectory(), s.name)))
}

// reserve reserves inspected hosts, or extends their reservations, and reads their claims and memberships again. It begins with the
// first host name, so that one of two commands with the same hosts gets all of them.
func (s *session) reserve(ctx context.Context, hosts []*host) error {
	if len(hosts) == 0 {
		return nil
	}
	sorted := slices.SortedFunc(slices.Values(hosts), func(a, b *host) int { return strings.Compare(a.report.HostName, b.report.HostName) })
	for _, group := range [][]*host{sorted[:1], sorted[1:]} {
		for _, h := range group {
			if !slices.Contains(s.reserved, h) {
				s.reserved = append(s.reserved, h)
			}
		}
		err := onEach(group, func(h *host) error {
			err := h.perform(ctx, hostops.Reserve(s.token(), s.name))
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
func (s *session) endReservation(h *host) {
	ctx, cancel := context.WithTimeout(context.Background(), releaseTimeout)
	defer cancel()
	// The connection of a host that has died meanwhile would not end in time.
	if connection := h.connection; connection != nil {
		defer context.AfterFunc(ctx, connection.Close)()
	}
	_ = h.operate(ctx, hostops.EndReservation(s.token()))
	h.disconnect()
}

func (s *session) unlock() {
	errorsOnEach(s.reserved, func(h *host) error {
		s.endReservation(h)
		return nil
	})
	for _, lock := range s.locks {
		_ = lock.Close()
	}
}

// reserveHosts reserves the hosts, and the endpoint of a cluster that has yet to start. It fails if a host has changed since its check.
func (r *run) reserveHosts(ctx context.Context) error {
	isFirstCall := len(r.reserved) == 0
	if isFirstCall && r.startsServer() {
		if err := r.lockEndpoint(r.blueprint); err != nil {
			return unchanged(err)
		}
	}
	checked := map[*host]string{}
	for _, h := range r.hosts {
		checked[h] = h.report.Claim
	}
	if err := r.reserve(ctx, r.hosts); err != nil {
		return unchanged(err)
	}
	return unchanged(onEach(r.hosts, func(h *host) error {
		// In the other modes, the cluster's own providers can claim a host.
		if isPlanned := r.mode == creation || r.mode == recovery; isPlanned && h.report.Claim != checked[h] {
			return errors.New("its claim has changed since the check. Run the command again")
		}
		return r.checkMembership(h)
	}))
}

func (r *run) startsServer() bool {
	return slices.Contains([]mode{creation, resumedCreation, recovery, resumedRecovery}, r.mode)
}
