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
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: k3s-self-management
spec:
  policyName: k3s-self-management
  validationActions: [Deny]
