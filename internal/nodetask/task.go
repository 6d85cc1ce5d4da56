// Package nodetask runs shell scripts as root on the hosts of a workload cluster.
//
// A short-lived privileged Pod copies the script and its inputs to the host. A systemd unit runs the script, so the task outlives the
// Pod and a restart of K3s, and resumes after a reboot. The task's state is stored on the host, never in the Pod's status.
package nodetask

import (
	"context"
	"fmt"
	"maps"
	"slices"
)

// These are the reasons of failed tasks.
const (
	// UnsupportedHostReason means that the host cannot run the task unless an administrator changes the host.
	UnsupportedHostReason = "UnsupportedHost"
	// ImageFileReason means that the task did not get its ImageFile.
	ImageFileReason = "ImageFileUnavailable"
)

// Host is a machine that runs tasks.
type Host struct {
	// Node is the name of the host's Node.
	Node string
	// Image is the image of the Pod that reaches the host. See Image.
	Image string
	// DataDir is the data directory of K3s. Empty means K3s' default.
	DataDir string

	// Keys lists the keys of which a server must prove one before each request. Without any, every request to a server fails.
	Keys []Key
	// Worker is true for a host that proves nothing. A different worker may receive its requests, so they must contain no secret.
	Worker bool
}

// Task is a script and its inputs.
type Task struct {
	// ID identifies the task on a host, which keeps the result until a different task starts or Clean is called. It consists of
	// letters, digits and the characters "._:+-", and begins with a letter or digit.
	ID string
	// Script is a POSIX shell script. It must be idempotent, because it starts again if it is interrupted.
	//
	// It runs with "set -eu", can call the [FileFunctions], and finds its inputs in the directory $TASK_INPUTS and the K3s data
	// directory in $TASK_DATA_DIR. "fail REASON MESSAGE" ends it with that Status. An exit status above 128 counts as an interruption.
	// Its output goes to the journal.
	Script []byte
	// Inputs are files for the script, by name. They may be secret, and are deleted from the host when the task ends.
	Inputs map[string][]byte
	// ImageFile is the path of a file in the Pod's image, or empty. The script gets it with "copy_image_file DESTINATION", which fails
	// with ImageFileReason if the image lacks the file. Only a call of Run hands the file over, so poll such a task with Run.
	ImageFile string
}

// Format implements fmt.Formatter. It prints the names of the inputs, never their content.
func (t Task) Format(state fmt.State, _ rune) {
	fmt.Fprintf(state, "task %s with inputs %v", t.ID, slices.Sorted(maps.Keys(t.Inputs)))
}

// MarshalText implements encoding.TextMarshaler, so that structured logs omit the inputs' content too.
func (t Task) MarshalText() ([]byte, error) { return fmt.Append(nil, t), nil }

// State is the progress of a task.
type State string

const (
	// Absent means that the host does not have the task. Only [Runner.Status] returns it.
	Absent State = "Absent"
	// Pending means that the Pod is starting, that its kubelet is unreachable, or that a different task is running on the host.
	// An earlier call may have started the task.
	Pending State = "Pending"
	// Running means that the host has the task and will run it to a result, even if it reboots.
	Running State = "Running"
	// Succeeded is a final state.
	Succeeded State = "Succeeded"
	// Failed is a final state. To try again, use a new ID or call Clean first.
	Failed State = "Failed"
)

// Status is the state of a task.
type Status struct {
	State State
	// Reason is set if the task failed. Message explains a failure or a wait.
	Reason, Message string
}

// CountErrors returns the number of errors in a row after a call of a [Runner], given the previous number. A pending task does not
// end the series: the Pod is replaced after each error, and the new one can be pending for several calls before it fails as well.
func CountErrors(previous int, status Status, err error) int {
	switch {
	case err != nil:
		return previous + 1
	case status.State == Pending:
		return previous
	}
	return 0
}

// Runner runs tasks on the hosts of one cluster. Each call returns within about 10 seconds, even if the cluster does not respond.
type Runner interface {
	// Run starts the task unless the host already has one with that ID, waits a few seconds at most, and returns its status.
	// If the task cannot start, Run deletes the Pod and returns an error that gives the cause and the remedy.
	Run(ctx context.Context, host Host, task Task) (Status, error)
	// Status is like Run, but never installs a task. It returns Absent if the host has no task with that ID, and Pending while the
	// Pod is starting or its kubelet is unreachable.
	Status(ctx context.Context, host Host, id string) (Status, error)
	// Read returns the content of files on the host by path, 1 MiB at most in total. A missing file has no entry. Read returns false
	// while the Pod is starting or its kubelet is unreachable. The content may be secret, and never appears in an error.
	// The Pod remains until Clean is called.
	Read(ctx context.Context, host Host, paths ...string) (files map[string][]byte, done bool, err error)
	// Clean removes the unit, the task files and the Pod. It returns false while its Pod is starting or a task is running.
	Clean(ctx context.Context, host Host) (done bool, err error)
	// DeletePods deletes all task Pods of the cluster.
	DeletePods(ctx context.Context) error
}
