package up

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
)

// snapshotsHaveKeys is a sentence in the warnings about a cluster without secrets encryption.
const snapshotsHaveKeys = "Its snapshots on the servers and in a bucket are as secret as its keys, because they contain its token, its CA keys and its SSH key."

// request has the arguments that describe a new cluster.
type request struct {
	// namespace, manifest, endpoint and version are flags, and may be empty.
	name, namespace, manifest, endpoint, version string
	hosts                                        hostSet
	// hasBuild is true if the plugin comes from "make up".
	hasBuild bool
	stdin    io.Reader
	progress *progress
}

// render substitutes a template's variables as clusterctl does. Those that are not given come from the environment.
func render(template []byte, given map[string]string) (*manifest.Set, error) {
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

func decodeSet(set *manifest.Set) (o objects, _ error) {
	for _, source := range set.Objects {
		object, err := source.Decode()
		if err != nil {
			return nil, err
		}
		o = append(o, *object)
	}
	return o, nil
}

// readManifest returns the valid objects of a new cluster, from the user's manifest or from the flavor.
func (r request) readManifest(ctx context.Context) (*blueprint, error) {
	var set *manifest.Set
	var err error
	if r.manifest != "" {
		set, err = manifest.Read([]string{r.manifest}, false, r.stdin)
	} else {
		set, err = r.renderFlavor()
	}
	if err != nil {
		return nil, err
	}
	if err := validate.Check(ctx, set, r.progress); err != nil {
		return nil, err
	}
	o, err := decodeSet(set)
	if err != nil {
		return nil, err
	}
	if err := normalize(o, r.namespace); err != nil {
		return nil, err
	}
	b, err := newBlueprint(o, r.name)
	if err != nil {
		return nil, fmt.Errorf("the manifest cannot be used: %w", err)
	}
	for _, listed := range b.hosts {
		if r.hosts.find(listed.Name) == nil {
			return nil, fmt.Errorf("the manifest has the KThreesSSHHost %s: add it to --servers or --workers", listed.Name)
		}
	}
	switch {
	case b.record != nil || len(b.machines) > 0:
		return nil, errors.New("the manifest describes a cluster that has already run. To recover it, use its backup with --snapshot")
	case b.controlPlane.Spec.Restore.Snapshot != "":
		return nil, errors.New("the manifest requests a restore: remove spec.restore")
	case b.cluster.Spec.Paused != nil && *b.cluster.Spec.Paused:
		return nil, errors.New("the manifest's Cluster is paused: remove spec.paused")
	}
	if err := errors.Join(r.addImportCommand(b), r.encryptSecrets(b), assignHosts(b, r.hosts, true)); err != nil {
		return nil, err
	}
	return b, r.checkVariables(b)
}

// encryptSecrets turns secrets encryption on, unless the manifest decides. The cluster stores its own keys, so each snapshot has them.
func (r request) encryptSecrets(b *blueprint) error {
	if b.serverSpec().ServerConfig.SecretsEncryption == nil {
		if err := b.setServerConfig("secretsEncryption", true); err != nil {
			return err
		}
	}
	if !encryption.Enabled(b.serverSpec()) {
		r.progress.warn("the manifest turns secrets encryption off for the cluster. %s Remove that setting", snapshotsHaveKeys)
	}
	return nil
}

// normalize gives all objects one namespace: the given one, or else the manifest's, or else [target.OwnNamespace]. It also moves
// stringData to data, as the API server would.
func normalize(o objects, namespace string) error {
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
		case o.find(object.GetKind(), object.GetName()) != object:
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
func (r request) addImportCommand(b *blueprint) error {
	paths := map[string][]string{
		"KThreesControlPlane":   {"spec", "kthreesConfigSpec", "preK3sCommands"},
		"KThreesConfigTemplate": {"spec", "template", "spec", "preK3sCommands"},
	}
	for i := range b.objects {
		object := &b.objects[i]
		path := paths[object.GetKind()]
		if path == nil || !r.hasBuild {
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
	return b.reload()
}

// assignHosts replaces the blueprint's hosts with those of the command. Hosts on the command line also set the numbers of replicas.
func assignHosts(b *blueprint, hosts hostSet, areNamed bool) error {
	for _, previous := range b.hosts {
		b.remove(infrav1.HostKind, previous.Name)
	}
	workers := 0
	for _, h := range hosts {
		object, err := h.objectIn(b, named(b.hosts, h.name))
		if err != nil {
			return err
		}
		if err := b.put(object); err != nil {
			return err
		}
		if !h.server && object.Spec.Pool == b.workerPool {
			workers++
		}
	}
	if !areNamed {
		return b.reload()
	}
	err := setReplicas(b.find("KThreesControlPlane", b.controlPlane.Name), serversFor(len(hosts.servers())))
	if b.workers != nil {
		err = errors.Join(err, setReplicas(b.find("MachineDeployment", b.workers.Name), workers))
	}
	return errors.Join(err, b.reload())
}

func setReplicas(object *unstructured.Unstructured, replicas int) error {
	return unstructured.SetNestedField(object.Object, int64(replicas), "spec", "replicas")
}
