package plugin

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
)

// findClusters connects to the management cluster and lists the Clusters that have a K3s control plane, hosted or not, and match selector.
func (a access) findClusters(ctx context.Context, selector labels.Selector, allNamespaces bool) (*management, []clusterv1.Cluster, error) {
	m, err := a.connect()
	if err != nil {
		return nil, nil, err
	}
	if allNamespaces {
		m.namespace = ""
	}
	clusters, err := m.listClusters(ctx, selector)
	return m, clusters, err
}

func (m *management) listClusters(ctx context.Context, selector labels.Selector) ([]clusterv1.Cluster, error) {
	clusters := &clusterv1.ClusterList{}
	if err := m.List(ctx, clusters, client.InNamespace(m.namespace), client.MatchingLabelsSelector{Selector: selector}); meta.IsNoMatchError(err) {
		return nil, fmt.Errorf("the cluster at %s does not have Cluster API 1.11 or newer (%w): select a different cluster with --kubeconfig or --kubeconfig-context, or upgrade Cluster API first", m.host, err)
	} else if err != nil {
		return nil, fmt.Errorf("listing the Clusters: %w", err)
	}
	return slices.DeleteFunc(clusters.Items, func(cluster clusterv1.Cluster) bool {
		return !controlplanev1.IsK3sControlPlane(cluster.Spec.ControlPlaneRef)
	}), nil
}

// listReferences returns a reference (kind and name) to each object of kind k that matches selector. If k is Cluster, it returns
// only the Clusters that have a K3s control plane.
func (m *management) listReferences(ctx context.Context, k resourceKind, selector labels.Selector) ([]reference, error) {
	var references []reference
	if k == kindCluster {
		clusters, err := m.listClusters(ctx, selector)
		for _, cluster := range clusters {
			references = append(references, reference{k, cluster.Name})
		}
		return references, err
	}
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(schema.GroupVersionKind{Group: k.group, Version: k.version, Kind: k.name + "List"})
	if err := m.List(ctx, list, client.InNamespace(m.namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, m.explainMissingAPI(m.explainMissingHostedAPI(k, fmt.Errorf("listing the %ss: %w", k.name, err)))
	}
	for _, item := range list.Items {
		references = append(references, reference{k, item.Name})
	}
	return references, nil
}

// selectObjects connects to the management cluster and returns the objects selected by a command's arguments. With a label
// selector, the only argument must be a comma-separated list of kinds.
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
