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
- aggregated-role.yaml

patches:
# Drop the other providers' CRDs.
- target:
    kind: CustomResourceDefinition
    name: kthrees(config|ssh).*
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
    kind: ValidatingWebhookConfiguration
  patch: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: ignored
      annotations:
        cert-manager.io/inject-ca-from: capi-k3s-control-plane-system/capi-k3s-control-plane-serving-cert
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
# clusterctl treats a variable with an empty default as required, so an optional variable is its own default. That inner variable
# needs an empty default, because Flux's strict substitution rejects an unset variable without one.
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
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-dns-peers=${CAPK3S_HOSTED_DNS_PEERS:=${CAPK3S_HOSTED_DNS_PEERS:-}}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-image-pull-secret=${CAPK3S_HOSTED_IMAGE_PULL_SECRET:=${CAPK3S_HOSTED_IMAGE_PULL_SECRET:-}}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-image-repository=${CAPK3S_HOSTED_IMAGE_REPOSITORY:=docker.io/rancher/k3s}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-load-balancer-class=${CAPK3S_HOSTED_LOAD_BALANCER_CLASS:=${CAPK3S_HOSTED_LOAD_BALANCER_CLASS:-}}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-load-balancer-ports=${CAPK3S_HOSTED_LOAD_BALANCER_PORTS:=${CAPK3S_HOSTED_LOAD_BALANCER_PORTS:-}}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-node-selector=${CAPK3S_HOSTED_NODE_SELECTOR:=${CAPK3S_HOSTED_NODE_SELECTOR:-}}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-priority-class=${CAPK3S_HOSTED_PRIORITY_CLASS:=${CAPK3S_HOSTED_PRIORITY_CLASS:-}}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-service-annotations=${CAPK3S_HOSTED_SERVICE_ANNOTATIONS:=${CAPK3S_HOSTED_SERVICE_ANNOTATIONS:-}}
    - op: add
      path: /spec/template/spec/containers/0/args/-
      value: --hosted-tolerations=${CAPK3S_HOSTED_TOLERATIONS:=${CAPK3S_HOSTED_TOLERATIONS:-}}
    - op: replace
      path: /spec/template/spec/volumes/0/secret/secretName
      value: capi-k3s-control-plane-webhook-service-cert
