package v1beta4

// Encoding specifies how the content of a file is encoded in the API object.
// +kubebuilder:validation:Enum=base64;gzip;gzip+base64
type Encoding string

const (
	// Base64 means that the content is base64-encoded. The controller decodes it.
	Base64 Encoding = "base64"

	// Gzip means that the content is gzip-compressed. It is decompressed on the machine. This encoding requires contentFrom.
	Gzip Encoding = "gzip"

	// GzipBase64 means that the content is gzip-compressed and then base64-encoded. The controller decodes it, and the machine
	// decompresses it.
	GzipBase64 Encoding = "gzip+base64"
)

// File defines a file to write to the machine. The content is written exactly as given, with no newline added, unless
// spec.compatibility is ClusterAPIK3s.
// +kubebuilder:validation:XValidation:rule="!(has(self.content) && has(self.contentFrom))",message="content and contentFrom are mutually exclusive"
// +kubebuilder:validation:XValidation:rule="!has(self.content) || !has(self.encoding) || self.encoding != 'gzip'",message="encoding gzip cannot be used with inline content; use encoding gzip+base64"
type File struct {
	// path is the absolute path of the file. It must be unique among all files.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.startsWith('/')",message="path must be absolute"
	// +kubebuilder:validation:XValidation:rule="!self.endsWith('/') && !self.contains('//') && !(self + '/').contains('/./') && !(self + '/').contains('/../')",message="path must not contain //, /./ or /../, or end with a slash"
	// +kubebuilder:validation:XValidation:rule="self != '/etc/rancher/k3s/config.yaml'",message="path must not be /etc/rancher/k3s/config.yaml, because the operator writes this file; put K3s settings in serverConfig or agentConfig instead"
	Path string `json:"path,omitempty"`

	// owner is the owner of the file as user:group, each a name or a numeric ID. Defaults to root:root.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Owner string `json:"owner,omitempty"`

	// permissions is the file mode in octal notation, for example "0640". Defaults to "0644" if content is set, and to "0600" if
	// contentFrom is set.
	// +optional
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:Pattern=`^[0-7]{3,5}$`
	Permissions string `json:"permissions,omitempty"`

	// encoding is the encoding of content, or of the value that contentFrom references. If omitted, the content is not decoded.
	// +optional
	Encoding Encoding `json:"encoding,omitempty"`

	// append specifies whether the content is added to an existing file instead of replacing it.
	// +optional
	Append *bool `json:"append,omitempty"`

	// content is the inline content of the file. cloud-init instance data expressions, such as {{ ds.meta_data.hostname }}, are
	// replaced with their values on the machine. Other text in braces is left unchanged. If encoding is set, no expressions are
	// replaced.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=10240
	Content string `json:"content,omitempty"`

	// contentFrom references a Secret that holds the file's content. cloud-init instance data expressions in that content are
	// replaced only if spec.compatibility is ClusterAPIK3s.
	// +optional
	ContentFrom FileSource `json:"contentFrom,omitempty,omitzero"`
}

// FileSource is a source of a file's content.
type FileSource struct {
	// secret selects the Secret key that holds the content.
	// +required
	Secret SecretFileSource `json:"secret,omitempty,omitzero"`
}

// SecretFileSource selects a key of a Secret in the namespace of the KThreesConfig.
type SecretFileSource struct {
	// name is the name of the Secret. It must not be a Secret that holds a cluster's join token, CA keys, kubeconfig or bootstrap
	// data.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`

	// key is the key to read from the Secret's data.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Key string `json:"key,omitempty"`
}
