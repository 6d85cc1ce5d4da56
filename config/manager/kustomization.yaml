# The resources that the providers share. Each provider adds its name prefix. Names of cluster-scoped objects start
# with "system-", because clusterctl deletes them only if their name starts with the provider's namespace.
resources:
- namespace.yaml
- rbac.yaml
- deployment.yaml
- webhook.yaml
