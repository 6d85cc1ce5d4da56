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
	"sync"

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

// maxOutput limits the bytes that are read from each output stream of a host.
const maxOutput = 4096

var (
	// plainPath matches absolute paths that need no quoting in a unit or a script.
	plainPath = regexp.MustCompile(`^(/[A-Za-z0-9_.-]+)+$`)
	plainName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._:+-]{0,199}$`)
)

// errNoStatus means that the connection failed before the host reported a status. The request may still have taken effect.
var errNoStatus = errors.New("the host did not respond")

// Shell runs a command as root on a host. A Runner uses the exec subresource of a Pod as its Shell.
type Shell func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error

// Run is [Runner.Run] without the Pod.
func (s Shell) Run(ctx context.Context, dataDir string, task Task) (Status, error) {
	request, err := runRequest(dataDir, task)
	if err != nil {
		return Status{}, err
	}
	return s.send(ctx, request)
}

// Clean is [Runner.Clean] without the Pod.
func (s Shell) Clean(ctx context.Context, dataDir string) (done bool, err error) {
	request, err := newRequest(dataDir, "clean")
	if err != nil {
		return false, err
	}
	status, err := s.send(ctx, request)
	return status.State == Succeeded, err
}

// request is a script that calls a function of host.sh. It may contain secrets.
type request string

// newRequest returns the request for a function call. The arguments must not contain single quotes.
func newRequest(dataDir, function string, arguments ...string) (request, error) {
	dataDir = orDefault(dataDir)
	if !plainPath.MatchString(dataDir) {
		return "", fmt.Errorf("the data directory %q must be an absolute path of letters, digits, dots, dashes and underscores", dataDir)
	}
	var script strings.Builder
	script.WriteString("data=" + dataDir + "\n" + FileFunctions + hostScript + function)
	for _, argument := range arguments {
		script.WriteString(" '" + argument + "'")
	}
	return request(script.String()), nil
}

func orDefault(dataDir string) string { return cmp.Or(dataDir, k3s.Config{}.DataDir()) }

func runRequest(dataDir string, task Task) (request, error) {
	if !plainName.MatchString(task.ID) {
		return "", fmt.Errorf("%q is not a valid task ID", task.ID)
	}
	files := map[string][]byte{
		"id":     []byte(task.ID),
		"run.sh": []byte(FileFunctions + runScript),
		"script": append([]byte(FileFunctions+prelude), task.Script...),
	}
	for name, content := range task.Inputs {
		if !plainName.MatchString(name) {
			return "", fmt.Errorf("%q is not a valid name for an input of task %s", name, task.ID)
		}
		files["inputs/"+name] = content
	}
	arguments := []string{task.ID, strings.TrimSpace(strings.ReplaceAll(unitTemplate, "DATA_DIR", orDefault(dataDir)))}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		arguments = append(arguments, name, base64.StdEncoding.EncodeToString(files[name]))
	}
	return newRequest(dataDir, "run", arguments...)
}

// send runs a request and returns the last status that the host reported. That status is valid even if the connection failed
// afterwards, as it does when a task restarts K3s.
func (s Shell) send(ctx context.Context, r request) (Status, error) {
	var stdout, stderr output
	stdin := fmt.Sprintf("%x\n%s", sha256.Sum256([]byte(r)), r)
	err := s(ctx, []string{"/bin/sh", "-c", loader}, strings.NewReader(stdin), &stdout, &stderr)

	lines := strings.Split(stdout.String(), "\n")
	// The last element is empty, or an incomplete line.
	for _, line := range slices.Backward(lines[:len(lines)-1]) {
		switch word, rest, _ := strings.Cut(line, " "); State(word) {
		case Pending, Running, Succeeded:
			return Status{State: State(word), Message: rest}, nil
		case Failed:
			reason, message, _ := strings.Cut(rest, " ")
			return Status{State: Failed, Reason: reason, Message: message}, nil
		case "Error":
			return Status{}, errors.New(rest + stderr.firstLine())
		}
	}
	return Status{}, fmt.Errorf("%w: %w%s", errNoStatus, cmp.Or(err, io.ErrUnexpectedEOF), stderr.firstLine())
}

// output keeps the first maxOutput bytes of a stream. It is safe for concurrent use, because a Shell that has timed out may still
// write to it.
type output struct {
	mu   sync.Mutex
	data bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.data.Write(p[:min(len(p), maxOutput-o.data.Len())])
	return len(p), nil
}

// String returns the text. A line that was cut at the limit counts as complete.
func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	text := strings.ToValidUTF8(o.data.String(), "?")
	if o.data.Len() == maxOutput {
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
