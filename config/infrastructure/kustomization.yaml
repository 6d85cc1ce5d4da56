# The components of the infrastructure provider for existing hosts, which clusterctl installs.
namespace: capi-k3s-infrastructure-system
namePrefix: capi-k3s-infrastructure-

labels:
- includeSelectors: true
  pairs:
    cluster.x-k8s.io/provider: infrastructure-k3s

resources:
- ../crd
- ../rbac/infrastructure
- ../manager

patches:
# Drop the other providers' CRDs, the webhook, and the role that replaces one of cluster-api-k3s.
- target:
    name: kthrees(hosted|con).*|.*webhook.*|selfsigned-issuer|serving-cert|manager-role
  patch: |
    kind: Any
    metadata:
      name: ignored
    $patch: delete
- target:
    kind: Deployment
    name: controller-manager
  patch: |
    - op: add
      path: /spec/template/spec/containers/0/args/0
      value: --controllers=infrastructure
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --leader-election-id=capk3s-infrastructure
    - {op: test, path: /spec/template/spec/containers/0/ports/2/name, value: webhook}
    - {op: remove, path: /spec/template/spec/containers/0/ports/2}
    - {op: remove, path: /spec/template/spec/containers/0/volumeMounts}
    - {op: remove, path: /spec/template/spec/volumes}
