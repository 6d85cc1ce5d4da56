package up

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// removal is the output of "down".
type removal struct {
	Cluster string   `json:"cluster"`
	Erased  []string `json:"erased"`

	// Remaining lists the hosts that may still have the cluster's data or SSH key.
	Remaining []string `json:"remaining,omitempty"`

	// RespondingEndpoint is set if a server of the cluster still responds, although all known hosts are clean.
	RespondingEndpoint string `json:"respondingEndpoint,omitempty"`

	// DryRun is true if nothing was changed. Erased then lists the hosts that would be erased, and Remaining those that would be skipped.
	DryRun bool `json:"dryRun,omitempty"`

	// keepFiles says why the backups may still be needed, or is empty. giveUp is the advice for a host that will not return.
	keepFiles, giveUp string
}

func (r *removal) isComplete() bool { return len(r.Remaining) == 0 && r.RespondingEndpoint == "" }

func (r *removal) addRemaining(h *access.Host) {
	if !slices.Contains(r.Remaining, h.Name) {
		r.Remaining = append(r.Remaining, h.Name)
	}
}

// keep calls a function for each host, and returns those for which it succeeds. It reports the others as remaining.
func (r *removal) keep(all []*access.Host, progress *progress.Printer, do func(*access.Host) error) (succeeded []*access.Host) {
	errs := access.ErrorsOnEach(all, do)
	for i, h := range all {
		if errs[i] == nil {
			succeeded = append(succeeded, h)
			continue
		}
		progress.Say(h.Name, "%v", errs[i])
		r.addRemaining(h)
	}
	return succeeded
}

// Text implements [cli.TextPrinter].
func (r *removal) Text(to io.Writer) error {
	w := bufio.NewWriter(to)
	switch {
	case r.DryRun:
		fmt.Fprintln(w, output.DryRunNote)
	case len(r.Remaining) > 0:
		fmt.Fprintf(w, "Cluster %s is not completely removed. These hosts may still have its data or its SSH key: %s.\n", r.Cluster, strings.Join(r.Remaining, ", "))
		if r.keepFiles == "" {
			const retry = "Keep its files, and run the command again when those hosts are reachable. If one refuses the login, name your key with --ssh-key.\n%s.\n"
			fmt.Fprintf(w, retry, r.giveUp)
		}
	case r.RespondingEndpoint != "":
		fmt.Fprintf(w, "Cluster %s is not completely removed. A server that its files do not name still responds at %s.\n"+
			"Keep its files. Run the command in the directory from which that server was added, or see %s\n", r.Cluster, r.RespondingEndpoint, access.FreeHostProcedure)
	case r.keepFiles != "":
		fmt.Fprintf(w, "Removed cluster %s.\n", r.Cluster)
	default:
		const removed = "Removed cluster %s. Unless you want to recover it from a snapshot, run: rm -f %[1]s-????????-??????.* %[1]s.kubeconfig %[1]s.log\n"
		fmt.Fprintf(w, removed, r.Cluster)
	}
	if r.keepFiles != "" {
		fmt.Fprintf(w, "Keep its files, because %s\n", r.keepFiles)
	}
	return w.Flush()
}
