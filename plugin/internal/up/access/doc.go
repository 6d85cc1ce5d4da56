// Package access reaches the hosts and the API of a cluster from the user's computer: directly, through a proxy, or behind a jump host.
// A [Client] creates each [Host], which runs the operations of package hostops. [Reservations] keep other commands from the hosts.
package access
