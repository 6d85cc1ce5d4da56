// Package controllers contains the infrastructure provider for existing hosts.
//
// Its two controllers communicate through the annotation of package claim:
//
//  1. The host controller checks a new host, and reports it as Available.
//  2. The machine controller reserves it, under an optimistic lock.
//  3. The host controller writes the claim to the disk, under flock. That also settles two objects for one host.
//  4. The machine controller stores host and providerID, and never reserves again. Only then does it send the bootstrap data.
//  5. When the Machine waits for the deletion of its infrastructure, the machine controller releases the claim.
//  6. The host controller erases the host, if its disk still has that claim.
//  7. When the host's object is deleted too, the host controller revokes its key, if "clusterctl k3s up" has authorized it.
//
// If a restore deletes the Machine, the release keeps the host's local volumes. Only that cluster can then claim the host, until the
// control plane reports that its new Node uses them, or the Cluster is deleted.
//
// A missing machine authorizes nothing, because a move or a restore may not have created it yet. At rest, neither controller connects,
// unless an annotation requests it.
package controllers
