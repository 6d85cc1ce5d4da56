package hostops

import (
	_ "embed" // For the script.
	"path"

	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

//go:embed volumes.sh
var volumes string

// maxKeptVolumes limits the size of a [Report], and of a host's status.
const maxKeptVolumes = 256

// KeptVolumes describes the local volumes that a host keeps for a cluster.
type KeptVolumes struct {
	// Cluster is the cluster's namespace and name, joined by a slash. No other cluster can claim the host.
	Cluster string

	// Directories has the path of each volume, as its PersistentVolume has it. Truncated is true if the host has more.
	Directories []string
	Truncated   bool

	// AwayDisk is the mount point of a disk with volumes that is not mounted, or empty. Directories lacks those volumes.
	AwayDisk string
}

func (v *KeptVolumes) add(directory string) {
	switch {
	case len(v.Directories) == maxKeptVolumes:
		v.Truncated = true
	case path.IsAbs(directory):
		v.Directories = append(v.Directories, directory)
	}
}

// KeepVolumes records on a host that its local volumes are kept for a cluster, given as NAMESPACE/NAME. No [Cleanup] erases them until
// [ReturnVolumes] or [EraseKeptVolumes]. It fails if their disk is not mounted.
//
// id is the host's claim, or empty for a host without one. The script changes nothing if the host has a different claim. It finds the
// volumes through the claim's settings and the configuration of K3s. A reinstalled system has neither, so storage names any further
// directories that contain volumes.
func KeepVolumes(id, cluster string, storage ...string) string {
	return scriptWith("none", volumes, append([]string{"keep_volumes", id, cluster}, storage...)...)
}

// EndKeptVolumes reverses [KeepVolumes], and deletes nothing. The volumes that the host kept before stay kept.
func EndKeptVolumes() string { return scriptWith("none", volumes, "end_kept_volumes") }

// ReturnVolumes records that the host's claim uses these kept volumes, so that its [Cleanup] erases them.
func ReturnVolumes(id string, directories []string) string {
	return scriptWith(id, volumes, append([]string{"return_volumes"}, directories...)...)
}

// EraseKeptVolumes erases the volumes that a host keeps for a cluster, given as NAMESPACE/NAME. Like [Cleanup], it leaves those outside
// the directories of K3s, or on a mount of their own. Repeat it while the report says that it is running.
func EraseKeptVolumes(cluster string) string {
	return scriptWith("none", volumes, "erase_kept_volumes", cluster)
}

// EraseUnclaimedVolumes is like [EraseKeptVolumes], but changes nothing if the host has a claim.
func EraseUnclaimedVolumes(cluster string) string {
	return scriptWith("none", volumes+"has_claim '' || exit 0\n", "erase_kept_volumes", cluster)
}

// CleanupReleased applies the volume policy of a released claim, and then starts its [Cleanup].
func CleanupReleased(namespace string, c claim.Claim) string {
	cluster := namespace + "/" + c.Cluster
	before := ""
	switch c.Volumes {
	case claim.KeepVolumes:
		// A running cleanup has already passed this step, and writes the same files.
		before = "watch_job cleanup\nis_running || " + hostscript.Words("keep_volumes", c.ID, cluster) + "\n"
	case claim.EraseVolumes:
		before = hostscript.Words("give_up_volumes", cluster) + "\n"
	}
	return scriptWith(c.ID, volumes+before, "start_job", string(CleanupJob), encode(cleanup(c.ID)))
}
