package controllers

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/speccheck"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// secretDir has the files that settings name and Secrets hold.
const secretDir = "/etc/rancher/k3s/secret"

// content is what the spec says a machine shall have, with what it takes from Secrets.
type content struct {
	// files are the user's.
	files []bootdata.File

	// registries is K3s' registries file; empty if there is none.
	registries []byte

	// settingsFiles are those that settings name.
	settingsFiles []bootdata.File

	// settings are those of K3s that come from Secrets.
	settings k3s.Config

	// dropIns has the content of the user's drop-in files that come from Secrets.
	dropIns speccheck.DropIns
}

// readContent returns a [*refusal.Error] as long as a Secret is missing, or holds what can't be used. A worker gets nothing
// that only servers need.
func (r *Reconciler) readContent(ctx context.Context, config *bootstrapv1.KThreesConfig, role bootdata.Role) (*content, error) {
	reader := secretReader{r: r, namespace: config.Namespace, unlabelled: map[string]string{}}
	// After a success, too: the content may still turn out to be of no use, and a machine pool needs each change.
	defer reader.awaitChanges(config)
	c := &content{settings: k3s.Config{}, dropIns: speccheck.DropIns{}}
	steps := []func(context.Context, secretReader, *bootstrapv1.KThreesConfigSpec) error{c.addFiles, c.addRegistries}
	if role != bootdata.Worker {
		steps = append(steps, c.addDatastore, c.addDatastoreTLS, c.addS3)
	}
	for _, step := range steps {
		if err := step(ctx, reader, &config.Spec); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// maxFilesSize bounds what the files have together before they are compressed: many may come from one large Secret.
const maxFilesSize = 16 << 20

func (c *content) addFiles(ctx context.Context, reader secretReader, spec *bootstrapv1.KThreesConfigSpec) error {
	size := 0
	for i := range spec.Files {
		file := &spec.Files[i]
		secret, err := reader.value(ctx, file.ContentFrom, fmt.Sprintf("files[%d].contentFrom", i))
		if err != nil {
			return err
		}
		rendered, err := bootdata.FromAPI(file, secret)
		if err != nil {
			return invalid(fmt.Errorf("files[%d]: %w", i, err))
		}
		if size += len(rendered.Content); size > maxFilesSize {
			return invalid(fmt.Errorf("files: they have more than %d MiB together: let a command download what is big", maxFilesSize>>20))
		}
		c.files = append(c.files, rendered)
		if secret != nil && k3s.IsDropIn(file.Path) {
			c.dropIns[file.ContentFrom.Secret] = secret
		}
	}
	return nil
}

func (c *content) addRegistries(ctx context.Context, reader secretReader, spec *bootstrapv1.KThreesConfigSpec) error {
	c.registries = []byte(spec.AgentConfig.Registries.Content)
	source := spec.AgentConfig.Registries.ContentFrom
	if source.Secret.Name == "" {
		return nil
	}
	var err error
	c.registries, err = reader.value(ctx, source, "agentConfig.registries.contentFrom")
	return err
}

func (c *content) addDatastore(ctx context.Context, reader secretReader, spec *bootstrapv1.KThreesConfigSpec) error {
	const field = "serverConfig.datastore.endpointFrom"
	source := spec.ServerConfig.Datastore.EndpointFrom
	if source.Secret.Name == "" {
		return nil
	}
	endpoint, err := reader.value(ctx, source, field)
	if err != nil {
		return err
	}
	setting, err := k3s.SecretSetting(source.Secret.Name, source.Secret.Key, endpoint)
	if err != nil {
		return invalid(fmt.Errorf("%s: %w", field, err))
	}
	c.settings["datastore-endpoint"] = setting
	return nil
}

func (c *content) addDatastoreTLS(ctx context.Context, reader secretReader, spec *bootstrapv1.KThreesConfigSpec) error {
	const field = "serverConfig.datastore.tlsSecret"
	ref := spec.ServerConfig.Datastore.TLSSecret
	if ref.Name == "" {
		return nil
	}
	secret, err := reader.read(ctx, ref.Name, "", field)
	if err != nil {
		return err
	}
	_, hasCA := secret.Data["ca.crt"]
	_, hasCert := secret.Data[corev1.TLSCertKey]
	_, hasKey := secret.Data[corev1.TLSPrivateKeyKey]
	if hasCert != hasKey || !hasCert && !hasCA {
		return waitForSecret("%s: waiting for ca.crt, or tls.crt and tls.key, or all three, in Secret %s", field, ref.Name)
	}
	for _, file := range []struct{ key, setting string }{
		{"ca.crt", "datastore-cafile"}, {corev1.TLSCertKey, "datastore-certfile"}, {corev1.TLSPrivateKeyKey, "datastore-keyfile"},
	} {
		if data, found := secret.Data[file.key]; found {
			c.addSettingsFile(file.setting, path.Join(secretDir, "datastore-"+file.key), data)
		}
	}
	return nil
}

func (c *content) addS3(ctx context.Context, reader secretReader, spec *bootstrapv1.KThreesConfigSpec) error {
	const field = "serverConfig.etcdSnapshots.s3.secret"
	ref := spec.ServerConfig.EtcdSnapshots.S3.Secret
	if ref.Name == "" {
		return nil
	}
	secret, err := reader.read(ctx, ref.Name, "", field)
	if err != nil {
		return err
	}
	credentials, err := k3s.ParseS3Secret(secret)
	var unusable *k3s.SecretKeyError
	if errors.As(err, &unusable) && unusable.Missing {
		return waitForSecret("%s: waiting for key %s of Secret %s", field, unusable.Key, ref.Name)
	}
	if err != nil {
		return invalid(fmt.Errorf("%s: %w", field, err))
	}
	maps.Copy(c.settings, credentials.Settings)
	if credentials.EndpointCA != nil {
		c.addSettingsFile("etcd-s3-endpoint-ca", path.Join(secretDir, "etcd-s3-ca.crt"), credentials.EndpointCA)
	}
	return nil
}

// addSettingsFile makes a file that only root may read, and the setting that names it.
func (c *content) addSettingsFile(setting, path string, data []byte) {
	c.settings[setting] = path
	c.settingsFiles = append(c.settingsFiles, bootdata.SecretFile(path, data))
}

// secretReader reads the Secrets that a spec names.
type secretReader struct {
	r         *Reconciler
	namespace string

	// unlabelled are the resourceVersions of those that the cache tells nothing of, by name; empty for one that is missing.
	unlabelled map[string]string
}

// awaitChanges has the config reconciled again when one of them changes.
func (s secretReader) awaitChanges(config *bootstrapv1.KThreesConfig) {
	for name, version := range s.unlabelled {
		s.r.unlabelled.await(client.ObjectKey{Namespace: s.namespace, Name: name}, version, client.ObjectKeyFromObject(config))
	}
}

// value returns nil for a source that names nothing, and a [*refusal.Error] while what it names isn't there.
func (s secretReader) value(ctx context.Context, source bootstrapv1.FileSource, field string) ([]byte, error) {
	name, key := source.Secret.Name, source.Secret.Key
	if name == "" {
		return nil, nil
	}
	field += ".secret"
	secret, err := s.read(ctx, name, key, field)
	if err != nil {
		return nil, err
	}
	value, found := secret.Data[key]
	if !found {
		return nil, waitForSecret("%s: waiting for key %s of Secret %s", field, key, name)
	}
	return value, nil
}

// read returns a Secret for the sake of a key, or of all if that is empty, and a [*refusal.Error] while there is none.
func (s secretReader) read(ctx context.Context, name, key, field string) (*corev1.Secret, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: s.namespace, Name: name}, s.r.Client, s.r.APIReader)
	if apierrors.IsNotFound(err) {
		s.unlabelled[name] = ""
		return nil, waitForSecret("%s: waiting for Secret %s", field, name)
	}
	if err != nil {
		return nil, err
	}
	if secret.Labels[clusterv1.ClusterNameLabel] == "" {
		s.unlabelled[name] = secret.ResourceVersion
	}
	if isKey(secret, key) {
		return nil, refusal.New(bootstrapv1.InvalidConfigReason, "spec.%s: Secret %s holds keys of a cluster, of which a machine may get none in "+
			"this way: take the content from another Secret, or %s of this one", field, name, publicKey)
	}
	return secret, nil
}

func waitForSecret(format string, args ...any) *refusal.Error {
	return refusal.Wait(bootstrapv1.WaitingForSecretReason, "spec."+format, args...)
}
