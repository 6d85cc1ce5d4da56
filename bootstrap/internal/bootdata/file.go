package bootdata

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// File is a file to write to the machine. Its content is written byte for byte.
type File struct {
	// Path is the absolute path of the file on the machine.
	Path string

	// Owner is user:group. Empty means root:root.
	Owner string

	// Permissions is the mode in octal notation. Empty means 0644.
	Permissions string

	// Append is true if Content is appended to the file instead of replacing it.
	Append bool

	// Content is the data to write to the file.
	Content []byte

	// Gzipped is true if Content must be decompressed on the machine.
	Gzipped bool

	// Rendered is true if cloud-init instance data expressions in Content, such as {{ v1.region }}, are evaluated on the machine.
	Rendered bool

	// Template selects how Content is parsed as a Jinja template. The zero value is [NoTemplate].
	Template Template

	// Inline marks a file whose Content includes text written inline in the spec. That text may contain placeholders, such as
	// PROVIDER_ID, that the infrastructure provider replaces. If [File.Rendered] is true, the file is treated as inline even if
	// Inline is false.
	Inline bool
}

// Template is an enum that selects how a file's content is parsed as a Jinja template.
type Template int

const (
	// NoTemplate means that the content is not parsed as a Jinja template. If [File.Rendered] is set, simple expressions such as
	// {{ v1.region }} are still evaluated.
	NoTemplate Template = iota

	// SettingTemplate means that the file holds the value of one K3s setting. The value is parsed as a Jinja template if it
	// references cloud-init instance data.
	SettingTemplate

	// QuotedTemplate means that the content is a Jinja template in which tags never remove newlines or tabs. Delimiters such as
	// {%- and -%} strip only spaces. The cluster-api-k3s provider rendered commands this way, because it embedded them in
	// double-quoted YAML strings, where newlines and tabs are escaped.
	QuotedTemplate

	// BlockTemplate means that the content is a Jinja template, rendered as if it were inside an indented YAML literal block. For
	// example, the line after a {% ... %} statement can gain the block's indentation. The cluster-api-k3s provider rendered files
	// this way.
	BlockTemplate
)

func inline(file File) File {
	file.Inline = true
	return file
}

// secretPermissions is the mode of files that contain secrets.
const secretPermissions = "0600"

// SecretFile returns a file that only root may read.
func SecretFile(path string, content []byte) File {
	return File{Path: path, Permissions: secretPermissions, Content: content}
}

// ownerForm matches user:group, and also a user or a group alone, such as root or :adm.
var ownerForm = regexp.MustCompile(`^[^\s:]*(:[^\s:]*)?$`)

// FromAPI converts an entry of spec.files to a File and decodes its content. If the entry uses contentFrom, secret must be the
// referenced Secret value. Errors identify the invalid field and never include the file content.
func FromAPI(file *bootstrapv1.File, secret []byte) (File, error) {
	f := File{
		Path:        file.Path,
		Owner:       file.Owner,
		Permissions: file.Permissions,
		Append:      file.Append != nil && *file.Append,
		Content:     []byte(file.Content),
		Rendered:    file.Encoding == "",
	}
	if !ownerForm.MatchString(f.Owner) {
		return File{}, fmt.Errorf("the owner of file %s must be user:group, where each part is a name or a numeric ID", f.Path)
	}
	if file.ContentFrom.Secret.Name != "" {
		f.Content, f.Rendered = secret, false
		if f.Permissions == "" {
			f.Permissions = secretPermissions
		}
	}
	if file.Encoding == bootstrapv1.Base64 || file.Encoding == bootstrapv1.GzipBase64 {
		decoded, err := base64.StdEncoding.DecodeString(string(withoutSpace(f.Content)))
		if err != nil {
			return File{}, fmt.Errorf("the content of file %s is not valid base64. Fix the content or change the encoding field", f.Path)
		}
		f.Content = decoded
	}
	if file.Encoding == bootstrapv1.Gzip || file.Encoding == bootstrapv1.GzipBase64 {
		f.Gzipped = true
		if err := checkGzip(f.Content); err != nil {
			return File{}, fmt.Errorf("the content of file %s is not valid gzip: %w", f.Path, err)
		}
	}
	return f, nil
}

// ForCloudInit adapts files for cloud-init's write_files module, which mishandles owners, special mode bits and appending. It
// moves these operations into an extra shell file, which the bootstrap script runs.
func ForCloudInit(files []File) []File {
	var calls strings.Builder
	call := func(words ...string) {
		calls.WriteString(words[0])
		for _, word := range words[1:] {
			calls.WriteString(" " + quoted(word))
		}
		calls.WriteString("\n")
	}
	written := slices.Clone(files)
	for i := range written {
		file := &written[i]
		at, mode := file.Path, ""
		// Let the bootstrap script append to the file, because cloud-init would make the file root-owned and world-readable.
		if file.Append && file.Permissions == "" {
			file.Path, file.Append, file.Permissions = fmt.Sprintf("%s/append/%03d", Dir, i), false, secretPermissions
			call("boot_append", at, file.Path)
		}
		if hasSpecialBits(file.Permissions) {
			mode = file.Permissions
		}
		// Let the bootstrap script set the owner and special mode bits. cloud-init drops those bits and rejects numeric owner
		// IDs. It also resolves owners before it creates users, and stops writing files at the first unknown owner.
		if file.Owner != "" || mode != "" {
			call("boot_own", at, file.Owner, mode)
		}
		file.Owner = ""
	}
	if calls.Len() == 0 {
		return written
	}
	return append(written, SecretFile(Dir+"/files", []byte(calls.String())))
}

// hasSpecialBits reports whether octal permissions include the setuid, setgid or sticky bit.
func hasSpecialBits(permissions string) bool {
	mode, err := strconv.ParseUint(permissions, 8, 16)
	return err == nil && mode > 0o777
}

func withoutSpace(data []byte) []byte {
	return bytes.Join(bytes.Fields(data), nil)
}

// maxUnpacked limits how many bytes checkGzip decompresses, because a small file can expand to gigabytes.
const maxUnpacked = 64 << 20

func checkGzip(data []byte) error {
	reader, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, io.LimitReader(reader, maxUnpacked))
	return err
}

// Compress compresses data with gzip.
func Compress(data []byte) ([]byte, error) {
	var out bytes.Buffer
	writer, err := gzip.NewWriterLevel(&out, gzip.BestCompression)
	if err != nil {
		return nil, err
	}
	if _, err := writer.Write(data); err != nil {
		return nil, err
	}
	if err := writer.Close(); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}
