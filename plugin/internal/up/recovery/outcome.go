package recovery

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
)

const deadHostRunbook = "https://github.com/capk3s/capk3s/blob/main/docs/existing-host-operations.md#replace-a-dead-host"

// Findings is what the user must know of a recovered cluster. Each text has the next step.
type Findings struct {
	// Problems says what the cluster lacks. It is empty only if the cluster was seen to be complete.
	Problems []string `json:"problems,omitempty"`

	// KeptDirectories names the volumes that the snapshot does not know.
	KeptDirectories []string `json:"keptDirectories,omitempty"`
}

// Findings reads the cluster after [Recovery.Run].
func (r *Recovery) Findings(ctx context.Context) Findings {
	live, err := livecluster.Read(ctx, r.client, r.Name)
	var volumes localvolume.Assessment
	if err == nil {
		volumes, err = localvolume.Inspect(ctx, r.client, r.client, live.Cluster)
	}
	if err != nil {
		return Findings{Problems: []string{fmt.Sprintf("The cluster could not be checked: %v. Run: clusterctl k3s status %s", err, r.Name)}}
	}
	return Findings{
		Problems:        slices.Concat(r.hostProblems(live), volumes.Problems(), localvolume.Messages(volumes.Waiting), r.keyProblems(ctx, live)),
		KeptDirectories: volumes.Notes(),
	}
}

func (r *Recovery) hostProblems(live *livecluster.State) (problems []string) {
	for _, name := range slices.Concat(r.state.awayMembers(), r.state.omitted()) {
		if live.Host(name) != nil {
			const isAway = "Host %s is away, and the other hosts may wait for it. It joins with its volumes when it is back. If it is lost for good, see %s"
			problems = append(problems, fmt.Sprintf(isAway, name, deadHostRunbook))
		}
	}
	if r.state.Waits && !r.state.Done.Has(AwaitHosts) && len(problems) == 0 {
		problems = append(problems, "The command has not waited for the hosts to join. To wait for them, run it again")
	}
	var serverHosts int
	for _, object := range live.Hosts.Items {
		if object.Spec.Pool == r.blueprint.ServerPool() {
			serverHosts++
		}
	}
	if replicas := replicasOf(live); replicas > serverHosts {
		const lacksHost = "Only %d of %d servers have a host, so the loss of a server can stop the cluster. To add a host, run: clusterctl k3s up %s --servers HOST"
		problems = append(problems, fmt.Sprintf(lacksHost, serverHosts, replicas, r.Name))
	}
	return problems
}

func (r *Recovery) keyProblems(ctx context.Context, live *livecluster.State) (problems []string) {
	rotation, _, err := r.pendingRotation(ctx, live)
	if err != nil {
		rotation = err.Error()
	}
	if rotation != "" {
		const isPending = "The snapshot's keys were revoked, but work again, because %s. To follow the rotation, run: %s"
		problems = append(problems, fmt.Sprintf(isPending, strings.TrimSuffix(rotation, "."), live.Command("status")))
	}
	return problems
}

// DeleteRecords follows the backup that ends a recovery. A record that is left has no effect, because a newer backup is complete.
func (r *Recovery) DeleteRecords() {
	for _, b := range r.history.attempts {
		_ = os.Remove(recordOf(b.File))
	}
}
