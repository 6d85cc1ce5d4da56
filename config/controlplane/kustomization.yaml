# The components of the control plane provider, which clusterctl installs.
namespace: capi-k3s-control-plane-system
namePrefix: capi-k3s-control-plane-

labels:
- includeSelectors: true
  pairs:
    cluster.x-k8s.io/provider: control-plane-k3s

resources:
- ../crd
- ../rbac/controlplane
- ../manager

patches:
# Drop the bootstrap CRDs, which the bootstrap provider installs.
- target:
    kind: CustomResourceDefinition
    name: kthreesconfig.*
  patch: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: ignored
    $patch: delete
# The hosted kinds have only one API version, so they need no conversion webhook.
- target:
    kind: CustomResourceDefinition
    name: kthreescontrolplane.*
  patch: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: ignored
      annotations:
        cert-manager.io/inject-ca-from: capi-k3s-control-plane-system/capi-k3s-control-plane-serving-cert
    spec:
      conversion:
        strategy: Webhook
        webhook:
          conversionReviewVersions: [v1]
          clientConfig:
            service:
              name: capi-k3s-control-plane-webhook-service
              namespace: capi-k3s-control-plane-system
              path: /convert
# Drop the commandShell default from v1beta3. The conversion webhook sets the field, and only for objects with commands.
- target: {name: 'kthreescontrolplanes\..*'}
  patch: |
    - {op: remove, path: /spec/versions/2/schema/openAPIV3Schema/properties/spec/properties/kthreesConfigSpec/properties/commandShell/default}
- target: {name: 'kthreescontrolplanetemplates\..*'}
  patch: |
    - {op: remove, path: /spec/versions/1/schema/openAPIV3Schema/properties/spec/properties/template/properties/spec/properties/kthreesConfigSpec/properties/commandShell/default}
- target:
    kind: Certificate
    name: serving-cert
  patch: |
    - op: add
      path: /spec/issuerRef/name
      value: capi-k3s-control-plane-selfsigned-issuer
    - op: add
      path: /spec/secretName
      value: capi-k3s-control-plane-webhook-service-cert
    - op: add
      path: /spec/dnsNames
      value: [capi-k3s-control-plane-webhook-service.capi-k3s-control-plane-system.svc]
- target:
    kind: Deployment
    name: controller-manager
  patch: |
    - op: add
      path: /spec/template/spec/containers/0/args/0
      value: --controllers=controlplane
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --leader-election-id=capk3s-control-plane
    - op: replace
      path: /spec/template/spec/volumes/0/secret/secretName
      value: capi-k3s-control-plane-webhook-service-cert
