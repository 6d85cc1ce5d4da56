package v1beta4

// DatastoreSpec configures an external datastore, which replaces the embedded etcd.
// +kubebuilder:validation:XValidation:rule="has(self.endpoint) != has(self.endpointFrom)",message="exactly one of endpoint and endpointFrom must be set"
type DatastoreSpec struct {
	// endpoint is the datastore's connection string, for example postgres://k3s@db.example.com:5432/k3s (datastore-endpoint). If
	// the connection string needs a password, use endpointFrom instead.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Endpoint string `json:"endpoint,omitempty"`

	// endpointFrom references a Secret that holds the datastore's connection string. Use it instead of endpoint if the connection
	// string contains a password.
	// +optional
	EndpointFrom FileSource `json:"endpointFrom,omitempty,omitzero"`

	// tlsSecret references a Secret with the TLS files for the datastore connection. The Secret holds a CA certificate in ca.crt
	// (datastore-cafile), a client certificate in tls.crt and tls.key (datastore-certfile, datastore-keyfile), or both.
	// +optional
	TLSSecret SecretReference `json:"tlsSecret,omitempty,omitzero"`
}

// SecretReference references a Secret in the namespace of the KThreesConfig.
type SecretReference struct {
	// name is the name of the Secret.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
}

// EtcdSnapshotsSpec configures the snapshots that K3s takes of the embedded etcd.
// +kubebuilder:validation:MinProperties=1
type EtcdSnapshotsSpec struct {
	// disabled turns off scheduled snapshots (etcd-disable-snapshots).
	// +optional
	Disabled *bool `json:"disabled,omitempty"`

	// schedule is a cron expression with five fields (etcd-snapshot-schedule-cron). Defaults to "0 */12 * * *".
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Schedule string `json:"schedule,omitempty"`

	// retention is the number of snapshots to keep (etcd-snapshot-retention). Defaults to 5.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	Retention int32 `json:"retention,omitempty"`

	// name is the prefix of snapshot names (etcd-snapshot-name). Defaults to etcd-snapshot.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Name string `json:"name,omitempty"`

	// dir is the directory of the snapshots on the machine (etcd-snapshot-dir).
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Dir string `json:"dir,omitempty"`

	// compress enables compression of snapshots (etcd-snapshot-compress).
	// +optional
	Compress *bool `json:"compress,omitempty"`

	// s3 configures an S3 bucket to upload snapshots to (etcd-s3). The snapshots are also kept on the server.
	// +optional
	S3 SnapshotS3Spec `json:"s3,omitempty,omitzero"`
}

// SnapshotS3Spec configures an S3 bucket for snapshots.
type SnapshotS3Spec struct {
	// bucket is the name of the bucket (etcd-s3-bucket).
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Bucket string `json:"bucket,omitempty"`

	// endpoint is the S3 service, as host or host:port (etcd-s3-endpoint). Defaults to s3.amazonaws.com.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Endpoint string `json:"endpoint,omitempty"`

	// region is the bucket's region (etcd-s3-region). Defaults to us-east-1.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Region string `json:"region,omitempty"`

	// folder is the folder in the bucket where snapshots are stored (etcd-s3-folder). Defaults to the cluster's own folder,
	// <namespace>/<cluster>-<random suffix>. Two clusters in one folder prune each other's snapshots.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Folder string `json:"folder,omitempty"`

	// retention is the total number of snapshots to keep in the bucket, across all servers (etcd-s3-retention). Without folder,
	// it defaults to five for each server, and to at least 15 and etcdSnapshots.retention. With folder, it defaults to
	// etcdSnapshots.retention, except in K3s v1.33.4-v1.33.9, v1.34.0-v1.34.5 and v1.35.0-v1.35.2, where it defaults to 5.
	//
	// If you add this field beside folder and its value equals etcdSnapshots.retention, no rollout starts. Existing servers that run one of the
	// listed K3s versions then continue to keep 5 snapshots until you roll them out manually. The SnapshotsUpToDate condition
	// reports when a manual rollout is needed.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	Retention int32 `json:"retention,omitempty"`

	// bucketLookupType selects how the bucket is addressed (etcd-s3-bucket-lookup-type). Defaults to auto.
	// +optional
	// +kubebuilder:validation:Enum=auto;dns;path
	BucketLookupType string `json:"bucketLookupType,omitempty"`

	// proxy is the proxy server for S3 requests (etcd-s3-proxy).
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	Proxy string `json:"proxy,omitempty"`

	// insecure connects to S3 over HTTP, without TLS (etcd-s3-insecure).
	// +optional
	Insecure *bool `json:"insecure,omitempty"`

	// skipSSLVerify disables verification of the S3 server certificate (etcd-s3-skip-ssl-verify).
	// +optional
	SkipSSLVerify *bool `json:"skipSSLVerify,omitempty"`

	// secret references a Secret with the S3 credentials. The supported Secret keys are etcd-s3-access-key, etcd-s3-secret-key,
	// etcd-s3-session-token and etcd-s3-endpoint-ca (PEM). If omitted, K3s uses the machine's credentials, such as an IAM role.
	// +optional
	Secret SecretReference `json:"secret,omitempty,omitzero"`
}

// HasDatastore reports whether the servers use an external datastore. It is true if the datastore field is set, or if extraConfig
// has a non-empty datastore-endpoint, which is how older specs configure an external datastore.
func (c *ServerConfig) HasDatastore() bool {
	extra, found := c.ExtraConfig["datastore-endpoint"]
	return found && string(extra.Raw) != `""` || c.Datastore != DatastoreSpec{}
}
