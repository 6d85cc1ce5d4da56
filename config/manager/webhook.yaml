# The conversion webhook. Its certificate is issued by cert-manager, which Cluster API already requires. The names
# match those of cluster-api-k3s, so that after a clusterctl upgrade the existing Secret is used until cert-manager
# has reconciled the new Certificate.
apiVersion: v1
kind: Service
metadata:
  name: webhook-service
  namespace: system
spec:
  selector:
    control-plane: controller-manager
  ports:
  - port: 443
    targetPort: webhook
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: selfsigned-issuer
  namespace: system
spec:
  selfSigned: {}
---
# Each provider patches in the issuer, Secret and DNS names, because kustomize does not add its prefix to those fields.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: serving-cert
  namespace: system
spec:
  issuerRef:
    kind: Issuer
---
# These configurations overwrite the admission webhooks of cluster-api-k3s, which only clusterctl would delete.
# This operator does not serve those webhooks, so they would block every write to a KThreesControlPlane.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: mutating-webhook-configuration
webhooks: []
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: validating-webhook-configuration
webhooks:
# This webhook has no rules, so it is never called. Rancher Turtles issues a certificate only for the Service of an admission webhook.
- name: certificate.k3s.cluster.x-k8s.io
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig:
    service:
      name: webhook-service
      namespace: system
