package localvolume

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
)

// assessor holds the result of [Survey.Assess], and the indexes that keep a hostile number of volumes cheap.
type assessor struct {
	*Survey
	Assessment

	// kept maps a directory to the hosts that keep it. unread lists the hosts that may keep further directories.
	kept   map[string][]*infrav1.KThreesSSHHost
	unread []*infrav1.KThreesSSHHost

	// nodes maps the name of a host to its Node, if a running Machine of the cluster has that host.
	nodes map[string]string

	// needed has the names of the Nodes that have a volume, or are about to get one.
	needed sets.Set[string]
}

// Assess matches the volumes without a Node to the hosts' directories. The directory identifies the host, whose name can change.
func (s *Survey) Assess() Assessment {
	a := &assessor{Survey: s, kept: s.keepers(), nodes: map[string]string{}, needed: sets.New[string]()}
	for i := range s.Hosts {
		host := &s.Hosts[i]
		a.nodes[host.Name] = s.nodeOn(host)
		if s.mayKeepMore(host) {
			a.unread = append(a.unread, host)
		}
	}
	a.Incomplete = len(a.unread) > 0
	volumes := s.Volumes
	if s.Moving != nil && s.Moving.Name != "" {
		volumes = slices.DeleteFunc(slices.Clone(volumes), func(p Placement) bool { return p.Name == s.Moving.Name })
		a.Waiting = append(a.Waiting, waiting(*s.Moving, "a new PersistentVolume"))
	}
	stranded := s.stranded()
	for _, p := range volumes {
		if !stranded.Has(p.Name) {
			a.followPlaced(p)
		} else if hosts := a.hostsWith(p); len(hosts) > 0 && a.nodes[hosts[0].Name] != "" {
			a.needed.Insert(a.nodes[hosts[0].Name])
		}
	}
	for _, p := range volumes {
		if stranded.Has(p.Name) {
			a.findStranded(p)
		}
	}
	a.findUnused()
	a.continueYielding()
	return a.Assessment
}

// keepers maps each directory that is kept for the cluster to its hosts.
func (s *Survey) keepers() map[string][]*infrav1.KThreesSSHHost {
	kept := map[string][]*infrav1.KThreesSSHHost{}
	for i := range s.Hosts {
		if host := &s.Hosts[i]; existinghosts.KeepsVolumesFor(host, s.Cluster.Name) {
			for _, directory := range host.Status.KeptVolumes.Directories {
				kept[directory] = append(kept[directory], host)
			}
		}
	}
	return kept
}

// stranded returns the names of the volumes whose Node no longer exists. The Node of an existing Machine can still register again,
// unless a restore has discarded that Machine.
func (s *Survey) stranded() sets.Set[string] {
	nodes, names := sets.New[string](), sets.New[string]()
	for i := range s.Machines {
		if machine := &s.Machines[i]; !StayOnHost(machine) {
			nodes.Insert(machine.Status.NodeRef.Name)
		}
	}
	for i := range s.Nodes {
		// K3s keeps the deleted Node of a server for another minute.
		if node := &s.Nodes[i]; node.DeletionTimestamp.IsZero() {
			nodes.Insert(node.Name, node.Labels[corev1.LabelHostname])
		}
	}
	for _, p := range s.Volumes {
		if p.Pinned && !nodes.Has(p.Node) {
			names.Insert(p.Name)
		}
	}
	return names
}

// machineOn returns the cluster's Machine that has a host, or nil.
func (s *Survey) machineOn(host *infrav1.KThreesSSHHost) *clusterv1.Machine {
	id := cmp.Or(claim.Of(host).ID, host.Status.ProviderID)
	i := slices.IndexFunc(s.Machines, func(machine clusterv1.Machine) bool { return id != "" && machine.Spec.ProviderID == id })
	if i < 0 {
		return nil
	}
	return &s.Machines[i]
}

// nodeOn returns the Node of the running Machine whose claim was read from a host, or "".
func (s *Survey) nodeOn(host *infrav1.KThreesSSHHost) string {
	machine := s.machineOn(host)
	if machine == nil || !machine.DeletionTimestamp.IsZero() || host.Status.State != infrav1.HostClaimed || !claim.Verified(host) {
		return ""
	}
	i := slices.IndexFunc(s.Nodes, func(node corev1.Node) bool { return node.Spec.ProviderID == machine.Spec.ProviderID })
	if i < 0 {
		return ""
	}
	return s.Nodes[i].Name
}

// mayKeepMore reports whether a host may keep directories of the cluster that its status does not list.
func (s *Survey) mayKeepMore(host *infrav1.KThreesSSHHost) bool {
	c, kept, machine := claim.Of(host), host.Status.KeptVolumes, s.machineOn(host)
	switch {
	case host.Status.State == "":
		return true
	case c.Volumes == claim.KeepVolumes && c.Cluster == s.Cluster.Name:
		return true
	case existinghosts.KeepsVolumesFor(host, s.Cluster.Name) && (kept.Truncated || kept.AwayDisk != ""):
		return true
	}
	return machine != nil && (StayOnHost(machine) || !claim.Verified(host))
}

// keptDirectoryOf returns the kept directory that is a volume's path or contains it, or "". A StorageClass can nest its volumes.
func (a *assessor) keptDirectoryOf(p Placement) string {
	for directory := p.Path; len(a.kept) > 0 && len(directory) > 1; directory = path.Dir(directory) {
		if len(a.kept[directory]) > 0 {
			return directory
		}
	}
	return ""
}

// hostsWith returns the hosts that keep a volume. The name of its Node decides if several hosts have the directory, and is required if
// they have only a directory above it.
func (a *assessor) hostsWith(p Placement) []*infrav1.KThreesSSHHost {
	directory := a.keptDirectoryOf(p)
	hosts := a.kept[directory]
	if named := hostNamedBy(p, hosts); named != nil {
		return []*infrav1.KThreesSSHHost{named}
	}
	if directory != p.Path || hostNamedBy(p, a.unread) != nil {
		return nil
	}
	return hosts
}

func hostNamedBy(p Placement, hosts []*infrav1.KThreesSSHHost) *infrav1.KThreesSSHHost {
	if i := slices.IndexFunc(hosts, func(host *infrav1.KThreesSSHHost) bool { return claim.IsNodeOf(p.Node, host.Name) }); i >= 0 {
		return hosts[i]
	}
	return nil
}

// followPlaced finishes the move of a volume that has a Node.
func (a *assessor) followPlaced(p Placement) {
	a.needed.Insert(p.Node)
	if p.Emptied {
		a.Lost = append(a.Lost, emptied(p))
	}
	if p.Recreated {
		a.Steps.Recreated = append(a.Steps.Recreated, p.Name)
		a.Waiting = append(a.Waiting, waiting(p, "the new PersistentVolume to be bound"))
		return
	}
	for _, host := range a.kept[p.Path] {
		if a.nodes[host.Name] != p.Node {
			continue
		}
		if a.Steps.InUse == nil {
			a.Steps.InUse = map[string][]string{}
		}
		// Several volumes can have one directory.
		if !slices.Contains(a.Steps.InUse[host.Name], p.Path) {
			a.Steps.InUse[host.Name] = append(a.Steps.InUse[host.Name], p.Path)
		}
	}
}

// findStranded classifies a volume that has no Node.
func (a *assessor) findStranded(p Placement) {
	switch hosts := a.hostsWith(p); len(hosts) {
	case 0:
		a.searchUnread(p)
	case 1:
		a.followKept(p, hosts[0])
	default:
		a.Away = append(a.Away, away(p, hosts[0].Name, "is", fmt.Sprintf("Host %s has the directory %q too. Delete the outdated copy", hosts[1].Name, p.Path)))
	}
}

// searchUnread classifies a volume whose directory no host has reported.
func (a *assessor) searchUnread(p Placement) {
	candidates := a.unread
	for i := range a.Hosts {
		if host := &a.Hosts[i]; claim.IsNodeOf(p.Node, host.Name) && !claim.Verified(host) {
			candidates = append([]*infrav1.KThreesSSHHost{host}, candidates...)
		}
	}
	responding := slices.IndexFunc(candidates, func(host *infrav1.KThreesSSHHost) bool {
		return obstacle(host) == "" && !host.Status.KeptVolumes.Truncated
	})
	switch {
	case responding >= 0:
		a.Waiting = append(a.Waiting, waiting(p, "the list of the directories on host "+candidates[responding].Name))
	case len(candidates) == 0:
		a.Lost = append(a.Lost, lost(p))
	case obstacle(candidates[0]) == "" && len(a.Waiting) > 0:
		a.Waiting = append(a.Waiting, waiting(p, "further directories of host "+candidates[0].Name))
	default:
		cause := cmp.Or(obstacle(candidates[0]), "The host has too many directories to list. Delete those that no volume uses")
		a.Away = append(a.Away, away(p, candidates[0].Name, "may be", cause))
	}
}

// obstacle returns the reason why the operator cannot use a host without the user's help, or "".
func obstacle(host *infrav1.KThreesSSHHost) string {
	ready := conditions.Get(host, clusterv1.ReadyCondition)
	switch {
	case annotations.HasPaused(host):
		return "The host is paused"
	case host.Status.KeptVolumes.AwayDisk != "":
		return fmt.Sprintf("Its disk at %q is not mounted. Mount it", host.Status.KeptVolumes.AwayDisk)
	case ready == nil, ready.Status != metav1.ConditionFalse, ready.Reason == infrav1.CleaningReason, ready.Reason == clusterv1.DeletingReason:
		return ""
	}
	return ready.Message
}

// followKept classifies a volume whose directory a host keeps.
func (a *assessor) followKept(p Placement, host *infrav1.KThreesSSHHost) {
	cause := obstacle(host)
	if node := a.nodes[host.Name]; node != "" {
		a.Steps.Moves = append(a.Steps.Moves, Move{Placement: p, Host: host.Name, NewNode: node})
		a.Waiting = append(a.Waiting, waiting(p, "a new PersistentVolume"))
		return
	}
	if cause == "" && host.Status.State == infrav1.HostAvailable && claim.Verified(host) {
		cause = a.findMachineFor(host)
	}
	if cause != "" {
		a.Away = append(a.Away, away(p, host.Name, "is", cause))
		return
	}
	a.Waiting = append(a.Waiting, waiting(p, "a Node on host "+host.Name))
}

// findMachineFor returns the reason why no Machine will claim an unused host, or "". A restored server that has taken a spare host
// leaves no Machine for one of the previous hosts, so a server without volumes yields its place.
func (a *assessor) findMachineFor(unused *infrav1.KThreesSSHHost) (cause string) {
	servers := a.servers()
	isChanging := func(server *clusterv1.Machine) bool {
		return !server.DeletionTimestamp.IsZero() || !server.Status.NodeRef.IsDefined()
	}
	if len(servers) != a.Replicas || slices.ContainsFunc(servers, isChanging) || a.Steps.Yielding != "" {
		return ""
	}
	for i := range a.Hosts {
		host := &a.Hosts[i]
		server, node := a.machineOn(host), a.nodes[host.Name]
		if !slices.Contains(servers, server) || host.Spec.Pool != unused.Spec.Pool {
			continue
		}
		isEndpoint := existinghosts.HasAddress(host, a.Cluster.Spec.ControlPlaneEndpoint.Host)
		// The successor would prefer a host that keeps directories, and could take this one again.
		isPreferred := existinghosts.KeepsVolumesFor(host, a.Cluster.Name)
		if node != "" && !a.needed.Has(node) && !isEndpoint && !isPreferred {
			a.Steps.Yielding = server.Name
			a.Steps.YieldsTo = unused.Name
			return ""
		}
	}
	if slices.ContainsFunc(a.Machines, needsHost) {
		return ""
	}
	return "No Machine has that host, and no server can be replaced without a loss. Add a Machine that uses pool " + unused.Spec.Pool
}

// needsHost reports whether a Machine may still claim a host.
func needsHost(machine clusterv1.Machine) bool {
	return SurviveRestore(&machine) && machine.Spec.ProviderID == "" && machine.DeletionTimestamp.IsZero()
}

func (s *Survey) servers() (servers []*clusterv1.Machine) {
	for i := range s.Machines {
		if machine := &s.Machines[i]; util.IsControlPlaneMachine(machine) && !IsRetired(machine) {
			servers = append(servers, machine)
		}
	}
	return servers
}

// continueYielding keeps the choice of a server while its successor exists, so that the control plane deletes no different server.
func (a *assessor) continueYielding() {
	servers := a.servers()
	for _, server := range servers {
		if host := server.Annotations[controlplanev1.YieldsToVolumesAnnotation]; host != "" && len(servers) > a.Replicas {
			a.Steps.Yielding = server.Name
			a.Steps.YieldsTo = host
		}
	}
}

func (a *assessor) findUnused() {
	used := sets.New[string]()
	for _, p := range a.Volumes {
		used.Insert(a.keptDirectoryOf(p))
	}
	if a.Moving != nil {
		used.Insert(a.keptDirectoryOf(*a.Moving))
	}
	for i := range a.Hosts {
		host := &a.Hosts[i]
		for _, directory := range host.Status.KeptVolumes.Directories {
			if existinghosts.KeepsVolumesFor(host, a.Cluster.Name) && !used.Has(directory) {
				a.Unused = append(a.Unused, unused(host, directory))
			}
		}
	}
}
