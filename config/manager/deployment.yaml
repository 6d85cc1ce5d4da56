apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller-manager
  namespace: system
spec:
  replicas: 1
  selector:
    matchLabels:
      control-plane: controller-manager
  template:
    metadata:
      labels:
        control-plane: controller-manager
    spec:
      serviceAccountName: manager
      terminationGracePeriodSeconds: 10
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      tolerations:
      - key: node-role.kubernetes.io/control-plane
        effect: NoSchedule
      containers:
      - name: manager # clusterctl finds the container by this name.
        image: ghcr.io/capk3s/capk3s:dev
        args: # clusterctl substitutes the variables in these flags.
        - --leader-elect
        - --leader-elect-retry-period=3s
        - --health-addr=:9440
        - "--diagnostics-address=${CAPI_DIAGNOSTICS_ADDRESS:=:8443}"
        - "--insecure-diagnostics=${CAPI_INSECURE_DIAGNOSTICS:=false}"
        - "--concurrency=${CAPK3S_CONCURRENCY:=10}"
        - "--v=${CAPK3S_LOG_LEVEL:=0}"
        - "--feature-gates=MachinePool=${EXP_MACHINE_POOL:=true},MachineTaintPropagation=${EXP_MACHINE_TAINT_PROPAGATION:=false},TokenRotation=${EXP_K3S_TOKEN_ROTATION:=false},InPlaceUpdates=${EXP_K3S_IN_PLACE_UPDATES:=false},HostedControlPlane=${EXP_K3S_HOSTED_CONTROL_PLANE:=false}"
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        ports:
        - name: healthz
          containerPort: 9440
        - name: metrics
          containerPort: 8443
        - name: webhook
          containerPort: 9443
        volumeMounts:
        - name: webhook-certificate
          mountPath: /tmp/k8s-webhook-server/serving-certs
          readOnly: true
        livenessProbe:
          httpGet:
            path: /healthz
            port: healthz
        readinessProbe:
          httpGet:
            path: /readyz
            port: healthz
        resources:
          requests:
            cpu: 20m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
      volumes:
      - name: webhook-certificate
        secret:
          secretName: webhook-service-cert
