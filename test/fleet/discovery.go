package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	apidiscoveryv2 "k8s.io/api/apidiscovery/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientdiscovery "k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// discovery holds the discovery documents of a workload cluster. Their size matters, because a client may keep a REST
// mapper with all resources for each cluster.
type discovery struct {
	// plain and aggregated map a path to its JSON document. Only /api and /apis have an aggregated form.
	plain, aggregated map[string][]byte
	kinds             map[schema.GroupVersionResource]schema.GroupVersionKind
}

// isManagementGroup reports whether a group name or a path belongs to Cluster API or one of its providers.
func isManagementGroup(name string) bool { return strings.Contains(name, "cluster.x-k8s.io") }

// readDiscovery copies the discovery documents of a management cluster, without the groups of Cluster API.
func readDiscovery(ctx context.Context, config *rest.Config) (*discovery, error) {
	c, err := clientdiscovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("creating a discovery client: %w", err)
	}
	d := &discovery{plain: map[string][]byte{}, aggregated: map[string][]byte{}, kinds: map[schema.GroupVersionResource]schema.GroupVersionKind{}}
	source := discoverySource{c.RESTClient()}

	d.plain["/"], err = filtered(ctx, source, "/", runtime.ContentTypeJSON, func(root *metav1.RootPaths) {
		root.Paths = slices.DeleteFunc(root.Paths, isManagementGroup)
	})
	if err != nil {
		return nil, err
	}
	for _, path := range []string{"/api", "/apis"} {
		d.aggregated[path], err = filtered(ctx, source, path, clientdiscovery.AcceptV2, func(list *apidiscoveryv2.APIGroupDiscoveryList) {
			list.Items = slices.DeleteFunc(list.Items, func(group apidiscoveryv2.APIGroupDiscovery) bool { return isManagementGroup(group.Name) })
		})
		if err != nil {
			return nil, err
		}
	}
	paths, versions := []string{"/version", "/api"}, map[string]schema.GroupVersion{"/api/v1": {Version: "v1"}}
	d.plain["/apis"], err = filtered(ctx, source, "/apis", runtime.ContentTypeJSON, func(list *metav1.APIGroupList) {
		list.Groups = slices.DeleteFunc(list.Groups, func(group metav1.APIGroup) bool { return isManagementGroup(group.Name) })
		for _, group := range list.Groups {
			paths = append(paths, "/apis/"+group.Name)
			for _, version := range group.Versions {
				versions["/apis/"+version.GroupVersion] = schema.GroupVersion{Group: group.Name, Version: version.Version}
			}
		}
	})
	if err != nil {
		return nil, err
	}
	for _, path := range paths {
		if d.plain[path], err = source.read(ctx, path, runtime.ContentTypeJSON); err != nil {
			return nil, err
		}
	}
	for path, version := range versions {
		d.plain[path], err = filtered(ctx, source, path, runtime.ContentTypeJSON, func(list *metav1.APIResourceList) {
			for _, resource := range list.APIResources {
				d.kinds[version.WithResource(resource.Name)] = version.WithKind(resource.Kind)
			}
		})
		if err != nil {
			return nil, err
		}
	}
	return d, nil
}

type discoverySource struct{ client rest.Interface }

func (s discoverySource) read(ctx context.Context, path, accept string) ([]byte, error) {
	data, err := s.client.Get().AbsPath(path).SetHeader("Accept", accept).DoRaw(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the discovery document %s: %w", path, err)
	}
	return data, nil
}

// filtered reads a document, passes it to change, and returns the result as JSON.
func filtered[T any](ctx context.Context, source discoverySource, path, accept string, change func(*T)) ([]byte, error) {
	data, err := source.read(ctx, path, accept)
	if err != nil {
		return nil, err
	}
	var document T
	if err := json.Unmarshal(data, &document); err != nil {
		return nil, fmt.Errorf("decoding the discovery document %s: %w", path, err)
	}
	change(&document)
	return json.Marshal(&document)
}

// serve writes a discovery document. It returns false if the request is for something else.
func (d *discovery) serve(w http.ResponseWriter, r *http.Request) bool {
	document, contentType := d.plain[r.URL.Path], runtime.ContentTypeJSON
	if aggregated := d.aggregated[r.URL.Path]; aggregated != nil && strings.Contains(r.Header.Get("Accept"), clientdiscovery.AcceptV2) {
		document, contentType = aggregated, clientdiscovery.AcceptV2
	}
	if document == nil {
		return false
	}
	w.Header().Set("Content-Type", contentType)
	_, _ = w.Write(document) // The client has disconnected.
	return true
}
