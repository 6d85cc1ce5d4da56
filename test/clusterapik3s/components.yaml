# What matters of the objects that cluster-api-k3s has for each of its providers, besides the CRDs. PROVIDER is bootstrap or
# control-plane.
apiVersion: v1
kind: Namespace
metadata:
  name: capi-k3s-PROVIDER-system
---
apiVersion: v1
kind: Service
metadata:
  name: capi-k3s-PROVIDER-webhook-service
  namespace: capi-k3s-PROVIDER-system
spec:
  ports:
  - port: 443
    targetPort: 9443
  selector:
    cluster.x-k8s.io/provider: PROVIDER-k3s
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: capi-k3s-PROVIDER-controller-manager
  namespace: capi-k3s-PROVIDER-system
spec:
  replicas: 1
  selector:
    matchLabels:
      cluster.x-k8s.io/provider: PROVIDER-k3s
      control-plane: controller-manager
  template:
    metadata:
      labels:
        cluster.x-k8s.io/provider: PROVIDER-k3s
        control-plane: controller-manager
    spec:
      containers:
      - name: manager
        image: example.com/cluster-api-k3s/PROVIDER-controller:v0.6.0
        volumeMounts:
        - name: cert
          mountPath: /tmp/k8s-webhook-server/serving-certs
          readOnly: true
      volumes:
      - name: cert
        secret:
          secretName: capi-k3s-PROVIDER-webhook-service-cert
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: capi-k3s-PROVIDER-selfsigned-issuer
  namespace: capi-k3s-PROVIDER-system
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: capi-k3s-PROVIDER-serving-cert
  namespace: capi-k3s-PROVIDER-system
spec:
  dnsNames:
  - capi-k3s-PROVIDER-webhook-service.capi-k3s-PROVIDER-system.svc
  issuerRef:
    kind: Issuer
    name: capi-k3s-PROVIDER-selfsigned-issuer
  secretName: capi-k3s-PROVIDER-webhook-service-cert
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: capi-k3s-PROVIDER-manager-role
rules:
- apiGroups: [""]
  resources: [secrets, configmaps, events]
  verbs: [get, list, watch, create, update, patch, delete]
- apiGroups: [cluster.x-k8s.io, bootstrap.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, infrastructure.cluster.x-k8s.io]
  resources: ["*"]
  verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: capi-k3s-PROVIDER-manager-rolebinding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: capi-k3s-PROVIDER-manager-role
subjects:
- kind: ServiceAccount
  name: default
  namespace: capi-k3s-PROVIDER-system
