package snapshot

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// What is written beside an object.
const (
	metaNode      = "K3s-Node-Name"
	metaTokenHash = "K3s-Token-Hash"
)

// Store is a folder in S3.
type Store struct {
	client   *minio.Client
	settings config.S3
}

// open connects to a store, and sees whether its bucket is there.
func open(ctx context.Context, settings config.S3) (*Store, error) {
	if settings.Bucket == "" {
		return nil, errors.New("s3 bucket name was not set")
	}
	transport, err := transport(settings)
	if err != nil {
		return nil, err
	}
	lookup := minio.BucketLookupAuto
	switch settings.BucketLookup {
	case "dns":
		lookup = minio.BucketLookupDNS
	case "path":
		lookup = minio.BucketLookupPath
	}
	client, err := minio.New(settings.Endpoint, &minio.Options{
		Creds:     credentials.NewStaticV4(settings.AccessKey, settings.SecretKey, settings.SessionToken),
		Secure:    !settings.Insecure,
		Region:    settings.Region,
		Transport: transport, BucketLookup: lookup,
	})
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, settings.Timeout.Duration)
	defer cancel()
	exists, err := client.BucketExists(ctx, settings.Bucket)
	if err != nil {
		return nil, fmt.Errorf("failed to test for existence of bucket %s: %w", settings.Bucket, err)
	}
	if !exists {
		return nil, fmt.Errorf("bucket %s does not exist", settings.Bucket)
	}
	return &Store{client: client, settings: settings}, nil
}

func transport(settings config.S3) (*http.Transport, error) {
	transport := http.DefaultTransport.(*http.Transport).Clone()
	if settings.SkipSSLVerify {
		transport.TLSClientConfig = &tls.Config{InsecureSkipVerify: true} //nolint:gosec // it was asked for
	} else if settings.EndpointCA != "" {
		roots, err := endpointCAs(settings.EndpointCA)
		if err != nil {
			return nil, err
		}
		transport.TLSClientConfig = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	}
	switch settings.Proxy {
	case "":
	case "none":
		transport.Proxy = nil
	default:
		proxy, err := url.Parse(settings.Proxy)
		if err != nil {
			return nil, fmt.Errorf("failed to parse etcd-s3-proxy value as URL: %w", err)
		}
		transport.Proxy = http.ProxyURL(proxy)
	}
	return transport, nil
}

// endpointCAs reads bundles: each in base64, or a file.
func endpointCAs(bundles string) (*x509.CertPool, error) {
	pool := x509.NewCertPool()
	loaded := false
	for bundle := range strings.FieldsSeq(bundles) {
		content, err := base64.StdEncoding.DecodeString(bundle)
		if err != nil {
			content, err = os.ReadFile(bundle)
		}
		if err != nil {
			return nil, err
		}
		loaded = pool.AppendCertsFromPEM(content) || loaded
	}
	if !loaded {
		return nil, errors.New("no certificates loaded from etcd-s3-endpoint-ca")
	}
	return pool, nil
}

func (s *Store) key(name string) string { return path.Join(s.settings.Folder, name) }

// upload copies a file of this node.
func (s *Store) upload(ctx context.Context, file File) File {
	copied := file
	copied.S3 = &s.settings
	copied.Location = "s3://" + path.Join(s.settings.Bucket, s.key(file.Name))
	ctx, cancel := context.WithTimeout(ctx, s.settings.Timeout.Duration)
	defer cancel()
	_, err := s.client.FPutObject(ctx, s.settings.Bucket, s.key(file.Name), strings.TrimPrefix(file.Location, "file://"), minio.PutObjectOptions{
		UserMetadata: map[string]string{metaNode: file.Node, metaTokenHash: file.TokenHash},
	})
	if err != nil {
		copied.Err = err.Error()
	}
	return copied
}

// list lists all files in the folder, whoever put them there, the newest first.
func (s *Store) list(ctx context.Context) ([]File, error) {
	ctx, cancel := context.WithTimeout(ctx, s.settings.Timeout.Duration)
	defer cancel()
	var files []File
	for object := range s.client.ListObjects(ctx, s.settings.Bucket, minio.ListObjectsOptions{Prefix: s.settings.Folder, Recursive: true}) {
		if object.Err != nil {
			return nil, object.Err
		}
		// A list has no metadata.
		info, err := s.client.StatObject(ctx, s.settings.Bucket, object.Key, minio.StatObjectOptions{})
		if err != nil {
			return nil, err
		}
		file := File{
			Name: path.Base(object.Key), Node: info.UserMetadata[metaNode], TokenHash: info.UserMetadata[metaTokenHash],
			Location: "s3://" + path.Join(s.settings.Bucket, object.Key), Size: info.Size, S3: &s.settings,
			Created: created(path.Base(object.Key), info.LastModified),
		}
		if file.Node == "" {
			file.Node = nodeS3
		}
		files = append(files, file)
	}
	newestFirst(files)
	return files, nil
}

// remove deletes a file, and tells whether there was one.
func (s *Store) remove(ctx context.Context, name string) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, s.settings.Timeout.Duration)
	defer cancel()
	_, err := s.client.StatObject(ctx, s.settings.Bucket, s.key(name), minio.StatObjectOptions{})
	if minio.ToErrorResponse(err).StatusCode == http.StatusNotFound {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return true, s.client.RemoveObject(ctx, s.settings.Bucket, s.key(name), minio.RemoveObjectOptions{})
}

// Download fetches a file into a directory and returns its path.
func Download(ctx context.Context, settings config.S3, name, dir string) (string, error) {
	store, err := open(ctx, settings)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, settings.Timeout.Duration)
	defer cancel()
	file := filepath.Join(dir, name)
	return file, store.client.FGetObject(ctx, settings.Bucket, store.key(name), file, minio.GetObjectOptions{})
}
