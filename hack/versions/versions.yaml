# The versions that this operator supports: those that its tests run with. "make generate" writes them into the documentation
# and the workflows; what the tests build has to have the same minor versions.

k3s: [v1.33.13+k3s1, v1.34.9+k3s1, v1.35.6+k3s1, v1.36.3+k3s1, v1.37.2+k3s1] # the newest release of each minor version
expected: v1.36.3+k3s1 # the conformance tests expect what this K3s does
clusterAPI: ["1.14"]
kubernetes: ["1.33", "1.36"] # in the management cluster: the oldest that Cluster API supports, and the one of most tests
