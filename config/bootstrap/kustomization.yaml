# The components of the bootstrap provider, which clusterctl installs.
namespace: capi-k3s-bootstrap-system
namePrefix: capi-k3s-bootstrap-

labels:
- includeSelectors: true
  pairs:
    cluster.x-k8s.io/provider: bootstrap-k3s

resources:
- ../crd
- ../rbac/bootstrap
- ../manager

patches:
# Drop the other providers' CRDs.
- target:
    kind: CustomResourceDefinition
    name: kthrees(hosted|controlplane|ssh).*
  patch: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: ignored
    $patch: delete
- target:
    kind: CustomResourceDefinition
  patch: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: ignored
      annotations:
        cert-manager.io/inject-ca-from: capi-k3s-bootstrap-system/capi-k3s-bootstrap-serving-cert
    spec:
      conversion:
        strategy: Webhook
        webhook:
          conversionReviewVersions: [v1]
          clientConfig:
            service:
              name: capi-k3s-bootstrap-webhook-service
              namespace: capi-k3s-bootstrap-system
              path: /convert
# Drop the commandShell default from v1beta3. The conversion webhook sets the field, and only for objects with commands.
- target: {name: 'kthreesconfigs\..*'}
  patch: |
    - {op: remove, path: /spec/versions/2/schema/openAPIV3Schema/properties/spec/properties/commandShell/default}
- target: {name: 'kthreesconfigtemplates\..*'}
  patch: |
    - {op: remove, path: /spec/versions/2/schema/openAPIV3Schema/properties/spec/properties/template/properties/spec/properties/commandShell/default}
- target:
    kind: ValidatingWebhookConfiguration
  patch: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: ignored
      annotations:
        cert-manager.io/inject-ca-from: capi-k3s-bootstrap-system/capi-k3s-bootstrap-serving-cert
- target:
    kind: Certificate
    name: serving-cert
  patch: |
    - op: add
      path: /spec/issuerRef/name
      value: capi-k3s-bootstrap-selfsigned-issuer
    - op: add
      path: /spec/secretName
      value: capi-k3s-bootstrap-webhook-service-cert
    - op: add
      path: /spec/dnsNames
      value: [capi-k3s-bootstrap-webhook-service.capi-k3s-bootstrap-system.svc]
- target:
    kind: Deployment
    name: controller-manager
  patch: |
    - op: add
      path: /spec/template/spec/containers/0/args/0
      value: --controllers=bootstrap
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --leader-election-id=capk3s-bootstrap
    - op: replace
      path: /spec/template/spec/volumes/0/secret/secretName
      value: capi-k3s-bootstrap-webhook-service-cert
