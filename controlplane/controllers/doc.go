// Package controllers reconciles KThreesControlPlanes.
//
// A reconcile reads everything that it needs into a scope, sees to the Secrets that a cluster can't lose, plans with pure
// functions what to change, writes it in one place, and reports the status. One phase is in one file, from the decision
// to the write:
//
//	controller.go      the steps of a reconcile
//	watches.go         what leads to one
//	scope.go           what it reads of the management cluster
//	workload.go        what it reads of the workload cluster, by way of the cluster cache and supervisors.go
//	secrets.go         the Secrets that a cluster depends on
//	token.go           the join token, and its recovery
//	certificates.go    the certificate authorities and the kubeconfig, and their recovery
//	spec_check.go      what the user has to correct after a takeover from cluster-api-k3s
//	plan.go            the plan, in the order in which it is made and carried out
//	records.go         the durable records, written before the steps that they describe
//	initialization.go  the first server, and the record that there is only one
//	restore.go         a new first server from a snapshot, and the end of the old ones
//	restore_source.go  which snapshot, and whether it can be restored
//	etcd_removal.go    when a Machine that is being deleted may go: its etcd member leaves first
//	held_servers.go    the replacement of servers that are all being deleted while the endpoint is down
//	etcd_orphans.go    etcd members without a server
//	etcd_proxy.go      what is left of cluster-api-k3s in the workload cluster
//	remediation.go     unhealthy Machines
//	replicas.go        scaling and rollouts: which Machine is created or deleted next
//	preflight.go       what these wait for
//	version_checks.go  the preflight checks of a version change
//	ca_rotation.go     new certificate authorities for K3s, and the end of the former ones
//	ca_trust.go        certificate authorities that share a root
//	snapshots.go       the record of the newest snapshots of etcd
//	snapshot_status.go whether there is a recent snapshot
//	snapshot_save.go   the snapshot before a rollout
//	retries.go         what was refused, and when it is tried again
//	etcd_members.go    which Node and etcd member a Machine has, and whether the member is healthy
//	server_health.go   whether a server is ready, dead or on its way up, and the version that it runs
//	uptodate.go        which Machines are out of date
//	desired.go         how a Machine should be
//	machine_name.go    the name of a new Machine
//	apply.go           what changes in place
//	ownership.go       whose Machines these are
//	status.go          the status
//	conditions.go      its conditions
//	events.go          its events
//	delete.go          the end of a control plane
package controllers
