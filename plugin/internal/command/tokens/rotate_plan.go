package tokens

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// rotationPlan is the result of "token rotate --dry-run": the effects of a token rotation, and the reasons why it would not start.
type rotationPlan struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`

	// InProgress is true if a rotation is already requested or running. The command would then follow that rotation.
	InProgress bool `json:"inProgress"`

	Steps   []target.RotationStep `json:"steps"`
	Servers []restartedServer     `json:"serversToRestart"`

	// Outage describes when the Kubernetes API is unavailable. It is empty if the other servers keep serving during a restart.
	Outage string `json:"apiOutage,omitempty"`

	// Obstacles prevent the rotation. Delays can make it wait in the phase Pending. Warnings do neither.
	Obstacles []string `json:"obstacles"`
	Delays    []string `json:"delays"`
	Warnings  []string `json:"warnings"`

	// ProviderProblem says why the status, from which the delays are read, may be outdated.
	ProviderProblem string `json:"providerProblem,omitempty"`
}

type restartedServer struct {
	Machine string `json:"machine"`
	Node    string `json:"node,omitempty"`

	// Image is the image of the Pod through which the operator changes the server.
	Image string `json:"image"`
}

// planRotation returns the plan for a rotation that is requested now. The plan is not nil, even if there is an error.
func planRotation(ctx context.Context, s *target.Scope) (*rotationPlan, error) {
	p := &rotationPlan{
		Namespace: s.Cluster.Namespace, Cluster: s.Cluster.Name, Steps: target.RotationSteps,
		Servers: []restartedServer{}, Obstacles: []string{}, Delays: []string{}, Warnings: []string{},
	}
	_, p.InProgress = rotationInProgress(s)
	machines, err := s.Machines(ctx, client.HasLabels{clusterv1.ClusterNameLabel})
	if target.LacksPermission(err) {
		p.Warnings = append(p.Warnings, "The servers were not checked, because you lack permission to list the Machines")
	} else if err != nil {
		return p, err
	}
	slices.SortFunc(machines, func(a, b clusterv1.Machine) int { return cmp.Compare(a.Name, b.Name) })
	spec, config := &s.KThrees().Spec, serverConfig(s)
	for i := range machines {
		if machine := &machines[i]; util.IsControlPlaneMachine(machine) && machine.DeletionTimestamp.IsZero() {
			image := nodetask.Image(spec.NodeTasks, config, cmp.Or(machine.Spec.Version, spec.Version))
			p.Servers = append(p.Servers, restartedServer{Machine: machine.Name, Node: machine.Status.NodeRef.Name, Image: image})
		}
	}
	if wait := nodetask.WaitForDigest(spec.NodeTasks, config, spec.Version, spec.KThreesConfigSpec.AgentConfig.Registries); wait != "" && !p.InProgress {
		p.Delays = append(p.Delays, wait)
	}
	count := cmp.Or(len(p.Servers), int(ptr.Deref(spec.Replicas, 1)))
	p.Outage = target.RestartOutage(count, k3s.UsesDatastore(&spec.KThreesConfigSpec))
	return p, checkRotation(ctx, s, p, machines)
}

// serverConfig returns the K3s settings in the control plane's spec. It ignores drop-in files whose content comes from a Secret.
func serverConfig(s *target.Scope) k3s.Config {
	return speccheck.DropIns{}.ServerSettings(s.Cluster, &s.KThrees().Spec.KThreesConfigSpec)
}

// obstacleError returns an error that lists the obstacles, or nil if there are none.
func (p *rotationPlan) obstacleError() error {
	if len(p.Obstacles) == 0 {
		return nil
	}
	return fmt.Errorf("nothing was changed. The tokens of Cluster %s/%s cannot be rotated now:\n  %s", p.Namespace, p.Cluster, strings.Join(p.Obstacles, "\n  "))
}

// effects returns the part of the plan that the user must confirm.
func (p *rotationPlan) effects() string {
	w := &strings.Builder{}
	fmt.Fprintln(w, "K3s restarts on one server at a time. Pods keep running, and no machine is replaced.")
	if p.Outage != "" {
		fmt.Fprintf(w, "%s.\n", p.Outage)
	}
	fmt.Fprintf(w, "From %s to %s, no machine can join and no server is remediated.\n",
		controlplanev1.TokenRotationPreparing, controlplanev1.TokenRotationCommitting)
	fmt.Fprintln(w, "Workers are not changed. A worker that later loses its Node or its certificate cannot rejoin with the previous token.")
	if len(p.Servers) > 0 {
		table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
		fmt.Fprint(table, "\nSERVER TO RESTART\tNODE\tTASK IMAGE\n")
		for _, server := range p.Servers {
			output.Row(table, server.Machine, server.Node, server.Image)
		}
		_ = table.Flush() // Writing to a strings.Builder cannot fail.
	}
	fmt.Fprintln(w)
	printLabeled(w, "Warning", p.Warnings)
	printLabeled(w, "Delay", p.Delays)
	return w.String()
}

// Text implements [cli.TextPrinter].
func (p *rotationPlan) Text(w io.Writer) error {
	fmt.Fprintf(w, "A token rotation of Cluster %s/%s has these steps:\n", p.Namespace, p.Cluster)
	for i, step := range p.Steps {
		fmt.Fprintf(w, "  %d. %s: %s\n", i+1, step.Phase, step.Description)
	}
	fmt.Fprint(w, "\n", p.effects())
	printLabeled(w, "Obstacle", p.Obstacles)
	conclusion := "Found no obstacle. The operator also checks the servers' hosts when the rotation starts."
	switch {
	case len(p.Obstacles) > 0:
		conclusion = "The tokens cannot be rotated until the obstacles are resolved."
	case p.InProgress:
		conclusion = "A rotation is already in progress. Without --dry-run, the command follows it."
	}
	_, err := fmt.Fprintln(w, conclusion, "Nothing was changed.")
	return err
}

func printLabeled(w io.Writer, label string, messages []string) {
	for _, message := range messages {
		fmt.Fprintf(w, "%s: %s\n", label, output.OneLine(message))
	}
}
