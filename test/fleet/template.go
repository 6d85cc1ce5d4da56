package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/fakek3s"
)

const (
	// coreProgram is the binary of Cluster API's core controllers. It runs only while the template is created.
	coreProgram = "cluster-api-core"

	templateTimeout = 10 * time.Minute
)

// createTemplate creates the first cluster with the real controllers, stops them, and keeps the result as the template.
func (f *fleet) createTemplate(ctx context.Context) (err error) {
	core, err := f.startManager(ctx, program{name: strings.ToLower(f.provider.name) + "-core", file: coreProgram})
	if err != nil {
		return err
	}
	defer core.stop()
	defer f.stopProvider()
	if err := f.startProvider(ctx); err != nil {
		return err
	}
	if err := f.createCluster(ctx, templateName); err != nil {
		return err
	}
	err = await(ctx, templateTimeout, time.Second, func(ctx context.Context) (string, error) {
		if err := errors.Join(core.checkRunning(), f.checkRunning(), f.bootMachines(ctx)); err != nil {
			return "", err
		}
		return f.pendingTemplate(ctx)
	})
	if err == nil {
		err = f.awaitNoWrites(ctx)
	}
	if err != nil {
		return fmt.Errorf("creating the template cluster (logs are in %s): %w", f.options.logs, err)
	}
	core.stop()
	f.stopProvider()
	f.template, err = f.readTemplate(ctx)
	return err
}

// pendingTemplate returns what the template is waiting for, or "" if it is complete and healthy.
func (f *fleet) pendingTemplate(ctx context.Context) (string, error) {
	if problem, err := f.unhealthy(ctx); problem != "" || err != nil {
		return "a healthy control plane: " + problem, err
	}
	machines := &clusterv1.MachineList{}
	if err := f.env.Client.List(ctx, machines); err != nil {
		return "", fmt.Errorf("listing Machines: %w", err)
	}
	if want := f.size() * (f.options.servers + f.options.workers); len(machines.Items) != want {
		return fmt.Sprintf("%d Machines; %d exist", want, len(machines.Items)), nil
	}
	for _, machine := range machines.Items {
		if !conditions.IsTrue(&machine, clusterv1.MachineAvailableCondition) {
			return fmt.Sprintf("Machine %s to become available: %s", machine.Name, conditions.GetMessage(&machine, clusterv1.MachineReadyCondition)), nil
		}
	}
	return "", nil
}

// awaitNoWrites waits until the controllers have written nothing for quietTime.
func (f *fleet) awaitNoWrites(ctx context.Context) error {
	previous := int64(-1)
	return await(ctx, templateTimeout, quietTime, func(context.Context) (string, error) {
		position, err := f.audit.position()
		if err != nil || position == previous {
			return "", err
		}
		previous = position
		return "the controllers to stop writing", nil
	})
}

func customResource(kind schema.GroupVersionKind, name string, spec map[string]any) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	u.SetGroupVersionKind(kind)
	u.SetNamespace(namespace)
	u.SetName(name)
	return u
}

func infrastructureObject(kind, name string, spec map[string]any) *unstructured.Unstructured {
	return customResource(builder.InfrastructureGroupVersion.WithKind(kind), name, spec)
}

func referenceTo(object *unstructured.Unstructured) clusterv1.ContractVersionedObjectReference {
	return clusterv1.ContractVersionedObjectReference{APIGroup: object.GroupVersionKind().Group, Kind: object.GetKind(), Name: object.GetName()}
}

// createCluster creates the objects that a user applies, with the defaults that Cluster API's webhooks would add.
func (f *fleet) createCluster(ctx context.Context, name string) error {
	endpoint, err := f.workloads.add(name)
	if err != nil {
		return err
	}
	infraCluster := infrastructureObject(builder.GenericInfrastructureClusterKind, name, map[string]any{})
	machineTemplate := infrastructureObject(builder.GenericInfrastructureMachineTemplateKind, name,
		map[string]any{"template": map[string]any{"spec": map[string]any{"instanceType": "standard-4"}}})
	spec := map[string]any{
		"replicas": f.options.servers, "version": f.provider.version,
		"machineTemplate": map[string]any{"spec": map[string]any{"infrastructureRef": referenceTo(machineTemplate)}},
		"rollout":         map[string]any{"strategy": map[string]any{"type": "RollingUpdate", "rollingUpdate": map[string]any{"maxSurge": 1}}},
	}
	if err := json.Unmarshal([]byte(f.provider.spec), &spec); err != nil {
		return fmt.Errorf("decoding the control plane spec: %w", err)
	}
	controlPlane := customResource(f.provider.kind, name, spec)
	controlPlane.SetLabels(map[string]string{clusterv1.ClusterNameLabel: name})
	objects := []client.Object{infraCluster, machineTemplate, controlPlane, envtest.Cluster(namespace, name, func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "127.0.0.1", Port: int32(endpoint.port)}
		c.Spec.ControlPlaneRef = referenceTo(controlPlane)
	})}
	if f.options.workers > 0 {
		objects = append(objects, f.workerObjects(name, machineTemplate)...)
	}
	for _, object := range objects {
		if err := f.env.Client.Create(ctx, object); err != nil {
			return fmt.Errorf("creating the objects of cluster %s: %w", name, err)
		}
	}
	return f.patchStatus(ctx, infraCluster, `{"initialization":{"provisioned":true}}`)
}

// workerObjects returns a MachineDeployment and its bootstrap template.
func (f *fleet) workerObjects(cluster string, machineTemplate *unstructured.Unstructured) []client.Object {
	name := cluster + "-workers"
	config := customResource(f.provider.configTemplate, name, map[string]any{"template": map[string]any{"spec": map[string]any{"format": "cloud-config"}}})
	labels := map[string]string{clusterv1.ClusterNameLabel: cluster, clusterv1.MachineDeploymentNameLabel: name}
	deployment := &clusterv1.MachineDeployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: map[string]string{clusterv1.ClusterNameLabel: cluster}},
		Spec: clusterv1.MachineDeploymentSpec{
			ClusterName: cluster, Replicas: new(int32(f.options.workers)), Selector: metav1.LabelSelector{MatchLabels: labels},
			Template: clusterv1.MachineTemplateSpec{
				ObjectMeta: clusterv1.ObjectMeta{Labels: labels},
				Spec: clusterv1.MachineSpec{
					ClusterName: cluster, Version: f.provider.version,
					Bootstrap: clusterv1.Bootstrap{ConfigRef: referenceTo(config)}, InfrastructureRef: referenceTo(machineTemplate),
				},
			},
		},
	}
	deployment.Spec.Rollout.Strategy = clusterv1.MachineDeploymentRolloutStrategy{
		Type:          clusterv1.RollingUpdateMachineDeploymentStrategyType,
		RollingUpdate: clusterv1.MachineDeploymentRolloutStrategyRollingUpdate{MaxSurge: new(intstr.FromInt32(1)), MaxUnavailable: new(intstr.FromInt32(0))},
	}
	return []client.Object{config, deployment}
}

// bootMachines acts as the infrastructure provider. It boots every Machine that has bootstrap data and no provider ID.
func (f *fleet) bootMachines(ctx context.Context) error {
	machines := &clusterv1.MachineList{}
	if err := f.env.Client.List(ctx, machines); err != nil {
		return fmt.Errorf("listing Machines: %w", err)
	}
	for _, cluster := range f.workloads.all() {
		for _, machine := range machines.Items {
			if machine.Spec.ClusterName != cluster.name || machine.Spec.Bootstrap.DataSecretName == nil || machine.Spec.ProviderID != "" {
				continue
			}
			if err := f.boot(ctx, f.env.Client, cluster, &machine); err != nil {
				return fmt.Errorf("booting Machine %s: %w", machine.Name, err)
			}
		}
	}
	return nil
}

// boot is idempotent.
func (f *fleet) boot(ctx context.Context, reader client.Reader, cluster *workload, machine *clusterv1.Machine) error {
	credentials, err := secretsOf(ctx, reader, cluster.name)
	if err != nil {
		return err
	}
	objects := []client.Object{&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: metav1.NamespaceSystem}}}
	if _, err := cluster.store.get(objectID{kind: nodeKind, name: machine.Name}); err != nil {
		objects = append(objects, f.provider.objects(machine, credentials)...)
	}
	if util.IsControlPlaneMachine(machine) {
		if err := cluster.endpoint.startServer(machine.Name, credentials); err != nil {
			return err
		}
	}
	for _, object := range objects {
		if err := cluster.store.create(object); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	infra := infrastructureObject(builder.GenericInfrastructureMachineKind, machine.Spec.InfrastructureRef.Name, nil)
	patch := fmt.Appendf(nil, `{"spec":{"providerID":%q}}`, providerID(machine))
	if err := f.env.Client.Patch(ctx, infra, client.RawPatch(types.MergePatchType, patch)); err != nil {
		return fmt.Errorf("setting the provider ID: %w", err)
	}
	return f.patchStatus(ctx, infra, fmt.Sprintf(
		`{"initialization":{"provisioned":true},"addresses":[{"type":"InternalIP","address":%q},{"type":"Hostname","address":%q}]}`,
		fakek3s.Address(machine.Name), machine.Name))
}

func (f *fleet) patchStatus(ctx context.Context, object *unstructured.Unstructured, status string) error {
	if err := f.env.Client.Status().Patch(ctx, object, client.RawPatch(types.MergePatchType, []byte(`{"status":`+status+`}`))); err != nil {
		return fmt.Errorf("patching the status of %s %s: %w", object.GetKind(), object.GetName(), err)
	}
	return nil
}

func secretsOf(ctx context.Context, reader client.Reader, cluster string) (secrets, error) {
	list := &corev1.SecretList{}
	if err := reader.List(ctx, list, client.MatchingLabels{clusterv1.ClusterNameLabel: cluster}); err != nil {
		return nil, fmt.Errorf("listing the Secrets of cluster %s: %w", cluster, err)
	}
	found := secrets{}
	for _, secret := range list.Items {
		found[strings.TrimPrefix(secret.Name, cluster)] = secret.Data
	}
	return found, nil
}
