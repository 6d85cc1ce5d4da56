package nodetask

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

// imageTask copies its file of the image to /test/copy. It first removes the file, as the deletion of the Pod does.
var imageTask = Task{ID: "image", ImageFile: "/test/image", Script: []byte("rm -f /test/image; copy_image_file /test/copy")}

func TestShell_HandsAFileOfTheImageToTheTask(t *testing.T) {
	t.Parallel()
	for _, shell := range taskhost.Shells {
		h := taskhost.New(t)
		h.Shell = shell
		h.Write(imageTask.ImageFile, secret)
		require.Equal(t, Status{State: Succeeded}, run(t, h, imageTask))
		assert.Equal(t, secret, h.Read("/test/copy"))
		assert.NoFileExists(t, h.Path("/run/capk3s-image-file"))
	}
}

func TestShell_FailsATaskWhoseImageLacksTheFile(t *testing.T) {
	t.Parallel()
	const message = "The image of the task Pod does not contain /test/image. Use a copy of rancher/k3s-upgrade."
	assert.Equal(t, Status{Failed, ImageFileReason, message}, run(t, taskhost.New(t), imageTask))
}

func TestAcceptImageFile_IgnoresAProcessWithAReusedID(t *testing.T) {
	t.Parallel()
	const script = `exec 8</etc/rancher/k3s/config.yaml
for since in 1 "$(started_at $$)"; do
	echo "$$ $since open" >"$offer"
	if accept_image_file; then echo accepted; else echo ignored; fi
done`
	assert.Equal(t, "ignored\naccepted\n", taskhost.New(t).Run("sh", "-c", imageFunctions+script))
}

func TestShell_ReadsFiles(t *testing.T) {
	t.Parallel()
	want := map[string][]byte{
		"/etc/it's $(a) file": []byte(secret), "/etc/empty": {}, "/etc/large": []byte(strings.Repeat("x", maxRead-len(secret))),
	}
	for _, shell := range taskhost.Shells {
		h := taskhost.New(t)
		h.Shell = shell
		paths := []string{"/etc/missing"}
		for path, content := range want {
			h.Write(path, string(content))
			paths = append(paths, path)
		}
		files, done, err := Shell(h.Exec).Read(t.Context(), paths...)
		require.NoError(t, err)
		assert.True(t, done)
		assert.True(t, assert.ObjectsAreEqual(want, files), shell)
	}
}

func TestShell_RefusesToReadOtherThanSmallFiles(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	h.Write("/etc/large", strings.Repeat("x", maxRead))
	for path, want := range map[string]string{
		"/etc/large": "Cannot read /etc/large, because the files exceed 1048576 bytes in total.",
		"/etc":       "/etc is not a regular file.",
		"etc":        `"etc" must be an absolute path without control characters`,
	} {
		_, done, err := Shell(h.Exec).Read(t.Context(), taskhost.Config, path)
		assert.EqualError(t, err, want)
		assert.False(t, done)
	}
}
