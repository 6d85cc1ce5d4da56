package diff

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// requests returns the reasons why the changed control plane affects all servers, as [outdated.Requests] does. It includes an
// earlier request for a CA rotation that has not finished in place.
func (c *comparison) requests(changed *controlplanev1.KThreesControlPlane, servers []clusterv1.Machine) []string {
	live := c.KThrees().DeepCopy()
	rollout := &live.Spec.Rollout
	// A CA rotation restarts all servers, so it has not finished if a server was started before the request.
	if !rollout.Strategy.ReplacesMachines() && slices.ContainsFunc(servers, func(server clusterv1.Machine) bool {
		return inplace.LastStart(&server).Before(rollout.RotateCAsAfter.Time)
	}) {
		rollout.RotateCAsAfter = metav1.Time{}
	}
	return outdated.Requests(live, changed, c.now)
}

// compareInPlace records which servers the InPlace strategy of the changed control plane would restart or replace, and which would wait.
func (c *comparison) compareInPlace(ctx context.Context, o *objectDiff, changed *controlplanev1.KThreesControlPlane, servers []clusterv1.Machine) error {
	spec, ofAll := &changed.Spec, c.requests(changed, servers)
	mayReplace := spec.Rollout.Strategy.ReplacesMachines()
	// Without a change of rotateCAsAfter, only a restore remains. A restore replaces the servers with every strategy.
	restore := outdated.Requests(changed, changed, c.now)
	rotatesInPlace := !mayReplace && len(ofAll) > len(restore)
	rotatesByReplacement := mayReplace && len(ofAll) > len(restore)
	replacesAll := len(restore) > 0 || rotatesByReplacement
	record := initialization.Parse(c.KThrees()).Record
	for i := range servers {
		if !servers[i].DeletionTimestamp.IsZero() {
			continue
		}
		server, err := c.ReadServer(ctx, &servers[i])
		if err != nil {
			return err
		}
		server.PreviousCAs = record != nil && slices.Contains(record.FormerCAs, servers[i].Name)
		machine := affectedMachine{Machine: servers[i].Name, Reasons: append(outdated.Reasons(spec, server, c.now), ofAll...)}
		server.PreviousCAs = server.PreviousCAs || rotatesInPlace
		fields := outdated.Compare(spec, server, c.now)
		machine.RestartFields, machine.ReplaceFields = fields.Restart, fields.Replace
		fallsBack := mayReplace && len(fields.Replace) > 0
		switch {
		case replacesAll || fallsBack:
			o.Replaced = append(o.Replaced, machine)
		case len(fields.Replace) > 0:
			o.Waiting, o.BlockedFields = append(o.Waiting, machine), append(o.BlockedFields, fields.Replace...)
		case fields.InPlace():
			o.Restarted = append(o.Restarted, machine)
		}
	}
	o.BlockedFields = slices.Compact(slices.Sorted(slices.Values(o.BlockedFields)))
	if len(o.Waiting) > 0 {
		o.Waiting, o.Restarted = append(o.Waiting, o.Restarted...), nil
		o.allowReplacement = inplace.AllowReplacement(c.Cluster)
	}
	if len(o.Restarted) > 0 && len(servers) == 1 {
		o.Outage = target.RestartOutage(1, false)
	}
	return nil
}

// blockedError returns an error if a change would wait, because the strategy forbids the replacement that it requires.
func (d *specDiff) blockedError() error {
	for _, o := range d.Objects {
		if len(o.BlockedFields) > 0 {
			return fmt.Errorf("the operator would not apply the change of %s, because it requires new servers. %s. Revert the change, or %s",
				strings.Join(o.BlockedFields, ", "), inplace.ReplacementErases, o.allowReplacement)
		}
	}
	return nil
}

// mayUpdateWorkersInPlace reports whether Cluster API might give a MachineDeployment's machines a new version without replacing
// them. Only the extension can decide that, so the result is never certain.
func (c *comparison) mayUpdateWorkersInPlace(ctx context.Context, deployment *clusterv1.MachineDeployment) bool {
	if deployment.Spec.Template.Spec.Bootstrap.ConfigRef.APIGroup != bootstrapv1.GroupVersion.Group ||
		deployment.Spec.Rollout.Strategy.Type == clusterv1.OnDeleteMachineDeploymentStrategyType {
		return false
	}
	extensions := &runtimev1.ExtensionConfigList{}
	if err := c.Client.List(ctx, extensions); err != nil {
		// Many users may not list ExtensionConfigs. The strategy of the servers is then the only hint.
		return target.LacksPermission(err) && c.UpdatesInPlace()
	}
	return slices.ContainsFunc(extensions.Items, func(extension runtimev1.ExtensionConfig) bool {
		return slices.ContainsFunc(extension.Status.Handlers, func(handler runtimev1.ExtensionHandler) bool {
			return handler.RequestHook.Hook == "CanUpdateMachineSet"
		}) && c.maySelectNamespace(ctx, extension.Spec.NamespaceSelector)
	})
}

// maySelectNamespace returns false only if an ExtensionConfig's selector is known not to match the cluster's namespace.
func (c *comparison) maySelectNamespace(ctx context.Context, namespaces *metav1.LabelSelector) bool {
	namespace := &corev1.Namespace{}
	if namespaces == nil || c.Client.Get(ctx, client.ObjectKey{Name: c.Cluster.Namespace}, namespace) != nil {
		return true
	}
	selector, err := metav1.LabelSelectorAsSelector(namespaces)
	return err != nil || selector.Matches(labels.Set(namespace.Labels))
}
