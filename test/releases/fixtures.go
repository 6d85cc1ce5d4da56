package releases

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
)

// The files in [Release.FixturesDir]. testdata/README.md describes them.
const (
	ObjectsFile    = "objects.yaml"
	NodesFile      = "nodes.yaml"
	BackupFile     = "backup.age"
	PassphraseFile = "passphrase.txt"
	HostedFile     = "hosted.yaml"
	RotationFile   = "rotation.yaml"
	HostFile       = "existing-host.yaml"
	ClaimFile      = "claimed-host.yaml"
)

// The namespace and name of the Cluster in the fixtures. Its control plane has the same name.
const (
	FixtureNamespace = "released"
	FixtureCluster   = "example"
)

// FixtureHostedCluster is the name of the hosted Cluster in the fixtures, and of its control plane.
const FixtureHostedCluster = "servers"

// Fixtures are the state that a release wrote for a running cluster with three servers and one worker.
type Fixtures struct {
	// Objects are the cluster's objects and Secrets in the management cluster, in the release's API version, with
	// their UIDs, owner references, managed fields and status. Owners come before the objects that they own.
	Objects []unstructured.Unstructured
	// Nodes are the Nodes of the workload cluster.
	Nodes []corev1.Node
	// Backup is the path of the file that the release's "clusterctl k3s backup" wrote, and Passphrase is the path for
	// --passphrase-file. Both are empty if the release has no such command.
	Backup, Passphrase string
	// Hosted are the objects of a different cluster, with one hosted server on SQLite, in the same form as Objects. They include
	// no Pod. Hosted and Rotation are empty unless [Release.HasHosted].
	Hosted []unstructured.Unstructured
	// Rotation is the state of a third cluster.
	Rotation Rotation
	// Host holds the files of a claimed existing host, by their path. It is empty unless [Release.HasExistingHosts].
	Host map[string]string
	// Claim is empty unless [Release.HasInfrastructure].
	Claim Claim
}

// Claim is a provisioned machine of the infrastructure provider.
type Claim struct {
	// Host and Machine are the KThreesSSHHost and the KThreesSSHMachine, with their status.
	Host    *unstructured.Unstructured `json:"host"`
	Machine *unstructured.Unstructured `json:"machine"`
	// Files holds the files of the host, by their path.
	Files map[string]string `json:"files"`
}

// Rotation is a server in a token rotation. K3s has re-encrypted the datastore's keys, but still runs with the previous tokens.
type Rotation struct {
	// Secret is the data of the token Secret, with the previous and the next tokens.
	Secret map[string]string `json:"secret"`
	// ServerCA is the bundle whose hash is in the servers' tokens.
	ServerCA string `json:"serverCA"`
	// Files holds the configuration of K3s and the files of the node tasks, by their path on the host.
	Files map[string]string `json:"files"`
}

// FixturesDir returns the directory of the release's fixtures in the checkout.
func (r Release) FixturesDir() string {
	return filepath.Join(checkout.Root(), "test", "releases", "testdata", r.Version)
}

// Fixtures loads the release's fixtures. It needs no Git history, and the caller may change the result.
func (r Release) Fixtures() (*Fixtures, error) {
	dir := r.FixturesDir()
	objects, nodes := &unstructured.UnstructuredList{}, &corev1.NodeList{}
	if err := errors.Join(readYAML(filepath.Join(dir, ObjectsFile), objects), readYAML(filepath.Join(dir, NodesFile), nodes)); err != nil {
		return nil, fmt.Errorf("loading the fixtures of release %s: %w", r.Version, err)
	}
	fixtures := &Fixtures{Objects: objects.Items, Nodes: nodes.Items}
	if r.HasBackup() {
		fixtures.Backup, fixtures.Passphrase = filepath.Join(dir, BackupFile), filepath.Join(dir, PassphraseFile)
	}
	if r.HasHosted() {
		hosted := &unstructured.UnstructuredList{}
		if err := errors.Join(readYAML(filepath.Join(dir, HostedFile), hosted), readYAML(filepath.Join(dir, RotationFile), &fixtures.Rotation)); err != nil {
			return nil, fmt.Errorf("loading the fixtures of release %s: %w", r.Version, err)
		}
		fixtures.Hosted = hosted.Items
	}
	if r.HasExistingHosts() {
		if err := readYAML(filepath.Join(dir, HostFile), &fixtures.Host); err != nil {
			return nil, fmt.Errorf("loading the fixtures of release %s: %w", r.Version, err)
		}
	}
	if r.HasInfrastructure() {
		if err := readYAML(filepath.Join(dir, ClaimFile), &fixtures.Claim); err != nil {
			return nil, fmt.Errorf("loading the fixtures of release %s: %w", r.Version, err)
		}
	}
	return fixtures, nil
}

// HasBackup reports whether the release's plugin has the backup command.
func (r Release) HasBackup() bool { return r.Version != "v0.1.0" }

// HasHosted reports whether the release has hosted control planes. Such a release also has node tasks.
func (r Release) HasHosted() bool { return r.AtLeast("v0.6.1") }

// HasExistingHosts reports whether the release claims existing hosts.
func (r Release) HasExistingHosts() bool { return r.AtLeast("v0.7.0") }

// HasInfrastructure reports whether the release has the infrastructure provider.
func (r Release) HasInfrastructure() bool { return r.AtLeast("v0.8.0") }

// OfKind returns the objects of one kind, in the order of [Fixtures.Objects].
func (f *Fixtures) OfKind(kind string) []unstructured.Unstructured {
	var objects []unstructured.Unstructured
	for _, object := range f.Objects {
		if object.GetKind() == kind {
			objects = append(objects, object)
		}
	}
	return objects
}

func readYAML[T unstructured.UnstructuredList | corev1.NodeList | Rotation | Claim | map[string]string](path string, into *T) error {
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if err := yaml.Unmarshal(content, into); err != nil {
		return fmt.Errorf("decoding %s: %w", path, err)
	}
	return nil
}
