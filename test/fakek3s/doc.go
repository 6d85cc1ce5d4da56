// Package fakek3s is an in-process fake of the servers of one K3s cluster with embedded etcd, behind a load balancer.
//
// Routes, roles, status codes and bodies follow K3s v1.36.3, and the cases of test/k3scases check them. The package must not
// import pkg/k3s: a fake that shares code with the client also shares its mistakes.
//
// The fake is deterministic where a load balancer is not. The oldest running member of etcd answers each request, TLS
// handshakes rotate through the running servers, and a client certificate must be valid on all of them.
//
// It differs from K3s in these ways:
//   - Every client is treated as remote, so 127.0.0.1 does not bypass authentication for /db/info.
//   - It knows no bearer tokens. Tunnels to anything but etcd and port 6443, certificate signing, secrets encryption and S3
//     settings in a Secret return 501 after authorization.
//   - etcd serves only its status, its member list and a stand-in for a snapshot, and an alarm blocks no write.
//   - A token rotation cannot be interrupted between its steps, and all servers accept the same passwords.
//   - A new member votes at once, and deleting a Node does not remove its member.
//   - Connections stay open when a server stops. While no server runs, their requests get 503.
package fakek3s
