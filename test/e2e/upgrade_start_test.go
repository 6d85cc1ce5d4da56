//go:build e2e && upgrade

package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/yaml"

	releasetool "github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/releases"
)

// sharedShellFile is written by sharedShellCommands, if the function and the unexported variable reach the last command.
const sharedShellFile = "/var/lib/shared-shell"

var sharedShellCommands = []any{`record() { echo "$1" >` + sharedShellFile + `; }`, `word=shared`, `record "$word"`}

// releasedCluster is a workload cluster that a released operator creates, in a management cluster of its own.
// Until the upgrade, the methods of cluster that read a KThreesControlPlane may fail, because the API version differs.
type releasedCluster struct {
	*cluster
	// t is the cluster's test, for the helpers that need more than testing.TB.
	t       *testing.T
	release *releases.Build
}

// installRelease starts the nth management cluster with a released operator, and creates the cluster's namespace.
func installRelease(t *testing.T, n int, release releases.Release, namespace string) *releasedCluster {
	t.Helper()
	build, err := release.Build(t.Context())
	require.NoError(t, err)
	at := startManagement(t, n, namespace, func(o *environment.ManagementOptions) { o.Release = build })
	requireImage(t, at, release.Version)
	if release.HasHosted() {
		_, err := at.Kubectl(t.Context(), "apply", "--server-side", "--filename", filepath.Join(build.FilesDir, releasetool.HostedRBACFile))
		require.NoError(t, err)
	}
	c := &releasedCluster{t: t, release: build, cluster: &cluster{t: t, at: at, namespace: namespace, name: releases.FixtureCluster, version: version}}
	c.create(t.Context(), &corev1.Namespace{Name: namespace})
	t.Cleanup(c.cleanUp)
	return c
}

// cleanUp deletes the cluster. A failed upgrade may leave no operator that could do that, so after a failure it deletes
// only the machines.
func (c *releasedCluster) cleanUp() {
	if !c.t.Failed() {
		c.remove()
		return
	}
	c.at.Sandbox.Stop()
	machines, err := c.at.Host.List()
	require.NoError(c.t, err)
	for _, machine := range machines {
		if machine.Namespace() == c.namespace {
			require.NoError(c.t, machine.Delete(context.Background()))
		}
	}
}

// sharesShell reports whether the release ran all preK3sCommands in one shell.
func (c *releasedCluster) sharesShell() bool { return c.release.APIVersion == "v1beta3" }

// read returns the objects in one of the release's files.
func (c *releasedCluster) read(path string, replacements ...string) []*unstructured.Unstructured {
	c.t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(c.t, err)
	var objects []*unstructured.Unstructured
	for document := range strings.SplitSeq(strings.NewReplacer(replacements...).Replace(string(content)), "\n---\n") {
		object := &unstructured.Unstructured{}
		require.NoError(c.t, yaml.Unmarshal([]byte(document), object))
		objects = append(objects, object)
	}
	return objects
}

// sample returns the release's sample cluster, with the given size.
func (c *releasedCluster) sample(servers, workers int64) []*unstructured.Unstructured {
	c.t.Helper()
	path := filepath.Join(c.release.SourceDir, "test", "demo", "cluster.yaml")
	if !c.release.AtLeast("v0.7.0") {
		// Up to v0.6.1, the documented sample has the sandbox's kinds.
		path = filepath.Join(c.release.SourceDir, "docs", "samples", "cluster.yaml")
	}
	objects := c.read(path)
	for _, object := range objects {
		// The releases' samples differ in their K3s version.
		if object.GetKind() == "KThreesControlPlane" {
			c.version, _, _ = unstructured.NestedString(object.Object, "spec", "version")
		}
		switch object.GetKind() {
		case "Cluster":
			// Releases before v0.6.1 ignore this range, so their clusters must not get it later.
			c.set(object, []any{serviceRange}, "spec.clusterNetwork.services.cidrBlocks")
		case "KThreesControlPlane":
			c.set(object, servers, "spec.replicas")
			if c.sharesShell() {
				c.set(object, true, "spec.kthreesConfigSpec.serverConfig.disableCloudController")
				c.completeConfig(object, "spec.kthreesConfigSpec")
			}
		case "KThreesConfigTemplate":
			if c.sharesShell() {
				c.completeConfig(object, "spec.template.spec")
			}
		case "MachineDeployment":
			c.set(object, workers, "spec.replicas")
		}
	}
	return objects
}

// completeConfig adds sharedShellCommands to a config of v0.1.0, and the provider ID, which its samples leave to the user.
func (c *releasedCluster) completeConfig(object *unstructured.Unstructured, path string) {
	c.t.Helper()
	c.set(object, []any{"provider-id={{ ds.meta_data.provider_id }}"}, path+".agentConfig.kubeletArgs")
	c.set(object, sharedShellCommands, path+".preK3sCommands")
}

func (c *releasedCluster) set(object *unstructured.Unstructured, value any, path string) {
	c.t.Helper()
	require.NoError(c.t, unstructured.SetNestedField(object.Object, value, strings.Split(path, ".")...))
}

// apply runs "kubectl apply" with the objects.
func (c *releasedCluster) apply(objects []*unstructured.Unstructured, flags ...string) {
	c.t.Helper()
	var manifest []byte
	for _, object := range objects {
		document, err := yaml.Marshal(object)
		require.NoError(c.t, err)
		manifest = append(append(manifest, "---\n"...), document...)
	}
	file := filepath.Join(c.t.TempDir(), "manifest.yaml")
	require.NoError(c.t, os.WriteFile(file, manifest, 0o600))
	_, err := c.at.Kubectl(c.t.Context(), append([]string{"apply", "--namespace", c.namespace, "--filename", file}, flags...)...)
	require.NoError(c.t, err)
}

// awaitAtRest waits until the cluster has the given size, is available and up to date, and the operator writes nothing.
// It reads only Cluster API's own kinds, so it works with every release.
func (c *releasedCluster) awaitAtRest(servers, workers int) {
	c.t.Helper()
	c.awaitGrown(servers, workers)
	c.awaitQuiet()
	c.eventually("an available cluster with up-to-date Machines", func(context.Context) error {
		machines := c.machines()
		require.Len(c.t, machines, servers+workers, "no Machine is being replaced")
		for i := range machines {
			for _, kind := range []string{clusterv1.MachineAvailableCondition, clusterv1.MachineUpToDateCondition} {
				if !conditions.IsTrue(&machines[i], kind) {
					return fmt.Errorf("Machine %s is not %s: %s", machines[i].Name, kind, conditions.GetMessage(&machines[i], kind))
				}
			}
		}
		if object := get(c.cluster, &clusterv1.Cluster{}); !conditions.IsTrue(object, clusterv1.ClusterAvailableCondition) {
			return fmt.Errorf("the Cluster is not available: %s", conditions.GetMessage(object, clusterv1.ClusterAvailableCondition))
		}
		return nil
	})
}

// plugin runs a command of the release's own plugin for the cluster, and returns its output.
func (c *releasedCluster) plugin(command string, flags ...string) string {
	c.t.Helper()
	words := append([]string{c.release.Plugin, command, c.name, "--namespace", c.namespace}, flags...)
	out, err := c.at.Shell(c.t.Context(), "'"+strings.Join(words, "' '")+"'")
	require.NoError(c.t, err)
	return out
}
