package k3s

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// SecretKeyError reports that an entry in a Secret's data is missing or is not valid as a K3s setting. It never contains the
// value.
type SecretKeyError struct {
	// Secret is the name of the Secret, and Key is the key in its data.
	Secret, Key string

	// Missing is true if the Secret does not have the key.
	Missing bool

	problem string
}

// Error names the Secret, the key and the problem.
func (e *SecretKeyError) Error() string {
	return fmt.Sprintf("key %s of Secret %s %s", e.Key, e.Secret, e.problem)
}

// SecretSetting returns data, the value of a key of the named Secret, as a single-line setting. It removes trailing
// newlines, which editors and echo add. An error is a [*SecretKeyError].
func SecretSetting(secret, key string, data []byte) (string, error) {
	text := strings.TrimRight(string(data), "\r\n")
	switch {
	case text == "":
		return "", &SecretKeyError{Secret: secret, Key: key, problem: "is empty"}
	case strings.ContainsAny(text, "\r\n\x00"):
		return "", &SecretKeyError{Secret: secret, Key: key, problem: "must be a single line"}
	}
	return text, nil
}

// S3Credentials holds the content of the Secret that serverConfig.etcdSnapshots.s3.secret references.
type S3Credentials struct {
	// Settings holds the S3 access key, the secret key and the optional session token, keyed by their K3s setting names.
	Settings Config

	// EndpointCA is the S3 endpoint's CA bundle in PEM format. It is nil if the Secret has none.
	EndpointCA []byte
}

// ParseS3Secret returns the S3 credentials in a Secret. Bootstrap data and snapshot requests both use this function, so they authenticate
// with the same values. An error is a [*SecretKeyError].
func ParseS3Secret(secret *corev1.Secret) (S3Credentials, error) {
	const optional = "etcd-s3-session-token"
	credentials := S3Credentials{Settings: Config{}}
	for _, key := range []string{"etcd-s3-access-key", "etcd-s3-secret-key", optional} {
		data, found := secret.Data[key]
		if !found && key == optional {
			continue
		}
		if !found {
			return S3Credentials{}, &SecretKeyError{Secret: secret.Name, Key: key, Missing: true, problem: "is missing"}
		}
		value, err := SecretSetting(secret.Name, key, data)
		if err != nil {
			return S3Credentials{}, err
		}
		credentials.Settings[key] = value
	}
	if data, found := secret.Data["etcd-s3-endpoint-ca"]; found {
		credentials.EndpointCA = append([]byte{}, data...)
	}
	return credentials, nil
}
