package localvolume

import (
	"fmt"
	"strings"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

const runbook = "https://github.com/capk3s/capk3s/blob/main/docs/restore.md#local-volumes"

// Assessment is the state of a cluster's local volumes. All lists are empty if each volume has its Node, and no host keeps a directory.
type Assessment struct {
	// Waiting lists the volumes that get a Node without the user's help.
	Waiting []Finding

	// Away lists the volumes that are, or may be, on a host that the cluster cannot use now. They need the user's help.
	Away []Finding

	// Lost lists the volumes whose Node no longer exists, and that no host keeps, and those that a recovery has found empty.
	Lost []Finding

	// Unused lists the kept directories that belong to no PersistentVolume, usually because they are newer than the snapshot.
	Unused []Directory

	// Incomplete is true if a host may keep directories that are not known yet.
	Incomplete bool

	// Steps are the changes that the operator makes next.
	Steps Steps
}

// Finding is a volume that has no Node.
type Finding struct {
	Volume

	// Message gives the state, the cause and any action, without a final period.
	Message string
}

// Directory is a directory that a host keeps.
type Directory struct {
	Host, Path string

	// Message gives the state and the action, without a final period.
	Message string
}

// Steps are the changes that return the kept volumes to a cluster.
type Steps struct {
	// Moves lists the volumes to recreate for a different Node.
	Moves []Move

	// Recreated names the volumes that have their new Node, but not their reclaim policy yet.
	Recreated []string

	// InUse maps the name of a host to those of its kept directories that its Node uses again.
	InUse map[string][]string

	// Yielding names a server without volumes that must be replaced, so that its successor gets the host YieldsTo. Both may be empty.
	Yielding, YieldsTo string
}

// Move is the recreation of a volume for the Node of the host that keeps its directory.
type Move struct {
	Placement
	Host, NewNode string
}

// Problems returns the messages of the lost volumes, and then of those that are away. The cluster's Pods cannot all run while it has any.
func (a *Assessment) Problems() []string { return append(Messages(a.Lost), Messages(a.Away)...) }

// Notes returns the messages of the unused directories.
func (a *Assessment) Notes() (messages []string) {
	for _, directory := range a.Unused {
		messages = append(messages, directory.Message)
	}
	return messages
}

// Messages returns the message of each finding.
func Messages(findings []Finding) (messages []string) {
	for _, finding := range findings {
		messages = append(messages, finding.Message)
	}
	return messages
}

// subject names a volume in a sentence, after an article.
func subject(volume Volume) string {
	if volume.Claim == "" || volume.Retained {
		return "local volume " + volume.Name
	}
	return "local volume of claim " + volume.Claim
}

func waiting(p Placement, event string) Finding {
	return Finding{p.Volume, fmt.Sprintf("Waiting for %s, for the %s", event, subject(p.Volume))}
}

func away(p Placement, host, verb, cause string) Finding {
	return Finding{p.Volume, fmt.Sprintf("The %s has no Node, and %s on host %s. %s. See %s", subject(p.Volume), verb, host, cause, runbook)}
}

func lost(p Placement) Finding {
	action := "remove the volume, run this in the workload cluster: kubectl delete persistentvolume " + p.Name
	if namespace, name, found := strings.Cut(p.Claim, "/"); found && !p.Retained {
		action = "start with an empty volume, run this in the workload cluster, and then delete the claim's Pod: " +
			fmt.Sprintf("kubectl delete persistentvolumeclaim %s -n %s --wait=false", name, namespace)
	}
	return Finding{p.Volume, fmt.Sprintf("The %s is lost, because its Node %s no longer exists, and no host keeps the directory %q. "+
		"If you have a copy of its files, see %s. To %s", subject(p.Volume), p.Node, p.Path, runbook, action)}
}

func emptied(p Placement) Finding {
	return Finding{p.Volume, fmt.Sprintf("The %s is lost, because its directory was deleted after the snapshot. Its Pod starts with an empty one. "+
		"If you have a copy of its files, see %s. To end this report, run this in the workload cluster: kubectl annotate persistentvolume %s %s-",
		subject(p.Volume), runbook, p.Name, controlplanev1.VolumeEmptiedAnnotation)}
}

func unused(host *infrav1.KThreesSSHHost, path string) Directory {
	return Directory{host.Name, path, fmt.Sprintf("Host %s keeps the directory %q, which no PersistentVolume uses. It may be newer than the snapshot. "+
		"To use or delete it, see %s", host.Name, path, runbook)}
}
