package nodeconfig

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// secretDir is the directory on the node for files copied from Secrets, such as the datastore's TLS certificates.
const secretDir = "/etc/rancher/k3s/secret"

// S3CAPath is the path of the S3 endpoint's CA bundle on a server.
const S3CAPath = secretDir + "/etcd-s3-ca.crt"

// maxFilesSize limits the total uncompressed size of spec.files. Without a limit, many entries that reference the same large
// Secret could exhaust the controller's memory.
const maxFilesSize = 16 << 20

// Content holds a KThreesConfigSpec and the data of the Secrets that it references. It contains credentials, so never store or
// log it.
type Content struct {
	// Files are the decoded entries of spec.files.
	Files []bootdata.File

	// Registries is the K3s registries file, or empty if there is none.
	Registries []byte

	// spec is a shallow copy of the KThreesConfigSpec. If a K3s config drop-in in spec.files comes from a Secret, the copy holds
	// the Secret's value as inline content, so that the drop-in's settings can be merged with config.yaml.
	spec bootstrapv1.KThreesConfigSpec

	// settings holds the K3s settings that come from Secrets, such as the datastore endpoint. settingsFiles holds the certificate
	// and key files that those settings reference by path.
	settings      k3s.Config
	settingsFiles []bootdata.File
}

// ReadContent reads the Secrets that the spec references. For a worker, it skips those that only servers need, such as the
// datastore and S3 credentials. It returns a [*SpecError] if a Secret is missing or invalid.
func ReadContent(spec *bootstrapv1.KThreesConfigSpec, role bootdata.Role, get SecretGetter) (*Content, error) {
	c := &Content{spec: *spec, settings: k3s.Config{}, Registries: []byte(spec.AgentConfig.Registries.Content)}
	c.spec.Files = slices.Clone(spec.Files)
	steps := []func(SecretGetter) error{c.addFiles, c.addRegistries}
	if role != bootdata.Worker {
		steps = append(steps, c.addDatastore, c.addDatastoreTLS, c.addS3)
	}
	for _, step := range steps {
		if err := step(get); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// InlineContent builds a [Content] without reading any Secrets, for validating and comparing specs. Files that come from Secrets
// get dummy content.
func InlineContent(spec *bootstrapv1.KThreesConfigSpec) (*Content, error) {
	c := &Content{spec: *spec, Registries: []byte(spec.AgentConfig.Registries.Content)}
	for i, file := range spec.Files {
		var placeholder []byte
		if file.ContentFrom.Secret.Name != "" {
			// The real content is in a Secret, which is not read here. Clear the encoding, so that the dummy content is not
			// decoded. Use the encoding's name as the dummy content, so that specs with different encodings still compare as
			// different.
			placeholder, file.Encoding = []byte(file.Encoding), ""
		}
		decoded, err := bootdata.FromAPI(&file, placeholder)
		if err != nil {
			return nil, invalid("files[%d]: %v", i, err)
		}
		c.Files = append(c.Files, decoded)
	}
	return c, nil
}

func (c *Content) addFiles(get SecretGetter) error {
	size := 0
	for i := range c.spec.Files {
		file := &c.spec.Files[i]
		value, err := get.value(file.ContentFrom, fmt.Sprintf("files[%d].contentFrom", i))
		if err != nil {
			return err
		}
		decoded, err := bootdata.FromAPI(file, value)
		if err != nil {
			return invalid("files[%d]: %v", i, err)
		}
		if size += len(decoded.Content); size > maxFilesSize {
			return invalid("files: the total size exceeds %d MiB. Download large files with a command instead", maxFilesSize>>20)
		}
		c.Files = append(c.Files, decoded)
		if value != nil && k3s.IsDropIn(file.Path) {
			file.Content = string(value)
		}
	}
	return nil
}

func (c *Content) addRegistries(get SecretGetter) (err error) {
	if source := c.spec.AgentConfig.Registries.ContentFrom; source.Secret.Name != "" {
		c.Registries, err = get.value(source, "agentConfig.registries.contentFrom")
	}
	return err
}

func (c *Content) addDatastore(get SecretGetter) error {
	const field = "serverConfig.datastore.endpointFrom"
	source := c.spec.ServerConfig.Datastore.EndpointFrom
	if source.Secret.Name == "" {
		return nil
	}
	endpoint, err := get.value(source, field)
	if err != nil {
		return err
	}
	setting, err := k3s.SecretSetting(source.Secret.Name, source.Secret.Key, endpoint)
	if err != nil {
		return invalid("%s: %v", field, err)
	}
	c.settings["datastore-endpoint"] = setting
	return nil
}

func (c *Content) addDatastoreTLS(get SecretGetter) error {
	const field = "serverConfig.datastore.tlsSecret"
	name := c.spec.ServerConfig.Datastore.TLSSecret.Name
	if name == "" {
		return nil
	}
	secret, err := get.secret(name, "", field)
	if err != nil {
		return err
	}
	_, hasCA := secret.Data["ca.crt"]
	_, hasCert := secret.Data[corev1.TLSCertKey]
	_, hasKey := secret.Data[corev1.TLSPrivateKeyKey]
	switch {
	case hasCert && !hasKey:
		return missing(field, "key tls.key of Secret "+name)
	case hasKey && !hasCert:
		return missing(field, "key tls.crt of Secret "+name)
	case !hasCert && !hasCA:
		return missing(field, "key ca.crt or tls.crt of Secret "+name)
	}
	for _, file := range []struct{ key, setting string }{
		{"ca.crt", "datastore-cafile"}, {corev1.TLSCertKey, "datastore-certfile"}, {corev1.TLSPrivateKeyKey, "datastore-keyfile"},
	} {
		if data, found := secret.Data[file.key]; found {
			c.addSettingsFile(file.setting, secretDir+"/datastore-"+file.key, data)
		}
	}
	return nil
}

func (c *Content) addS3(get SecretGetter) error {
	const field = "serverConfig.etcdSnapshots.s3.secret"
	name := c.spec.ServerConfig.EtcdSnapshots.S3.Secret.Name
	if name == "" {
		return nil
	}
	secret, err := get.secret(name, "", field)
	if err != nil {
		return err
	}
	credentials, err := k3s.ParseS3Secret(secret)
	if unusable, ok := errors.AsType[*k3s.SecretKeyError](err); ok && unusable.Missing {
		return missing(field, "key "+unusable.Key+" of Secret "+name)
	}
	if err != nil {
		return invalid("%s: %v", field, err)
	}
	maps.Copy(c.settings, credentials.Settings)
	if credentials.EndpointCA != nil {
		c.addSettingsFile("etcd-s3-endpoint-ca", S3CAPath, credentials.EndpointCA)
	}
	return nil
}

// addSettingsFile adds a file that only root can read, and points a K3s setting at that file.
func (c *Content) addSettingsFile(setting, path string, data []byte) {
	file := bootdata.SecretFile(path, data)
	c.settings[setting] = file.Path
	c.settingsFiles = append(c.settingsFiles, file)
}
