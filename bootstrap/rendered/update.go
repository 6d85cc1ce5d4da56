package rendered

import (
	"bytes"
	"context"
	"io/fs"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/reconfigure"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// s3SecretSettings lists the K3s settings whose values come from the Secret in serverConfig.etcdSnapshots.s3.secret.
var s3SecretSettings = []string{"etcd-s3-access-key", "etcd-s3-endpoint-ca", "etcd-s3-secret-key", "etcd-s3-session-token"}

// Update describes a change of settings on an existing server. [Compare] must find no field in Replace for the two specs.
type Update struct {
	Current, Desired *bootstrapv1.KThreesConfigSpec

	// CurrentSnapshots and DesiredSnapshots are the defaults for the bucket that apply to the two specs.
	CurrentSnapshots, DesiredSnapshots k3s.SnapshotDefaults

	// Endpoint is the control plane endpoint, and Namespace is the namespace of the Secrets that the specs reference.
	Endpoint  k3s.Endpoint
	Namespace string
}

// File is a file that an [Update] writes or removes. Its content may be secret.
type File struct {
	Path string

	// Content is nil if the file must be removed.
	Content []byte

	// Mode is the mode of the file if it does not exist yet.
	Mode fs.FileMode

	// Pod is the namespace and the name in the manifest of a static Pod, joined by a slash. It is empty for any other file.
	Pod string
}

// Paths returns the files besides config.yaml whose content on the host [Update.Changes] needs.
func (u Update) Paths() (paths []string) {
	for _, change := range fileChanges(u.Current, u.Desired) {
		if _, known := change.base(); known && len(change.after) > 0 {
			paths = append(paths, change.path)
		}
	}
	return paths
}

// Changes returns the result of [Update.Files], and the changes of spec.files. host has the content of config.yaml, and of each
// of [Update.Paths] that exists.
func (u Update) Changes(ctx context.Context, reader client.Reader, host map[string][]byte) ([]File, error) {
	files, err := u.Files(ctx, reader, host[k3s.ConfigPath])
	changes := fileChanges(u.Current, u.Desired)
	if err != nil || len(changes) == 0 {
		return files, err
	}
	after, err := u.server(ctx, reader, u.Desired, u.DesiredSnapshots)
	if err != nil {
		return nil, err
	}
	for _, change := range changes {
		file, err := change.apply(after, after.Config.WithDropIns(u.Desired), host[change.path])
		if err != nil {
			return nil, err
		}
		// A file can move between spec.files and a field, such as agentConfig.registries. One of them then removes it.
		switch i := slices.IndexFunc(files, func(other File) bool { return other.Path == change.path }); {
		case file == nil:
		case i < 0:
			files = append(files, *file)
		case file.Content != nil:
			files[i] = *file
		}
	}
	return files, nil
}

// Files returns the generated files that change on a server whose config.yaml has the given content. Errors never quote a setting's
// value or the data of a Secret.
func (u Update) Files(ctx context.Context, reader client.Reader, config []byte) ([]File, error) {
	// The user may have deleted the Secrets that only the current spec references, so they are not read.
	current := *u.Current
	current.AgentConfig.Registries = bootstrapv1.RegistriesSpec{}
	current.Files = slices.DeleteFunc(slices.Clone(current.Files), func(file bootstrapv1.File) bool {
		return file.ContentFrom.Secret.Name != "" && !k3s.IsDropIn(file.Path)
	})
	var overwrite []string
	if s3 := &current.ServerConfig.EtcdSnapshots.S3; s3.Secret != u.Desired.ServerConfig.EtcdSnapshots.S3.Secret {
		s3.Secret.Name, overwrite = "", s3SecretSettings
	}
	before, err := u.server(ctx, reader, &current, u.CurrentSnapshots)
	if err != nil {
		return nil, err
	}
	after, err := u.server(ctx, reader, u.Desired, u.DesiredSnapshots)
	if err != nil {
		return nil, err
	}
	edited, err := reconfigure.Edit(config, before.Config, after.Config, overwrite...)
	if err != nil {
		return nil, err
	}
	wanted, err := after.AgentFiles()
	if err != nil {
		return nil, err
	}

	files := []File{{Path: k3s.ConfigPath, Content: edited, Mode: 0o600}}
	add := func(path string, mode fs.FileMode) {
		file := File{Path: path, Mode: mode}
		for _, generated := range slices.Concat(wanted, after.SettingsFiles) {
			if generated.Path == path {
				file.Content = generated.Content
			}
		}
		files = append(files, file)
	}
	if u.Current.AgentConfig.Registries != u.Desired.AgentConfig.Registries {
		add(after.Config.Effective("private-registry"), 0o600)
	}
	if !bytes.Equal(before.Kubelet, after.Kubelet) {
		add(bootdata.KubeletPath(after.Config), 0o644)
	}
	if len(overwrite) > 0 {
		add(nodeconfig.S3CAPath, 0o600)
	}
	return files, nil
}

func (u Update) server(
	ctx context.Context, reader client.Reader, spec *bootstrapv1.KThreesConfigSpec, snapshots k3s.SnapshotDefaults,
) (bootdata.Machine, error) {
	content, err := readContent(ctx, u.Namespace, spec, reader)
	if err != nil {
		return bootdata.Machine{}, err
	}
	node := nodeconfig.Node{Role: bootdata.JoiningServer, Endpoint: u.Endpoint, Content: content, Snapshots: snapshots}
	return node.Assemble()
}

// readContent reads the Secrets that a server's spec references, each from the first reader that has it.
func readContent(ctx context.Context, namespace string, spec *bootstrapv1.KThreesConfigSpec, readers ...client.Reader) (*nodeconfig.Content, error) {
	return nodeconfig.ReadContent(spec, bootdata.JoiningServer, func(name string) (*corev1.Secret, error) {
		return clustersecret.Read(ctx, client.ObjectKey{Namespace: namespace, Name: name}, readers...)
	})
}
