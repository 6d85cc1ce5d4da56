//go:build e2e && docker

package e2e

import (
	"regexp"
	"strings"
	"sync"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

var (
	// advice matches the messages that tell a user to delete a Machine or restart K3s.
	advice = regexp.MustCompile(`(?i)\b(restart K3s|delete (\w+ )?Machine)`)
	// progress matches the report of a restart that the operator performs.
	progress = regexp.MustCompile(`Waiting for Machine \S+ to restart K3s`)
)

// withoutAdvice checks that no status advises a deletion or a restart while do runs an operation that needs neither.
func (c *cluster) withoutAdvice(do func()) {
	c.t.Helper()
	events, err := c.at.Client.Watch(c.t.Context(), &controlplanev1.KThreesControlPlaneList{}, client.InNamespace(c.namespace))
	require.NoError(c.t, err)
	var watching sync.WaitGroup
	given := sets.New[string]()
	watching.Go(func() {
		for event := range events.ResultChan() {
			if cp, ok := event.Object.(*controlplanev1.KThreesControlPlane); ok {
				for _, message := range append(strings.Split(summary(cp), "\n"), cp.Status.Token.Rotation.Message) {
					if advice.MatchString(progress.ReplaceAllString(message, "")) {
						given.Insert(message)
					}
				}
			}
		}
	})
	do()
	events.Stop()
	watching.Wait()
	assert.Empty(c.t, sets.List(given))
}
