# The versions that this operator supports and is tested with. "make generate" writes them into the documentation and the
# workflows. The binaries that the tests build must have the same minor versions.

k3s: [v1.33.13+k3s1, v1.34.12+k3s1, v1.35.9+k3s1, v1.36.5+k3s1, v1.37.2+k3s1] # See docs/k3s-releases.md. 1.33 has no release without a fault.
expected: v1.36.5+k3s1 # The nightly end-to-end tests download this release.
clusterAPI: ["1.13", "1.14"]
kubernetes: ["1.33", "1.36"] # Management cluster: the oldest version that Cluster API supports, and the tests' default.
