package access

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// Hosts has the hosts of a command, the servers first.
type Hosts []*Host

// Find returns nil if there is no such host.
func (all Hosts) Find(name string) *Host {
	if i := slices.IndexFunc(all, func(h *Host) bool { return h.Name == name }); i >= 0 {
		return all[i]
	}
	return nil
}

// Servers returns a new list without the workers.
func (all Hosts) Servers() Hosts {
	return slices.DeleteFunc(slices.Clone(all), func(h *Host) bool { return !h.Server })
}

// First returns the first machine of an unfinished backup, and its host. That is nil if the set lacks it.
func (all Hosts) First(b *files.Blueprint) (*infrav1.KThreesSSHMachine, *Host) {
	machine := b.FirstMachine()
	return machine, all.Find(machine.Spec.Host)
}

// NamesOf returns the hosts' names, separated by commas.
func NamesOf(hosts []*Host) string {
	names := make([]string, len(hosts))
	for i, h := range hosts {
		names[i] = h.Name
	}
	return strings.Join(names, ", ")
}

// maxLogins limits the hosts that are contacted at the same time.
const maxLogins = 16

// ErrorsOnEach calls a function for all hosts concurrently, and returns its results in their order.
func ErrorsOnEach[Item any](hosts []Item, do func(Item) error) []error {
	errs := make([]error, len(hosts))
	var group errgroup.Group
	group.SetLimit(maxLogins)
	for i, h := range hosts {
		group.Go(func() error {
			errs[i] = do(h)
			return nil
		})
	}
	_ = group.Wait() // No function returns an error.
	return errs
}

// OnEach is like ErrorsOnEach, and returns one error that names each host that has failed.
func OnEach(hosts []*Host, do func(*Host) error) error {
	errs := ErrorsOnEach(hosts, do)
	for i, err := range errs {
		if err != nil {
			errs[i] = fmt.Errorf("host %s: %w", hosts[i].Name, err)
		}
	}
	return errors.Join(errs...)
}
