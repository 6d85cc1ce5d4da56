package clusterspec

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/plugin/internal/command/validate"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// SnapshotsHaveKeys is a sentence in the warnings about a cluster without secrets encryption.
const SnapshotsHaveKeys = "Its snapshots on the servers and in a bucket are as secret as its keys, because they contain its token, its CA keys and its SSH key."

// Request has the arguments that describe a new cluster.
type Request struct {
	// Namespace, Manifest, Endpoint and Version are flags, and may be empty.
	Name, Namespace, Manifest, Endpoint, Version string
	Hosts                                        access.Hosts
	// HasBuild is true if the plugin comes from "make up".
	HasBuild bool
	Stdin    io.Reader
	Progress *progress.Printer
}

// Render substitutes a template's variables as clusterctl does. Those that are not given come from the environment.
func Render(template []byte, given map[string]string) (*manifest.Set, error) {
	rendered, err := yamlprocessor.NewSimpleProcessor().Process(template, func(name string) (string, error) {
		if value := cmp.Or(given[name], variable(name)); value != "" {
			return value, nil
		}
		return "", errors.New("the variable is not set")
	})
	if err != nil {
		return nil, err
	}
	set, err := manifest.Read([]string{input.Stdin}, false, bytes.NewReader(rendered))
	if err != nil {
		return nil, err
	}
	// The user has no file to which a position could refer.
	for i := range set.Objects {
		set.Objects[i].Source = manifest.Position{}
	}
	return set, nil
}

// DecodeSet returns the objects of a manifest, in its order.
func DecodeSet(set *manifest.Set) (o files.Objects, _ error) {
	for _, source := range set.Objects {
		object, err := source.Decode()
		if err != nil {
			return nil, err
		}
		o = append(o, *object)
	}
	return o, nil
}

// ReadManifest returns the valid objects of a new cluster, from the user's manifest or from the flavor.
func (r Request) ReadManifest(ctx context.Context) (*files.Blueprint, error) {
	var set *manifest.Set
	var err error
	if r.Manifest != "" {
		set, err = manifest.Read([]string{r.Manifest}, false, r.Stdin)
	} else {
		set, err = r.renderFlavor()
	}
	if err != nil {
		return nil, err
	}
	if err := validate.Check(ctx, set, r.Progress); err != nil {
		return nil, err
	}
	o, err := DecodeSet(set)
	if err != nil {
		return nil, err
	}
	if err := Normalize(o, r.Namespace); err != nil {
		return nil, err
	}
	b, err := files.NewBlueprint(o, r.Name)
	if err != nil {
		return nil, fmt.Errorf("the manifest cannot be used: %w", err)
	}
	for _, listed := range b.Hosts {
		if r.Hosts.Find(listed.Name) == nil {
			return nil, fmt.Errorf("the manifest has the KThreesSSHHost %s: add it to --servers or --workers", listed.Name)
		}
	}
	switch {
	case b.Record != nil || len(b.Machines) > 0:
		return nil, errors.New("the manifest describes a cluster that has already run. To recover it, use its backup with --snapshot")
	case b.ControlPlane.Spec.Restore.Snapshot != "":
		return nil, errors.New("the manifest requests a restore: remove spec.restore")
	case b.Cluster.Spec.Paused != nil && *b.Cluster.Spec.Paused:
		return nil, errors.New("the manifest's Cluster is paused: remove spec.paused")
	}
	if err := errors.Join(r.addImportCommand(b), r.encryptSecrets(b), AssignHosts(b, r.Hosts, true)); err != nil {
		return nil, err
	}
	return b, r.checkVariables(b)
}

// encryptSecrets turns secrets encryption on, unless the manifest decides. The cluster stores its own keys, so each snapshot has them.
func (r Request) encryptSecrets(b *files.Blueprint) error {
	if b.ServerSpec().ServerConfig.SecretsEncryption == nil {
		if err := b.SetServerConfig("secretsEncryption", true); err != nil {
			return err
		}
	}
	if !encryption.Enabled(b.ServerSpec()) {
		r.Progress.Warn("the manifest turns secrets encryption off for the cluster. %s Remove that setting", SnapshotsHaveKeys)
	}
	return nil
}

// Normalize gives all objects one namespace: the given one, or else the manifest's, or else [target.OwnNamespace]. It also moves
// stringData to data, as the API server would.
func Normalize(o files.Objects, namespace string) error {
	for i := range o {
		namespace = cmp.Or(namespace, o[i].GetNamespace())
	}
	namespace = cmp.Or(namespace, target.OwnNamespace)
	for i := range o {
		object := &o[i]
		group := object.GroupVersionKind().Group
		isData := group == "" && (object.GetKind() == "Secret" || object.GetKind() == "ConfigMap")
		switch {
		case !isData && !strings.HasSuffix(group, "cluster.x-k8s.io"):
			return fmt.Errorf("the manifest has the %s %s, which does not describe the cluster. Apply it afterwards", object.GetKind(), object.GetName())
		case cmp.Or(object.GetNamespace(), namespace) != namespace:
			return fmt.Errorf("the %s %s is not in namespace %s. All objects need the same namespace", object.GetKind(), object.GetName(), namespace)
		case o.Find(object.GetKind(), object.GetName()) != object:
			return fmt.Errorf("the manifest has the %s %s twice", object.GetKind(), object.GetName())
		}
		object.SetNamespace(namespace)
		if err := encodeStringData(object); err != nil {
			return fmt.Errorf("the data of Secret %s must be a map of strings", object.GetName())
		}
	}
	return nil
}

func encodeStringData(object *unstructured.Unstructured) error {
	texts, _, err := unstructured.NestedStringMap(object.Object, "stringData")
	for key, text := range texts {
		err = cmp.Or(err, unstructured.SetNestedField(object.Object, base64.StdEncoding.EncodeToString([]byte(text)), "data", key))
	}
	delete(object.Object, "stringData")
	return err
}

// addImportCommand makes each bootstrap import the image from "make up".
func (r Request) addImportCommand(b *files.Blueprint) error {
	paths := map[string][]string{
		"KThreesControlPlane":   {"spec", "kthreesConfigSpec", "preK3sCommands"},
		"KThreesConfigTemplate": {"spec", "template", "spec", "preK3sCommands"},
	}
	for i := range b.Objects {
		object := &b.Objects[i]
		path := paths[object.GetKind()]
		if path == nil || !r.HasBuild {
			continue
		}
		commands, _, _ := unstructured.NestedStringSlice(object.Object, path...)
		if slices.Contains(commands, hostops.ImportCommand) {
			continue
		}
		if err := unstructured.SetNestedStringSlice(object.Object, append(commands, hostops.ImportCommand), path...); err != nil {
			return fmt.Errorf("adding a command to %s %s: %w", object.GetKind(), object.GetName(), err)
		}
	}
	return b.Reload()
}

// AssignHosts replaces the blueprint's hosts with those of the command. Hosts on the command line also set the numbers of replicas.
func AssignHosts(b *files.Blueprint, hosts access.Hosts, areNamed bool) error {
	for _, previous := range b.Hosts {
		b.Remove(infrav1.HostKind, previous.Name)
	}
	workers := 0
	for _, h := range hosts {
		object, err := h.ObjectIn(b, files.Named(b.Hosts, h.Name))
		if err != nil {
			return err
		}
		if err := b.Put(object); err != nil {
			return err
		}
		if !h.Server && object.Spec.Pool == b.WorkerPool {
			workers++
		}
	}
	if !areNamed {
		return b.Reload()
	}
	err := setReplicas(b.Find("KThreesControlPlane", b.ControlPlane.Name), files.ServersFor(len(hosts.Servers())))
	if b.Workers != nil {
		err = errors.Join(err, setReplicas(b.Find("MachineDeployment", b.Workers.Name), workers))
	}
	return errors.Join(err, b.Reload())
}

func setReplicas(object *unstructured.Unstructured, replicas int) error {
	return unstructured.SetNestedField(object.Object, int64(replicas), "spec", "replicas")
}
