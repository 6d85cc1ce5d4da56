// Package conformance checks the behavior of K3s servers. It runs against the emulator or, with K3S_BINARY=/path/to/k3s,
// against a real K3s, whose servers run with --disable-agent.
//
// Not every case was observed on a real K3s. Each runs through basis.Run with a mark that says whether it was observed, or
// only derived from K3s' source. test/k3scases/README.md lists the features that depend on derived cases. The cases of
// TestEndpoints are in test/k3scases, because they also run against the in-process fake.
//
// The tests have the build tag "conformance". They run in their own user (unless run by root), network, mount and PID
// namespaces, which end with the test process, so they touch no port, file or process of the host. They need util-linux
// and iproute2.
package conformance
