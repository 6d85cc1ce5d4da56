package integration

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
)

// maxSkew limits how far an operator's clock runs ahead. The workload clusters use the system clock, and would reject
// certificates from further in the future than the five minutes by which the operator backdates them.
const maxSkew = 4 * time.Minute

// skippingClock is the system clock plus the time that a test has skipped.
type skippingClock struct{ skew atomic.Int64 }

func (c *skippingClock) Now() time.Time { return time.Now().Add(time.Duration(c.skew.Load())) }

func (c *skippingClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// skip moves the clock forward, up to maxSkew in total.
func (c *skippingClock) skip(d time.Duration) {
	c.skew.Store(min(c.skew.Load()+int64(d), int64(maxSkew)))
}

// waitsForRestoreGracePeriod returns nil if the connection to the previous servers is closed, and a restore still waits
// for its grace period.
func (s *fixture) waitsForRestoreGracePeriod() error {
	if _, err := s.workloads.GetClient(background, s.key()); err == nil {
		return errors.New("the cluster cache is still connected")
	}
	cp := &controlplanev1.KThreesControlPlane{}
	if err := s.env.Client.Get(background, s.key(), cp); err != nil {
		return err
	}
	if message := conditions.GetMessage(cp, controlplanev1.RestoredCondition); !strings.Contains(message, "must be unreachable for") {
		return fmt.Errorf("the condition Restored says %q", message)
	}
	return nil
}

// skipRestoreGracePeriod waits until a restore of a managed fixture is held back by its grace period, and ends that period.
func (s *fixture) skipRestoreGracePeriod() {
	s.Helper()
	s.await("the restore grace period", func() {}, func() error {
		if s.restored() == nil {
			return nil // On a busy machine the period can end before the connection does.
		}
		return s.waitsForRestoreGracePeriod()
	})
	s.clock.skip(controlplanecontrollers.DefaultRestoreGracePeriod)
}
