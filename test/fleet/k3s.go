package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/snapshot"
	"github.com/capk3s/capk3s/test/fakek3s"
)

var k3sProvider = provider{
	name: "K3s", kind: controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind),
	config:  bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind),
	version: "v1.36.3+k3s1", upgrade: "v1.36.4+k3s1", controller: "kthreescontrolplane",
	programs: []program{
		{name: "k3s-bootstrap", file: "capk3s-manager", args: []string{"--controllers=bootstrap"}},
		{name: "k3s-control-plane", file: "capk3s-manager", args: []string{"--controllers=controlplane"}},
	},
	reconnect: 5 * time.Second,
	boot:      bootK3s, endpoint: k3sEndpoint, nodeWritten: removeMember,
}

func k3sEndpoint(w *workload, api http.Handler) http.Handler {
	w.k3s = fakek3s.New(fakek3s.Options{API: http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if !serveSnapshotKind(rw, r) {
			api.ServeHTTP(rw, r)
		}
	})})
	return w.k3s
}

// bootK3s starts a server that joins etcd at once.
func bootK3s(ctx context.Context, f *fleet, w *workload, machine *clusterv1.Machine) error {
	config, err := k3sConfig(ctx, f, w.name, machine.Name)
	if err != nil {
		return err
	}
	if err := w.register(ctx, machine, fakek3s.MarkServerNode); err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	switch running := w.k3s.Running(); {
	case len(running) == 0:
		return w.k3s.Init(config)
	case slices.Contains(running, machine.Name):
		return nil
	}
	return w.k3s.Join(config)
}

// k3sConfig reads a server's token and CAs from the cluster's Secrets. Copied clusters have no first server whose bootstrap
// data could provide them.
func k3sConfig(ctx context.Context, f *fleet, cluster, server string) (fakek3s.Config, error) {
	token, err := f.secret(ctx, cluster, "-token")
	if err != nil {
		return fakek3s.Config{}, err
	}
	set, err := certs.Lookup(ctx, f.env.Client, client.ObjectKey{Namespace: namespace, Name: cluster})
	if err != nil {
		return fakek3s.Config{}, fmt.Errorf("reading the CAs of cluster %s: %w", cluster, err)
	}
	files := fakek3s.Files{}
	for _, file := range set.SeedFiles() {
		files[strings.TrimPrefix(file.Path, "server/tls/")] = file.Content
	}
	return fakek3s.Config{Name: server, Token: string(token.Data["value"]), AgentToken: string(token.Data["agent-token"]), Files: files}, nil
}

// snapshotsPath is where K3s lists snapshots.
const snapshotsPath = "/apis/k3s.cattle.io/v1"

// serveSnapshotKind serves ETCDSnapshotFile without objects, because the in-memory API has no CRDs. It reports false for
// other requests.
func serveSnapshotKind(rw http.ResponseWriter, r *http.Request) bool {
	var answer any
	switch r.URL.Path {
	case snapshotsPath:
		answer = metav1.APIResourceList{GroupVersion: snapshot.Kind.GroupVersion().String(), APIResources: []metav1.APIResource{
			{Name: "etcdsnapshotfiles", Kind: snapshot.Kind.Kind, Verbs: metav1.Verbs{"list", "watch"}},
		}}
	case snapshotsPath + "/etcdsnapshotfiles":
		if r.URL.Query().Get("watch") != "" {
			watchNothing(rw, r)
			return true
		}
		answer = map[string]any{
			"apiVersion": snapshot.Kind.GroupVersion().String(), "kind": snapshot.Kind.Kind + "List",
			"metadata": map[string]any{"resourceVersion": "1"}, "items": []any{},
		}
	default:
		return false
	}
	rw.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(rw).Encode(answer)
	return true
}

// removeMember handles the remove annotation of a Node. The server stops with its member, because the simulated
// infrastructure does not report deleted machines.
func removeMember(ctx context.Context, w *workload, name string) {
	node := &corev1.Node{}
	if err := w.client.Get(ctx, client.ObjectKey{Name: name}, node); err != nil || !w.k3s.ReconcileNode(node) {
		return
	}
	if !slices.Contains(w.k3s.Members(), fakek3s.MemberName(name)) {
		w.k3s.Kill(name)
	}
	_ = w.client.Update(ctx, node) // After a conflict with a heartbeat, the operator asks again.
}

// watchNothing answers a watch of a kind without objects.
func watchNothing(rw http.ResponseWriter, r *http.Request) {
	seconds, err := strconv.Atoi(r.URL.Query().Get("timeoutSeconds"))
	if err != nil {
		seconds = 300
	}
	rw.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(rw).Encode(map[string]any{"type": "BOOKMARK", "object": map[string]any{
		"apiVersion": snapshot.Kind.GroupVersion().String(), "kind": snapshot.Kind.Kind, "metadata": map[string]any{
			"resourceVersion": "1", "annotations": map[string]any{metav1.InitialEventsAnnotationKey: "true"},
		},
	}})
	_ = http.NewResponseController(rw).Flush()
	select {
	case <-r.Context().Done():
	case <-time.After(time.Duration(seconds) * time.Second):
	}
}
