package controllers

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// useFailureDomains makes the infrastructure provider report failure domains. One of them is only for workers.
func (m *model) useFailureDomains() {
	m.changeFailureDomains()
	m.possibleFaults = append(m.possibleFaults, (*model).changeFailureDomains, (*model).rebootFailureDomain, (*model).scale)
}

// changeFailureDomains offers two or three of four domains to the control plane. Servers in the others keep running.
func (m *model) changeFailureDomains() {
	names := []string{"a", "b", "c", "d"}
	m.random.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	names = names[:2+m.random.IntN(2)]
	m.cluster.Status.FailureDomains = []clusterv1.FailureDomain{{Name: "workers"}}
	for _, name := range names {
		m.cluster.Status.FailureDomains = append(m.cluster.Status.FailureDomains, clusterv1.FailureDomain{Name: name, ControlPlane: new(true)})
	}
	m.logf("the failure domains of the control plane are %v", names)
	m.controller.wake()
}

func (m *model) rebootFailureDomain() {
	domains := m.cluster.Status.FailureDomains
	name := domains[m.random.IntN(len(domains))].Name
	for _, s := range m.servers {
		if s.machine != nil && s.machine.Spec.FailureDomain == name {
			m.reboot(s)
		}
	}
}

// domainLoad counts the Machines in a failure domain that aren't being deleted.
type domainLoad struct{ upToDate, all int }

// domainLoads returns the load of each failure domain that may hold servers. stays selects the servers that count as up to date.
func (m *model) domainLoads(stays func(*modelServer) bool) map[string]domainLoad {
	loads := map[string]domainLoad{}
	for _, domain := range m.cluster.Status.FailureDomains {
		if ptr.Deref(domain.ControlPlane, false) {
			loads[domain.Name] = domainLoad{}
		}
	}
	for _, s := range m.servers {
		if !s.isActive() {
			continue
		}
		if load, offered := loads[s.machine.Spec.FailureDomain]; offered {
			load.all++
			if stays(s) {
				load.upToDate++
			}
			loads[s.machine.Spec.FailureDomain] = load
		}
	}
	return loads
}

// isUpToDate reports whether no rollout will replace a server.
func (m *model) isUpToDate(s *modelServer) bool {
	if m.updates != nil {
		return m.staysInRollout(s)
	}
	return s.machine.Spec.Version == m.controlPlane.Spec.Version && !slices.Contains(m.record().FormerCAs, s.name)
}

// place checks the failure domain that was planned for a new server: none may have fewer up-to-date servers. It returns a
// domain with the same load, drawn from the seed, because Cluster API breaks ties by the order of a map.
func (m *model) place(planned string) string {
	// An outdated server stays for now if the rollout passes over it because of its volumes.
	loads := m.domainLoads(func(s *modelServer) bool { return m.isUpToDate(s) || m.controller.passedOver.Has(s.machine) })
	if len(loads) == 0 && planned == "" {
		return ""
	}
	chosen, offered := loads[planned]
	if !offered {
		m.fail(wrongDomain)
		return planned
	}
	var ties []string
	for _, name := range slices.Sorted(maps.Keys(loads)) {
		switch load := loads[name]; {
		case load == chosen:
			ties = append(ties, name)
		case load.upToDate < chosen.upToDate:
			m.fail(unevenSpread)
		case load.upToDate > chosen.upToDate:
			m.reached[placedAmongUnevenDomains] = true
		}
	}
	return ties[m.random.IntN(len(ties))]
}

// checkSpreadAfterScaleDown checks the server that is removed from a healthy, up-to-date control plane. It must be in a
// failure domain that is no longer offered, if any server is, and otherwise in a domain with the most servers.
func (m *model) checkSpreadAfterScaleDown(chosen *modelServer) {
	loads := m.domainLoads(m.isUpToDate)
	if len(loads) == 0 || slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s.isActive() && !m.isFaultless(s) }) {
		return
	}
	chosenLoad, offered := loads[chosen.machine.Spec.FailureDomain]
	if !offered {
		return
	}
	for _, s := range m.servers {
		if !s.isActive() {
			continue
		}
		switch load, offered := loads[s.machine.Spec.FailureDomain]; {
		case !offered || load.all > chosenLoad.all:
			m.fail(unevenSpread)
		case load.all < chosenLoad.all:
			m.reached[removedAmongUnevenDomains] = true
		}
	}
}

// isFaultless reports whether the control plane has no reason to remove this server before others, apart from its failure domain.
func (m *model) isFaultless(s *modelServer) bool {
	return m.isUpToDate(s) && m.isKnownHealthy(s) && m.connected() && s.machine.Status.NodeRef.IsDefined() &&
		s.node.ready.status == corev1.ConditionTrue && (m.external || s.node.isVoter.status == corev1.ConditionTrue)
}
