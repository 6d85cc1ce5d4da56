package hostops

import (
	"context"
	_ "embed" // For the script.
	"slices"
	"strconv"
)

//go:embed examine.sh
var examineFunctions string

// These limit the lines of a log that are accepted from a host.
const (
	maxLines     = 20
	maxLineBytes = 4096
)

// Examination shows how far the bootstrap and K3s have come on a host.
type Examination struct {
	// Steps has the beginnings of the known lines in bootstrap.log. It never has the output of the user's commands.
	Steps        []string
	Bootstrapped bool

	// HasScriptFile is true once the download of the install script has begun, which the log does not show.
	HasScriptFile bool

	// Service is k3s or k3s-agent, or empty before the installation. State is in the words of systemd or OpenRC.
	Service, State string
	OpenRC         bool
	Restarts       int

	// Exits has the log lines with which K3s last ended, and FirstExit that of its first end. LastError is its last line about any other error.
	Exits                []string
	FirstExit, LastError string

	// These are the bytes of an unfinished upload, of an unfinished download of K3s, and of containerd's images.
	Uploaded, Downloaded, Images int64
}

// Examine changes nothing. It omits the parts that it cannot read.
func (s Shell) Examine(ctx context.Context) (Examination, error) {
	reported, err := s.call(ctx, examineFunctions, "examine_host")
	for key, values := range reported {
		reported[key] = boundedLines(values)
	}
	number := func(key string) int64 {
		n, _ := strconv.ParseUint(reported.Last(key), 10, 40) // An unknown number is zero.
		return int64(n)
	}
	found := Examination{
		Steps:         reported["step"],
		Bootstrapped:  reported.Has("bootstrapped"),
		HasScriptFile: reported.Has("fetching"),
		State:         reported.Last("state"),
		OpenRC:        reported.Has("openrc"),
		Restarts:      int(number("restarts")),
		Exits:         reported["exit"],
		FirstExit:     reported.Last("first-exit"),
		LastError:     reported.Last("error"),
		Uploaded:      number("uploaded"),
		Downloaded:    number("downloaded"),
		Images:        number("images") << 10,
	}
	// The name becomes a part of a command that the user may run.
	if service := reported.Last("service"); service == "k3s" || service == "k3s-agent" {
		found.Service = service
	}
	return found, err
}

// ReadList returns the JSON of a list at a path of the server's own API. That is empty or incomplete if the request has failed.
func (s Shell) ReadList(ctx context.Context, path string) ([]byte, error) {
	reported, err := s.call(ctx, examineFunctions, "read_list", path)
	return []byte(reported.Last("list")), err
}

// ReadLog returns the last lines of a container through the server's own API. With previous, they are those of its previous run.
func (s Shell) ReadLog(ctx context.Context, namespace, pod, container string, previous bool) ([]string, error) {
	reported, err := s.call(ctx, examineFunctions, "read_log", namespace, pod, container, strconv.FormatBool(previous))
	return boundedLines(reported["line"]), err
}

// boundedLines applies the limits of examine.sh again, because a hostile host need not run it.
func boundedLines(lines []string) []string {
	return slices.DeleteFunc(slices.Clone(lines[max(0, len(lines)-maxLines):]), func(line string) bool { return len(line) > maxLineBytes })
}
