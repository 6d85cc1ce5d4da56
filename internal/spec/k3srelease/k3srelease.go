// Package k3srelease is the table of known faults and changes in K3s releases. The SpecValid condition, the commands validate and
// upgrade, the rollout's etcd check and the manual all read it, so a new fact needs only a row in [Facts].
package k3srelease

import (
	"fmt"
	"slices"
)

// Fact describes a fault or a change in some K3s releases.
type Fact struct {
	// Releases lists the releases for which the fact holds, in ascending order.
	Releases []Range

	// Effect completes a sentence that begins with the name of a release. Remedy tells the user what to do.
	Effect, Remedy string

	// Source is the number of an issue or pull request in k3s-io/k3s, or zero.
	Source int

	// Kind selects where the fact is reported. It is zero if Etcd is set, because such a fact blocks a rollout instead.
	Kind Kind
	Etcd *EtcdStep

	// Concerns reports whether the fact matters for the nodes. It is required with a Kind.
	Concerns func(Nodes) bool

	// Cause says why the fact matters for the nodes. It is nil if Effect suffices.
	Cause func(Nodes) string
}

// Kind selects where a fact is reported. Each report is a warning.
type Kind int

const (
	// Problem is a fact with which the nodes probably fail. SpecValid, validate and upgrade report it, unless a node already runs a
	// release for which it holds.
	Problem Kind = iota + 1

	// Advice is a risk that remains while the nodes run the release. Only validate and upgrade report it.
	Advice

	// Change is a new requirement that the operator cannot check. Only the upgrade that introduces it reports it.
	Change
)

// EtcdStep describes the move of the embedded etcd to a new minor version. The fact's first release is the first that may have the
// new etcd.
type EtcdStep struct {
	// Certain is the first release that is known to have the new etcd, such as 1.37.0.
	Certain string

	// Through is the oldest K3s version whose etcd can be upgraded safely to the new minor version.
	Through string
}

// Nodes describes a cluster's servers, or a group of its workers.
type Nodes struct {
	// Servers is false for workers. Hosted is true for servers that run in Pods.
	Servers, Hosted bool

	// Setting returns the values of one of the nodes' K3s settings. It is nil if they are unknown.
	Setting func(name string) []string

	// SingleCA is true if the server CA's bundle is known to have only one certificate.
	SingleCA bool

	// CADefect says why a strict validation rejects the server CA's bundle. It is empty if the bundle is valid or unknown.
	CADefect string
}

func (n Nodes) setting(name string) []string {
	if n.Setting == nil {
		return nil
	}
	return n.Setting(name)
}

// Holds reports whether the fact holds for a K3s version, such as v1.36.5+k3s1. It is false for an invalid version.
func (f Fact) Holds(version string) bool {
	_, found := f.rangeOf(version)
	return found
}

func (f Fact) rangeOf(version string) (Range, bool) {
	for _, r := range f.Releases {
		if r.Contains(version) {
			return r, true
		}
	}
	return Range{}, false
}

// Warnings returns a message for each fact of the given kinds that concerns nodes that get a version. running lists the versions
// that they have now, and is empty for a new cluster.
func Warnings(nodes Nodes, running []string, version string, kinds ...Kind) (messages []string) {
	for _, fact := range Facts {
		releases, holds := fact.rangeOf(version)
		if !holds || !slices.Contains(kinds, fact.Kind) || !fact.Concerns(nodes) {
			continue
		}
		introduced := !slices.ContainsFunc(running, fact.Holds)
		if !introduced && fact.Kind != Advice {
			continue
		}
		message := fmt.Sprintf("K3s %s %s. ", version, fact.Effect)
		if fact.Cause != nil {
			message += fact.Cause(nodes) + ". "
		}
		if releases.Fixed {
			message += fmt.Sprintf("K3s v%s+k3s1 has the fix. ", releases.Before)
		}
		messages = append(messages, message+fact.Remedy)
	}
	return messages
}
