// Package remotemachine stands in for the infrastructure provider of k0smotron v2.1.0. Like that provider, it reserves the first
// free host of a pool, repeats a failed bootstrap, returns a host to its pool even if the cleanup fails, and sets the provider IDs of Nodes.
package remotemachine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/environment"
)

const (
	group       = "infrastructure.cluster.x-k8s.io"
	provisioned = `{"status":{"initialization":{"provisioned":true}}}`
)

// CRDs returns the provider's kinds, without schemas.
func CRDs() (manifests []byte) {
	for _, kind := range []string{"RemoteCluster", "RemoteMachine", "RemoteMachineTemplate", "PooledRemoteMachine"} {
		manifests = fmt.Appendf(manifests, `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[1]ss.%[2]s, labels: {cluster.x-k8s.io/v1beta2: v1beta2}}
spec:
  group: %[2]s
  scope: Namespaced
  names: {kind: %[3]s, plural: %[1]ss}
  versions:
  - {name: v1beta2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`, strings.ToLower(kind), group, kind)
	}
	return manifests
}

// object has the fields of all of the provider's kinds.
type object struct {
	raw *unstructured.Unstructured

	Spec struct {
		Pool       string `json:"pool"`
		ProviderID string `json:"providerID"`
		Machine    host   `json:"machine"`
	} `json:"spec"`
}

type provider struct {
	at        *environment.Management
	namespace string

	// reserved maps the name of a PooledRemoteMachine to that of its RemoteMachine. busy has the RemoteMachines that are being reconciled.
	reserved, busy sync.Map
}

// Run reconciles the objects of a namespace until ctx ends. It writes errors to log.
func Run(ctx context.Context, at *environment.Management, namespace string, log io.Writer) {
	p := &provider{at: at, namespace: namespace}
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		for _, cluster := range p.list(ctx, "RemoteCluster") {
			_ = p.patch(ctx, cluster, provisioned) // The next round tries again.
		}
		for _, remote := range p.list(ctx, "RemoteMachine") {
			if _, busy := p.busy.LoadOrStore(remote.raw.GetName(), true); busy {
				continue
			}
			go func() {
				defer p.busy.Delete(remote.raw.GetName())
				if err := p.reconcile(ctx, remote); err != nil {
					fmt.Fprintln(log, remote.raw.GetName(), err)
				}
			}()
		}
	}, 2*time.Second)
}

// list returns the objects of a kind in the order of their names, or nil after an error.
func (p *provider) list(ctx context.Context, kind string) (objects []object) {
	list := &unstructured.UnstructuredList{}
	list.SetAPIVersion(group + "/v1beta2")
	list.SetKind(kind)
	if p.at.Client.List(ctx, list, client.InNamespace(p.namespace)) != nil {
		return nil
	}
	for _, item := range list.Items {
		o := object{raw: &item}
		spec, _, _ := unstructured.NestedMap(item.Object, "spec")
		if runtime.DefaultUnstructuredConverter.FromUnstructured(spec, &o.Spec) == nil {
			objects = append(objects, o)
		}
	}
	return objects
}

func (p *provider) patch(ctx context.Context, o object, patch string) error {
	return p.at.Client.Patch(ctx, o.raw, client.RawPatch(types.MergePatchType, []byte(patch)))
}

func (p *provider) reconcile(ctx context.Context, remote object) error {
	deleted := remote.raw.GetDeletionTimestamp() != nil
	if !deleted && len(remote.raw.GetFinalizers()) == 0 {
		return p.patch(ctx, remote, `{"metadata":{"finalizers":["remotemachine.k0smotron.io/finalizer"]}}`)
	}
	machine := &clusterv1.Machine{}
	err := p.at.Client.Get(ctx, client.ObjectKeyFromObject(remote.raw), machine)
	if err != nil || machine.Spec.Bootstrap.DataSecretName == nil || annotations.HasPaused(remote.raw) {
		return err
	}
	pooled := p.hostOf(ctx, remote, !deleted)
	if pooled == nil {
		// k0smotron also fails a deletion, because it reads the host's SSH key first.
		return errors.New("the RemoteMachine has no host")
	}
	target := pooled.Spec.Machine
	if deleted {
		_ = p.run(ctx, target, nil, target.CleanUpCommands) // k0smotron only logs the error.
		p.reserved.Delete(pooled.raw.GetName())
		return p.patch(ctx, remote, `{"metadata":{"finalizers":null}}`)
	}
	// k0smotron copies the address in every reconcile, but sets the provider ID only once.
	if err := p.patch(ctx, remote, fmt.Sprintf(`{"spec":{"address":%q,"port":%d}}`, target.Address, target.Port)); err != nil {
		return err
	}
	if remote.Spec.ProviderID != "" {
		return p.setProviderID(ctx, machine)
	}
	if err := p.provision(ctx, target, *machine.Spec.Bootstrap.DataSecretName); err != nil {
		return err
	}
	return p.patch(ctx, remote, fmt.Sprintf(`{"spec":{"providerID":"remote-machine://%s"},`+
		`"status":{"initialization":{"provisioned":true},"addresses":[{"type":"ExternalIP","address":%q}]}}`, target, target.Address))
}

// hostOf returns the PooledRemoteMachine of a RemoteMachine, or nil. If reserve is true, it may reserve a free one.
func (p *provider) hostOf(ctx context.Context, remote object, reserve bool) *object {
	all, name := p.list(ctx, "PooledRemoteMachine"), remote.raw.GetName()
	for _, pooled := range all {
		if owner, _ := p.reserved.Load(pooled.raw.GetName()); owner == name {
			return &pooled
		}
	}
	for _, pooled := range all {
		if !reserve || pooled.Spec.Pool != remote.Spec.Pool {
			continue
		}
		if _, taken := p.reserved.LoadOrStore(pooled.raw.GetName(), name); !taken {
			return &pooled
		}
	}
	return nil
}

// setProviderID finds a Machine's Node by its label. k0smotron also compares names and addresses, which differ behind NAT.
func (p *provider) setProviderID(ctx context.Context, machine *clusterv1.Machine) error {
	if machine.Status.NodeRef.IsDefined() || machine.Spec.ProviderID == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	workload, err := p.at.Workload(ctx, p.namespace, machine.Spec.ClusterName)
	if err != nil {
		return err
	}
	defer workload.Close()
	if workload.Config.Proxy != nil {
		return errors.New("k0smotron ignores the proxy of a kubeconfig when it lists Nodes")
	}
	nodes := &corev1.NodeList{}
	if err := workload.Client.List(ctx, nodes, client.MatchingLabels{"k0smotron.io/machine-name": machine.Name}); err != nil || len(nodes.Items) == 0 {
		return err
	}
	nodes.Items[0].Spec.ProviderID = machine.Spec.ProviderID
	return workload.Client.Update(ctx, &nodes.Items[0])
}
