# The additional permissions for hosted control planes, released as hosted-control-plane-rbac.yaml. They are separate from the
# provider's components, so that an installation without the feature gate has no access to Pods, Services or claims.
#
# Do not add the provider's labels or name prefix: clusterctl upgrade would delete the objects, and would not create them again.
resources:
- ../rbac/hosted

labels:
- pairs:
    controlplane.cluster.x-k8s.io/k3s-aggregate-to-manager: "true"
