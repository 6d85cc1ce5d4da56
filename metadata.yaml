# The Cluster API contract of each release series. clusterctl refuses a version
# whose series is not listed, including the installed version. Series 0.1 to 0.5
# are cluster-api-k3s', which clusterctl can upgrade to this operator.
#
# This project's v0.1.0 shares series 0.1, although its contract is v1beta2. That
# does not affect its upgrade: clusterctl checks only the contract of the target
# version of a provider that it upgrades.
apiVersion: clusterctl.cluster.x-k8s.io/v1alpha3
kind: Metadata
releaseSeries:
- major: 0
  minor: 1
  contract: v1beta1
- major: 0
  minor: 2
  contract: v1beta1
- major: 0
  minor: 3
  contract: v1beta1
- major: 0
  minor: 4
  contract: v1beta1
- major: 0
  minor: 5
  contract: v1beta1
- major: 0
  minor: 6
  contract: v1beta2
- major: 0
  minor: 7
  contract: v1beta2
- major: 0
  minor: 8
  contract: v1beta2
- major: 0
  minor: 9
  contract: v1beta2
- major: 0
  minor: 10
  contract: v1beta2
- major: 0
  minor: 11
  contract: v1beta2
