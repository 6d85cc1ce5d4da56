package providers

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/existinghosts"
)

const offlineGuide = "https://github.com/capk3s/capk3s/blob/main/docs/up-offline.md"

// checkTools returns an error if clusterctl is missing, or the plugin's providers exist nowhere.
func (s Source) checkTools(ctx context.Context) error {
	isPublished := strings.HasPrefix(s.Release, "v") && strings.Count(s.Release, "-") <= 1
	if !s.UsesBuild() && !isPublished {
		return errors.New("this plugin is not from a release, so its providers are not published. In the checkout, run: make up")
	}
	return s.Clusterctl(ctx, "version")
}

// FetchManifests returns an error if clusterctl cannot fetch a manifest that it will install. It changes nothing.
func (s Source) FetchManifests(ctx context.Context) error {
	if err := s.checkTools(ctx); err != nil {
		return err
	}
	wanted, advice := existinghosts.Build{Version: s.Release}, ""
	arguments := []string{"init", "list-images"}
	if s.UsesBuild() {
		tag, err := s.buildTag()
		if err != nil {
			return err
		}
		wanted = existinghosts.ParseBuild(tag)
		arguments = append(arguments, "--config="+filepath.Join(s.Build, existinghosts.BuildConfig))
		advice = ". After a change of clusterctl.yaml, run make up again"
	}
	for _, provider := range allProviders {
		arguments = append(arguments, installation{}.providerFlag(provider, wanted))
	}
	s.Progress.Say(s.Name, "Fetching the manifests of cert-manager and the providers")
	kubeconfig, stop, err := serveEmptyCluster(ctx)
	if err != nil {
		return err
	}
	defer stop()
	err = s.Clusterctl(ctx, append(arguments, "--kubeconfig="+kubeconfig)...)
	mentions := func(texts ...string) bool {
		for _, text := range texts {
			if strings.Contains(err.Error(), text) {
				return true
			}
		}
		return false
	}
	switch {
	case err == nil || ctx.Err() != nil:
		return ctx.Err()
	case mentions("failed to get configuration for"):
		return fmt.Errorf("%w\nAdd the K3s providers to clusterctl.yaml: https://github.com/capk3s/capk3s/blob/main/docs/installation.md", err)
	case mentions("failed to get provider components", "repository"):
		return fmt.Errorf("%w\nThis computer must be able to download the manifests of cert-manager and the providers. Check its access to GitHub, or see %s%s",
			err, offlineGuide, advice)
	}
	// A different version of clusterctl may need more from the cluster.
	s.Progress.Warn("the providers' manifests could not be checked in advance: %v", err)
	return nil
}

// serveEmptyCluster returns a kubeconfig for an API without any object, because clusterctl looks for an installation first.
func serveEmptyCluster(ctx context.Context) (kubeconfig string, stop func(), _ error) {
	directory, err := os.MkdirTemp("", "capk3s-")
	if err != nil {
		return "", nil, err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return "", nil, errors.Join(err, os.Remove(directory))
	}
	server := &http.Server{Handler: emptyCluster(), ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }() // It returns when the server is closed.
	stop = func() {
		_ = server.Close()
		_ = os.RemoveAll(directory)
	}
	kubeconfig = filepath.Join(directory, "kubeconfig")
	content := "{apiVersion: v1, kind: Config, current-context: empty, contexts: [{name: empty, context: {cluster: empty}}], " +
		"clusters: [{name: empty, cluster: {server: 'http://" + listener.Addr().String() + "'}}]}"
	if err := os.WriteFile(kubeconfig, []byte(content), 0o600); err != nil {
		stop()
		return "", nil, err
	}
	return kubeconfig, stop, nil
}

// emptyCluster serves the discovery of the kinds that clusterctl reads, and an empty inventory. Every other path is not found.
func emptyCluster() http.Handler {
	mux, groups := http.NewServeMux(), &metav1.APIGroupList{}
	serve := func(path string, object interface{ String() string }) {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(object) // clusterctl reports an incomplete response.
		})
	}
	for _, resource := range []metav1.APIResource{
		{Version: "v1", Name: "namespaces", Kind: "Namespace"},
		{Group: "apiextensions.k8s.io", Version: "v1", Name: "customresourcedefinitions", Kind: "CustomResourceDefinition"},
		{Group: "clusterctl.cluster.x-k8s.io", Version: "v1alpha3", Name: "providers", Kind: "Provider", Namespaced: true},
	} {
		groupVersion := metav1.GroupVersion{Group: resource.Group, Version: resource.Version}.String()
		version := metav1.GroupVersionForDiscovery{GroupVersion: groupVersion, Version: resource.Version}
		path := "/api/v1"
		if resource.Group != "" {
			path = "/apis/" + version.GroupVersion
			groups.Groups = append(groups.Groups, metav1.APIGroup{Name: resource.Group, Versions: []metav1.GroupVersionForDiscovery{version}, PreferredVersion: version})
		}
		serve(path, &metav1.APIResourceList{GroupVersion: version.GroupVersion, APIResources: []metav1.APIResource{resource}})
	}
	serve("/apis/clusterctl.cluster.x-k8s.io/v1alpha3/providers", &metav1.List{})
	serve("/api", &metav1.APIVersions{Versions: []string{"v1"}})
	serve("/apis", groups)
	return mux
}
