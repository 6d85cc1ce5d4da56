// Package updatetask builds the node tasks that update the binary and the settings of K3s in place.
//
// Stage prepares an update while K3s keeps running. Switch restarts K3s with the new files, and restores the previous ones if K3s does
// not become healthy. It needs neither the operator nor the cluster's API, and resumes after a power cut. Finish removes the
// files of the other two tasks.
package updatetask

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"io/fs"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/k3sunit"
	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
)

// These are the reasons of a Switch that failed after it began to stop K3s.
const (
	// RolledBackReason means that K3s runs with the previous binary and files again, on the present data.
	RolledBackReason = "RolledBack"
	// RewoundReason means that K3s runs with the previous binary and files again, on the copy of the database that was made when K3s
	// stopped. The message names the directory that keeps the newer database.
	RewoundReason = "Rewound"
	// StartFailedReason means that K3s became healthy with neither the new nor the previous files. The new files and the newest
	// database are in place.
	StartFailedReason = "StartFailed"
)

// These reasons, like all others that are not listed above, mean that K3s was not stopped and no file was exchanged.
const (
	// BootstrapUnfinishedReason means that the host's bootstrap script is still running, or has failed.
	BootstrapUnfinishedReason = "BootstrapUnfinished"
	// NoSpaceReason means that a file system of the host has too little free space.
	NoSpaceReason = "NoSpace"
	// BadBinaryReason means that the new binary does not run on the host, or reports a different version.
	BadBinaryReason = "BadBinary"
	// FileChangedReason means that a file differs from its File.Previous, or that the binary has changed since Stage.
	FileChangedReason = "FileChanged"
	// NotStagedReason means that the host does not have the update. Run Stage again.
	NotStagedReason = "NotStaged"
	// NotHealthyReason means that K3s fails the health checks before the update, so they could not judge the update.
	NotHealthyReason = "NotHealthy"
	// InterruptedReason means that the task of an earlier Switch was removed while it was exchanging files.
	InterruptedReason = "Interrupted"
	// InvalidInputReason means that the Update is not valid.
	InvalidInputReason = "InvalidInput"
)

const (
	// imageBinary is the path of K3s in the image rancher/k3s-upgrade.
	imageBinary = "/opt/k3s"

	defaultTimeout = 5 * time.Minute
	defaultMode    = 0o600
)

var (
	//go:embed state.sh
	stateFunctions string
	//go:embed checks.sh
	checkFunctions string
	//go:embed health.sh
	healthFunctions string
	//go:embed log.sh
	logFunctions string
	//go:embed database.sh
	databaseFunctions string

	//go:embed stage.sh
	stageScript string
	//go:embed switch.sh
	switchScript string
	//go:embed finish.sh
	finishScript string
)

// Update describes one attempt to update a host.
type Update struct {
	// ID is unique for each attempt, and valid as part of a task ID.
	ID string
	// Agent selects k3s-agent.service instead of k3s.service.
	Agent bool
	// Node is the name of the host's Node.
	Node string
	// Version is the K3s version after the update. The binary is replaced unless the host already has this version.
	Version string
	// Files are the settings that change. Only Stage uses them.
	Files []File
	// Timeout limits each start of K3s. Zero means 5 minutes.
	Timeout time.Duration
	// Rewind allows Switch to go back to a copy of the database if the previous binary does not start on the present data. Set it only
	// if the user opted in and the host is the only etcd member.
	Rewind bool
}

// File is a change of one file on the host. Its content may be secret.
type File struct {
	// Path is absolute. If it is a symbolic link, its target gets the Content.
	Path    string
	Content []byte
	// Mode applies to a new file, and zero means 0600. An existing file keeps its owner and mode.
	Mode fs.FileMode
	// Remove removes the file instead of writing it.
	Remove bool
	// Previous, unless it is nil, is the content that the caller read and edited. Stage and Switch fail with FileChangedReason if the
	// file has changed since.
	Previous []byte
	// Pod is NAMESPACE/NAME if Content is the manifest of a static Pod. Switch then also rolls back unless that Pod stays ready.
	Pod string
}

// Format implements fmt.Formatter. It prints the path, never the content.
func (f File) Format(state fmt.State, _ rune) { fmt.Fprintf(state, "file %s", f.Path) }

// MarshalText implements encoding.TextMarshaler, so that structured logs omit the content too.
func (f File) MarshalText() ([]byte, error) { return fmt.Append(nil, f), nil }

// Stage checks the host and prepares the update, without affecting the running K3s. It replaces the leftovers of an earlier attempt,
// and leaves nothing behind if it fails. It takes the binary from the Pod's image, so Host.Image must be that of u.Version.
// It does nothing if Switch has already begun this update.
func Stage(u Update) nodetask.Task {
	inputs := u.inputs()
	inputs["files"] = []byte(strconv.Itoa(len(u.Files)))
	for i, file := range u.Files {
		prefix := fmt.Sprintf("file-%d-", i+1)
		inputs[prefix+"path"] = []byte(file.Path)
		if file.Previous != nil {
			inputs[prefix+"checksum"] = fmt.Appendf(nil, "%x", sha256.Sum256(file.Previous))
		}
		if file.Pod != "" {
			inputs[prefix+"pod"] = []byte(file.Pod)
		}
		if !file.Remove {
			mode := file.Mode.Perm()
			if mode == 0 {
				mode = defaultMode
			}
			inputs[prefix+"content"] = file.Content
			inputs[prefix+"mode"] = fmt.Appendf(nil, "%o", mode)
		}
	}
	return nodetask.Task{ID: "update-stage-" + u.ID, Script: script(checkFunctions, stageScript), Inputs: inputs, ImageFile: imageBinary}
}

// Switch stops K3s, exchanges the staged files, starts K3s, and waits until it is healthy. Otherwise it rolls back, and fails with
// RolledBackReason, RewoundReason or StartFailedReason. Any other reason means that K3s was not stopped and no file was exchanged.
// Until Finish has run, a repeated Switch returns the same result.
func Switch(u Update) nodetask.Task {
	text := script(checkFunctions, logFunctions, healthFunctions, virtualip.Function, virtualip.PinNodeIP, switchScript)
	return nodetask.Task{ID: SwitchID(u.ID), Script: text, Inputs: u.inputs()}
}

// SwitchID returns the task ID of Switch for the update with the given ID.
func SwitchID(id string) string { return "update-switch-" + id }

// Finish removes the staged and the previous files of an update, and its drop-in. It also discards an update that was only staged,
// and succeeds if the host does not have the update. It never removes a database that a rewind has set aside.
func Finish(id string) nodetask.Task {
	return nodetask.Task{ID: "update-finish-" + id, Script: script(finishScript), Inputs: map[string][]byte{"id": []byte(id)}}
}

// script joins the parts of a task's script, preceded by the functions that all tasks share.
func script(parts ...string) []byte {
	return []byte(k3sunit.Functions + stateFunctions + databaseFunctions + strings.Join(parts, ""))
}

// inputs returns the inputs that Stage and Switch share.
func (u Update) inputs() map[string][]byte {
	unit := "k3s.service"
	timeout := u.Timeout
	if u.Agent {
		unit = "k3s-agent.service"
	}
	if timeout <= 0 {
		timeout = defaultTimeout
	}
	return map[string][]byte{
		"id":      []byte(u.ID),
		"unit":    []byte(unit),
		"node":    []byte(u.Node),
		"version": []byte(u.Version),
		"timeout": fmt.Appendf(nil, "%.0f", math.Ceil(timeout.Seconds())),
		"rewind":  []byte(strconv.FormatBool(u.Rewind)),
	}
}
