// Package k0smotron protects the hosts of k0smotron's RemoteMachines.
//
// k0smotron keeps a host's reservation only in a status, which a move or a restore of the objects drops. It then gives a running
// Machine the address of any free host, and cleans that host when the Machine is deleted.
package k0smotron

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

const (
	// Kind is the kind of k0smotron's infrastructure machines.
	Kind = "RemoteMachine"

	// BlockedCondition is true on a Machine whose deletion needs the user. It is absent otherwise.
	BlockedCondition = "HostReleaseBlocked"

	// hook holds a deleted Machine until its host has been checked.
	hook = clusterv1.PreTerminateDeleteHookAnnotationPrefix + "/k3s-host"

	wrongHostReason      = "WrongHost"
	noHostReason         = "NoHost"
	cleanupOverdueReason = "CleanupOverdue"

	// cleanupTime exceeds the duration of a cleanup, and of a failing SSH connection.
	cleanupTime = 5 * time.Minute

	// attemptTime is the limit of a bootstrap attempt. k0smotron waits for a running attempt before the cleanup.
	attemptTime = 30 * time.Minute

	manual = "https://github.com/capk3s/capk3s/blob/main/docs/k0smotron.md"
)

// remoteMachine has the fields of a RemoteMachine that identify its host. It is zero if the object does not exist.
type remoteMachine struct {
	metav1.ObjectMeta `json:"metadata"`

	Spec struct {
		Address    string `json:"address"`
		Port       int    `json:"port"`
		ProviderID string `json:"providerID"`
		SSHKeyRef  struct {
			Name string `json:"name"`
		} `json:"sshKeyRef"`
	} `json:"spec"`
}

// obstacle returns why the Machine of a RemoteMachine must not or cannot be deleted, or nil.
func (r *remoteMachine) obstacle(now time.Time) *metav1.Condition {
	blocked := func(reason, message string) *metav1.Condition {
		return &metav1.Condition{
			Type: BlockedCondition, Status: metav1.ConditionTrue, Reason: reason,
			Message: message + " the Machine without a cleanup: " + manual + "#release-a-machine-without-a-cleanup",
		}
	}
	// k0smotron does not bracket an IPv6 address.
	assigned := r.Spec.Address + ":" + strconv.Itoa(r.Spec.Port)
	provisioned, known := strings.CutPrefix(r.Spec.ProviderID, "remote-machine://")
	switch {
	case known && provisioned != assigned:
		message := fmt.Sprintf("The Machine runs on %s, but the cleanup of RemoteMachine %s would erase %s. Release", provisioned, r.Name, assigned)
		return blocked(wrongHostReason, message)
	case r.DeletionTimestamp.IsZero():
		return nil
	case r.Spec.Address == "":
		return blocked(noHostReason, fmt.Sprintf("k0smotron cannot delete RemoteMachine %s, because it never got a host. Release", r.Name))
	case r.Spec.ProviderID == "" && now.Sub(r.DeletionTimestamp.Time) <= attemptTime+cleanupTime:
		return nil
	case now.Sub(r.DeletionTimestamp.Time) > cleanupTime:
		return blocked(cleanupOverdueReason, fmt.Sprintf("k0smotron has not cleaned %s. Make sure that it runs, and that Secret %s exists. Otherwise, release",
			assigned, r.Spec.SSHKeyRef.Name))
	}
	return nil
}
