package plugin

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// rollable is a control plane or a MachineDeployment.
type rollable interface {
	reference() reference
	restart(ctx context.Context, now time.Time) (*change, error)
	pause(ctx context.Context) (*change, error)
	resume(ctx context.Context) (*change, error)

	// readRollout reads the object again, and then its Machines. The order matters: once the Cluster or the object reports a change as
	// processed, all later reads include the effects of that change.
	readRollout(ctx context.Context) (*rolloutState, error)
}

const (
	rolloutShort = "Restart, pause, resume or wait for a rollout"
	rolloutLong  = `Manage the rollout of K3s control planes and MachineDeployments. There is no undo or history: to roll back,
apply the previous spec. For a KubeadmControlPlane, use "clusterctl alpha rollout".

Name one or more objects as in kubectl:

  kthreescontrolplane/NAME   or k3cp/NAME
  machinedeployment/NAME     or md/NAME
  KIND NAME...
  KIND --selector LABELS
  NAME                       the control plane of this Cluster

A kind can be singular, plural or short, in any case, with or without its API group. Unlike in kubectl, a kind alone does not select all
objects, and nothing is changed if a named object does not exist. With -o json, one document is printed per object.`
	rolloutExample = `  # Replace every server of a control plane, and wait until that is done
  ROLLOUT restart kthreescontrolplane/my-cluster-control-plane
  ROLLOUT status kthreescontrolplane/my-cluster-control-plane`
)

// rolloutGroup is "clusterctl k3s rollout", and the root of "clusterctl rollout".
func (c *command) rolloutGroup() *cobra.Command {
	cmd := group("rollout", rolloutShort, c.restart(), c.rolloutStatus(), c.pause(), c.resume())
	cmd.Long, cmd.Example = rolloutLong, c.access.program.examples(rolloutExample)
	return cmd
}

func (c *command) restart() *cobra.Command {
	return c.changeRollouts(&cobra.Command{
		Use: "restart", Short: "Replace every Machine in a rolling update",
		Long: `Replace every Machine of a control plane or a MachineDeployment in a rolling update, by setting spec.rollout.after to the
current time. Servers are replaced one at a time, and workers according to their rollout strategy. The join token and the
certificate authorities do not change. The command fails if the object is paused, is being deleted, or has a rollout.after in
the future.

With a ClusterClass, the time is written where Cluster API does not revert it. For a control plane, that is
spec.topology.controlPlane.rollout.after of the Cluster, or the control plane's own field if the class references API version
v1beta1 or v1beta2. For a MachineDeployment, it is the MachineDeployment's own field, unless the topology already sets
rollout.after: any rollout setting in the topology discards the rollout strategy of the class.`,
		Example: `  # Replace the servers
  ROLLOUT restart kthreescontrolplane/my-cluster-control-plane

  # Replace the workers of two MachineDeployments
  ROLLOUT restart machinedeployment my-cluster-md-0 my-cluster-md-1

  # Replace the workers of all MachineDeployments of a cluster
  ROLLOUT restart md -l cluster.x-k8s.io/cluster-name=my-cluster`,
	}, func(ctx context.Context, r rollable) (*change, error) { return r.restart(ctx, c.now()) })
}

func (c *command) pause() *cobra.Command {
	return c.changeRollouts(&cobra.Command{
		Use: "pause", Short: "Pause a control plane or a MachineDeployment",
		Long: `Pause a control plane with the annotation ` + clusterv1.PausedAnnotation + `. Until it is resumed, servers are neither replaced
nor scaled, and no lost Secret is restored. The servers keep running.

A MachineDeployment is paused with spec.paused. It still scales, but replaces no Machine.`,
		Example: `  ROLLOUT pause kthreescontrolplane/my-cluster-control-plane
  ROLLOUT pause machinedeployment/my-cluster-md-0`,
	}, func(ctx context.Context, r rollable) (*change, error) { return r.pause(ctx) })
}

func (c *command) resume() *cobra.Command {
	return c.changeRollouts(&cobra.Command{
		Use: "resume", Short: "Resume a paused control plane or MachineDeployment",
		Long: `Resume a control plane by removing the annotation ` + clusterv1.PausedAnnotation + `. Resume a MachineDeployment by removing
the same annotation and setting spec.paused to false.`,
		Example: `  ROLLOUT resume kthreescontrolplane/my-cluster-control-plane
  ROLLOUT resume machinedeployment/my-cluster-md-0`,
	}, func(ctx context.Context, r rollable) (*change, error) { return r.resume(ctx) })
}

// changeRollouts makes cmd apply a change to each named object. Nothing is changed unless all objects exist, because a mistyped kind is
// parsed as a Cluster name. If the change fails for one object, the remaining objects are still changed.
func (c *command) changeRollouts(cmd *cobra.Command, apply func(context.Context, rollable) (*change, error)) *cobra.Command {
	return c.withRolloutArgs(cmd, func(ctx context.Context, m *management, references []reference) error {
		var objects []rollable
		for _, r := range references {
			object, err := m.findRollable(ctx, r)
			if err != nil {
				return err
			}
			if !slices.ContainsFunc(objects, func(other rollable) bool { return other.reference() == object.reference() }) {
				objects = append(objects, object)
			}
		}
		var failed error
		for _, object := range objects {
			failed = errors.Join(failed, c.report(apply(ctx, object)))
		}
		return failed
	})
}

// withRolloutArgs adds the arguments and flags that select objects to a rollout command.
func (c *command) withRolloutArgs(cmd *cobra.Command, run func(context.Context, *management, []reference) error) *cobra.Command {
	selector := ""
	cmd.Flags().StringVarP(&selector, "selector", "l", "", "Select the objects of KIND by their labels, as in kubectl.")
	cmd.Use += " (KIND/NAME... | KIND NAME... | CLUSTER...)"
	cmd.Example = c.access.program.examples(cmd.Example)
	cmd.ValidArgsFunction = c.completeReferences(kindControlPlane, kindMachineDeployment)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c.access.timeout = rolloutRequestTimeout
		m, references, err := c.access.selectObjects(cmd.Context(), args, selector)
		if err != nil {
			return err
		}
		return run(cmd.Context(), m, references)
	}
	return cmd
}

// selectObjects returns a client and the objects that the arguments name. With a selector, the only argument is a list of kinds.
func (a access) selectObjects(ctx context.Context, args []string, selector string) (*management, []reference, error) {
	if selector != "" {
		return a.selectByLabels(ctx, args, selector)
	}
	if len(args) == 0 {
		return nil, nil, errors.New("no object was specified: add kthreescontrolplane/NAME, machinedeployment/NAME or the name of a Cluster")
	}
	references, err := parseReferences(args)
	if err != nil {
		return nil, nil, err
	}
	m, err := a.connect()
	return m, references, err
}

func (a access) selectByLabels(ctx context.Context, args []string, selector string) (*management, []reference, error) {
	if len(args) != 1 {
		return nil, nil, errors.New("--selector needs a kind and no name, as in: machinedeployment --selector " + shellWords(selector))
	}
	kinds, err := parseKinds(args[0])
	if err != nil {
		return nil, nil, err
	}
	labelled, err := labels.Parse(selector)
	if err != nil {
		return nil, nil, fmt.Errorf("reading --selector: %w", err)
	}
	if labelled.Empty() {
		return nil, nil, errors.New("--selector is empty: specify a label, such as env=staging")
	}
	m, err := a.connect()
	if err != nil {
		return nil, nil, err
	}
	var references []reference
	for _, k := range kinds {
		found, err := m.listReferences(ctx, k, labelled)
		if err != nil {
			return nil, nil, err
		}
		references = append(references, found...)
	}
	if len(references) == 0 {
		return nil, nil, fmt.Errorf("no %s in namespace %s has the labels %s: check the labels, or choose a different namespace with -n",
			args[0], m.namespace, labelled)
	}
	return m, references, nil
}

// findRollable reads the referenced object and its Cluster. A reference to a Cluster selects its control plane.
func (m *management) findRollable(ctx context.Context, r reference) (rollable, error) {
	if r.kind == kindMachineDeployment {
		return m.findWorkerGroup(ctx, r.name)
	}
	return m.find(ctx, target{name: r.name, controlPlane: r.kind == kindControlPlane})
}
