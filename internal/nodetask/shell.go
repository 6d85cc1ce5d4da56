package nodetask

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/hostreport"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// FileFunctions defines the shell functions with which scripts change files durably. Every Script can call them. A script that a
// task installs on the host must include them.
//
//go:embed files.sh
var FileFunctions string

var (
	//go:embed host.sh
	hostScript string
	//go:embed image.sh
	imageFunctions string
	//go:embed run.sh
	runScript string
	//go:embed prelude.sh
	prelude string
	//go:embed capk3s-task.service
	unitTemplate string
)

// loader reads a checksum and a script from its standard input. It runs the script only if the checksum matches.
const loader = `read -r sum; script=$(cat); ` +
	`[ "$(printf %s "$script" | sha256sum)" = "$sum  -" ] || { echo "the request is incomplete" >&2; exit 1; }; eval "$script"`

// opener opens the file $0, if it exists, as descriptor 8, and runs its arguments. The descriptor stays valid in the host's mount
// namespace, where the Pod's image is not visible.
const opener = `exec 8<&-; [ ! -f "$0" ] || exec 8<"$0"; exec "$@"`

// maxOutput limits the bytes that are read from each output stream of a host, apart from the content of requested files.
const maxOutput = 4096

var (
	// plainPath matches absolute paths that need no quoting in a unit or a script.
	plainPath = regexp.MustCompile(`^(/[A-Za-z0-9_.-]+)+$`)
	plainName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._:+-]{0,199}$`)
)

// errNoStatus means that the connection failed before the host reported a status. The request may still have taken effect.
var errNoStatus = errors.New("the host did not respond")

// Shell runs a command as root on a host. A Runner uses the exec subresource of a Pod as its Shell. The exported methods do not
// authenticate the host.
type Shell func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error

// Run is [Runner.Run] without the Pod. The task's ImageFile is a path on the host.
func (s Shell) Run(ctx context.Context, dataDir string, task Task) (Status, error) {
	request, err := runRequest(dataDir, task)
	if err != nil {
		return Status{}, err
	}
	response, err := s.send(ctx, request)
	return response.Status, err
}

// Status is [Runner.Status] without the Pod.
func (s Shell) Status(ctx context.Context, dataDir, id string) (Status, error) {
	request, err := statusRequest(dataDir, id)
	if err != nil {
		return Status{}, err
	}
	response, err := s.send(ctx, request)
	return response.Status, err
}

// Read is [Runner.Read] without the Pod.
func (s Shell) Read(ctx context.Context, paths ...string) (files map[string][]byte, done bool, err error) {
	request, err := readRequest(paths)
	if err != nil {
		return nil, false, err
	}
	response, err := s.send(ctx, request)
	if err != nil {
		return nil, false, err
	}
	files, err = response.files(paths)
	return files, err == nil, err
}

// Clean is [Runner.Clean] without the Pod.
func (s Shell) Clean(ctx context.Context, dataDir string) (done bool, err error) {
	request, err := newRequest(dataDir, "clean")
	if err != nil {
		return false, err
	}
	response, err := s.send(ctx, request)
	return response.State == Succeeded, err
}

// request is a call of a function of host.sh.
type request struct {
	// script may contain secrets.
	script string
	// imageFile is opened for the script, unless it is empty.
	imageFile string
	// maxPayload is the number of bytes that the response may have in addition to maxOutput.
	maxPayload int
}

// response is the last status that a host reported.
type response struct {
	Status
	// payload has the files that were reported before that status, in their encoded form. It may contain secrets.
	payload []string
}

// newRequest returns the request for a function call.
func newRequest(dataDir, function string, arguments ...string) (request, error) {
	dataDir = orDefault(dataDir)
	if !plainPath.MatchString(dataDir) {
		return request{}, fmt.Errorf("the data directory %q must be an absolute path of letters, digits, dots, dashes and underscores", dataDir)
	}
	var script strings.Builder
	script.WriteString("data=" + dataDir + "\n" + hostreport.Functions + FileFunctions + imageFunctions + hostScript + function)
	for _, argument := range arguments {
		script.WriteString(" '" + strings.ReplaceAll(argument, "'", `'\''`) + "'")
	}
	return request{script: script.String()}, nil
}

func statusRequest(dataDir, id string) (request, error) {
	if !plainName.MatchString(id) {
		return request{}, fmt.Errorf("%q is not a valid task ID", id)
	}
	return newRequest(dataDir, "status", id)
}

func orDefault(dataDir string) string { return cmp.Or(dataDir, k3s.Config{}.DataDir()) }

func runRequest(dataDir string, task Task) (request, error) {
	if !plainName.MatchString(task.ID) {
		return request{}, fmt.Errorf("%q is not a valid task ID", task.ID)
	}
	files := map[string][]byte{
		"id":     []byte(task.ID),
		"run.sh": []byte(FileFunctions + runScript),
		"script": append([]byte(FileFunctions+imageFunctions+prelude), task.Script...),
	}
	if task.ImageFile != "" {
		if !plainPath.MatchString(task.ImageFile) {
			return request{}, fmt.Errorf("%q is not a valid path for the image file of task %s", task.ImageFile, task.ID)
		}
		files["image-file"] = []byte(task.ImageFile)
	}
	for name, content := range task.Inputs {
		if !plainName.MatchString(name) {
			return request{}, fmt.Errorf("%q is not a valid name for an input of task %s", name, task.ID)
		}
		files["inputs/"+name] = content
	}
	arguments := []string{task.ID, strings.TrimSpace(strings.ReplaceAll(unitTemplate, "DATA_DIR", orDefault(dataDir)))}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		arguments = append(arguments, name, base64.StdEncoding.EncodeToString(files[name]))
	}
	r, err := newRequest(dataDir, "run", arguments...)
	r.imageFile = task.ImageFile
	return r, err
}

// send runs a request and returns the last status that the host reported. That status is valid even if the connection failed
// afterwards, as it does when a task restarts K3s. The command enter leads from the Shell to the host, if the two differ.
func (s Shell) send(ctx context.Context, r request, enter ...string) (response, error) {
	command := slices.Concat(enter, []string{"/bin/sh", "-c", loader})
	if r.imageFile != "" {
		command = slices.Concat([]string{"sh", "-c", opener, r.imageFile}, command)
	}
	stdout, stderr := output{limit: maxOutput + r.maxPayload}, output{limit: maxOutput}
	stdin := fmt.Sprintf("%x\n%s", sha256.Sum256([]byte(r.script)), r.script)
	err := s(ctx, command, strings.NewReader(stdin), &stdout, &stderr)

	lines := strings.Split(stdout.String(), "\n")
	// The last element is empty, or an incomplete line.
	for i, line := range slices.Backward(lines[:len(lines)-1]) {
		switch key, value, _ := hostreport.Cut(line); State(key) {
		case Absent, Pending, Running, Succeeded:
			earlier := hostreport.Parse(strings.Join(lines[:i], "\n"))
			return response{State: State(key), Message: value, payload: earlier["file"]}, nil
		case Failed:
			reason, message, _ := strings.Cut(value, " ")
			return response{State: Failed, Reason: reason, Message: message}, nil
		case "Error":
			return response{}, errors.New(value + stderr.firstLine())
		}
	}
	return response{}, fmt.Errorf("%w: %w%s", errNoStatus, cmp.Or(err, io.ErrUnexpectedEOF), stderr.firstLine())
}

// output keeps the first limit bytes of a stream.
type output struct {
	limit int
	data  bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.data.Write(p[:min(len(p), o.limit-o.data.Len())])
	return len(p), nil
}

// String returns the text. A line that was cut at the limit counts as complete.
func (o *output) String() string {
	text := strings.ToValidUTF8(o.data.String(), "?")
	if o.data.Len() == o.limit {
		text += "\n"
	}
	return text
}

// firstLine returns the first line as a suffix for a message, or "" if there is none.
func (o *output) firstLine() string {
	line, _, _ := strings.Cut(o.String(), "\n")
	if line == "" {
		return ""
	}
	return " (" + line + ")"
}
