package hostops

import (
	"context"
	_ "embed" // For the script.
	"fmt"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/internal/hostreport"
)

//go:embed up.sh
var upFunctions string

// OwnDirectory has the files of "clusterctl k3s up" on a host. No cleanup removes it. It is $own in the scripts.
const OwnDirectory = "/var/lib/cluster-api-k3s-up"

// maxMessage limits the bytes of a host's output in an error.
const maxMessage = 300

// Shell runs a script as root on a host, and returns its standard output. Its methods are the operations that only "clusterctl k3s up"
// and "down" need. They return an error if a step fails, with the last line that the step has printed.
type Shell func(ctx context.Context, script string) (string, error)

// call runs a command, which is one of the functions, and returns its report.
func (s Shell) call(ctx context.Context, functions string, command ...string) (hostreport.Entries, error) {
	// Only the entry "done" proves success, because up.sh always exits with 0.
	printed, err := s(ctx, prelude("none")+upFunctions+functions+hostscript.Words(command...)+"\nreport done")
	if err != nil {
		return nil, err
	}
	reported := hostreport.Parse(printed)
	if !reported.Has("done") {
		return nil, fmt.Errorf("the step %s failed: %s", command[0], lastMessage(printed))
	}
	return reported, nil
}

// run is like call, for a command that reports nothing.
func (s Shell) run(ctx context.Context, functions string, command ...string) error {
	_, err := s.call(ctx, functions, command...)
	return err
}

// lastMessage returns the last line of a script's output that is not a part of its report.
func lastMessage(printed string) string {
	message := "it printed nothing"
	for line := range strings.Lines(printed) {
		if _, _, isEntry := hostreport.Cut(line); !isEntry {
			message = line
		}
	}
	return firstWords(strings.Join(strings.Fields(printable(message)), " "), maxMessage)
}

// firstWords shortens a line between words, because the redaction would not recognize a part of a secret.
func firstWords(line string, limit int) string {
	if len(line) <= limit {
		return line
	}
	return line[:strings.LastIndex(line[:limit], " ")+1] + "..."
}
