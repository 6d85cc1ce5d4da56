package recovery

import (
	"cmp"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// commands has the command lines that the advice prints.
type commands struct {
	cluster string

	// inputs has --snapshot, and the other flags of this command that select the data or consent to its loss. The advice adds no consent.
	inputs string

	// without returns the flags that name all hosts but the given ones.
	without func(hosts []string) string
}

// CancelCommand returns the command that cancels the recovery of a cluster.
func CancelCommand(cluster string) string {
	return "clusterctl k3s up " + cluster + " --cancel-recovery"
}

func (r *Recovery) commands() commands {
	inputs := []string{"--snapshot", cmp.Or(r.Snapshot, "SNAPSHOT")}
	if r.BackupFile != "" {
		inputs = append(inputs, "--backup", r.BackupFile)
	}
	if r.Version != "" {
		inputs = append(inputs, "--version", r.Version)
	}
	if r.EraseHosts {
		inputs = append(inputs, "--erase-hosts")
	}
	return commands{cluster: r.Name, inputs: output.ShellWords(inputs...), without: r.flagsWithout}
}

// flagsWithout returns --servers and --workers for the command's other hosts. Without a server, it has a placeholder.
func (r *Recovery) flagsWithout(lost []string) string {
	var servers, workers []string
	for _, h := range r.hosts {
		argument := h.Name + "=" + files.UserOf(h.Spec) + "@" + strings.TrimSuffix(h.Spec.Address, ":22")
		switch {
		case h.leaves, slices.Contains(lost, h.Name):
		case h.Server:
			servers = append(servers, argument)
		default:
			workers = append(workers, argument)
		}
	}
	if len(servers) == 0 {
		servers = []string{"NEW-HOST"}
	}
	words := []string{"--servers", strings.Join(servers, ",")}
	if len(workers) > 0 {
		words = append(words, "--workers", strings.Join(workers, ","))
	}
	return output.ShellWords(words...)
}
