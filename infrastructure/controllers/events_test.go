package controllers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

func TestProvider_RecordsEachStepOfAHostWithTheMachinesName(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.events.Events = make(chan string, 100)
	d := f.start().addDisk(t, "a")
	host, machine := f.provision("a")
	f.routes.Delete("a")
	f.deleteMachine(machine)
	f.awaitState(host, infrav1.HostQuarantined)
	f.routes.Store("a", d.server.Address)
	f.patch(host, func() { host.Annotations[infrav1.CheckAnnotation] = "now" })
	f.awaitState(host, infrav1.HostAvailable)

	var reasons []string
	for len(f.events.Events) > 0 {
		if event := <-f.events.Events; strings.Contains(event, "Machine "+machine.Name) {
			reasons = append(reasons, strings.Fields(event)[1])
		}
	}
	assert.Subset(t, reasons, []string{claimedEvent, bootstrapStartedEvent, bootstrappedEvent, cleanupStartedEvent, quarantinedEvent, cleanedEvent})
}
