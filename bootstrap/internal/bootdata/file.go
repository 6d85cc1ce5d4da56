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
	// Path is absolute.
	Path string

	// Owner is user:group. Empty means root:root.
	Owner string

	// Permissions is the mode in octal notation. Empty means 0644.
	Permissions string

	// Append reports whether the content is added to an existing file.
	Append bool

	// Content is the bytes to write.
	Content []byte

	// Gzipped is true if Content must be decompressed on the machine.
	Gzipped bool

	// Rendered reports whether expressions over cloud-init's instance data in Content are rendered on the machine.
	Rendered bool

	// Template selects how Content is rendered as a full Jinja template.
	Template Template

	// Inline is true if Content contains text from the spec, in which an infrastructure provider may replace placeholders. Rendered
	// implies Inline.
	Inline bool
}

// Template selects how the content of a file is rendered as a Jinja template.
type Template int

const (
	// NoTemplate content is not a template. Only the expressions that [File.Rendered] describes are rendered.
	NoTemplate Template = iota

	// SettingTemplate content is rendered like a value of config.yaml.
	SettingTemplate

	// QuotedTemplate content is rendered like a command of cluster-api-k3s.
	QuotedTemplate

	// BlockTemplate content is rendered like a file of cluster-api-k3s.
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

// FromAPI decodes a file of a KThreesConfig. For a file with contentFrom, secret is the referenced Secret value. An error names
// the invalid field and never quotes the content.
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
		return File{}, fmt.Errorf("the owner of file %s must be user:group, each a name or a number", f.Path)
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
			return File{}, fmt.Errorf("the content of file %s is not valid base64. Correct content or encoding", f.Path)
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

// ForCloudInit adapts files to the limitations of cloud-init, and adds a file with the steps that the bootstrap script performs
// instead. cloud-init resolves owners before it creates users, rejects numeric IDs, and stops writing at an unknown owner. It also
// drops special mode bits, and makes a file that it appends to root-owned and world-readable.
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
		if file.Append && file.Permissions == "" {
			file.Path, file.Append, file.Permissions = fmt.Sprintf("%s/append/%03d", Dir, i), false, secretPermissions
			call("boot_append", at, file.Path)
		}
		if hasSpecialBits(file.Permissions) {
			mode = file.Permissions
		}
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

// Compress returns data gzipped.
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
