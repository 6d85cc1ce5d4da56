// Package hostpool checks that the infrastructure provider for existing hosts can use a host, before the control plane deletes a server
// that it must replace. The control plane cannot log in, so it requests a login with [infrav1.CheckAnnotation].
package hostpool

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Reasons for the errors of a [Verdict].
const (
	CheckingReason    = "CheckingHost"
	UnavailableReason = "HostUnavailable"
)

const (
	// patience is how long the provider may take to respond. It exceeds the timeout of a login.
	patience = 45 * time.Second

	// validity is how long a login counts as current.
	validity = 2 * time.Minute

	// maxNamedHosts limits the size of a message.
	maxNamedHosts = 3
)

// Pool holds the hosts of a namespace. All checks pass for a nil Pool.
type Pool struct {
	// Name is the pool from which a new server gets its host.
	Name  string
	Hosts []infrav1.KThreesSSHHost
	Now   time.Time

	// Cluster is the name of the servers' Cluster. They cannot use a host that keeps the volumes of a different one.
	Cluster string

	// NeedsCgroupV2 is true if a new server cannot use a host with cgroup v1.
	NeedsCgroupV2 bool
}

// Read returns the pool of an infrastructure machine template, or nil if the template is nil or has a different kind.
func Read(ctx context.Context, reader client.Reader, template *unstructured.Unstructured, now time.Time) (*Pool, error) {
	if template == nil || template.GetKind() != infrav1.MachineTemplateKind {
		return nil, nil
	}
	hosts := &infrav1.KThreesSSHHostList{}
	if err := reader.List(ctx, hosts, client.InNamespace(template.GetNamespace())); err != nil {
		return nil, fmt.Errorf("listing the KThreesSSHHosts: %w", err)
	}
	name, _, _ := unstructured.NestedString(template.Object, "spec", "template", "spec", "pool")
	return &Pool{Name: name, Hosts: hosts.Items, Now: now}, nil
}

// HostOf returns the name of an infrastructure machine's existing host. It returns false if the machine is nil or has a different kind,
// and "" if it has no host yet.
func HostOf(machine *unstructured.Unstructured) (host string, usesHost bool) {
	if machine == nil || machine.GetKind() != infrav1.MachineKind {
		return "", false
	}
	host, _, _ = unstructured.NestedString(machine.Object, "spec", "host")
	return host, true
}

// Verdict is the result of a check. The zero value means that it has passed.
type Verdict struct {
	Err *refusal.Error

	// Logins lists the hosts for which the caller must call [RequestLogin].
	Logins []*infrav1.KThreesSSHHost
}

// ForSuccessor passes if a new machine can get one of the hosts that are about to be released, or a free host.
func (p *Pool) ForSuccessor(released []string) Verdict {
	if p == nil {
		return Verdict{}
	}
	var candidates []*infrav1.KThreesSSHHost
	var problems []string
	for _, name := range released {
		switch host, problem := p.find(name); {
		case problem != "":
			problems = append(problems, problem)
		case host.Spec.Pool != p.Name:
			problems = append(problems, fmt.Sprintf("Host %s is in pool %s", host.Name, host.Spec.Pool))
		default:
			candidates = append(candidates, host)
		}
	}
	for i := range p.Hosts {
		if host := &p.Hosts[i]; host.Spec.Pool == p.Name && existinghosts.IsFreeFor(host, p.Cluster) {
			candidates = append(candidates, host)
		}
	}
	for _, host := range candidates {
		problem := cmp.Or(problemOf(host), deletionOf(host))
		if problem == "" {
			// The login also shows whether the host has been rebooted with a different cgroup version.
			login := p.login(host)
			if login.Err != nil || !p.NeedsCgroupV2 {
				return login
			}
			if problem = existinghosts.CgroupProblem(host); problem == "" {
				return login
			}
		}
		problems = append(problems, problem)
	}
	return unavailable(fmt.Sprintf("Pool %s has no usable host for the next server", p.Name), problems)
}

// ForCleanup passes if the provider can log in to each of the hosts.
func (p *Pool) ForCleanup(released []string) (verdict Verdict) {
	if p == nil {
		return Verdict{}
	}
	for _, name := range released {
		host, problem := p.find(name)
		if problem != "" {
			return unavailable("A running server cannot be stopped", []string{problem})
		}
		login := p.login(host)
		verdict.Err = cmp.Or(verdict.Err, login.Err)
		verdict.Logins = append(verdict.Logins, login.Logins...)
	}
	return verdict
}

// find returns a host, or the reason why the provider cannot clean it.
func (p *Pool) find(name string) (_ *infrav1.KThreesSSHHost, problem string) {
	i := slices.IndexFunc(p.Hosts, func(host infrav1.KThreesSSHHost) bool { return host.Name == name })
	if i < 0 {
		return nil, fmt.Sprintf("KThreesSSHHost %s does not exist. Create it again", name)
	}
	return &p.Hosts[i], problemOf(&p.Hosts[i])
}

// problemOf returns the reason why the provider cannot log in to a host, or "".
func problemOf(host *infrav1.KThreesSSHHost) string {
	ready := conditions.Get(host, clusterv1.ReadyCondition)
	switch {
	case annotations.HasPaused(host):
		return fmt.Sprintf("Host %s is paused", host.Name)
	case ready != nil && ready.Status == metav1.ConditionFalse && ready.Reason != clusterv1.DeletingReason:
		return fmt.Sprintf("Host %s: %s", host.Name, ready.Message)
	}
	return ""
}

// deletionOf returns a problem if the object is being deleted. The provider then still cleans the host, but does not use it again.
func deletionOf(host *infrav1.KThreesSSHHost) string {
	if host.DeletionTimestamp.IsZero() {
		return ""
	}
	return fmt.Sprintf("KThreesSSHHost %s is being deleted. To keep the host, see https://github.com/capk3s/capk3s/blob/main/docs/ssh.md#keep-a-deleted-host", host.Name)
}

// login passes if a host without a known problem had a recent login, or if the provider has not responded in time.
func (p *Pool) login(host *infrav1.KThreesSSHHost) Verdict {
	request := host.Annotations[infrav1.CheckAnnotation]
	requestedAt, err := time.Parse(time.RFC3339, request)
	age := p.Now.Sub(requestedAt)
	wait := refusal.Wait(CheckingReason, "Waiting for the infrastructure provider to log in to host %s", host.Name)
	switch {
	case err != nil || age.Abs() > validity:
		return Verdict{Err: wait, Logins: []*infrav1.KThreesSSHHost{host}}
	case host.Annotations[infrav1.CheckedAnnotation] != request && age < patience:
		return Verdict{Err: wait}
	}
	return Verdict{}
}

func unavailable(state string, problems []string) Verdict {
	message := strings.Join(append([]string{state}, problems[:min(len(problems), maxNamedHosts)]...), ". ")
	return Verdict{Err: refusal.New(UnavailableReason, "%s", message)}
}

// RequestLogin asks the infrastructure provider to check a host now.
func RequestLogin(ctx context.Context, c client.Client, host *infrav1.KThreesSSHHost, now time.Time) error {
	before := host.DeepCopy()
	metav1.SetMetaDataAnnotation(&host.ObjectMeta, infrav1.CheckAnnotation, now.UTC().Format(time.RFC3339))
	if err := c.Patch(ctx, host, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("requesting a check of KThreesSSHHost %s: %w", host.Name, err)
	}
	return nil
}
