# Installs only the CRDs, for an operator that runs outside the cluster. v1beta1 and v1beta2 do not work then: they need
# the conversion webhook, which the provider manifests configure. Start the operator with --webhook-port=0.
resources:
- bases/bootstrap.cluster.x-k8s.io_kthreesconfigs.yaml
- bases/bootstrap.cluster.x-k8s.io_kthreesconfigtemplates.yaml
- bases/controlplane.cluster.x-k8s.io_kthreescontrolplanes.yaml
- bases/controlplane.cluster.x-k8s.io_kthreescontrolplanetemplates.yaml
- bases/controlplane.cluster.x-k8s.io_kthreeshostedcontrolplanes.yaml
- bases/controlplane.cluster.x-k8s.io_kthreeshostedcontrolplanetemplates.yaml
- bases/infrastructure.cluster.x-k8s.io_kthreessshclusters.yaml
- bases/infrastructure.cluster.x-k8s.io_kthreessshclustertemplates.yaml
- bases/infrastructure.cluster.x-k8s.io_kthreessshhosts.yaml
- bases/infrastructure.cluster.x-k8s.io_kthreessshmachines.yaml
- bases/infrastructure.cluster.x-k8s.io_kthreessshmachinetemplates.yaml

# Without the webhook, v1beta3 objects keep their shared shell only through this default. The provider manifests remove it.
patches:
- target: {name: 'kthreesconfigs\..*'}
  patch: |
    - {op: test, path: /spec/versions/2/name, value: v1beta3}
    - {op: add, path: /spec/versions/2/schema/openAPIV3Schema/properties/spec/properties/commandShell/default, value: Shared}
- target: {name: 'kthreesconfigtemplates\..*'}
  patch: |
    - {op: test, path: /spec/versions/2/name, value: v1beta3}
    - {op: add, path: /spec/versions/2/schema/openAPIV3Schema/properties/spec/properties/template/properties/spec/properties/commandShell/default, value: Shared}
- target: {name: 'kthreescontrolplanes\..*'}
  patch: |
    - {op: test, path: /spec/versions/2/name, value: v1beta3}
    - {op: add, path: /spec/versions/2/schema/openAPIV3Schema/properties/spec/properties/kthreesConfigSpec/properties/commandShell/default, value: Shared}
- target: {name: 'kthreescontrolplanetemplates\..*'}
  patch: |
    - {op: test, path: /spec/versions/1/name, value: v1beta3}
    - {op: add, path: /spec/versions/1/schema/openAPIV3Schema/properties/spec/properties/template/properties/spec/properties/kthreesConfigSpec/properties/commandShell/default, value: Shared}
