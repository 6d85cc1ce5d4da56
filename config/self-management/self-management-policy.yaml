# Keeps a cluster that runs its own providers from deleting or restoring itself, which would stop those providers halfway.
# See https://github.com/capk3s/capk3s/blob/main/docs/self-management.md
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: k3s-self-management
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], resources: [namespaces], operations: [DELETE]}
    - {apiGroups: [apiextensions.k8s.io], apiVersions: [v1], resources: [customresourcedefinitions], operations: [DELETE]}
    - {apiGroups: [cluster.x-k8s.io], apiVersions: ["*"], resources: [clusters], operations: [DELETE]}
    - {apiGroups: [controlplane.cluster.x-k8s.io], apiVersions: ["*"], resources: [kthreescontrolplanes], operations: [UPDATE, DELETE]}
  variables:
  - name: resource
    expression: request.resource.resource
  - name: isOwnNamespace
    expression: variables.resource == "namespaces" && oldObject.metadata.name == "${CLUSTER_NAMESPACE:=default}"
  - name: isProvidersNamespace
    expression: >-
      variables.resource == "namespaces" &&
      oldObject.metadata.?labels["cluster.x-k8s.io/provider"].orValue("") in ["cluster-api", "bootstrap-k3s", "control-plane-k3s", "infrastructure-k3s"]
  - name: isCertManagerNamespace # clusterctl keeps it in an upgrade, and it loses the label when the user adopts cert-manager.
    expression: variables.resource == "namespaces" && oldObject.metadata.?labels["clusterctl.cluster.x-k8s.io/core"].orValue("") == "cert-manager"
  - name: isNeededCRD
    expression: >-
      variables.resource == "customresourcedefinitions" && oldObject.spec.group.endsWith("cluster.x-k8s.io") &&
      oldObject.spec.names.kind in ["Cluster", "Machine", "KThreesControlPlane"]
  - name: inOwnNamespace
    expression: oldObject.metadata.?namespace.orValue("") == "${CLUSTER_NAMESPACE:=default}"
  - name: isOwnCluster
    expression: variables.resource == "clusters" && variables.inOwnNamespace && oldObject.metadata.name == "${CLUSTER_NAME}"
  - name: belongsToCluster
    expression: >-
      oldObject.metadata.?labels["cluster.x-k8s.io/cluster-name"].orValue("") == "${CLUSTER_NAME}" ||
      oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.kind == "Cluster" && owner.name == "${CLUSTER_NAME}")
  - name: isOwnControlPlane
    expression: variables.resource == "kthreescontrolplanes" && variables.inOwnNamespace && variables.belongsToCluster
  - name: isOwn
    expression: variables.isOwnNamespace || variables.isNeededCRD || variables.isOwnCluster || variables.isOwnControlPlane
  - name: isMoved
    expression: oldObject.metadata.?annotations["clusterctl.cluster.x-k8s.io/delete-for-move"].hasValue()
  validations:
  - expression: request.operation != "DELETE" || !variables.isOwn || variables.isMoved
    reason: Forbidden
    message: >-
      This cluster manages itself as Cluster ${CLUSTER_NAME}, and this deletion would destroy it halfway.
      To remove the cluster, run clusterctl k3s down, or move it to a different management cluster first.
  - expression: >-
      request.operation != "UPDATE" || !variables.isOwn || !has(object.spec.restore) ||
      has(oldObject.spec.restore) && object.spec.restore == oldObject.spec.restore
    reason: Forbidden
    message: >-
      This cluster manages itself as Cluster ${CLUSTER_NAME}, and a restore would delete the servers that perform it.
      Use clusterctl k3s up --snapshot instead.
  - expression: "!variables.isProvidersNamespace"
    reason: Forbidden
    message: >-
      This cluster manages itself as Cluster ${CLUSTER_NAME}, and nothing would manage its Machines without the provider in this namespace.
      To reinstall the provider, delete only its Deployment, and run clusterctl k3s up with a server, or clusterctl upgrade apply.
  - expression: "!variables.isCertManagerNamespace"
    reason: Forbidden
    message: >-
      This cluster manages itself as Cluster ${CLUSTER_NAME}, and nothing would renew its providers' certificates without cert-manager.
      To manage cert-manager yourself, first run: kubectl label namespace cert-manager clusterctl.cluster.x-k8s.io- clusterctl.cluster.x-k8s.io/core-
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: k3s-self-management
spec:
  policyName: k3s-self-management
  validationActions: [Deny]
---
# The deletion of a Machine cannot be undone, and one that never finishes blocks every later operation. This policy and the next are evaluated
# once for each server. They allow the deletion while the API server cannot read those objects, and have no effect after a move.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: k3s-self-management-replacement
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1, kind: KThreesSSHMachine}
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: "${CLUSTER_NAMESPACE:=default}"}
    objectSelector:
      matchLabels: {cluster.x-k8s.io/cluster-name: "${CLUSTER_NAME}", cluster.x-k8s.io/control-plane: ""}
    resourceRules:
    - {apiGroups: [cluster.x-k8s.io], apiVersions: [v1beta2], resources: [machines], operations: [DELETE]}
  matchConditions:
  - name: is-not-from-a-provider # The control plane has its own checks.
    expression: '!request.userInfo.username.matches("^system:serviceaccount:(capi-[a-z0-9-]*:.*|kube-system:generic-garbage-collector)$")'
  - name: is-not-moved
    expression: '!oldObject.metadata.?annotations["clusterctl.cluster.x-k8s.io/delete-for-move"].hasValue()'
  - name: is-not-deleted
    expression: '!has(oldObject.metadata.deletionTimestamp)'
  variables:
  - name: conditions
    expression: >-
      params.metadata.name != oldObject.spec.infrastructureRef.name ? [] : params.?status.?conditions.orValue([]).filter(c, c.type == "Replaceable")
  - name: reason
    expression: 'size(variables.conditions) == 0 ? "" : variables.conditions[0].reason'
  validations:
  - expression: variables.reason != "NoSpareHost"
    reason: Forbidden
    messageExpression: >-
      "This cluster manages itself as Cluster ${CLUSTER_NAME}, and this deletion would never finish. " + string(variables.conditions[0].message) +
      ". First add a host: clusterctl k3s up ${CLUSTER_NAME} --servers HOST. To restart K3s instead, run: clusterctl rollout restart ${CLUSTER_NAME}"
  - expression: variables.reason != "EndpointAddress"
    reason: Forbidden
    messageExpression: >-
      "This cluster manages itself as Cluster ${CLUSTER_NAME}, and this deletion would never finish. " + string(variables.conditions[0].message) +
      ". First change the endpoint. To restart K3s instead, run: clusterctl rollout restart ${CLUSTER_NAME}"
  - expression: >-
      variables.reason != "SpareHost" ||
      oldObject.metadata.?annotations["pre-terminate.delete.hook.machine.cluster.x-k8s.io/k3s-etcd"].hasValue()
    reason: Forbidden
    message: >-
      This cluster manages itself as Cluster ${CLUSTER_NAME}, and its only server would be erased before a successor runs, because the Machine
      has no etcd hook. First add servers, and wait until they are ready.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: k3s-self-management-replacement
spec:
  policyName: k3s-self-management-replacement
  validationActions: [Deny]
  paramRef:
    namespace: "${CLUSTER_NAMESPACE:=default}"
    selector:
      matchLabels: {cluster.x-k8s.io/cluster-name: "${CLUSTER_NAME}", cluster.x-k8s.io/control-plane: ""}
    parameterNotFoundAction: Allow
---
# This stops "kubectl delete machines --all" before the last server. A condition would be too late for it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: k3s-self-management-servers
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine}
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: "${CLUSTER_NAMESPACE:=default}"}
    objectSelector:
      matchLabels: {cluster.x-k8s.io/cluster-name: "${CLUSTER_NAME}", cluster.x-k8s.io/control-plane: ""}
    resourceRules:
    - {apiGroups: [cluster.x-k8s.io], apiVersions: [v1beta2], resources: [machines], operations: [DELETE]}
  matchConditions:
  - name: is-not-from-a-provider # The control plane has its own checks.
    expression: '!request.userInfo.username.matches("^system:serviceaccount:(capi-[a-z0-9-]*:.*|kube-system:generic-garbage-collector)$")'
  - name: is-not-moved
    expression: '!oldObject.metadata.?annotations["clusterctl.cluster.x-k8s.io/delete-for-move"].hasValue()'
  - name: is-not-deleted
    expression: '!has(oldObject.metadata.deletionTimestamp)'
  variables:
  - name: isWorking
    expression: oldObject.?status.?conditions.orValue([]).exists(c, c.type == "NodeReady" && c.status == "True")
  validations:
  - expression: '!variables.isWorking || !has(params.metadata.deletionTimestamp)'
    reason: Forbidden
    messageExpression: >-
      "This cluster manages itself as Cluster ${CLUSTER_NAME}, and its providers need the remaining servers while Machine " + string(params.metadata.name) +
      " is being deleted. Wait until that server is replaced. To follow the progress, run: clusterctl k3s status ${CLUSTER_NAME}"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: k3s-self-management-servers
spec:
  policyName: k3s-self-management-servers
  validationActions: [Deny]
  paramRef:
    namespace: "${CLUSTER_NAMESPACE:=default}"
    selector:
      matchLabels: {cluster.x-k8s.io/cluster-name: "${CLUSTER_NAME}", cluster.x-k8s.io/control-plane: ""}
    parameterNotFoundAction: Allow
---
# clusterctl k3s up runs the providers only on Nodes with this label. Every K3s agent can patch the status of any Node, and thereby its labels, as
# a user that NodeRestriction does not check.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: k3s-self-management-server-label
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], resources: [nodes, nodes/status], operations: [UPDATE]}
  matchConditions:
  - name: is-from-an-agent
    expression: request.userInfo.username == "system:k3s-controller"
  validations:
  - expression: >-
      object.metadata.?labels["node-role.kubernetes.io/control-plane"].orValue("-") ==
      oldObject.metadata.?labels["node-role.kubernetes.io/control-plane"].orValue("-")
    reason: Forbidden
    message: >-
      This cluster manages itself as Cluster ${CLUSTER_NAME}, and its providers run on the Nodes with the label node-role.kubernetes.io/control-plane.
      A K3s agent cannot change that label. Use an administrator's kubeconfig.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: k3s-self-management-server-label
spec:
  policyName: k3s-self-management-server-label
  validationActions: [Deny]
