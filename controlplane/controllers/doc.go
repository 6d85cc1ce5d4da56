// Package controllers reconciles KThreesControlPlanes.
//
// A reconcile reads the current state into a scope struct, reconciles the cluster's credentials, plans its changes with pure
// functions, carries them out, and reports the status. The packages in controlplane/internal implement the details of these
// steps and do not depend on the scope.
//
//	controller.go      the steps of a reconcile
//	watches.go         the events that start a reconcile
//	snapshot_watch.go  starts a reconcile only if announced snapshots have changed
//	resync.go          skips a resync of the cache if a periodic reconcile follows
//	state.go           the state that is kept in memory for each cluster
//
//	scope.go           reads the management cluster
//	workload.go        reads the workload cluster
//	server_address.go  selects the address at which a server is probed
//	etcd_health.go     probes the etcd members
//	credentials.go     reconciles the token, the CAs and the kubeconfig, and plans CA rotations
//	expiry.go          finds the Machines whose certificates expire soon
//	spec_check.go      validates the spec
//	encryption.go      chooses and records the secrets encryption
//	snapshot_folder.go chooses the cluster's folder in the bucket
//	snapshot_latest.go searches the bucket for a restore, and records an emptied cluster
//
//	plan.go            the plan, and the order of the planners
//	waits.go           blocked changes, and which of them get a warning
//	preflight.go       the checks that must pass before a change
//	successor.go       the checks that a server can be replaced before it is deleted
//	local_volumes.go   keeps a server with local volumes, and exports the controller that holds deleted Machines
//	retirement.go      sets a deleted server aside while its disk is kept
//	failed_server.go   finds a new server whose K3s cannot start
//	operations.go      how far each operation has come, for the table in internal/operation
//	gate.go            protects the etcd quorum, and requires a snapshot before a rollout
//	initialization.go  plans the first server
//	scale.go           plans scaling and the steps of a rollout
//	rollout.go         finds outdated Machines, and checks version changes
//	snapshot_rollout.go keeps a snapshot through a rollout
//	etcd_removal.go    plans the removal of etcd members
//	last_tasks.go      moves the virtual IP away from a deleted server, and stops its K3s
//	remediation.go     plans the replacement of unhealthy Machines
//	restore.go         reads the facts for package restore, and adds its step to the plan
//	token_rotation.go  connects the token rotation to the Machines and to the other changes
//	in_place.go        plans in-place updates, and orders them with the other changes
//	in_place_io.go     reads, writes and reports for an in-place update
//
//	act.go             writes the plan
//	status.go          reports the status and events
//	conditions.go      computes the conditions
//	stall.go           finds the blockers that need a change by the user
//	provider_id.go     explains a Node that Cluster API cannot match to its Machine
//	etcd_status.go     reports the health of etcd
//	etcd_metrics.go    exports the size and the alarms of etcd
//	delete.go          hands over the servers of a deleted control plane, or deletes them with the Cluster
//
//	hosted.go          exports the separate controller for hosted control planes
//	worker_token.go    exports the separate controller for the join tokens of workers
//	worker_update.go   exports the separate controller for in-place updates of workers
package controllers
