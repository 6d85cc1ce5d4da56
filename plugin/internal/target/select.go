package target

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// FindClusters connects to the management cluster and lists the Clusters that have a K3s control plane, hosted or not, and match selector.
func (a Access) FindClusters(ctx context.Context, selector labels.Selector, allNamespaces bool) (*Management, []clusterv1.Cluster, error) {
	m, err := a.Connect()
	if err != nil {
		return nil, nil, err
	}
	if allNamespaces {
		m.Namespace = ""
		m.hasImplicitNamespace = false
	}
	if err := m.PreferOwnNamespace(ctx); err != nil {
		return nil, nil, err
	}
	clusters, err := m.ListClusters(ctx, selector)
	return m, clusters, err
}

// ListClusters returns the Clusters that have a K3s control plane and match the selector.
func (m *Management) ListClusters(ctx context.Context, selector labels.Selector) ([]clusterv1.Cluster, error) {
	clusters := &clusterv1.ClusterList{}
	if err := m.List(ctx, clusters, client.InNamespace(m.Namespace), client.MatchingLabelsSelector{Selector: selector}); meta.IsNoMatchError(err) {
		return nil, fmt.Errorf("the cluster at %s does not have Cluster API 1.11 or newer (%w): "+
			"select a different cluster with --kubeconfig or --kubeconfig-context, or upgrade Cluster API first", m.Host, err)
	} else if err != nil {
		return nil, fmt.Errorf("listing the Clusters: %w", err)
	}
	return slices.DeleteFunc(clusters.Items, func(cluster clusterv1.Cluster) bool {
		return !controlplanev1.IsK3sControlPlane(cluster.Spec.ControlPlaneRef)
	}), nil
}

// ListReferences returns a reference (kind and name) to each object of kind k that matches selector. If k is Cluster, it returns
// only the Clusters that have a K3s control plane.
func (m *Management) ListReferences(ctx context.Context, k Kind, selector labels.Selector) ([]Reference, error) {
	var references []Reference
	if k == KindCluster {
		clusters, err := m.ListClusters(ctx, selector)
		for _, cluster := range clusters {
			references = append(references, Reference{k, cluster.Name})
		}
		return references, err
	}
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(schema.GroupVersionKind{Group: k.group, Version: k.version, Kind: k.Name + "List"})
	if err := m.List(ctx, list, client.InNamespace(m.Namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, m.ExplainMissingAPI(m.explainMissingHostedAPI(k, fmt.Errorf("listing the %ss: %w", k.Name, err)))
	}
	for _, item := range list.Items {
		references = append(references, Reference{k, item.Name})
	}
	return references, nil
}

// SelectObjects connects to the management cluster and returns the objects selected by a command's arguments. With a label
// selector, the only argument must be a comma-separated list of kinds.
func (a Access) SelectObjects(ctx context.Context, args []string, selector string) (*Management, []Reference, error) {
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
	m, err := a.Connect()
	return m, references, err
}

func (a Access) selectByLabels(ctx context.Context, args []string, selector string) (*Management, []Reference, error) {
	if len(args) != 1 {
		return nil, nil, errors.New("--selector needs a kind and no name, as in: machinedeployment --selector " + output.ShellWords(selector))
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
	m, err := a.Connect()
	if err != nil {
		return nil, nil, err
	}
	if err := m.PreferOwnNamespace(ctx); err != nil {
		return nil, nil, err
	}
	var references []Reference
	for _, k := range kinds {
		found, err := m.ListReferences(ctx, k, labelled)
		if err != nil {
			return nil, nil, err
		}
		references = append(references, found...)
	}
	if len(references) == 0 {
		return nil, nil, fmt.Errorf("no %s in namespace %s has the labels %s: check the labels, or choose a different namespace with -n",
			args[0], m.Namespace, labelled)
	}
	return m, references, nil
}
