// Package files reads and writes the files of a cluster that manages itself. A [Directory] finds and locks them. A [Blueprint] has the
// objects of a manifest or a backup, and generates their keys. [Authorizations] records the SSH keys on the hosts.
//
// The package contacts neither a host nor an API server.
package files
