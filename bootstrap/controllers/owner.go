package controllers

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

const (
	machineKind     = "Machine"
	machinePoolKind = "MachinePool"
)

// owner holds the fields that the controller needs from the Machine or MachinePool that owns a config.
type owner struct {
	// Object is a *clusterv1.Machine or a *clusterv1.MachinePool.
	client.Object

	kind    string
	cluster string
	version string

	// dataSecretName is the bootstrap data Secret that a Machine already uses, or empty if it has none. It is always empty for a
	// MachinePool, whose data can be replaced at any time.
	dataSecretName string

	controlPlane bool

	// infrastructure is the kind of the infrastructure machine or machine pool, for example AWSMachine.
	infrastructure string

	// joined is true if the Machine has a Node, and therefore no longer needs its bootstrap data.
	joined bool
}

// machine returns the KThreesConfig's owner as a Machine, or nil if the owner is a MachinePool.
func (o *owner) machine() *clusterv1.Machine {
	machine, _ := o.Object.(*clusterv1.Machine)
	return machine
}

// findOwner returns the Machine or MachinePool that owns and references the KThreesConfig, or nil if there is none. It ignores
// the UID in the owner reference, because after a restore from backup that UID is stale until Cluster API updates it.
func findOwner(ctx context.Context, reader client.Reader, config *bootstrapv1.KThreesConfig) (*owner, error) {
	for _, ref := range config.OwnerReferences {
		group, err := schema.ParseGroupVersion(ref.APIVersion)
		if err != nil || group.Group != clusterv1.GroupVersion.Group {
			continue
		}
		found, err := readOwner(ctx, reader, ref.Kind, client.ObjectKey{Namespace: config.Namespace, Name: ref.Name}, config.Name)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil || found != nil {
			return found, err
		}
	}
	return nil, nil
}

// isOwnedByMachinePool reports whether a MachinePool owns the config.
func isOwnedByMachinePool(config *bootstrapv1.KThreesConfig) bool {
	return slices.ContainsFunc(config.OwnerReferences, func(ref metav1.OwnerReference) bool { return ref.Kind == machinePoolKind })
}

// readOwner fetches a Machine or MachinePool. It returns nil if kind is neither of these, or if the object does not reference the
// named KThreesConfig.
func readOwner(ctx context.Context, reader client.Reader, kind string, key client.ObjectKey, config string) (*owner, error) {
	switch kind {
	case machineKind:
		machine := &clusterv1.Machine{}
		if err := reader.Get(ctx, key, machine); err != nil {
			return nil, fmt.Errorf("reading Machine %s: %w", key.Name, err)
		}
		return ownerFromMachine(machine, config), nil
	case machinePoolKind:
		pool := &clusterv1.MachinePool{}
		if err := reader.Get(ctx, key, pool); err != nil {
			return nil, fmt.Errorf("reading MachinePool %s: %w", key.Name, err)
		}
		return ownerFromMachinePool(pool, config), nil
	}
	return nil, nil
}

func ownerFromMachine(machine *clusterv1.Machine, config string) *owner {
	if configNameOf(machine.Spec.Bootstrap) != config {
		return nil
	}
	return &owner{
		Object:         machine,
		kind:           machineKind,
		cluster:        machine.Spec.ClusterName,
		version:        machine.Spec.Version,
		dataSecretName: ptr.Deref(machine.Spec.Bootstrap.DataSecretName, ""),
		controlPlane:   util.IsControlPlaneMachine(machine),
		infrastructure: machine.Spec.InfrastructureRef.Kind,
		joined:         machine.Status.NodeRef.IsDefined(),
	}
}

func ownerFromMachinePool(pool *clusterv1.MachinePool, config string) *owner {
	template := pool.Spec.Template.Spec
	if configNameOf(template.Bootstrap) != config {
		return nil
	}
	return &owner{
		Object: pool, kind: machinePoolKind, cluster: pool.Spec.ClusterName, version: template.Version, infrastructure: template.InfrastructureRef.Kind,
	}
}

// configNameOf returns the name of the referenced KThreesConfig, or "" if the reference is to a different kind.
func configNameOf(bootstrap clusterv1.Bootstrap) string {
	ref := bootstrap.ConfigRef
	if ref.APIGroup != bootstrapv1.GroupVersion.Group || ref.Kind != bootstrapv1.KThreesConfigKind {
		return ""
	}
	return ref.Name
}

// dockerKinds lists the infrastructure kinds of the Cluster API Docker provider.
var dockerKinds = []string{"DockerMachine", "DockerMachinePool", "DevMachine", "DevMachinePool"}

// onDocker reports whether the machine uses the Cluster API Docker provider. That provider interprets the bootstrap data itself
// instead of running cloud-init. It cannot decompress files, and has no size limit.
func (o *owner) onDocker() bool {
	return slices.Contains(dockerKinds, o.infrastructure)
}

// mayLimitSize returns false if the infrastructure provider is known to accept bootstrap data of any size.
func (o *owner) mayLimitSize() bool {
	return !o.onDocker() && !existinghosts.IsMachineKind(o.infrastructure)
}
