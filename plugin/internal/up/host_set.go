package up

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

// hostSet has the hosts of a command, the servers first.
type hostSet []*host

// find returns nil if there is no such host.
func (all hostSet) find(name string) *host {
	if i := slices.IndexFunc(all, func(h *host) bool { return h.name == name }); i >= 0 {
		return all[i]
	}
	return nil
}

// servers returns a new list without the workers.
func (all hostSet) servers() hostSet {
	return slices.DeleteFunc(slices.Clone(all), func(h *host) bool { return !h.server })
}

// first returns the first machine of an unfinished backup, and its host. That is nil if the set lacks it.
func (all hostSet) first(b *blueprint) (*infrav1.KThreesSSHMachine, *host) {
	machine := b.firstMachine()
	return machine, all.find(machine.Spec.Host)
}

func namesOf(hosts []*host) string {
	names := make([]string, len(hosts))
	for i, h := range hosts {
		names[i] = h.name
	}
	return strings.Join(names, ", ")
}

// maxLogins limits the hosts that are contacted at the same time.
const maxLogins = 16

// errorsOnEach calls a function for all hosts concurrently, and returns its results in their order.
func errorsOnEach[Item any](hosts []Item, do func(Item) error) []error {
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

// onEach is like errorsOnEach, and returns one error that names each host that has failed.
func onEach(hosts []*host, do func(*host) error) error {
	errs := errorsOnEach(hosts, do)
	for i, err := range errs {
		if err != nil {
			errs[i] = fmt.Errorf("host %s: %w", hosts[i].name, err)
		}
	}
	return errors.Join(errs...)
}
