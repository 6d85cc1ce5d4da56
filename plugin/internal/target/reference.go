package target

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// Kind is a Kubernetes kind that can appear in command-line arguments.
type Kind struct {
	Name, shortName, group, version string
}

// These are the kinds that the plugin recognizes.
var (
	KindCluster           = Kind{"Cluster", "cl", clusterv1.GroupVersion.Group, clusterv1.GroupVersion.Version}
	KindMachineDeployment = Kind{"MachineDeployment", "md", clusterv1.GroupVersion.Group, clusterv1.GroupVersion.Version}
	KindControlPlane      = Kind{
		controlplanev1.KThreesControlPlaneKind, "k3cp", controlplanev1.GroupVersion.Group, controlplanev1.GroupVersion.Version,
	}
	KindHosted = Kind{
		controlplanev1.KThreesHostedControlPlaneKind, "k3hcp", controlplanev1.GroupVersion.Group, controlplanev1.GroupVersion.Version,
	}

	// kindKubeadm is recognized only so that the error can point to "clusterctl alpha rollout".
	kindKubeadm = Kind{"KubeadmControlPlane", "kcp", controlplanev1.GroupVersion.Group, ""}
)

// Singular returns the kind as it is written on a command line.
func (k Kind) Singular() string { return strings.ToLower(k.Name) }

var versionPrefix = regexp.MustCompile(`^v\d+((alpha|beta)\d+)?(\.|$)`)

// FindKind parses RESOURCE[.VERSION][.GROUP] like kubectl. RESOURCE is a case-insensitive singular, plural or short name, and GROUP may be
// a prefix of the API group.
func FindKind(word string) (Kind, bool) {
	resource, group, _ := strings.Cut(strings.ToLower(word), ".")
	group = versionPrefix.ReplaceAllString(group, "")
	for _, k := range []Kind{KindCluster, KindControlPlane, KindHosted, KindMachineDeployment, kindKubeadm} {
		if slices.Contains([]string{k.Singular(), k.Singular() + "s", k.shortName}, resource) && strings.HasPrefix(k.group, group) {
			return k, true
		}
	}
	return Kind{}, false
}

// parseKinds parses a comma-separated list of kinds.
func parseKinds(list string) ([]Kind, error) {
	var kinds []Kind
	for word := range strings.SplitSeq(list, ",") {
		switch k, found := FindKind(word); {
		case !found:
			return nil, fmt.Errorf("unknown kind %q: "+
				"use cluster/NAME, kthreescontrolplane/NAME, kthreeshostedcontrolplane/NAME or, in rollout commands, machinedeployment/NAME", word)
		case k == kindKubeadm:
			return nil, fmt.Errorf("this plugin does not handle %s: use clusterctl alpha rollout", k.Name)
		default:
			kinds = append(kinds, k)
		}
	}
	return kinds, nil
}

// Reference identifies an object named on the command line.
type Reference struct {
	Kind Kind
	Name string
}

func (r Reference) String() string { return r.Kind.Singular() + "/" + r.Name }

// StartsWithKind reports whether the arguments have the form KIND NAME.... A single argument is always a name, because a Cluster may be
// called "cluster".
func StartsWithKind(args []string) bool {
	if len(args) < 2 || strings.Contains(args[0], "/") {
		return false
	}
	first, _, _ := strings.Cut(args[0], ",")
	_, found := FindKind(first)
	return found
}

// parseReferences parses KIND/NAME... or KIND NAME... like kubectl. A NAME without a kind is a Cluster. Duplicates are dropped.
func parseReferences(args []string) ([]Reference, error) {
	defaultKinds, hasKind := KindCluster.Singular(), StartsWithKind(args)
	if hasKind {
		defaultKinds, args = args[0], args[1:]
	}
	var references []Reference
	for _, arg := range args {
		list, name, qualified := strings.Cut(arg, "/")
		if !qualified {
			list, name = defaultKinds, arg
		}
		switch {
		case name == "" || strings.Contains(name, "/"):
			return nil, fmt.Errorf("%q is not a valid name: use NAME or KIND/NAME, and -n for the namespace", arg)
		case qualified && hasKind:
			return nil, fmt.Errorf("argument %q cannot include a kind, because the kind %q is already specified: use either KIND NAME or KIND/NAME", arg, defaultKinds)
		}
		kinds, err := parseKinds(list)
		if err != nil {
			return nil, err
		}
		for _, k := range kinds {
			if r := (Reference{k, name}); !slices.Contains(references, r) {
				references = append(references, r)
			}
		}
	}
	return references, nil
}

// CheckTarget returns an error unless the reference identifies a control plane, by its own name or by the name of its Cluster.
func (r Reference) CheckTarget() error {
	if r.Kind == KindMachineDeployment {
		return fmt.Errorf("%s is not a control plane: name its Cluster. Only the rollout commands accept MachineDeployments", r)
	}
	return nil
}

// ParseTarget parses the arguments of a command that accepts exactly one control plane.
func ParseTarget(args ...string) (Reference, error) {
	references, err := parseReferences(args)
	if err != nil {
		return Reference{}, err
	}
	if len(references) != 1 {
		return Reference{}, fmt.Errorf("expected exactly one Cluster or control plane (NAME, cluster/NAME or kthreescontrolplane/NAME), but got %d",
			len(references))
	}
	return references[0], references[0].CheckTarget()
}
