// Package snapshotbucket lists and downloads the etcd snapshots that K3s has uploaded to an S3 bucket.
package snapshotbucket

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// ErrNotInBucket means that the bucket has responded, and has no object of that name.
var ErrNotInBucket = errors.New("the bucket has no snapshot of that name")

// Download copies a snapshot from a bucket. It uses only the credentials in the settings, and none of this computer.
func Download(ctx context.Context, bucket k3s.SnapshotBucket, name string, to io.Writer) error {
	client, disconnect, err := connect(bucket, func(transport *http.Transport) (http.RoundTripper, error) { return transport, nil })
	if err != nil {
		return err
	}
	defer disconnect()
	content, _, _, err := client.GetObject(ctx, bucket.Bucket, path.Join(bucket.Folder, name), minio.GetObjectOptions{})
	if minio.ToErrorResponse(err).Code == minio.NoSuchKey {
		return ErrNotInBucket
	}
	if err != nil {
		return err
	}
	defer content.Close()
	_, err = io.Copy(to, content)
	return err
}

// connect returns a client that uses only the credentials in the settings, and sends its requests through the result of wrap.
func connect(bucket k3s.SnapshotBucket, wrap func(*http.Transport) (http.RoundTripper, error)) (_ *minio.Core, disconnect func(), _ error) {
	if bucket.AccessKey == "" {
		return nil, nil, errors.New("only the servers have credentials for the bucket")
	}
	transport, err := transportFor(bucket)
	if err != nil {
		return nil, nil, err
	}
	wrapped, err := wrap(transport)
	if err != nil {
		return nil, nil, err
	}
	lookups := map[string]minio.BucketLookupType{"dns": minio.BucketLookupDNS, "path": minio.BucketLookupPath}
	client, err := minio.NewCore(bucket.Endpoint, &minio.Options{
		Creds:  credentials.NewStaticV4(bucket.AccessKey, bucket.SecretKey, bucket.SessionToken),
		Secure: !bucket.Insecure, Region: bucket.Region, BucketLookup: lookups[strings.ToLower(bucket.BucketLookup)],
		Transport: wrapped, MaxRetries: 2,
	})
	return client, transport.CloseIdleConnections, err
}

// transportFor applies the settings as K3s does.
func transportFor(bucket k3s.SnapshotBucket) (*http.Transport, error) {
	transport, err := minio.DefaultTransport(!bucket.Insecure)
	if err != nil {
		return nil, err
	}
	transport.TLSClientConfig = &tls.Config{InsecureSkipVerify: bucket.SkipSSLVerify}
	if bucket.EndpointCA != "" {
		bundle, err := base64.StdEncoding.DecodeString(bucket.EndpointCA)
		transport.TLSClientConfig.RootCAs = x509.NewCertPool()
		if err != nil || !transport.TLSClientConfig.RootCAs.AppendCertsFromPEM(bundle) {
			return nil, errors.New("only the servers have the CA of the bucket's endpoint")
		}
	}
	switch bucket.Proxy {
	case "":
	case "none":
		transport.Proxy = nil
	default:
		// The parser's error would quote the proxy's password.
		proxy, err := url.Parse(bucket.Proxy)
		if err != nil {
			return nil, errors.New("the proxy of the bucket is not a URL")
		}
		transport.Proxy = http.ProxyURL(proxy)
	}
	return transport, nil
}
